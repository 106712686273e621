using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Actors.Tallying;

/// <summary>
/// Caches a campaign's recent scan events on this silo, and distributes new events to the silo's reader pages and to
/// other silos (gossip).
/// </summary>
/// <remarks>
/// Each event is forwarded to up to four silos. Three are chosen at random. The fourth is the next silo in ID order.
/// This links the silos in a ring, so every silo is reached.
/// </remarks>
internal sealed partial class CampaignGossip
{
    /// <summary>
    /// Enough to list a day of a large event while the database is unavailable. A silo with little memory caches fewer
    /// (see <see cref="ScanCacheBudget"/>).
    /// </summary>
    private const int MaxCachedEvents = 50_000;

    /// <summary>Bounds the size of a hub message. If there are more events, readers fetch them page by page.</summary>
    private const int MaxEventsPerPush = 500;

    private const int RandomSiloCount = 3;
    private const int PageSize = 1_000;
    private const int MaxContacts = 1_000;
    private const int MaxOutgoingBatches = 10_000;

    /// <summary>Only a certificate's latest events are indexed, so that a much-used pass costs no more than a new one.</summary>
    private const int MaxEventsPerCertificate = 16;

    /// <summary>
    /// Sets the pause between two pages while loading old events. If a page took 100 ms to load, a factor of 3 adds a
    /// pause of 300 ms.
    /// </summary>
    private const int CatchUpDelayFactor = 3;

    /// <summary>
    /// How many of its reader grains this silo lists in the reader directory. Other silos call one of these grains to
    /// forward scan events here. Several are listed because a grain can move to another silo.
    /// </summary>
    private const int MaxGossipRecipients = 4;

    /// <summary>
    /// The pause between two pushes. It combines the events of a busy campaign, and is too short to notice.
    /// </summary>
    private static readonly TimeSpan s_pushInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Events older than this are cached but not pushed to pages.</summary>
    private static readonly TimeSpan s_maxPushAge = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly string _campaign;
    private readonly GossipContext _services;
    private readonly ILogger _logger;
    private readonly CounterCache _counters;
    private readonly HashSet<Guid> _readers = [];
    private readonly Dictionary<Guid, ReaderContact> _contacts = [];
    private readonly ConcurrentDictionary<IPushObserver, DateTimeOffset> _observers = [];

    // The event cache, indexed by event ID and by certificate. The queue gives the order of eviction.
    private readonly Dictionary<Guid, TallyEvent> _events = [];
    private readonly Dictionary<Guid, ImmutableArray<TallyEvent>> _eventsByCertificate = [];
    private readonly Queue<Guid> _evictionQueue = new();

    /// <summary>
    /// New events that are waiting to be pushed to pages and forwarded to other silos. Those that do not fit are
    /// dropped, because pages and silos also read the scan log.
    /// </summary>
    private readonly Channel<(ImmutableArray<TallyEvent> ToPush, ImmutableArray<TallyEvent> ToPassOn)> _outgoingEvents =
        Channel.CreateBounded<(ImmutableArray<TallyEvent> ToPush, ImmutableArray<TallyEvent> ToPassOn)>(
            MaxOutgoingBatches
        );

    private ImmutableArray<ReaderNode> _otherSilos = [];
    private bool _isCursorInitialized;
    private bool _hasCaughtUp;
    private int _isCatchingUp;
    private int _capacity;

    // The cache has every event between these two scan log positions.
    private long _cacheStart;
    private long _cursor;

    public CampaignGossip(string campaign, GossipContext services)
    {
        _campaign = campaign;
        _services = services;
        _logger = services.Logger;
        _capacity = MaxCachedEvents;
        _cacheStart = LogPositionCounter.GetPositionAt(services.Time.GetUtcNow() - TallyLog.RecentWindow);
        _cursor = _cacheStart;
        _counters = new CounterCache(campaign, services, PushToPages);
        Task.Run(RunSendLoopAsync).Ignore();
    }

    /// <summary>The cached occupancy counters, or null if they have not been loaded yet.</summary>
    public CampaignCounters? Counters => _counters.Counters?.WithCheckOutsUntil(_services.Time.GetUtcNow());

    /// <summary>Whether none of the campaign's readers is active on this silo.</summary>
    public bool IsIdle => _readers.Count == 0;

