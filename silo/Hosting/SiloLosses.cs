using Orleans.Messaging;

namespace Actors.Silo.Hosting;

/// <summary>
/// Ends calls that a lost silo will never answer. Orleans does so for calls between silos, but lets those of a process that
/// only calls wait for the whole response timeout. Which silo a call is at, such a process does not know: all that were under way when a silo
/// was lost have a moment to be answered, then <see cref="CallRetry"/> sends them again.
/// </summary>
internal sealed class SiloLosses : IOutgoingGrainCallFilter, IClusterConnectionStatusObserver, IDisposable
{
    /// <summary>Others hear of the loss a little later, and until then hand calls to the silo that is gone.</summary>
    private static readonly TimeSpan s_spread = TimeSpan.FromMilliseconds(50);

    /// <summary>What the silos that live need to answer what they have.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_settled = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly List<Action> _handlers = [];
    private HashSet<Uri> _silos = [];
    private CancellationTokenSource _underWay = new();

    /// <summary>Whether the cluster's list names any silo that takes calls.</summary>
    public bool HasSilos => Volatile.Read(ref _silos).Count > 0;

    /// <summary>Calls back when grains may have moved to other silos, so that what they held weakly is given to them again; handlers return at once.</summary>
    public void OnChanged(Action handler)
    {
        lock (_lock)
        {
            _handlers.Add(handler);
        }
    }

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        var lost = Volatile.Read(ref _underWay).Token;
        var call = context.Invoke();
        try
        {
            await call.WaitAsync(lost);
        }
        catch (OperationCanceledException end) when (lost.IsCancellationRequested && !call.IsCompleted)
        {
            _ = call.ContinueWith(
                static late => late.Exception,
                CancellationToken.None,
                TaskContinuationOptions.OnlyOnFaulted,
                TaskScheduler.Default
            );
            throw new SiloUnavailableException(
                $"A silo was lost while {context.InterfaceName}.{context.MethodName} was under way.",
                end
            );
        }
    }

    public void NotifyGatewayCountChanged(
        int currentNumberOfGateways,
        int previousNumberOfGateways,
        bool connectionRecovered
    )
    {
        if (currentNumberOfGateways < previousNumberOfGateways)
        {
            _ = EndCallsAsync();
        }
    }

    /// <summary>The count tells it, too.</summary>
    public void NotifyClusterConnectionLost() { }

    /// <summary>The silos that take calls, as the cluster has them now.</summary>
    public void Saw(IEnumerable<Uri> silos)
    {
        var now = silos.ToHashSet();
        var before = Interlocked.Exchange(ref _silos, now);
        if (before.SetEquals(now))
        {
            return;
        }

        _ = NotifyAsync(isLoss: !before.IsSubsetOf(now));
    }

    public void Dispose() => _underWay.Dispose();

    /// <summary>Twice: what fails while grains still move would otherwise wait for its own round.</summary>
    private async Task NotifyAsync(bool isLoss)
    {
        if (isLoss)
        {
            await EndCallsAsync();
        }

        Action[] handlers;
        lock (_lock)
        {
            handlers = [.. _handlers];
        }

        Array.ForEach(handlers, handler => handler());
        await Task.Delay(s_settled, TimeProvider.System);
        Array.ForEach(handlers, handler => handler());
    }

    private async Task EndCallsAsync()
    {
        var underWay = Volatile.Read(ref _underWay);
        await Task.Delay(s_spread, TimeProvider.System);
        Interlocked.CompareExchange(ref _underWay, new CancellationTokenSource(), underWay);
        await Task.Delay(s_patience, TimeProvider.System);
        await underWay.CancelAsync();
    }
}

/// <summary>The silos that take calls, as the cluster's own list has them; each reading is shown to <see cref="SiloLosses"/>.</summary>
internal sealed class WatchedGateways(IGatewayListProvider list, SiloLosses losses) : IGatewayListProvider
{
    public TimeSpan MaxStaleness => list.MaxStaleness;

    [Obsolete("Orleans asks for it no more.")]
    public bool IsUpdatable => true;

    public Task InitializeGatewayListProvider() => list.InitializeGatewayListProvider();

    public async Task<IList<Uri>> GetGateways()
    {
        var gateways = await list.GetGateways();
        losses.Saw(gateways);
        return gateways;
    }
}
