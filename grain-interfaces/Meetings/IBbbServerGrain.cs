namespace Actors.Meetings;

/// <summary>
/// A BigBlueButton server, watched by one grain for all meetings: one question for all of them, at a bounded rate. It
/// answers from memory, whatever the server does.
/// </summary>
[Alias("actors.meetings.server")]
public interface IBbbServerGrain : IGrainWithStringKey
{
    [Alias("status"), AlwaysInterleave]
    Task<BbbServerStatus> GetStatusAsync();

    /// <summary>Who was in a meeting when the server was last asked; null when it has never answered.</summary>
    [Alias("look"), AlwaysInterleave]
    Task<MeetingPresence?> LookAsync(Guid meeting);

    /// <summary>The meetings in which somebody was when the server last answered.</summary>
    [Alias("running"), AlwaysInterleave]
    Task<ImmutableArray<RunningConference>> GetRunningAsync();

    /// <summary>The people in a meeting when the server last answered.</summary>
    [Alias("attendees"), AlwaysInterleave]
    Task<ImmutableArray<MeetingAttendee>> GetAttendeesAsync(Guid meeting);

    /// <summary>Asks the server now whether it has no conference of this meeting; false when it does not answer.</summary>
    [Alias("has-ended"), AlwaysInterleave]
    Task<bool> HasEndedAsync(Guid meeting);

    /// <summary>A conference was put there: until its people are counted it counts by itself.</summary>
    [Alias("placed"), AlwaysInterleave]
    Task PlacedAsync();

    /// <summary>Somebody could not reach the server: it is asked at once. Answers when that is done, with how it does.</summary>
    [Alias("doubt"), AlwaysInterleave]
    Task<BbbServerStatus> DoubtAsync();

    /// <summary>Asks the server with its current settings, however recently it was asked.</summary>
    [Alias("refresh"), AlwaysInterleave]
    Task RefreshAsync();
}

/// <summary>How a server does.</summary>
/// <param name="Answers">Whether it answered when it was last asked; true before that.</param>
/// <param name="Placed">How many conferences were put there in the last minutes.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.server-status")]
public sealed record BbbServerStatus(
    bool Answers,
    int Failures,
    DateTimeOffset? SilentSince,
    string? Problem,
    int Meetings,
    int Participants,
    int Placed,
    DateTimeOffset? AskedAt
);

/// <summary>A conference in which somebody is.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.running")]
public sealed record RunningConference(Guid Meeting, int Participants);

/// <summary>Somebody in a conference.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.attendee")]
public sealed record MeetingAttendee(string Name, bool IsModerator);
