using System.Diagnostics.Metrics;

namespace Actors.Tallying.Common;

/// <summary>The metrics for tallying.</summary>
public sealed class TallyingInstruments
{
    private const string UnconfirmedLabel = "Unconfirmed";

    private readonly Counter<long> _scans;

    public TallyingInstruments(IMeterFactory meters)
    {
        var meter = meters.Create("Actors.Tallying");
        var refusals = Enum.GetValues<ScanAnswer>().Where(answer => answer.IsRefusal());
        _scans = meter.CreateCounterAtZero(
            "actors.tallying.scans",
            "Scans processed, by refusal or else by effect.",
            [UnconfirmedLabel, .. refusals.Select(refusal => refusal.ToString()), .. Enum.GetNames<ScanEffect>()]
        );
        Conflicts = meter.CreateCounterAtZero("actors.tallying.conflicts", "Offline scan conflicts sent to readers.");
        Pushes = meter.CreateCounterAtZero("actors.tallying.pushes", "Batches of events pushed to readers.");
        CapacityReached = meter.CreateCounterAtZero(
            "actors.tallying.full",
            "How often a campaign reached its capacity."
        );
        ScansPerBatch = meter.CreateHistogram<int>("actors.tallying.sync.size", "{scan}", "Scans per uploaded batch.");
    }

    public Counter<long> Conflicts { get; }

    public Counter<long> Pushes { get; }

    public Counter<long> CapacityReached { get; }

    public Histogram<int> ScansPerBatch { get; }

    /// <param name="summary">See <see cref="ScanResult.Summary"/>.</param>
    public void CountScan(ScanSummary? summary) =>
        _scans.Increment(
            summary switch
            {
                null => UnconfirmedLabel,
                { Answer: { } answer } when answer.IsRefusal() => answer.ToString(),
                { Effect: var effect } => effect.ToString(),
            }
        );
}
