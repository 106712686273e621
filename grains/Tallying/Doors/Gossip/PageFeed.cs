using System.Diagnostics;

namespace Actors.Tallying.Doors;

/// <summary>
/// Pushes a campaign's events, counters and configuration changes to its connected reader pages. It belongs to the
/// <see cref="ReaderDirectoryGrain"/> and runs in its turns. Without pages, it does nothing.
/// </summary>
internal sealed partial class PageFeed(
    ITallyLog tallyLog,
    CounterCache counters,
    TallyingInstruments instruments,
    TimeProvider time,
    ILogger<PageFeed> logger
)
{
    /// <summary>Bounds the size of a hub message. If there are more rows, pages fetch them.</summary>
    private const int MaxRowsPerPush = 500;

    /// <summary>
    /// The pause after a push. It combines the events of a busy campaign, and is too short to notice.
    /// </summary>
    private static readonly TimeSpan s_pushInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// How long an event waits if no gossip announces it, because staff or a shop made it, or its gossip was lost.
    /// </summary>
    private static readonly TimeSpan s_maxSilence = TimeSpan.FromSeconds(3);

    /// <summary>Combines the notifications of an import, which can change thousands of certificates.</summary>
    private static readonly TimeSpan s_configurationInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// How far back the feed starts if the end of the log is unknown. It covers differences between clocks.
    /// </summary>
    private static readonly TimeSpan s_startMargin = TimeSpan.FromMinutes(1);

    private readonly Watchers _pages = new(time, logger);
    private string _campaign = "";
    private bool _isStopped;
    private long _cursor;
    private CampaignCounters? _pushedCounters;
    private bool _areCountersOutdated;
    private bool _hasConfigurationChanged;
    private Task _eventLoop = Task.CompletedTask;
    private Task _counterLoop = Task.CompletedTask;
    private Task _configurationLoop = Task.CompletedTask;

    private bool HasPages => !_isStopped && _pages.HasObservers;

    private LogTail Tail => tallyLog.GetTail(_campaign);

    public void Start(string campaign) => _campaign = campaign;

    public void Stop() => _isStopped = true;

    /// <inheritdoc cref="IWatchedGrain.WatchAsync"/>
    public async Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId)
    {
        _pages.Add(subscription);
        if (_eventLoop.IsCompleted)
        {
            _pushedCounters = null;
            _eventLoop = RunEventLoopAsync();
            _areCountersOutdated = true;
        }
        else if (knownActivationId != _pages.ActivationId && _pushedCounters is { } current)
        {
            await subscription.SendAsync(new CountersPush(current.WithCheckOutsUntil(time.GetUtcNow())));
        }

        if (_areCountersOutdated)
        {
            RefreshCounters();
        }

        return _pages.ActivationId;
    }

    public void Unwatch(PageSubscription subscription) => _pages.Remove(subscription);

    /// <summary>
    /// Tells the pages to reload their configuration, and refreshes the counters for new zones and capacities.
    /// </summary>
    public void NotifyConfiguration()
    {
        counters.Invalidate(_campaign);
        _hasConfigurationChanged = true;
        if (_configurationLoop.IsCompleted)
        {
            _configurationLoop = RunConfigurationLoopAsync();
        }

        RefreshCounters();
    }

    /// <summary>
    /// A loop outlives the request that starts it, so it must not keep that request's trace and context.
    /// </summary>
    private static void LeaveRequest()
    {
        Activity.Current = null;
        RequestContext.Clear();
    }

    private async Task RunEventLoopAsync()
    {
        LeaveRequest();
        var announcement = Tail.WaitForAnnouncementAsync();
        _cursor = Tail.IsInitialized
            ? Tail.EndPosition
            : LogPositionCounter.GetPositionAt(time.GetUtcNow() - s_startMargin);
        while (true)
        {
            await announcement
                .WaitAsync(s_maxSilence, time)
                .ConfigureAwait(
                    ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing
                );
            if (!HasPages)
            {
                return;
            }

            // Subscribe before the read, so that an announcement during it is not missed.
            announcement = Tail.WaitForAnnouncementAsync();
            try
            {
                await PushNewEventsAsync();
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                LogPushFailed(exception, _campaign);
            }
        }
    }

    private async Task PushNewEventsAsync()
    {
        var page = await tallyLog.ReadFromAsync(LogSource.LocalCache, _campaign, _cursor, MaxRowsPerPush);
        if (page.Events.IsEmpty)
        {
            return;
        }

        _cursor = page.More ? Math.Max(page.Cursor, Tail.EndPosition) : page.Cursor;
        var push = new EventsPush(page.More ? [] : page.WithoutRevocations().Events, page.More);
        RefreshCounters();
        if (push.More || !push.Events.IsEmpty)
        {
            instruments.Pushes.Add(1);
            await _pages.NotifyAsync(push);
            await Task.Delay(s_pushInterval, time);
        }
    }

    private void RefreshCounters()
    {
        _areCountersOutdated = true;
        if (_counterLoop.IsCompleted)
        {
            _counterLoop = RunCounterLoopAsync();
        }
    }

    private async Task RunCounterLoopAsync()
    {
        LeaveRequest();
        while (_areCountersOutdated && HasPages)
        {
            _areCountersOutdated = false;
            if (await counters.ReloadAsync(_campaign, _cursor) is not { } loaded)
            {
                _areCountersOutdated = true;
            }
            else if (!loaded.HasSameValues(_pushedCounters))
            {
                _pushedCounters = loaded;
                await _pages.NotifyAsync(new CountersPush(loaded));
            }

            await Task.Delay(CounterCache.RefreshInterval, time);
        }
    }

    private async Task RunConfigurationLoopAsync()
    {
        LeaveRequest();
        while (_hasConfigurationChanged && HasPages)
        {
            _hasConfigurationChanged = false;
            await _pages.NotifyAsync(new ConfigurationPush());
            await Task.Delay(s_configurationInterval, TimeProvider.System);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not push new events of campaign {Campaign}. Retrying in a few seconds."
    )]
    private partial void LogPushFailed(Exception exception, string campaign);
}
