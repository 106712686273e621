using System.Collections.Concurrent;

namespace Actors.Api.Pushes;

/// <summary>
/// Subscribes web pages to the live updates of grains. All pages in this process that watch one grain share one
/// subscription. It is renewed regularly, because a grain forgets its subscriptions when it is deactivated.
/// </summary>
public sealed partial class PushGroups(IGrainFactory grains, SubscriptionRenewer renewals, ILogger<PushGroups> logger)
    : BackgroundService,
        IPushObserver
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(GrainId Grain, int ProtocolVersion), PushGroup> _groups = [];
    private readonly ConcurrentDictionary<string, PushGroup> _byConnection = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<long, PushGroup> _bySubscription = new();
    private IPushObserver? _observer;
    private long _lastSubscriptionId;

    /// <summary>
    /// Subscribes a page's hub connection to a grain, which immediately pushes its current state. If another page in
    /// this process already watches the grain with the same protocol version, <paramref name="writer"/> is not used to
    /// serialize pushes.
    /// </summary>
    public async Task SubscribeAsync(HubConnectionContext page, IWatchedGrain grain, IPushWriter writer)
    {
        var connection = new PushConnection(page.ConnectionId, page.WriteAsync, writer.ReloadMessage);
        var key = (grain.GetGrainId(), writer.ProtocolVersion);
        PushGroup group;
        lock (_lock)
        {
            if (!_groups.TryGetValue(key, out group!))
            {
                _observer ??= grains.CreateObjectReference<IPushObserver>(this);
                group = new PushGroup(grain, writer, new PageSubscription(_observer, ++_lastSubscriptionId));
                _groups[key] = group;
                _bySubscription[group.Subscription.Id] = group;
            }

            group.Pages[connection.Id] = connection;
        }

        _byConnection[connection.Id] = group;
        _ = SendMessagesAsync(connection, page.ConnectionAborted);
        await RenewAsync(group, knownActivation: Guid.Empty);
    }

    public async Task UnsubscribeAsync(string connectionId)
    {
        if (!_byConnection.TryRemove(connectionId, out var group))
        {
            return;
        }

        lock (_lock)
        {
            if (group.Pages.TryRemove(connectionId, out var connection))
            {
                connection.Close();
            }

            if (!group.Pages.IsEmpty || !_groups.Remove((group.Grain.GetGrainId(), group.ProtocolVersion)))
            {
                return;
            }
        }

        _bySubscription.TryRemove(group.Subscription.Id, out _);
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
            _ = _bySubscription.GetValueOrDefault(id)?.NotifyAsync(push);
        }

        return Task.CompletedTask;
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        renewals.RunAsync(GetGroups, group => RenewAsync(group, group.ActivationId), stoppingToken);

    private PushGroup[] GetGroups()
    {
        lock (_lock)
        {
            return [.. _groups.Values];
        }
    }

    private async Task RenewAsync(PushGroup group, Guid knownActivation)
    {
        try
        {
            group.SetActivationId(await group.Grain.WatchAsync(group.Subscription, knownActivation));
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
