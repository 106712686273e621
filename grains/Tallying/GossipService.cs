using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Actors.Tallying;

/// <summary>Owns this silo's <see cref="CampaignGossip"/> instances and refreshes them periodically.</summary>
internal sealed class GossipService(
    IGrainFactory grains,
    ITallyLog tallyLog,
    TimeProvider time,
    IOptions<TallyingOptions> options,
    TallyingInstruments instruments,
    ILogger<GossipService> logger
) : PeriodicService(TimeSpan.FromSeconds(3), time, logger)
{
    private const int MaxConcurrentRefreshes = 8;

    private readonly ConcurrentDictionary<string, CampaignGossip> _campaigns = new(StringComparer.Ordinal);
    private readonly GossipContext _services = new(
        Guid.NewGuid(),
        grains,
        tallyLog,
        time,
        options.Value,
        instruments,
        logger
    );

    public CampaignGossip GetOrCreate(string campaign)
    {
        if (_campaigns.TryGetValue(campaign, out var known))
        {
            return known;
        }

        // The background loops outlive the current request, so they must not inherit its trace context.
        using var flow = ExecutionContext.SuppressFlow();
        return _campaigns.GetOrAdd(campaign, static (name, services) => new CampaignGossip(name, services), _services);
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var idle = _campaigns.Values.ToLookup(campaign => campaign.IsIdle);
        foreach (var campaign in idle[true])
        {
            campaign.ClearIfIdle();
        }

        var parallel = new ParallelOptions
        {
            MaxDegreeOfParallelism = MaxConcurrentRefreshes,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(idle[false], parallel, async (campaign, _) => await campaign.RefreshAsync());
    }
}

/// <summary>The dependencies that all <see cref="CampaignGossip"/> instances on a silo share.</summary>
/// <param name="Node">A random ID that identifies the silo until it restarts.</param>
internal sealed record GossipContext(
    Guid Node,
    IGrainFactory Grains,
    ITallyLog TallyLog,
    TimeProvider Time,
    TallyingOptions Options,
    TallyingInstruments Instruments,
    ILogger Logger
);

/// <summary>
/// Caches a campaign's occupancy counters on this silo. New events trigger a rate-limited refresh from the campaign
/// grain, and changed counters are pushed to the reader pages.
/// </summary>
internal sealed partial class CounterCache
{
    private readonly Channel<bool> _refreshRequests = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );
    private readonly string _campaign;
    private readonly GossipContext _services;
    private readonly Action<Push> _push;
    private readonly ILogger _logger;
    private CampaignCounters? _counters;

    public CounterCache(string campaign, GossipContext services, Action<Push> push)
    {
        _campaign = campaign;
        _services = services;
        _push = push;
        _logger = services.Logger;
        Task.Run(RunRefreshLoopAsync).Ignore();
    }

    /// <summary>The cached counters. If they are not loaded yet, returns null and requests a refresh.</summary>
    public CampaignCounters? Counters
    {
        get
        {
            if (_counters is null)
            {
                Refresh();
            }

            return _counters;
        }
    }

    /// <summary>Requests a refresh. Pending requests are coalesced.</summary>
    public void Refresh() => _refreshRequests.Writer.TryWrite(true);

    private async Task RunRefreshLoopAsync()
    {
        await foreach (var _ in _refreshRequests.Reader.ReadAllAsync())
        {
            await LoadCountersAsync();
            await Task.Delay(_services.Options.CounterInterval, _services.Time);
            if (!_refreshRequests.Reader.TryPeek(out var _))
            {
                // The campaign grain may have read a slightly stale log tail, and no later event may come to correct
                // the counters, so refresh once more.
                await LoadCountersAsync();
            }
        }
    }

    private async Task LoadCountersAsync()
    {
        try
        {
            var counters = await _services.Grains.GetCampaignGrain(_campaign).GetCountersAsync();
            if (counters is null)
            {
                return;
            }

            var previous = Interlocked.Exchange(ref _counters, counters);
            if (!counters.HasSameValues(previous))
            {
                _push(new CountersPush(counters));
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogRefreshFailed(exception, _campaign);
            Refresh();
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not refresh the counters of campaign {Campaign}.")]
    private partial void LogRefreshFailed(Exception exception, string campaign);
}

/// <inheritdoc cref="IReaderDirectoryGrain"/>
internal sealed class ReaderDirectoryGrain(CampaignStore store, TimeProvider time) : Grain, IReaderDirectoryGrain
{
    private const int MaxContacts = 10_000;

    /// <summary>Long enough to tolerate several late or lost reports from a silo.</summary>
    private static readonly TimeSpan s_lease = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_saveInterval = TimeSpan.FromSeconds(30);

    private readonly Dictionary<Guid, (ReaderNode Node, DateTimeOffset Until)> _nodes = [];
    private readonly Dictionary<Guid, ReaderContact> _contacts = [];
    private readonly HashSet<Guid> _unsaved = [];
    private DateTimeOffset _savedAt;

    public Task<ImmutableArray<ReaderNode>> ReportAsync(ReaderReport report)
    {
        var now = time.GetUtcNow();
        _nodes[report.Node] = (new ReaderNode(report.Node, report.Readers), now + s_lease);
        foreach (var contact in report.Contacts)
        {
            var shouldUpdate = _contacts.TryGetValue(contact.Reader, out var known)
                ? known.At <= contact.At && known != contact
                : _contacts.Count < MaxContacts;
            if (shouldUpdate)
            {
                _contacts[contact.Reader] = contact;
                _unsaved.Add(contact.Reader);
            }
        }

        if (_unsaved.Count > 0 && now - _savedAt >= s_saveInterval)
        {
            // Not awaited, because gossip must work without the database. A lost write only leaves "last seen" stale.
            store.SaveContactsAsync(this.GetId(), [.. _unsaved.Select(reader => _contacts[reader])]).Ignore();
            _unsaved.Clear();
            _savedAt = now;
        }

        return Task.FromResult(GetLiveNodes(now));
    }

    public Task NotifyConfigurationAsync() =>
        Task.WhenAll(
            GetLiveNodes(time.GetUtcNow())
                .Select(node => GrainFactory.GetReaderGrain(node.Readers[0]).OnConfigurationChangedAsync())
        );

    public Task<ImmutableArray<ReaderContact>> ReadContactsAsync() =>
        Task.FromResult<ImmutableArray<ReaderContact>>([.. _contacts.Values]);

    private ImmutableArray<ReaderNode> GetLiveNodes(DateTimeOffset now)
    {
        foreach (var (id, node) in _nodes)
        {
            if (node.Until < now || node.Node.Readers.IsEmpty)
            {
                _nodes.Remove(id);
            }
        }

        return [.. _nodes.Values.Select(node => node.Node)];
    }
}
