namespace Actors.Tallying.Attendees;

/// <summary>The headline numbers of a campaign.</summary>
/// <param name="Attendees">An attendee with a revoked certificate counts only if they checked in.</param>
/// <param name="CheckedIn">The number of attendees who have checked in at least once.</param>
/// <param name="FailedEmails">The ticket emails that failed, unless the address has been corrected since.</param>
public sealed record CampaignTotals(long Attendees, long CheckedIn, long OpenConflicts, long FailedEmails);
