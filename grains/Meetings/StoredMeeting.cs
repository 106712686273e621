namespace Actors.Meetings;

/// <summary>A persisted meeting. <see cref="MeetingInfo"/> describes the properties.</summary>
/// <param name="Address">The public base URL of Actors at the time the meeting was created.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.stored")]
internal sealed record StoredMeeting(
    MeetingDefinition Content,
    string Address,
    DateTimeOffset Created,
    DateTimeOffset Updated,
    string Server,
    ImmutableArray<MeetingParameter> CreateAnswer,
    DateTimeOffset? LastTimeRunning,
    DateTimeOffset? Closed = null
);
