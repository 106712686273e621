namespace Actors.Tallying.Attendees;

/// <summary>The attendance of one ticket type in one zone on one day.</summary>
/// <param name="Zone">The ID of the zone.</param>
/// <param name="Day">The day, in the event's time zone. It ends at the time that is set for the zone.</param>
/// <param name="Type">The ID of the ticket type, or null for the certificates that have none.</param>
/// <param name="Expected">The number of attendees who are entitled to enter, or have checked in.</param>
/// <param name="Came">The number of attendees who checked in, including those who were not entitled to.</param>
/// <param name="NoShows">The number of attendees who could already have entered, but have not.</param>
public sealed record AttendanceCount(string Zone, DateOnly Day, string? Type, long Expected, long Came, long NoShows);