    /// <summary>
    /// Registers a reader that is active on this silo. When the first reader joins, the silo starts exchanging scan
    /// events with other silos.
    /// </summary>
    public void AddReader(Guid reader)
    {
        lock (_lock)
        {
            if (!_readers.Add(reader) || _readers.Count > 1)
            {
                return;
            }
        }

        // The caller is a grain, so run the refresh outside its scheduler.
        Task.Run(RefreshAsync).Ignore();
    }

    /// <summary>Unregisters a reader whose grain is being deactivated.</summary>
    public void RemoveReader(Guid reader)
    {
        lock (_lock)
        {
            _readers.Remove(reader);
        }
    }

    /// <summary>Unregisters an erased reader, and stops reporting its name and when it was last online.</summary>
    public void ForgetReader(Guid reader)
    {
        lock (_lock)
        {
            _readers.Remove(reader);
            _contacts.Remove(reader);
        }
    }

    /// <summary>Clears the cache if no reader is active. Caching resumes when a reader joins.</summary>
    public void ClearIfIdle()
    {
        lock (_lock)
        {
            if (_readers.Count == 0)
            {
                _events.Clear();
                _eventsByCertificate.Clear();
                _evictionQueue.Clear();
                TrimCache();
                _cacheStart = _cursor;
                _isCursorInitialized = false;
                _hasCaughtUp = false;
            }
        }
    }

    /// <summary>Sets how many events the cache holds, up to <see cref="MaxCachedEvents"/>.</summary>
    public void SetCapacity(int capacity)
    {
        lock (_lock)
        {
            _capacity = Math.Min(capacity, MaxCachedEvents);
            if (_evictionQueue.Count > _capacity)
            {
                EvictOldest();
                TrimCache();
            }
        }
    }

    public void RecordContact(ReaderContact contact)
    {
        lock (_lock)
        {
            if (_contacts.Count >= MaxContacts && !_contacts.ContainsKey(contact.Reader))
            {
                _contacts.Remove(_contacts.Values.MinBy(cached => cached.At)!.Reader);
            }

            _contacts[contact.Reader] = contact;
        }
    }

    /// <summary>Subscribes an observer to pushes until the given time.</summary>
    public void Watch(IPushObserver observer, DateTimeOffset until) => _observers[observer] = until;

    public void Unwatch(IPushObserver observer) => _observers.TryRemove(observer, out _);

    /// <summary>
    /// Adds scan events to the cache. Those that are new are pushed to reader pages and forwarded to other silos.
    /// </summary>
    public void Publish(ImmutableArray<TallyEvent> events) => AddEvents(events, shouldForward: true);

    /// <summary>
    /// Adds scan events from another silo. They are forwarded only if there are more silos than the sender has called.
    /// A silo that the sender did not know yet reads them from the log.
    /// </summary>
    public void Receive(ImmutableArray<TallyEvent> events) =>
        AddEvents(events, shouldForward: _otherSilos.Length > RandomSiloCount + 1);

    /// <summary>Tells reader pages to reload their configuration, and refreshes the counters for new zones and capacities.</summary>
    public void PushConfiguration()
    {
        PushToPages(new ConfigurationPush());
        _counters.RequestRefresh();
    }

    private void PushToPages(Push push)
    {
        var now = _services.Time.GetUtcNow();
        foreach (var (observer, until) in _observers)
        {
            if (until < now)
            {
                _observers.TryRemove(observer, out _);
                continue;
            }

            observer.OnPushAsync(push).Ignore();
        }
    }

    /// <summary>Returns a page of cached scan events, for use while the database is unavailable.</summary>
    /// <remarks>
    /// The cache may lack some events. The returned cursor never moves past an event that may be missing, so the caller
    /// can fetch it later from the database. If there may be a gap right after <paramref name="after"/>, the page holds
    /// the newest events instead.
    /// </remarks>
    public EventPage ReadCachedEvents(long after, int limit)
    {
        lock (_lock)
        {
            var events = _events
                .Values.Where(cached => cached.Position > after)
                .OrderBy(cached => cached.Position)
                .ToList();
            if (after >= _cacheStart && events.Count > limit)
            {
                var last = Math.Min(events[limit - 1].Position, _cursor);
                if (last >= events[0].Position)
                {
                    return new EventPage(last, More: true, [.. events.TakeWhile(cached => cached.Position <= last)]);
                }
            }

            var cursor = after < _cacheStart ? after : Math.Max(after, _cursor);
            var hasGap = !_hasCaughtUp || after < _cacheStart || events.Count > limit;
            return new EventPage(cursor, More: false, [.. events.TakeLast(limit)], hasGap);
        }
    }

