namespace Actors.Meetings;

/// <summary>A conference in a <c>getMeetings</c> or <c>getMeetingInfo</c> response.</summary>
public sealed record BbbConferenceInfo(string Id, bool Running, int Participants, int Moderators)
{
    public ImmutableArray<MeetingAttendee> Attendees { get; init; } = [];
}
