namespace Actors.Tallying.Events;

/// <summary>Keeps a campaign's counts up to date with the scan log. Each campaign grain has its own.</summary>
internal sealed partial class OccupancyTracker(
    ITallyLog tallyLog,
    TallyingInstruments instruments,
    TimeProvider time,
    ILogger<OccupancyTracker> logger
)
{
    private Task? _countsUpdate;
    private bool _wasFull;

    /// <summary>The counts as of the last update. Call <see cref="Reset"/> first.</summary>
    public CampaignScanCounter Counter { get; private set; } = null!;

    public PlaceReservations Reservations { get; } = new();

    public void Reset(CampaignCounts? stored) => Counter = new CampaignScanCounter(stored, Reservations);

    /// <summary>Adds new scans from the scan log to the counts. Concurrent callers share one update.</summary>
    public async Task CatchUpAsync(string slug, EntryRules rules)
    {
        if (_countsUpdate is { IsCompleted: false } running)
        {
            // The update in progress may miss the newest scans, so wait for it and then start another.
            await running;
        }

        if (_countsUpdate is null or { IsCompleted: true })
        {
            _countsUpdate = Counter.CatchUpAsync(tallyLog, slug, LogSource.Cache, rules);
        }

        await _countsUpdate;
    }

    /// <summary>Adds the scans that this silo knows of, and at least those up to a position.</summary>
    public Task CatchUpToAsync(string slug, long position, EntryRules rules)
    {
        var isCached = position <= tallyLog.GetTail(slug).EndPosition;
        return Counter.CatchUpAsync(tallyLog, slug, isCached ? LogSource.LocalCache : LogSource.Database, rules);
    }

    /// <summary>Returns the counters, and reports it if the campaign has become full.</summary>
    public CampaignCounters GetCounters(string slug, EntryRules current, int? capacity)
    {
        var counters = Counter.GetCounters(current, capacity, time.GetUtcNow());
        if (counters.IsFull && !_wasFull)
        {
            instruments.CapacityReached.Add(1);
            LogFull(slug, counters.Inside, counters.Capacity!.Value);
        }

        _wasFull = counters.IsFull;
        return counters;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Campaign {Campaign} is full: {Inside} attendees are inside and the capacity is {Capacity}."
    )]
    private partial void LogFull(string campaign, long inside, int capacity);
}
