namespace Actors.Api.Tallying;

/// <summary>The sample event, with links that let the user check a ticket in.</summary>
/// <param name="ScannerUrl">The scanner that no simulated door uses.</param>
/// <param name="TicketUrl">The page of a ticket that no simulated door scans.</param>
/// <param name="HasAddedAttendees">Whether users have added attendees, who may be real people.</param>
internal sealed record SampleEventView(string Slug, string ScannerUrl, string TicketUrl, bool HasAddedAttendees);
