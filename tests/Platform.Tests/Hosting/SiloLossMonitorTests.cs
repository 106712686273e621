using System.Reflection;
using Actors.Silo.Hosting;

namespace Actors.Platform.Tests.Hosting;

/// <summary>
/// Tests the calls that are pending when a silo is lost. None may end in a cancellation, which is not retried.
/// </summary>
public sealed class SiloLossMonitorTests
{
    private readonly TaskCompletionSource _response = new();

    [Fact]
    public Task Invoke_WithoutAResponse_ThrowsSiloUnavailable() =>
        Assert.ThrowsAsync<SiloUnavailableException>(() => LoseSiloDuringCallAsync(afterGracePeriod: () => { }));

    [Fact]
    public async Task Invoke_ResponseAsTheGracePeriodEnds_Succeeds() =>
        Assert.Null(await Record.ExceptionAsync(() => LoseSiloDuringCallAsync(_response.SetResult)));

    [Fact]
    public async Task Invoke_FailureAsTheGracePeriodEnds_ThrowsThatFailure()
    {
        var failure = new SiloUnavailableException();

        var thrown = await Record.ExceptionAsync(() => LoseSiloDuringCallAsync(() => _response.SetException(failure)));

        Assert.Same(failure, thrown);
    }

    private async Task LoseSiloDuringCallAsync(Action afterGracePeriod)
    {
        using var monitor = new SiloLossMonitor();
        var context = DispatchProxy.Create<IOutgoingGrainCallContext, PendingCall>();
        ((PendingCall)context).Response = _response.Task;

        var previous = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(new InterceptingContext(afterGracePeriod));
        var call = monitor.Invoke(context);
        SynchronizationContext.SetSynchronizationContext(previous);

        monitor.NotifyGatewayCountChanged(1, previousNumberOfGateways: 2, connectionRecovered: false);
        await call;
    }

    /// <summary>A grain call that ends when the test completes its response.</summary>
    public class PendingCall : DispatchProxy
    {
        public Task? Response { get; set; }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod!.Name is nameof(IOutgoingGrainCallContext.Invoke) ? Response : null;
    }

    /// <summary>Runs an action between the end of a wait and the code that follows it, to force the race.</summary>
    private sealed class InterceptingContext(Action beforeContinuation) : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state)
        {
            beforeContinuation();
            d(state);
        }
    }
}
