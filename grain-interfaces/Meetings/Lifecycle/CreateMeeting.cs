namespace Actors.Meetings;

/// <summary>A request to create a meeting.</summary>
/// <param name="Address">
/// The public base URL of Actors, without a trailing slash. BigBlueButton calls back to it when the conference ends.
/// </param>
/// <param name="ToleratesOutage">
/// Whether a meeting that starts later is booked even if BigBlueButton is unreachable. The first join then creates the
/// conference.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.create")]
public sealed record CreateMeeting(MeetingDefinition Content, string Address, bool ToleratesOutage = false);
