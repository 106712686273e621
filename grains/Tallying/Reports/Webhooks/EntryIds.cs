namespace Actors.Tallying.Reports;

/// <summary>
/// An entry. Fetch the ticket's remaining entries from <c>/api/campaigns/{campaign}/certificates/{certificate}/pass</c>.
/// </summary>
/// <param name="Certificate">The UUID of the certificate on which the entry was recorded or undone.</param>
/// <param name="Campaign">The slug of its campaign.</param>
/// <param name="Ticket">The UUID of the ticket's first certificate, which replacements and transfers keep.</param>
/// <param name="Scan">The ID of the entry. Its undo has the same, even after a replacement or a transfer.</param>
/// <param name="Zone">The ID of the zone. Only entries to <c>main</c> use up a pass.</param>
public sealed record EntryIds(Guid Certificate, string Campaign, Guid Ticket, Guid Scan, string Zone);