    /// <summary>
    /// Returns the scan that checked the attendee in to a zone, according to the cache. The cache may be incomplete, so null does
    /// not prove that the attendee is outside.
    /// </summary>
    public FirstScan? FindFirstScan(Guid certificate, string zone)
    {
        lock (_lock)
        {
            FirstScan? first = null;
            var events = _eventsByCertificate.GetValueOrDefault(certificate, []);
            foreach (var cached in events.Where(cached => cached.ZoneId == zone).OrderBy(cached => cached.Position))
            {
                first = cached switch
                {
                    { Type: TallyEventType.Seen, Effect: ScanEffect.CheckedIn } => new FirstScan(
                        cached.EventId,
                        cached.ReaderId,
                        cached.ReaderName,
                        cached.Time
                    ),
                    { Type: TallyEventType.Reorder, WinnerEventId: { } winner } => new FirstScan(
                        winner,
                        cached.ReaderId,
                        cached.ReaderName,
                        cached.Time
                    ),
                    { Effect: ScanEffect.CheckedOut or ScanEffect.CheckInUndone } => null,
                    _ => first,
                };
            }

            return first;
        }
    }

    /// <summary>
    /// Registers this silo in the reader directory, updates the list of other silos, and polls the scan log for events
    /// that gossip did not deliver. Runs every few seconds.
    /// </summary>
    public async Task RefreshAsync()
    {
        try
        {
            var nodes = await _services.Grains.GetReaderDirectoryGrain(_campaign).ReportAsync(CreateReport());
            _otherSilos = [.. nodes.Where(node => node.Node != _services.SiloId).OrderBy(node => node.Node)];
            _counters.SiloCount = _otherSilos.Length + 1;
            if (Interlocked.Exchange(ref _isCatchingUp, 1) == 0)
            {
                try
                {
                    await CatchUpAsync();
                }
                finally
                {
                    Volatile.Write(ref _isCatchingUp, 0);
                }
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogRefreshFailed(exception, _campaign);
        }
    }

    private ReaderReport CreateReport()
    {
        lock (_lock)
        {
            return new ReaderReport(_services.SiloId, [.. _readers.Take(MaxGossipRecipients)], [.. _contacts.Values]);
        }
    }

    private async Task CatchUpAsync()
    {
        if (!_isCursorInitialized)
        {
            _isCursorInitialized = true;
            await InitializeCursorAsync();
        }

        while (true)
        {
            var startedAt = _services.Time.GetTimestamp();
            var page = await ReadNextPageAsync();
            AddEvents(page.WithoutRevocations().Events, shouldForward: false);
            if (page.Events.Any(logged => logged.Type == TallyEventType.Revoked))
            {
                // These rows are not pushed, but they can correct the counts.
                _counters.RequestRefresh();
            }

            _cursor = page.Cursor;
            if (!page.More)
            {
                _hasCaughtUp |= !page.HasGap;
                return;
            }

            // A silo that has just started may have many events to load. Pause so that live scans have priority.
            await Task.Delay(CatchUpDelayFactor * _services.Time.GetElapsedTime(startedAt), _services.Time);
        }
    }

    /// <summary>
    /// Skips ahead in the scan log, so that only as many recent events are loaded as fit in the cache.
    /// </summary>
    private async Task InitializeCursorAsync()
    {
        try
        {
            _cursor = await _services.TallyLog.FindCursorBeforeNewestAsync(_campaign, _cursor, _capacity);
            _cacheStart = _cursor;
        }
        catch (DependencyUnavailableException)
        {
            // The database is unavailable. Leave the cursor where it is: ReadNextPageAsync will read from another silo.
        }
    }

    /// <summary>
    /// Reads the next page of the scan log. If the database is unavailable, reads from another silo's cache instead.
    /// This cannot skip events, because <see cref="ReadCachedEvents"/> never moves its cursor past one that may be missing.
    /// </summary>
    private async Task<EventPage> ReadNextPageAsync()
    {
        try
        {
            return await _services.TallyLog.ReadAsync(_campaign, _cursor, PageSize, CancellationToken.None);
        }
        catch (DependencyUnavailableException) when (_otherSilos is { IsEmpty: false } others)
        {
            return await PickReaderGrain(others[Random.Shared.Next(others.Length)])
                .ReadCachedEventsAsync(_cursor, PageSize);
        }
    }

    private void AddEvents(ImmutableArray<TallyEvent> events, bool shouldForward)
    {
        lock (_lock)
        {
            events = [.. events.Where(tallyEvent => _events.TryAdd(tallyEvent.EventId, tallyEvent))];
            foreach (var tallyEvent in events)
            {
                _evictionQueue.Enqueue(tallyEvent.EventId);
                if (CanChangeFirstScan(tallyEvent))
                {
                    var known = _eventsByCertificate.GetValueOrDefault(tallyEvent.CertificateId, []);
                    known = known.Length < MaxEventsPerCertificate ? known : known.RemoveAt(0);
                    _eventsByCertificate[tallyEvent.CertificateId] = known.Add(tallyEvent);
                }
            }

            EvictOldest();
        }

        var pushCutoff = _services.Time.GetUtcNow() - s_maxPushAge;
        ImmutableArray<TallyEvent> toPush = [.. events.Where(tallyEvent => tallyEvent.ReceivedAt > pushCutoff)];
        ImmutableArray<TallyEvent> toPassOn = shouldForward ? events : [];
        if (!toPush.IsEmpty || !toPassOn.IsEmpty)
        {
            _outgoingEvents.Writer.TryWrite((toPush, toPassOn));
        }
    }

    private static bool CanChangeFirstScan(TallyEvent tallyEvent) =>
        tallyEvent.Type == TallyEventType.Reorder
        || tallyEvent.Effect is ScanEffect.CheckedIn or ScanEffect.CheckedOut or ScanEffect.CheckInUndone;

    /// <summary>Frees the collections' arrays, which keep their size when emptied. The caller must hold the lock.</summary>
    private void TrimCache()
    {
        _events.TrimExcess();
        _eventsByCertificate.TrimExcess();
        _evictionQueue.TrimExcess();
    }

    /// <summary>Shrinks the cache to its capacity. The caller must hold the lock.</summary>
    private void EvictOldest()
    {
        while (_evictionQueue.Count > _capacity)
        {
            if (!_events.Remove(_evictionQueue.Dequeue(), out var oldest))
            {
                return;
            }

            _cacheStart = Math.Max(_cacheStart, oldest.Position);
            if (!_eventsByCertificate.TryGetValue(oldest.CertificateId, out var certificateEvents))
            {
                continue;
            }

            var remaining = certificateEvents.Remove(oldest);
            if (remaining.IsEmpty)
            {
                _eventsByCertificate.Remove(oldest.CertificateId);
            }
            else
            {
                _eventsByCertificate[oldest.CertificateId] = remaining;
            }
        }
    }

    /// <summary>
    /// Sends new events to reader pages and other silos. It pauses after each send, so that under load many events go
    /// out in one batch.
    /// </summary>
    private async Task RunSendLoopAsync()
    {
        while (await _outgoingEvents.Reader.WaitToReadAsync())
        {
            try
            {
                SendOutgoingEvents();
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                LogSendFailed(exception, _campaign);
            }

            _counters.RequestRefresh();
            await Task.Delay(s_pushInterval, _services.Time);
        }
    }

    private void SendOutgoingEvents()
    {
        var toPush = new List<TallyEvent>();
        var toPassOn = new List<TallyEvent>();
        while (_outgoingEvents.Reader.TryRead(out var news))
        {
            toPush.AddRange(news.ToPush);
            toPassOn.AddRange(news.ToPassOn);
        }

        _services.Instruments.Pushes.Add(1);
        PushToPages(toPush.Count > MaxEventsPerPush ? new EventsPush([], More: true) : new EventsPush([.. toPush]));
        if (toPassOn.Count > 0)
        {
            foreach (var peer in ChooseTargetSilos())
            {
                PickReaderGrain(peer).OnGossipAsync([.. toPassOn]).Ignore();
            }
        }
    }

    private IEnumerable<ReaderNode> ChooseTargetSilos()
    {
        var others = _otherSilos;
        if (others.IsEmpty)
        {
            return [];
        }

        var next = others.FirstOrDefault(node => node.Node.CompareTo(_services.SiloId) > 0) ?? others[0];
        return others.Remove(next).Shuffle().Take(RandomSiloCount).Prepend(next);
    }

    private IReaderGrain PickReaderGrain(ReaderNode node) =>
        _services.Grains.GetReaderGrain(node.Readers[Random.Shared.Next(node.Readers.Length)]);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not refresh the event cache of campaign {Campaign}. Retrying in a few seconds."
    )]
    private partial void LogRefreshFailed(Exception exception, string campaign);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not send new events of campaign {Campaign}. Pages and silos will read them from the scan log."
    )]
    private partial void LogSendFailed(Exception exception, string campaign);
}
