using System.Threading.Channels;

namespace Actors.Tallying;

/// <summary>
/// Caches a campaign's occupancy counters on this silo. After new scans, it reloads the counters from the campaign
/// grain at a limited rate, and pushes any change to the reader pages.
/// </summary>
internal sealed partial class CounterCache
{
    /// <summary>Limits how stale the counters get in a large cluster.</summary>
    private const int MaxIntervalFactor = 5;

    /// <summary>
    /// The pause between two refreshes on a single silo, which still looks live. It grows with the number of silos,
    /// because they all call one campaign grain.
    /// </summary>
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromMilliseconds(200);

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
                RequestRefresh();
            }

            return _counters;
        }
    }

    /// <summary>
    /// The number of silos that have readers of the campaign. Each of them refreshes that much less often, so that adding
    /// a silo adds no calls to the campaign grain.
    /// </summary>
    public int SiloCount { get; set; } = 1;

    /// <summary>Requests a refresh. Pending requests are coalesced.</summary>
    public void RequestRefresh() => _refreshRequests.Writer.TryWrite(true);

    private async Task RunRefreshLoopAsync()
    {
        await foreach (var _ in _refreshRequests.Reader.ReadAllAsync())
        {
            await LoadCountersAsync();
            await Task.Delay(s_refreshInterval * Math.Min(SiloCount, MaxIntervalFactor), _services.Time);
            if (!_refreshRequests.Reader.TryPeek(out var _))
            {
                // The previous load may have just missed the newest scans, and no other refresh is pending. Load once
                // more, or the counters would stay wrong until the next scan.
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
            RequestRefresh();
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not refresh the counters of campaign {Campaign}.")]
    private partial void LogRefreshFailed(Exception exception, string campaign);
}
