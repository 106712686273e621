using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Actors.Tallying;

/// <summary>
/// What the readers of this process know of a campaign's newest events. What is new to them they push to their pages and tell
/// readers of other processes: three random ones, and the next in order, without which some are never reached.
/// </summary>
internal sealed partial class CampaignGossip
{
    private const int RandomPeers = 3;
    private const int PageSize = 1_000;
    private const int MaxContacts = 1_000;

    /// <summary>How much longer than a page of the log takes nothing is read after it.</summary>
    private const int Pause = 3;

    /// <summary>Readers of a process that others know of: one of them may have moved.</summary>
    private const int MaxAddresses = 4;

    /// <summary>What the log says of older events is no news to a page.</summary>
    private static readonly TimeSpan NewsFor = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly string _campaign;
    private readonly GossipServices _services;
    private readonly ILogger _log;
    private readonly CounterCache _counters;
    private readonly HashSet<Guid> _readers = [];
    private readonly Dictionary<Guid, ReaderContact> _contacts = [];
    private readonly ConcurrentDictionary<IPushObserver, DateTimeOffset> _observers = [];

    /// <summary>By their uuids, by their certificates, and those uuids in the order in which they came.</summary>
    private readonly Dictionary<Guid, TallyEvent> _events = [];
    private readonly Dictionary<Guid, ImmutableArray<TallyEvent>> _ofCertificates = [];
    private readonly Queue<Guid> _arrivals = new();

    /// <summary>What is new for the pages, and what the other processes may not know.</summary>
    private readonly Channel<(ImmutableArray<TallyEvent> ToPush, ImmutableArray<TallyEvent> ToPassOn)> _news =
        Channel.CreateUnbounded<(ImmutableArray<TallyEvent> ToPush, ImmutableArray<TallyEvent> ToPassOn)>();

    private ImmutableArray<ReaderNode> _others = [];
    private bool _isBegun;
    private bool _hasCaughtUp;
    private int _isCatchingUp;

    /// <summary>Between these two places of the log nothing is missing here.</summary>
    private long _start;
    private long _cursor;

    public CampaignGossip(string campaign, GossipServices services)
    {
        (_campaign, _services, _log) = (campaign, services, services.Log);
        _start = _cursor = LogHead.At(services.Time.GetUtcNow() - services.Options.RecentWindow);
        _counters = new CounterCache(campaign, services, Push);
        Task.Run(NotifyAsync).Ignore();
    }

    /// <summary>Who is inside, as this process last heard; null when it did not yet.</summary>
    public CampaignCounters? Counters => _counters.Counters;

    /// <summary>Whether nobody here has to do with the campaign any more.</summary>
    public bool IsIdle => _readers.Count == 0;

    /// <summary>A reader is in memory here; with the first one the process becomes one of those that are told.</summary>
    public void Join(Guid reader)
    {
        lock (_lock)
        {
            if (!_readers.Add(reader) || _readers.Count > 1)
            {
                return;
            }
        }

        // the caller is in a turn
        Task.Run(RefreshAsync).Ignore();
    }

    /// <summary>A reader is in memory no more.</summary>
    public void Leave(Guid reader)
    {
        lock (_lock)
        {
            _readers.Remove(reader);
        }
    }

    /// <summary>Nobody is here whom it would serve: what is known goes, and is read again when somebody comes.</summary>
    public void Rest()
    {
        lock (_lock)
        {
            if (_readers.Count == 0)
            {
                _events.Clear();
                _ofCertificates.Clear();
                _arrivals.Clear();
                (_start, _isBegun) = (_cursor, false);
                _hasCaughtUp = false;
            }
        }
    }

    public void Saw(ReaderContact contact)
    {
        lock (_lock)
        {
            if (_contacts.Count >= MaxContacts && !_contacts.ContainsKey(contact.Reader))
            {
                _contacts.Remove(_contacts.Values.MinBy(known => known.At)!.Reader);
            }

            _contacts[contact.Reader] = contact;
        }
    }

    /// <summary>Has pages told what is new, until a time.</summary>
    public void Watch(IPushObserver observer, DateTimeOffset until) => _observers[observer] = until;

    public void Unwatch(IPushObserver observer) => _observers.TryRemove(observer, out _);

    /// <summary>Tells pages and other processes what is new of these events.</summary>
    public void Notify(ImmutableArray<TallyEvent> events) => Take(events, isFromLog: false);

    public void Push(Push push)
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

    /// <summary>
    /// Events after a place, for as long as the log can't be read: in pages as far as nothing is missing, which is as far as the
    /// cursor moves; then the newest.
    /// </summary>
    public EventPage Read(long after, int limit)
    {
        lock (_lock)
        {
            var events = _events
                .Values.Where(known => known.Position > after)
                .OrderBy(known => known.Position)
                .ToList();
            if (
                after >= _start
                && events.Count > limit
                && Math.Min(events[limit - 1].Position, _cursor) is var last
                && last >= events[0].Position
            )
            {
                return new EventPage(last, More: true, [.. events.TakeWhile(known => known.Position <= last)]);
            }

            var cursor = after < _start ? after : Math.Max(after, _cursor);
            var hasGap = !_hasCaughtUp || after < _start || events.Count > limit;
            return new EventPage(cursor, More: false, [.. events.TakeLast(limit)], hasGap);
        }
    }

