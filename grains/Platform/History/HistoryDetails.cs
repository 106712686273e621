namespace Actors;

/// <summary>The dates and fields that a change concerned. It never has a personal value.</summary>
/// <param name="FirstDay">The first day of a permit's term.</param>
/// <param name="LastDay">The last day of that term, unless it has no end.</param>
/// <param name="FormerFirstDay">The first day of the term that it replaced.</param>
/// <param name="FormerLastDay">The last day of the term that it replaced.</param>
/// <param name="Start">A meeting's start.</param>
/// <param name="FormerStart">The start that it replaced.</param>
/// <param name="Fields">The names of the other values that changed.</param>
[GenerateSerializer, Immutable, Alias("actors.history-details")]
public sealed record HistoryDetails(
    DateOnly? FirstDay = null,
    DateOnly? LastDay = null,
    DateOnly? FormerFirstDay = null,
    DateOnly? FormerLastDay = null,
    DateTimeOffset? Start = null,
    DateTimeOffset? FormerStart = null,
    string[]? Fields = null
);
