namespace Actors.Tallying.Sources;

/// <summary>A selected ticket and its result. It has no name, because erasing an attendee does not reach it.</summary>
public sealed record BulkItem(Guid Certificate, BulkOutcome Outcome = BulkOutcome.Pending)
{
    /// <summary>Why the ticket was refused, unless another property says so.</summary>
    public ScanAnswer? Refusal { get; init; }

    /// <summary>Why the ticket could not join a session.</summary>
    public SaveCertificateStatus? Rejection { get; init; }

    /// <summary>Whether a new validity was refused because the ticket's session sets it.</summary>
    public bool? IsInSession { get; init; }

    /// <summary>For a pending edit, the ticket's revision when it was selected.</summary>
    public long? Revision { get; init; }

    /// <summary>Whether the ticket was refused because it was edited or replaced after its selection.</summary>
    public bool? WasEdited { get; init; }

    /// <summary>For a revocation or deletion, whether the ticket had been used at a door.</summary>
    public bool? WasScanned { get; init; }

    /// <summary>For a revocation or deletion, whether the ticket had been emailed.</summary>
    public bool? WasMailed { get; init; }

    /// <summary>For an undo, whether the import added the ticket.</summary>
    public bool? WasAdded { get; init; }

    /// <summary>For an undo, the certificate to which the import transferred the ticket.</summary>
    public Guid? Replacement { get; init; }

    public UndoOutcome? Undo { get; init; }

    /// <summary>For a pending ticket, the change that a step has begun and may have made.</summary>
    public BegunChange? Begun { get; init; }

    public static BulkItem Refuse(Guid certificate, ScanAnswer reason) =>
        new(certificate, BulkOutcome.Refused) { Refusal = reason };

    public static BulkItem RefuseEdited(Guid certificate) => new(certificate, BulkOutcome.Refused) { WasEdited = true };

    /// <summary>Returns whether the result is known.</summary>
    public bool IsSettled() => Outcome is not (BulkOutcome.Pending or BulkOutcome.Failed);
}

/// <summary>The details that a <see cref="BulkItem"/> gets once its change is confirmed.</summary>
public sealed record BegunChange(bool? WasScanned, bool? WasMailed, Guid? Replacement, UndoOutcome? Undo)
{
    internal static BegunChange From(BulkItem planned) =>
        new(planned.WasScanned, planned.WasMailed, planned.Replacement, planned.Undo);

    internal BulkItem Confirm(BulkItem pending) =>
        new(pending.Certificate, BulkOutcome.Done)
        {
            WasAdded = pending.WasAdded,
            WasScanned = WasScanned,
            WasMailed = WasMailed,
            Replacement = Replacement,
            Undo = Undo,
        };
}
