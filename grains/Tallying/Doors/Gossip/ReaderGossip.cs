namespace Actors.Tallying.Doors;

/// <summary>
/// Tells the rest of a campaign what one reader saw, and gives that reader what the others saw. Each reader grain has
/// its own, which runs in its turns.
/// </summary>
internal sealed partial class ReaderGossip(
    IGrainFactory grains,
    ITallyLog tallyLog,
    CounterCache counters,
    TimeProvider time,
    ILogger<ReaderGossip> logger
)
{
    /// <summary>The minimum time between two reports to the directory. Contacts in between are combined.</summary>
    private static readonly TimeSpan s_reportInterval = TimeSpan.FromSeconds(3);

    // Even after a scan has timed out, the response should meet the deadline of a waiting door.
    private static readonly TimeSpan s_logReadTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_peerReadTimeout = TimeSpan.FromMilliseconds(250);

    private IGrainBase _grain = null!;
    private Guid _readerId;
    private string _campaign = null!;

    /// <summary>Until the directory has responded, the reader assumes that it is alone on another silo.</summary>
    private GossipTargets _targets = new([], IncludesDirectory: true);
    private ReaderContact? _contact;
    private long? _reportedAt;
    private Task _report = Task.CompletedTask;
    private IGrainTimer? _reportTimer;
    private Guid _directoryActivationId;

    /// <summary>Changes when the reader or the directory is activated again, so that pages reload their data.</summary>
    public Guid SubscriptionId { get; private set; } = Guid.NewGuid();

    private IReaderDirectoryGrain Directory => grains.GetReaderDirectoryGrain(_campaign);

    private LogTail Tail => tallyLog.GetTail(_campaign);

    /// <summary>Sets the reader's grain, ID and campaign. Call it before any other method.</summary>
    public void Join(IGrainBase grain, ReaderInfo reader)
    {
        _grain = grain;
        _readerId = reader.Id;
        _campaign = reader.Campaign;
    }

    /// <summary>Reports that the reader is online, without waiting.</summary>
    public void RecordContact(ReaderContact contact)
    {
        _contact = contact;
        if (_reportTimer is not null)
        {
            return;
        }

        var wait = _reportedAt is { } last ? s_reportInterval - time.GetElapsedTime(last) : TimeSpan.Zero;
        if (wait <= TimeSpan.Zero)
        {
            _report = ReportAsync();
            return;
        }

        var once = new GrainTimerCreationOptions(wait, Timeout.InfiniteTimeSpan) { Interleave = true };
        _reportTimer = _grain.RegisterGrainTimer(OnReportDueAsync, once);
    }

    /// <summary>Gossips the stored scans of a batch to each silo of the campaign, without waiting.</summary>
    public void Publish(Dictionary<(Guid Event, Guid Certificate), ScanResponse> responses)
    {
        if (responses.Count == 0)
        {
            return;
        }

        // A retried batch may have no new events. It still wakes the pushes, in case its first attempt did not.
        var news = ImmutableArray.CreateBuilder<TallyEvent>(responses.Count);
        foreach (var (key, response) in responses)
        {
            if (response is { Position: { } position, Stored: { } scan })
            {
                var row = new TallyRow(
                    key.Certificate,
                    SequenceNumber: null,
                    scan,
                    response.Decision,
                    State: null,
                    position
                );
                news.AddRange(row.ToEvents());
            }
        }

        Send(news.DrainToImmutable());
    }

    /// <inheritdoc cref="IReaderGrain.OnGossipAsync"/>
    public void Receive(ImmutableArray<TallyEvent> events)
    {
        Tail.Announce(events);
        tallyLog.FillTailAsync(_campaign).Ignore();
    }

    /// <inheritdoc cref="LogTail.FindFirstScan"/>
    public FirstScan? FindFirstScan(Guid certificate, string zone) => Tail.FindFirstScan(certificate, zone);

    /// <inheritdoc cref="CounterCache.GetAsync"/>
    public ValueTask<CampaignCounters?> GetCountersAsync() => counters.GetAsync(_campaign);

    /// <summary>Returns the events for a sync response, from memory if the scan log is unavailable.</summary>
    public async Task<EventPage> ReadEventsAsync(ListEvents list, bool hasScans)
    {
        var pollSource = _targets.IsSplit ? LogSource.Cache : LogSource.LocalCache;
        var source = hasScans ? LogSource.LaggingCache : pollSource;
        var since = time.GetUtcNow() - TallyLog.RecentWindow;
        try
        {
            return await tallyLog
                .ReadSinceAsync(_campaign, list.After, list.Limit, since, source)
                .WaitAsync(s_logReadTimeout, time);
        }
        catch (Exception exception) when (exception is DependencyUnavailableException or TimeoutException)
        {
            LogServedFromCache(exception, _campaign);
            var after = list.After > 0 ? list.After : LogPositionCounter.GetPositionAt(since);
            var page = ReadCachedEvents(after, list.Limit);
            return page.HasGap && await AskPeerAsync(after, list.Limit) is { HasGap: false } complete ? complete : page;
        }
    }

    /// <inheritdoc cref="LogTail.ReadKnown"/>
    public EventPage ReadCachedEvents(long after, int limit) => Tail.ReadKnown(after, limit).WithoutRevocations();

    /// <summary>Subscribes the reader's pages to the campaign's pushes, or renews their subscription.</summary>
    public async Task WatchAsync(PageSubscription subscription, Guid knownSubscriptionId)
    {
        var known = knownSubscriptionId == SubscriptionId ? _directoryActivationId : Guid.Empty;
        var current = await Directory.WatchAsync(subscription, known);
        if (current != _directoryActivationId)
        {
            _directoryActivationId = current;
            SubscriptionId = Guid.NewGuid();
        }

        if (knownSubscriptionId != Guid.Empty && knownSubscriptionId != SubscriptionId)
        {
            // The pages may have missed a revocation or new rules, which their next sync would not fetch.
            await subscription.SendAsync(new ConfigurationPush());
        }
    }

    public Task UnwatchAsync(PageSubscription subscription) => Directory.UnwatchAsync(subscription);

    /// <summary>Removes an erased reader's name and gate from this silo's caches and from the directory.</summary>
    public async Task ForgetAsync(Guid reader)
    {
        // Let a report in progress finish first. Otherwise it could bring the name back.
        _contact = null;
        await _report;
        Tail.Clear();
        counters.Forget(_campaign);
        await Directory.ForgetAsync(reader);
    }

    private void Send(ImmutableArray<TallyEvent> events)
    {
        foreach (var reader in _targets.Readers.Prepend(_targets.LocalReader ?? _readerId))
        {
            grains.GetReaderGrain(reader).OnGossipAsync(events).Ignore();
        }

        if (_targets.IncludesDirectory)
        {
            Directory.OnGossipAsync(events).Ignore();
        }
    }

    private Task OnReportDueAsync()
    {
        _reportTimer?.Dispose();
        _reportTimer = null;
        _report = ReportAsync();
        return Task.CompletedTask;
    }

    private async Task ReportAsync()
    {
        if (_contact is not { } contact)
        {
            return;
        }

        _reportedAt = time.GetTimestamp();
        try
        {
            tallyLog.FillTailAsync(_campaign).Ignore();
            _targets = await Directory.ReportAsync(
                contact,
                _grain.GrainContext.Address.SiloAddress!.ToParsableString()
            );
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The next contact reports again.
            LogGossipFailed(exception, _campaign);
        }
    }

    /// <summary>Reads the cache of another silo, which may have been running for longer than this one.</summary>
    private async Task<EventPage?> AskPeerAsync(long after, int limit)
    {
        if (_targets.Readers.IsEmpty)
        {
            return null;
        }

        try
        {
            var peer = grains.GetReaderGrain(_targets.Readers[Random.Shared.Next(_targets.Readers.Length)]);
            return await peer.ReadCachedEventsAsync(after, limit).WaitAsync(s_peerReadTimeout, time);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogGossipFailed(exception, _campaign);
            return null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The scan log could not be read. A reader of campaign {Campaign} is serving events from the cache."
    )]
    private partial void LogServedFromCache(Exception exception, string campaign);

    [LoggerMessage(Level = LogLevel.Debug, Message = "A reader could not reach another grain of campaign {Campaign}.")]
    private partial void LogGossipFailed(Exception exception, string campaign);
}
