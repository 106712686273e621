using System.Diagnostics.Metrics;

namespace Actors;

/// <summary>
/// Creates counters that report zero before their first increment. Otherwise a series would start at 1, and Prometheus
/// would miss that first increase.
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
            counter.Add(0, CreateOutcomeTag(outcome));
        }

        return counter;
    }

    /// <summary>Increments the counter for an outcome.</summary>
    /// <param name="outcome">
    /// The value of the <c>outcome</c> label: a constant or an enum member name. Do not pass an id, because each
    /// distinct value creates a time series.
    /// </param>
    public static void Increment(this Counter<long> counter, string outcome) =>
        counter.Add(1, CreateOutcomeTag(outcome));

    private static KeyValuePair<string, object?> CreateOutcomeTag(string outcome) => new("outcome", outcome);
}
