using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>One run of a scheduled job.</summary>
/// <param name="Ended">When the run ended, or null while it is in progress.</param>
/// <param name="Done">The number of items that the run changed or sent.</param>
/// <param name="Error">
/// Why the run failed, or null if it did not. It is stored as a code with values, or as a message of at most 1,000
/// characters. In API responses, it is described in the language of the request.
/// </param>
public sealed record ScheduleRun(
    Guid Id,
    [property: JsonIgnore] string Schedule,
    DateTimeOffset Started,
    DateTimeOffset? Ended,
    long Done,
    string? Error
);
