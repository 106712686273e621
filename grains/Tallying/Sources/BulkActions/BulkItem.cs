namespace Actors.Tallying.Sources;

/// <summary>A selected ticket and its result. It has no name, because erasing an attendee does not reach it.</summary>
public sealed record BulkItem(Guid Certificate, BulkOutcome Outcome = BulkOutcome.Pending)
{
    /// <summary>Why the ticket was refused, unless <see cref="Undo"/> says so.</summary>
    public ScanAnswer? Refusal { get; init; }

    /// <summary>For a revocation or deletion, whether the ticket had been used at a door.</summary>
    public bool? WasScanned { get; init; }

    /// <summary>For a revocation or deletion, whether the ticket had been emailed.</summary>
    public bool? WasMailed { get; init; }

    /// <summary>For an undo, whether the import added the ticket.</summary>
    public bool? WasAdded { get; init; }

    /// <summary>For an undo, the certificate to which the import transferred the ticket.</summary>
    public Guid? Replacement { get; init; }

    public UndoOutcome? Undo { get; init; }

    public static BulkItem Refuse(Guid certificate, ScanAnswer reason) =>
        new(certificate, BulkOutcome.Refused) { Refusal = reason };

    /// <summary>Returns whether the result is known.</summary>
    public bool IsSettled() => Outcome is not (BulkOutcome.Pending or BulkOutcome.Failed);
}
