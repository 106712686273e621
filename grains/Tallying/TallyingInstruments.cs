using System.Diagnostics.Metrics;

namespace Actors.Tallying;

/// <summary>The metrics for tallying.</summary>
public sealed class TallyingInstruments
{
    public TallyingInstruments(IMeterFactory meters)
    {
        var meter = meters.Create("Actors.Tallying");
        Scans = meter.CreateCounterAtZero(
            "actors.tallying.scans",
            "Scans processed, by outcome.",
            Enum.GetNames<ScanOutcome>()
        );
        Conflicts = meter.CreateCounterAtZero("actors.tallying.conflicts", "Offline scan conflicts sent to readers.");
        Pushes = meter.CreateCounterAtZero("actors.tallying.pushes", "Batches of events pushed to readers.");
        CapacityReached = meter.CreateCounterAtZero(
            "actors.tallying.full",
            "How often a campaign reached its capacity."
        );
        ScansPerBatch = meter.CreateHistogram<int>("actors.tallying.sync.size", "{scan}", "Scans per uploaded batch.");
    }

    public Counter<long> Scans { get; }

    public Counter<long> Conflicts { get; }

    public Counter<long> Pushes { get; }

    public Counter<long> CapacityReached { get; }

    public Histogram<int> ScansPerBatch { get; }
}
