using System.Collections.Concurrent;
using System.Threading.Channels;

namespace Actors.Api.Pushes;

/// <summary>What the pages of a hub are sent.</summary>
internal interface IPushWriter
{
    /// <summary>To a page that missed something: it asks. Null where each message says all: of what waits the newest counts.</summary>
    SerializedHubMessage? Missed { get; }

    /// <summary>Writes a push, once for all pages that watch the grain; null when it says nothing to them.</summary>
    ValueTask<SerializedHubMessage?> WriteAsync(Push push);
}

/// <summary>
/// What the pages of this process watch, a group for each grain. Grains keep observers in their memory and lose them with it, so
/// that they are told again every few seconds, and when silos come or go, which moves grains.
/// </summary>
internal sealed partial class PushGroups(IGrainFactory grains, Renewals renewals, ILogger<PushGroups> log)
    : BackgroundService
{
    private readonly Lock _lock = new();
    private readonly Dictionary<GrainId, PushGroup> _groups = [];
    private readonly ConcurrentDictionary<string, PushGroup> _byConnection = new(StringComparer.Ordinal);

    /// <summary>Lets a page watch a grain, which tells it at once how things stand. All pages of a grain share the first one's writer.</summary>
    public async Task EnterAsync(HubConnectionContext page, IWatchedGrain grain, IPushWriter writer)
    {
        var entering = new PushConnection(page.ConnectionId, page.WriteAsync, writer.Missed);
        PushGroup group;
        lock (_lock)
        {
            if (!_groups.TryGetValue(grain.GetGrainId(), out group!))
            {
                _groups[grain.GetGrainId()] = group = new PushGroup(grain, writer);
                group.Reference = grains.CreateObjectReference<IPushObserver>(group);
            }

            group.Pages[entering.Id] = entering;
        }

        _byConnection[entering.Id] = group;
        _ = PumpAsync(entering, page.ConnectionAborted);
        await RenewAsync(group, known: Guid.Empty);
    }

    public async Task LeaveAsync(string page)
    {
        if (!_byConnection.TryRemove(page, out var group))
        {
            return;
        }

        lock (_lock)
        {
            if (group.Pages.TryRemove(page, out var leaving))
            {
                leaving.Close();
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
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // the grain forgets it by itself within a minute
            LogNotReached(failure, group.Grain.GetGrainId().Type);
        }

        grains.DeleteObjectReference<IPushObserver>(group.Reference!);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        renewals.RunAsync(Groups, group => RenewAsync(group, group.Activation), stoppingToken);

    private PushGroup[] Groups()
    {
        lock (_lock)
        {
            return [.. _groups.Values];
        }
    }

    private async Task RenewAsync(PushGroup group, Guid known)
    {
        try
        {
            group.SetActivation(await group.Grain.WatchAsync(group.Reference!, known));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // pages ask by themselves meanwhile, and the next renewal tries again
            LogNotReached(failure, group.Grain.GetGrainId().Type);
        }
    }

    private async Task PumpAsync(PushConnection page, CancellationToken gone)
    {
        try
        {
            await page.PumpAsync(gone);
        }
        catch (OperationCanceledException)
        {
            // the page is gone
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            LogPushFailed(failure);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A grain of type {Type} could not be reached for its pages.")]
    private partial void LogNotReached(Exception failure, GrainType type);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Pushing to a page failed; it asks by itself.")]
    private partial void LogPushFailed(Exception failure);
}

/// <summary>The pages of this process that watch one grain, as the grain sees them.</summary>
internal sealed class PushGroup(IWatchedGrain grain, IPushWriter writer) : IPushObserver
{
    public IWatchedGrain Grain => grain;

    public ConcurrentDictionary<string, PushConnection> Pages { get; } = new(StringComparer.Ordinal);

    public IPushObserver? Reference { get; set; }

    public Guid Activation { get; private set; }

    /// <summary>Notes which activation tells this group; after another one the pages ask for what nobody told.</summary>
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
        // not waited for: what has to be looked up first does not hold up the rest
        _ = NotifyAsync(push);
        return Task.CompletedTask;
    }

    private async Task NotifyAsync(Push push)
    {
        try
        {
            Notify(await writer.WriteAsync(push));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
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

/// <summary>One live page. Of what waits for a slow one the rest is dropped, and it is told to ask.</summary>
internal sealed class PushConnection(
    string id,
    Func<SerializedHubMessage, CancellationToken, ValueTask> send,
    SerializedHubMessage? missed
)
{
    private const int MaxWaiting = 100;

    private readonly Channel<SerializedHubMessage> _waiting = Channel.CreateBounded<SerializedHubMessage>(
        new BoundedChannelOptions(MaxWaiting)
        {
            SingleReader = true,
            FullMode = missed is null ? BoundedChannelFullMode.DropOldest : BoundedChannelFullMode.Wait,
        }
    );

    private int _isBehind;

    public string Id => id;

    /// <summary>Sends it when the page has taken what came before.</summary>
    public void Notify(SerializedHubMessage message)
    {
        if (!_waiting.Writer.TryWrite(message))
        {
            Interlocked.Exchange(ref _isBehind, 1);
        }
    }

    public void Close() => _waiting.Writer.TryComplete();

    public async Task PumpAsync(CancellationToken gone)
    {
        await foreach (var message in _waiting.Reader.ReadAllAsync(gone))
        {
            await send(message, gone);
            if (_waiting.Reader.Count == 0 && Interlocked.Exchange(ref _isBehind, 0) == 1)
            {
                await send(missed!, gone);
            }
        }
    }
}
