namespace Actors.Meetings;

/// <summary>One person's attendance of a meeting, over all its conferences.</summary>
/// <param name="Id">The ID of the person's record in data-subject requests.</param>
/// <param name="LinkId">The ID of the person's personal link, or null if they used a shared link.</param>
/// <param name="LastSeen">When the person left. While they are present, it advances about once a minute.</param>
/// <param name="Duration">The total time in the conference up to <paramref name="LastSeen"/>, without absences.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.attendance-entry")]
public sealed record AttendanceEntry(
    Guid Id,
    string? LinkId,
    string Name,
    bool IsModerator,
    DateTimeOffset FirstSeen,
    DateTimeOffset LastSeen,
    TimeSpan Duration,
    bool IsPresent
);
