using System.Diagnostics.Metrics;

namespace Actors;

/// <summary>Counters that exist before their first event: Prometheus sees no increase in a series that begins at 1.</summary>
internal static class Counters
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

    /// <param name="outcome">A constant or the name of an enumeration's member, never an id.</param>
    public static void Count(this Counter<long> counter, string outcome) => counter.Add(1, Tag(outcome));

    private static KeyValuePair<string, object?> Tag(string outcome) => new("outcome", outcome);
}
