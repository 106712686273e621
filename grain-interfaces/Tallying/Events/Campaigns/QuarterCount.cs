namespace Actors.Tallying;

/// <summary>The scan counts of a 15-minute interval.</summary>
/// <param name="Start">The start of the interval, in UTC.</param>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="Entries">The number of check-ins in the main zone, excluding those that were undone.</param>
/// <param name="Exits">The number of check-outs from the main zone, excluding those that were undone.</param>
/// <param name="Refused">The number of rejected scans.</param>
/// <param name="Inside">The number of attendees in the main zone at the end of the interval. It is not stored.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.quarter-count")]
public sealed record QuarterCount(
    DateTimeOffset Start,
    long Seen,
    long Entries,
    long Exits,
    long Refused,
    long? Inside = null
)
{
    /// <summary>How many of its latest intervals with scans a campaign keeps. They cover at least a week.</summary>
    public const int MaxKept = 672;

    /// <summary>Repeat scans are routine at a door, so they are not counted as refused.</summary>
    public static bool CountsAsRefused(ScanAnswer? answer) =>
        answer is { } given && given.IsRefusal() && given != ScanAnswer.Duplicate;
}
