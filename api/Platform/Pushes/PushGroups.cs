using System.Collections.Concurrent;

namespace Actors.Api.Pushes;

/// <summary>
/// Subscribes web pages to the live updates of grains. All pages in this process that watch one grain share one
/// subscription. It is renewed regularly, because a grain forgets its subscriptions when it is deactivated.
/// </summary>
public sealed partial class PushGroups(IGrainFactory grains, SubscriptionRenewer renewals, ILogger<PushGroups> logger)
    : BackgroundWorker,
        IPushObserver
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(GrainId Grain, int ProtocolVersion), PushGroup> _groups = [];
    private readonly ConcurrentDictionary<string, long> _pageIds = new(StringComparer.Ordinal);

    /// <summary>The group of each subscription and of each page. Their IDs come from the same sequence.</summary>
    private readonly ConcurrentDictionary<long, PushGroup> _byRecipient = new();
    private IPushObserver? _observer;
    private long _lastId;

    /// <summary>
    /// Subscribes a page's hub connection to a grain, which immediately pushes its current state to that page alone. If
    /// another page in this process already watches the grain with the same protocol version, <paramref name="writer"/>
    /// is not used to serialize pushes.
    /// </summary>
    public async Task SubscribeAsync(HubConnectionContext page, IWatchedGrain grain, IPushWriter writer)
    {
        var connection = new PushConnection(page.WriteAsync, writer.ReloadMessage);
        var key = (grain.GetGrainId(), writer.ProtocolVersion);
        PushGroup group;
        long pageId;
        lock (_lock)
        {
            if (!_groups.TryGetValue(key, out group!))
            {
                _observer ??= grains.CreateObjectReference<IPushObserver>(this);
                group = new PushGroup(grain, writer, new PageSubscription(_observer, ++_lastId));
                _groups[key] = group;
                _byRecipient[group.Subscription.Id] = group;
            }

            pageId = ++_lastId;
            group.Pages[pageId] = connection;
        }

        _byRecipient[pageId] = group;
        _pageIds[page.ConnectionId] = pageId;
        _ = SendMessagesAsync(connection, page.ConnectionAborted);
        await SubscribePageAsync(group, pageId);
    }

    public async Task UnsubscribeAsync(string connectionId)
    {
        if (!_pageIds.TryRemove(connectionId, out var pageId) || !_byRecipient.TryRemove(pageId, out var group))
        {
            return;
        }

        lock (_lock)
        {
            if (group.Pages.TryRemove(pageId, out var connection))
            {
                connection.Close();
            }

            if (!group.Pages.IsEmpty || !_groups.Remove((group.Grain.GetGrainId(), group.ProtocolVersion)))
            {
                return;
            }
        }

        _byRecipient.TryRemove(group.Subscription.Id, out _);
        try
        {
            await group.Grain.UnwatchAsync(group.Subscription);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // A failed unsubscribe is harmless, because the subscription expires within a minute.
            LogSubscriptionFailed(exception, group.Grain.GetGrainId().Type);
        }
    }

    public Task OnPushAsync(Push push, ImmutableArray<long> subscriptionIds)
    {
        foreach (var id in subscriptionIds)
        {
            // Do not await. Serializing a push may need a slow lookup, which must not delay other pushes.
            _ = _byRecipient.GetValueOrDefault(id)?.NotifyAsync(push, id);
        }

        return Task.CompletedTask;
    }

    protected override Task WorkAsync(CancellationToken stoppingToken) =>
        renewals.RunAsync(GetGroups, RenewAsync, stoppingToken);

    private PushGroup[] GetGroups()
    {
        lock (_lock)
        {
            return [.. _groups.Values];
        }
    }

    private async Task SubscribePageAsync(PushGroup group, long pageId)
    {
        try
        {
            var subscription = group.Subscription with { NewPageId = pageId };
            var activation = await group.Grain.WatchAsync(subscription, knownActivationId: Guid.Empty);

            // Leave it to the next renewal to notice a reactivation, because that sends the state to all pages.
            if (group.ActivationId == Guid.Empty)
            {
                group.SetActivationId(activation);
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The next renewal subscribes the group, and the page gets the state with the next change.
            LogSubscriptionFailed(exception, group.Grain.GetGrainId().Type);
        }
    }

    private async Task RenewAsync(PushGroup group)
    {
        try
        {
            group.SetActivationId(await group.Grain.WatchAsync(group.Subscription, group.ActivationId));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The next renewal retries. Until then, pages rely on polling.
            LogSubscriptionFailed(exception, group.Grain.GetGrainId().Type);
        }
    }

    private async Task SendMessagesAsync(PushConnection page, CancellationToken cancellationToken)
    {
        try
        {
            await page.SendQueuedMessagesAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            // The connection was closed.
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogPushFailed(exception);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not update the subscription to a grain of type {Type}.")]
    private partial void LogSubscriptionFailed(Exception exception, GrainType type);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not push to a hub connection. The page must poll.")]
    private partial void LogPushFailed(Exception exception);
}
