namespace Actors.Tallying.Sources;

/// <summary>Records that a schedule has changed. The work for each session is marked in its own row.</summary>
/// <param name="Site">The base URL of the links in the emails, or empty.</param>
/// <param name="CallOff">The unfinished call-off of the whole event, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.schedule-intent")]
internal sealed record ScheduleIntent(string Site = "", EventCallOff? CallOff = null);

/// <summary>The call-off of a whole event.</summary>
/// <param name="At">Sessions that had ended by this time keep their tickets.</param>
/// <param name="RepeatAt">When the pass over the tickets is to be repeated, or null before the first.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-call-off")]
internal sealed record EventCallOff(DateTimeOffset At, string? Text, DateTimeOffset? RepeatAt = null);
