namespace Actors.Api.Tallying.Reports;

/// <summary>Turns counts per 15 minutes into the bars of a chart, which needs a bar for every interval.</summary>
internal static class QuarterBars
{
    private const int MaxBars = 96;

    private static readonly TimeSpan s_quarter = TimeSpan.FromMinutes(15);

    /// <summary>The chart reaches the present if its last count is at most this old.</summary>
    private static readonly TimeSpan s_maxQuietTime = TimeSpan.FromHours(2);

    /// <summary>Returns the bars of at most 24 hours, up to the last count or the present.</summary>
    /// <param name="counts">The counts by the start of their interval, oldest first.</param>
    /// <param name="now">The present, or null for a chart that ends with its last count.</param>
    public static (DateTimeOffset Start, long Count)[] Create(
        IReadOnlyList<(DateTimeOffset Start, long Count)> counts,
        DateTimeOffset? now
    )
    {
        if (counts.Count == 0)
        {
            return [];
        }

        var last = counts[^1].Start;
        if (now is { } present && present > last && present - last <= s_maxQuietTime)
        {
            last += s_quarter * Math.Floor((present - last) / s_quarter);
        }

        var first = counts.First(count => last - count.Start < s_quarter * MaxBars).Start;
        var countsByStart = counts.ToDictionary();
        return
        [
            .. Enumerable
                .Range(0, (int)((last - first) / s_quarter) + 1)
                .Select(index => first + (s_quarter * index))
                .Select(start => (start, countsByStart.GetValueOrDefault(start))),
        ];
    }

    public static bool Contains(DateTimeOffset start, DateTimeOffset time) => start <= time && time < start + s_quarter;
}
