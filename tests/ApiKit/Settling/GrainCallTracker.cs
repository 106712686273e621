using System.Collections.Concurrent;
using Orleans.Concurrency;

namespace Actors.ApiKit;

/// <summary>Counts each grain call as pending work, from its sending until its end.</summary>
internal sealed class GrainCallTracker(PendingWork work) : IOutgoingGrainCallFilter, IIncomingGrainCallFilter
{
    private readonly ConcurrentQueue<IDisposable> _oneWayCallsInTransit = new();

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        using var call = Begin(context);
        if (IsOneWayToGrain(context))
        {
            _oneWayCallsInTransit.Enqueue(work.Begin("a one-way call"));
        }

        await context.Invoke();
    }

    public async Task Invoke(IIncomingGrainCallContext context)
    {
        using var call = Begin(context);
        if (IsOneWayToGrain(context) && _oneWayCallsInTransit.TryDequeue(out var arrived))
        {
            arrived.Dispose();
        }

        await context.Invoke();
    }

    /// <summary>A call to an observer is left out, because it never arrives if the observer is gone.</summary>
    private static bool IsOneWayToGrain(IGrainCallContext context) =>
        context.InterfaceMethod.IsDefined(typeof(OneWayAttribute), inherit: false)
        && context.InterfaceMethod.DeclaringType!.IsAssignableTo(typeof(IGrain));

    private IDisposable? Begin(IGrainCallContext context) =>
        context.TargetId.IsSystemTarget() ? null : work.Begin(context.InterfaceMethod);
}
