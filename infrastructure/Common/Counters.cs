using System.Diagnostics.Metrics;

namespace Actors;

/// <summary>
/// Creates counters that report zero before their first event. Prometheus detects no increase in a series that starts
/// at 1.
/// </summary>
public static class Counters
{
    public static Counter<long> CreateCounterAtZero(
        this Meter meter,
        string name,
        string description,
        params IReadOnlyCollection<string> outcomes
    )
    {
        var counter = meter.CreateCounter<long>(name, description: description);
        if (outcomes.Count == 0)
        {
            counter.Add(0);
        }

        foreach (var outcome in outcomes)
        {
            counter.Add(0, Tag(outcome));
        }

        return counter;
    }

    /// <summary>Increments the counter for an outcome.</summary>
    /// <param name="outcome">
    /// A constant or an enum member name. Never an id, which would create unbounded series.
    /// </param>
    public static void Count(this Counter<long> counter, string outcome) => counter.Add(1, Tag(outcome));

    private static KeyValuePair<string, object?> Tag(string outcome) => new("outcome", outcome);
}