    /// <summary>Who is known to have seen a certificate first: good enough to say that it was seen already, never that it was not.</summary>
    public FirstScan? FindFirst(Guid certificate)
    {
        lock (_lock)
        {
            FirstScan? first = null;
            foreach (var known in _ofCertificates.GetValueOrDefault(certificate, []).OrderBy(known => known.Position))
            {
                first = known switch
                {
                    { Type: TallyEventType.Seen, Outcome: ScanOutcome.First } => new FirstScan(
                        known.EventId,
                        known.ReaderId,
                        known.ReaderName,
                        known.Time
                    ),
                    { Type: TallyEventType.Reorder, WinnerEventId: { } winner } => new FirstScan(
                        winner,
                        known.ReaderId,
                        known.ReaderName,
                        known.Time
                    ),
                    { Outcome: ScanOutcome.Left or ScanOutcome.Undone } => null,
                    _ => first,
                };
            }

            return first;
        }
    }

    /// <summary>Says who is here, hears who is elsewhere, and looks in the log for what nobody told; every few seconds.</summary>
    public async Task RefreshAsync()
    {
        try
        {
            var nodes = await _services.Grains.GetReaderDirectoryGrain(_campaign).ReportAsync(Report());
            _others = [.. nodes.Where(node => node.Node != _services.Node).OrderBy(node => node.Node)];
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
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            LogNotRefreshed(failure, _campaign);
        }
    }

    private ReaderReport Report()
    {
        lock (_lock)
        {
            return new ReaderReport(_services.Node, [.. _readers.Take(MaxAddresses)], [.. _contacts.Values]);
        }
    }

    private async Task CatchUpAsync()
    {
        if (!_isBegun)
        {
            _isBegun = true;
            await BeginAsync();
        }

        while (true)
        {
            var began = _services.Time.GetTimestamp();
            var page = await ReadNextAsync();
            Take(page.Events, isFromLog: true);
            _cursor = page.Cursor;
            if (!page.More)
            {
                _hasCaughtUp |= !page.HasGap;
                return;
            }

            // after a start there are many, and whoever stands at a door comes first
            await Task.Delay(Pause * _services.Time.GetElapsedTime(began), _services.Time);
        }
    }

    /// <summary>What would be forgotten at once is not read.</summary>
    private async Task BeginAsync()
    {
        try
        {
            _start = _cursor = await _services.TallyLog.FindStartAsync(
                _campaign,
                _cursor,
                _services.Options.RecentEvents
            );
        }
        catch (IOException)
        {
            // then all that others remember
        }
    }

    /// <summary>Without the log another process has it: it moves a cursor no further than the log was read, either.</summary>
    private async Task<EventPage> ReadNextAsync()
    {
        try
        {
            return await _services.TallyLog.ReadAsync(_campaign, _cursor, PageSize, CancellationToken.None);
        }
        catch (IOException) when (_others is [_, ..] others)
        {
            return await Reader(others[Random.Shared.Next(others.Length)]).RecallAsync(_cursor, PageSize);
        }
    }

    private void Take(ImmutableArray<TallyEvent> events, bool isFromLog)
    {
        lock (_lock)
        {
            events = [.. events.Where(tallied => _events.TryAdd(tallied.EventId, tallied))];
            foreach (var tallied in events)
            {
                _arrivals.Enqueue(tallied.EventId);
                if (tallied.Type != TallyEventType.Refused)
                {
                    _ofCertificates[tallied.CertificateId] = _ofCertificates
                        .GetValueOrDefault(tallied.CertificateId, [])
                        .Add(tallied);
                }
            }

            while (
                _arrivals.Count > _services.Options.RecentEvents && _events.Remove(_arrivals.Dequeue(), out var oldest)
            )
            {
                _start = Math.Max(_start, oldest.Position);
                if (
                    _ofCertificates.TryGetValue(oldest.CertificateId, out var others)
                    && (_ofCertificates[oldest.CertificateId] = others.Remove(oldest)).IsEmpty
                )
                {
                    _ofCertificates.Remove(oldest.CertificateId);
                }
            }
        }

        var youngest = _services.Time.GetUtcNow() - NewsFor;
        ImmutableArray<TallyEvent> toPush = [.. events.Where(tallied => tallied.ReceivedAt > youngest)];
        ImmutableArray<TallyEvent> toPassOn = isFromLog ? [] : events;
        if (!toPush.IsEmpty || !toPassOn.IsEmpty)
        {
            _news.Writer.TryWrite((toPush, toPassOn));
        }
    }

    /// <summary>The first event leaves at once; what comes within a moment after it leaves together.</summary>
    private async Task NotifyAsync()
    {
        while (await _news.Reader.WaitToReadAsync())
        {
            var (toPush, toPassOn) = (new List<TallyEvent>(), new List<TallyEvent>());
            while (_news.Reader.TryRead(out var news))
            {
                toPush.AddRange(news.ToPush);
                toPassOn.AddRange(news.ToPassOn);
            }

            _services.Instruments.Pushes.Add(1);
            Push(
                toPush.Count > _services.Options.PushPageSize
                    ? new EventsPush([], More: true)
                    : new EventsPush([.. toPush])
            );
            if (toPassOn.Count > 0)
            {
                foreach (var peer in ChoosePeers())
                {
                    Reader(peer).OnGossipAsync([.. toPassOn]).Ignore();
                }
            }

            _counters.Refresh();
            await Task.Delay(_services.Options.PushInterval, _services.Time);
        }
    }

    private IEnumerable<ReaderNode> ChoosePeers()
    {
        var others = _others;
        if (others.IsEmpty)
        {
            return [];
        }

        var next = others.FirstOrDefault(node => node.Node.CompareTo(_services.Node) > 0) ?? others[0];
        return others.Remove(next).Shuffle().Take(RandomPeers).Prepend(next);
    }

    private IReaderGrain Reader(ReaderNode node) =>
        _services.Grains.GetReaderGrain(node.Readers[Random.Shared.Next(node.Readers.Length)]);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The readers of campaign {Campaign} could not look for what they missed; they will in a moment."
    )]
    private partial void LogNotRefreshed(Exception failure, string campaign);
}
