namespace Actors.Meetings;

/// <summary>The participants of the simulated conference.</summary>
/// <param name="Self">The participant who asked, or null if they are not in the room.</param>
/// <param name="HasEnded">Whether a host has ended the conference and it has not been joined since.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.sample-room-view")]
public sealed record SampleRoomView(
    string Meeting,
    ImmutableArray<MeetingAttendee> People,
    MeetingAttendee? Self,
    bool HasEnded
);
