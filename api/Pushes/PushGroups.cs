using System.Collections.Concurrent;

namespace Actors.Api.Pushes;

/// <summary>
/// Subscribes this process's hub connections to grains, with one group and one observer per grain. A grain loses its
/// observers when it is deactivated, so subscriptions are renewed every few seconds and when silos join or leave.
/// </summary>
internal sealed partial class PushGroups(IGrainFactory grains, SubscriptionRenewer renewals, ILogger<PushGroups> logger)
    : BackgroundService
{
    private readonly Lock _lock = new();
    private readonly Dictionary<GrainId, PushGroup> _groups = [];
    private readonly ConcurrentDictionary<string, PushGroup> _byConnection = new(StringComparer.Ordinal);

    /// <summary>
    /// Subscribes a page's hub connection to a grain, which immediately pushes its current state. If another page in
    /// this process is already subscribed to the grain, its writer is used instead of <paramref name="writer"/>.
    /// </summary>
    public async Task SubscribeAsync(HubConnectionContext page, IWatchedGrain grain, IPushWriter writer)
    {
        var connection = new PushConnection(page.ConnectionId, page.WriteAsync, writer.Missed);
        PushGroup group;
        lock (_lock)
        {
            if (!_groups.TryGetValue(grain.GetGrainId(), out group!))
            {
                group = new PushGroup(grain, writer);
                _groups[grain.GetGrainId()] = group;
                group.Reference = grains.CreateObjectReference<IPushObserver>(group);
            }

            group.Pages[connection.Id] = connection;
        }

        _byConnection[connection.Id] = group;
        _ = PumpAsync(connection, page.ConnectionAborted);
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

            if (!group.Pages.IsEmpty || !_groups.Remove(group.Grain.GetGrainId()))
            {
                return;
            }
        }

        try
        {
            await group.Grain.UnwatchAsync(group.Reference!);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The subscription expires in the grain within a minute anyway.
            LogSubscriptionFailed(exception, group.Grain.GetGrainId().Type);
        }

        grains.DeleteObjectReference<IPushObserver>(group.Reference!);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        renewals.RunAsync(GetGroups, group => RenewAsync(group, group.Activation), stoppingToken);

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
            group.SetActivation(await group.Grain.WatchAsync(group.Reference!, knownActivation));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The next renewal retries. Until then, pages rely on polling.
            LogSubscriptionFailed(exception, group.Grain.GetGrainId().Type);
        }
    }

    private async Task PumpAsync(PushConnection page, CancellationToken cancellationToken)
    {
        try
        {
            await page.PumpAsync(cancellationToken);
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
