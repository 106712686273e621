namespace Actors.Meetings;

/// <summary>The participants of a simulated conference.</summary>
/// <param name="Self">The participant who asked, or null if they are not in the room.</param>
/// <param name="HasEnded">Whether a host ended the conference while that participant was in it.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.sample-room-view")]
public sealed record SampleRoomView(
    string Meeting,
    ImmutableArray<MeetingAttendee> People,
    MeetingAttendee? Self,
    bool HasEnded
);
