namespace Actors.Tallying.Sources;

/// <summary>What an undo does to one ticket.</summary>
/// <param name="Ticket">The certificate that the import added, changed, or created for the new holder.</param>
/// <param name="Before">Null if the import added the ticket, or if its old values were erased.</param>
public sealed record UndoStep(UndoOutcome Outcome, CertificateInfo Ticket, TicketBeforeImport? Before)
{
    public bool IsKept => Outcome >= UndoOutcome.Scanned;
}
