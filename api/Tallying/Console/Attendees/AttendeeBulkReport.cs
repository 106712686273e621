namespace Actors.Api.StaffConsole.Tallying.Attendees;

/// <summary>The result of a bulk action, with the sentences that describe it in the user's language.</summary>
public sealed record AttendeeBulkReport(BulkActionResult Result, string Summary);
