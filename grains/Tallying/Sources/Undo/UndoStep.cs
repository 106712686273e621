namespace Actors.Tallying.Sources;

/// <summary>What an undo does to one ticket.</summary>
/// <param name="Imported">The certificate that the import added or found.</param>
/// <param name="Ticket">The certificate that the import added, changed, or created for the new holder.</param>
/// <param name="Before">Null if the import added the ticket, or if its old values were erased.</param>
public sealed record UndoStep(Guid Imported, UndoOutcome Outcome, CertificateInfo Ticket, TicketBeforeImport? Before)
{
    public bool IsKept => Outcome >= UndoOutcome.Scanned;

    private bool IsChange => !IsKept && Outcome is not UndoOutcome.Unchanged;

    /// <summary>Returns the type that has one valid ticket fewer after the step, or null.</summary>
    public string? FindLostType() =>
        IsChange && !Ticket.Revoked && Ticket.Type != Before?.Usage.Ticket.Type ? Ticket.Type : null;

    /// <summary>Returns the ticket as it is, and as the step leaves it, which is null if it is removed.</summary>
    public (CertificateInfo Current, CertificateInfo? Restored) GetChange() =>
        (Ticket, IsChange ? Before?.Usage.Ticket : Ticket);

    /// <summary>Returns the result without its personal data.</summary>
    public BulkItem ToItem()
    {
        var outcome = Outcome switch
        {
            UndoOutcome.Unchanged => BulkOutcome.Unchanged,
            _ when IsKept => BulkOutcome.Refused,
            _ => BulkOutcome.Done,
        };
        return new(Imported, outcome)
        {
            Undo = Outcome,
            WasAdded = Before is null && !Ticket.Erased,
            Replacement = Ticket.Id == Imported ? null : Ticket.Id,
        };
    }
}
