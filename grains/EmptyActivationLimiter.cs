namespace Actors;

/// <summary>
/// Keeps at most <see cref="Capacity"/> idle, empty activations in a silo by deactivating the oldest ones. Orleans
/// would keep each for 15 minutes.
/// </summary>
/// <remarks>
/// An empty grain is not deactivated immediately, because the next call often creates it. Concurrent calls for one
/// unknown key would also be forwarded from one activation to the next until Orleans rejects them.
/// </remarks>
public sealed class EmptyActivationLimiter : IIncomingGrainCallFilter
{
    private const int Capacity = 100;

    private static readonly DeactivationReason s_reason = new(
        DeactivationReasonCode.ApplicationRequested,
        "Too many empty activations."
    );

    private readonly Lock _lock = new();
    private readonly Queue<IMayBeEmpty> _oldestFirst = new();

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.Grain is IMayBeEmpty { IsEmpty: true } grain ? InvokeEmptyAsync(context, grain) : context.Invoke();

    private async Task InvokeEmptyAsync(IIncomingGrainCallContext context, IMayBeEmpty grain)
    {
        try
        {
            await context.Invoke();
        }
        finally
        {
            if (grain.IsEmpty && Track(grain) is { IsEmpty: true } evicted)
            {
                evicted.GrainContext.Deactivate(s_reason);
            }
        }
    }

    /// <returns>The oldest tracked grain if the new one exceeds the capacity, otherwise null.</returns>
    private IMayBeEmpty? Track(IMayBeEmpty grain)
    {
        lock (_lock)
        {
            if (!_oldestFirst.Contains(grain))
            {
                _oldestFirst.Enqueue(grain);
            }

            return _oldestFirst.Count > Capacity ? _oldestFirst.Dequeue() : null;
        }
    }
}
