using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>One run of a scheduled job.</summary>
/// <param name="Ended">When the run ended, or null while it is in progress.</param>
/// <param name="Done">The number of items that the run changed or sent.</param>
/// <param name="Error">
/// Why the run failed, or null if it did not. API responses describe the error in the language of the request. In
/// storage, it is an error code with its arguments, or an exception message of at most 1,000 characters.
/// </param>
/// <param name="Note">
/// Why a run that did not fail left its work, or a part of it, undone, such as a missing recipient. It is null
/// otherwise. API responses give it in the language of the request.
/// </param>
public sealed record ScheduleRun(
    Guid Id,
    [property: JsonIgnore] string Schedule,
    DateTimeOffset Started,
    DateTimeOffset? Ended,
    long Done,
    string? Error,
    string? Note = null
);
