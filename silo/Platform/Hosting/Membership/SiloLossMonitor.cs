namespace Actors.Silo.Hosting;

/// <summary>
/// Makes an API process's pending grain calls fail quickly when a silo is lost. Orleans does this only for calls
/// between silos. Calls from an API process would wait for the full response timeout.
/// </summary>
/// <remarks>
/// An API process cannot tell which of its calls went to the lost silo. It therefore gives all pending calls a short
/// time to complete, and fails the rest. <see cref="CallRetryFilter"/> then retries the idempotent ones.
/// </remarks>
public sealed class SiloLossMonitor : IOutgoingGrainCallFilter, IClusterConnectionStatusObserver, IDisposable
{
    /// <summary>How long other silos may keep forwarding calls to the lost silo before they notice the loss.</summary>
    private static readonly TimeSpan s_propagationDelay = TimeSpan.FromMilliseconds(50);

    /// <summary>How long the surviving silos get to complete the calls that they are handling.</summary>
    private static readonly TimeSpan s_gracePeriod = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_secondNotificationDelay = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly List<Action> _handlers = [];
    private HashSet<Uri> _silos = [];
    private CancellationTokenSource _inFlightCancellation = new();
    private int _pendingCallCount;
    private bool _hasEndedCall;
    private bool _hasLostConnection;

    /// <summary>
    /// Whether at least one silo accepts calls from API processes, according to the membership table.
    /// </summary>
    public bool HasSilos => SiloCount > 0;

    /// <summary>The number of silos that accept calls from API processes. It is zero in a single process.</summary>
    public int SiloCount => Volatile.Read(ref _silos).Count;

    /// <summary>Whether the store of the membership table responded to the last read.</summary>
    public bool CanReadMembership { get; internal set; }

    /// <summary>Whether this process has a connection to at least one silo.</summary>
    internal bool IsConnected { get; private set; }

    /// <summary>
    /// Registers a callback that runs when a silo joins or leaves. Grains may then move and lose their in-memory
    /// subscriptions, which the callback can renew. The callback must not block.
    /// </summary>
    public void OnSilosChanged(Action handler)
    {
        lock (_lock)
        {
            _handlers.Add(handler);
        }
    }

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        var lost = Volatile.Read(ref _inFlightCancellation).Token;
        var call = context.Invoke();
        Interlocked.Increment(ref _pendingCallCount);
        try
        {
            await call.WaitAsync(lost);
        }
        catch (OperationCanceledException exception) when (lost.IsCancellationRequested)
        {
            // The response can arrive just after the wait was cancelled. Its outcome then takes precedence.
            if (call.IsCompleted)
            {
                await call;
                return;
            }

            // Observe a later failure of the abandoned call, so that it is not reported as an unobserved exception.
            _ = call.ContinueWith(
                static abandoned => abandoned.Exception,
                CancellationToken.None,
                TaskContinuationOptions.OnlyOnFaulted,
                TaskScheduler.Default
            );
            throw new SiloUnavailableException(
                $"A silo was lost during a call to {context.InterfaceName}.{context.MethodName}.",
                exception
            );
        }
        finally
        {
            Volatile.Write(ref _hasEndedCall, true);
            Interlocked.Decrement(ref _pendingCallCount);
        }
    }

    public void NotifyGatewayCountChanged(
        int currentNumberOfGateways,
        int previousNumberOfGateways,
        bool connectionRecovered
    )
    {
        IsConnected = currentNumberOfGateways > 0;
        if (currentNumberOfGateways < previousNumberOfGateways)
        {
            Volatile.Write(ref _hasLostConnection, true);
            _ = FailInFlightCallsAsync();
        }
    }

    /// <summary>Does nothing, because <see cref="NotifyGatewayCountChanged"/> also reports this event.</summary>
    public void NotifyClusterConnectionLost() { }

    /// <summary>
    /// Records the addresses of the current silos. If they have changed, runs the callbacks registered with
    /// <see cref="OnSilosChanged"/>.
    /// </summary>
    internal void UpdateGateways(IEnumerable<Uri> silos)
    {
        var now = silos.ToHashSet();
        var before = Interlocked.Exchange(ref _silos, now);
        if (before.SetEquals(now))
        {
            return;
        }

        _ = NotifyAsync(isLoss: !before.IsSubsetOf(now));
    }

    /// <summary>Returns whether a grain call is pending, or has ended since the previous check.</summary>
    internal bool GetAndResetCallActivity() =>
        Volatile.Read(ref _pendingCallCount) > 0 || Interlocked.Exchange(ref _hasEndedCall, false);

    /// <summary>Returns whether a connection to a silo has closed since the previous check.</summary>
    internal bool GetAndResetConnectionLoss() => Interlocked.Exchange(ref _hasLostConnection, false);

    public void Dispose() => _inFlightCancellation.Dispose();

    /// <summary>
    /// Runs the <see cref="OnSilosChanged"/> callbacks twice, one second apart. The first run may be too early to renew
    /// subscriptions, because grains are still moving between silos.
    /// </summary>
    private async Task NotifyAsync(bool isLoss)
    {
        if (isLoss)
        {
            await FailInFlightCallsAsync();
        }

        Action[] handlers;
        lock (_lock)
        {
            handlers = [.. _handlers];
        }

        Array.ForEach(handlers, handler => handler());
        await Task.Delay(s_secondNotificationDelay, TimeProvider.System);
        Array.ForEach(handlers, handler => handler());
    }

    private async Task FailInFlightCallsAsync()
    {
        var inFlight = Volatile.Read(ref _inFlightCancellation);
        await Task.Delay(s_propagationDelay, TimeProvider.System);
        Interlocked.CompareExchange(ref _inFlightCancellation, new CancellationTokenSource(), inFlight);
        await Task.Delay(s_gracePeriod, TimeProvider.System);
        await inFlight.CancelAsync();
    }
}
