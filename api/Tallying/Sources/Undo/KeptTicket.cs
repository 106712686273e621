namespace Actors.Api.Tallying.Sources;

/// <summary>A ticket that an undo leaves as it is.</summary>
/// <param name="Name">Empty if the attendee was erased, or if the caller may not read attendees.</param>
/// <param name="Reason">What has happened since the import: scanned, mailed, edited or erased.</param>
/// <param name="Added">Whether the import added the ticket. It is false for an erased one.</param>
public sealed record KeptTicket(Guid CertificateId, string Name, string Reason, bool Added)
{
    internal static string GetReason(UndoOutcome outcome) => outcome.ToString().ToLowerInvariant();
}
