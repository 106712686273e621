namespace Actors.Meetings;

/// <summary>A meeting's participant counts, as reported by its BigBlueButton server.</summary>
/// <param name="At">The time of the poll.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence")]
public sealed record MeetingPresence(bool Running, int Participants, int Moderators, DateTimeOffset At)
{
    /// <summary>Returns the presence of a meeting that has no conference.</summary>
    public static MeetingPresence Empty(DateTimeOffset at) => new(Running: false, 0, 0, at);
}
