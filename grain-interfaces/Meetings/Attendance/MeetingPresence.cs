namespace Actors.Meetings;

/// <summary>A meeting's participant counts, as reported by its BigBlueButton server.</summary>
/// <param name="At">When the BigBlueButton server was polled for these counts.</param>
/// <param name="AttendeesHash">Changes when one attendee replaces another, which the counts do not show.</param>
/// <param name="UnavailableSince">
/// Since when no BigBlueButton server has responded for the meeting, or null. The counts are then the last known ones.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence")]
public sealed record MeetingPresence(
    bool Running,
    int Participants,
    int Moderators,
    DateTimeOffset At,
    int AttendeesHash = 0,
    DateTimeOffset? UnavailableSince = null
)
{
    /// <summary>Returns the value for a meeting whose conference is not running: zero participants.</summary>
    public static MeetingPresence Empty(DateTimeOffset at) => new(Running: false, 0, 0, at);
}
