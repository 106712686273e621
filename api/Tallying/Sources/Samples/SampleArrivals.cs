namespace Actors.Api.Tallying.Sources;

/// <summary>The check-ins that precede the creation of the sample event: a slow start, a rush and latecomers.</summary>
internal static class SampleArrivals
{
    private static readonly TimeSpan s_quarter = TimeSpan.FromMinutes(15);
    private static readonly int[] s_countsPerQuarter = [6, 14, 26, 44, 60, 50, 36, 24];

    public static int Count => s_countsPerQuarter.Sum();

    public static TimeSpan Duration => s_quarter * s_countsPerQuarter.Length;

    /// <summary>Returns the times of the check-ins, oldest first.</summary>
    public static IEnumerable<DateTimeOffset> ListTimes(DateTimeOffset now) =>
        s_countsPerQuarter.SelectMany(
            (count, quarter) =>
                Enumerable
                    .Range(0, count)
                    .Select(index => now - Duration + (s_quarter * quarter) + (s_quarter * index / count))
        );
}
