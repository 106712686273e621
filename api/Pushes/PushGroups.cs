using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Actors.Api.Pushes;

/// <summary>Converts a grain's pushes to the messages of a hub.</summary>
internal interface IPushWriter
{
    /// <summary>
    /// The message that makes a page reload its data after it has missed pushes. Null if every message contains the
    /// full state, in which case the oldest queued messages can be dropped.
    /// </summary>
    SerializedHubMessage? Missed { get; }

    /// <summary>Serializes a push once for all subscribed pages. Returns null if there is nothing to send.</summary>
    ValueTask<SerializedHubMessage?> WriteAsync(Push push);
}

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
    /// Subscribes a page to a grain, which immediately pushes its current state. All pages in a group use the writer of
    /// the first page.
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

/// <summary>The observer that forwards one grain's pushes to all subscribed pages in this process.</summary>
internal sealed class PushGroup(IWatchedGrain grain, IPushWriter writer) : IPushObserver
{
    public IWatchedGrain Grain => grain;

    public ConcurrentDictionary<string, PushConnection> Pages { get; } = new(StringComparer.Ordinal);

    public IPushObserver? Reference { get; set; }

    public Guid Activation { get; private set; }

    /// <summary>Records the grain's activation id. If it changed, pushes may have been lost, so pages reload.</summary>
    public void SetActivation(Guid activation)
    {
        if (Activation != Guid.Empty && Activation != activation)
        {
            Notify(writer.Missed);
        }

        Activation = activation;
    }

    public Task OnPushAsync(Push push)
    {
        // Do not await, so that a push that needs a lookup does not delay later pushes.
        _ = NotifyAsync(push);
        return Task.CompletedTask;
    }

    private async Task NotifyAsync(Push push)
    {
        try
        {
            Notify(await writer.WriteAsync(push));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            Notify(writer.Missed);
        }
    }

    private void Notify(SerializedHubMessage? message)
    {
        if (message is not null)
        {
            foreach (var page in Pages.Values)
            {
                page.Notify(message);
            }
        }
    }
}

/// <summary>
/// The bounded send queue of one page. If the page is too slow, excess messages are dropped and the page receives the
/// <see cref="IPushWriter.Missed"/> message, if the hub has one.
/// </summary>
internal sealed class PushConnection(
    string id,
    Func<SerializedHubMessage, CancellationToken, ValueTask> send,
    SerializedHubMessage? missed
)
{
    private const int MaxQueuedMessages = 100;

    private readonly Channel<SerializedHubMessage> _waiting = Channel.CreateBounded<SerializedHubMessage>(
        new BoundedChannelOptions(MaxQueuedMessages)
        {
            SingleReader = true,
            FullMode = missed is null ? BoundedChannelFullMode.DropOldest : BoundedChannelFullMode.Wait,
        }
    );

    private int _isBehind;

    public string Id => id;

    /// <summary>Queues a message without blocking.</summary>
    public void Notify(SerializedHubMessage message)
    {
        if (!_waiting.Writer.TryWrite(message))
        {
            Interlocked.Exchange(ref _isBehind, 1);
        }
    }

    public void Close() => _waiting.Writer.TryComplete();

    public async Task PumpAsync(CancellationToken cancellationToken)
    {
        await foreach (var message in _waiting.Reader.ReadAllAsync(cancellationToken))
        {
            await send(message, cancellationToken);
            if (_waiting.Reader.Count == 0 && Interlocked.Exchange(ref _isBehind, 0) == 1)
            {
                await send(missed!, cancellationToken);
            }
        }
    }
}
