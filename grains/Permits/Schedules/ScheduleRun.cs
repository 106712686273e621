using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>One run of a scheduled job.</summary>
/// <param name="Ended">When the run ended, or null while it is in progress.</param>
/// <param name="Done">The number of items that the run changed or sent.</param>
/// <param name="Error">An error message for staff, at most 1,000 characters, or null if the run did not fail.</param>
public sealed record ScheduleRun(
    Guid Id,
    [property: JsonIgnore] string Schedule,
    DateTimeOffset Started,
    DateTimeOffset? Ended,
    long Done,
    string? Error
);
