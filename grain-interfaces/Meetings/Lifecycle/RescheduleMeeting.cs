namespace Actors.Meetings;

/// <summary>A request to move a meeting.</summary>
/// <param name="Start">The new start, or null to keep the current one. A meeting that has none needs it.</param>
/// <param name="DurationMinutes">The new duration, or null to keep the current one.</param>
/// <param name="Venue">The new venue, an empty string to remove it, or null to keep the current one.</param>
/// <param name="NotBefore">The new opening time, or null to shift the current one along with the start.</param>
/// <param name="NotAfter">The new closing time, or null to shift the current one along with the start.</param>
/// <param name="Name">The new subject, or null to keep the current one.</param>
/// <param name="ItemsToPrepare">What to bring, or null to keep the current list.</param>
/// <param name="Reason">Staff's note for the history, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.reschedule")]
public sealed record RescheduleMeeting(
    DateTimeOffset? Start,
    int? DurationMinutes = null,
    string? Venue = null,
    DateTimeOffset? NotBefore = null,
    DateTimeOffset? NotAfter = null,
    string? Name = null,
    ImmutableArray<string>? ItemsToPrepare = null,
    bool? WaitsForAgent = null,
    bool? AllowsRecording = null,
    string? Reason = null
);
