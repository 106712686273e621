namespace Actors;

/// <summary>
/// Limits how many grain activations without data a silo keeps (see <see cref="IMayBeEmpty"/>). If there are more than
/// <see cref="MaxEmptyActivations"/>, the oldest is deactivated. Otherwise Orleans would keep each one for 15 minutes.
/// </summary>
/// <remarks>
/// Empty grains are not deactivated immediately, for two reasons. The next call often stores the grain's first state.
/// Also, Orleans would forward concurrent calls from one short-lived activation to the next, and eventually reject
/// them.
/// </remarks>
public sealed class EmptyActivationLimiter : IIncomingGrainCallFilter
{
    private const int MaxEmptyActivations = 100;

    private static readonly DeactivationReason s_reason = new(
        DeactivationReasonCode.ApplicationRequested,
        "Too many empty activations."
    );

    private readonly Lock _lock = new();
    private readonly Queue<IMayBeEmpty> _emptyGrains = new();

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

    /// <summary>
    /// Tracks an empty grain. Returns the oldest tracked grain if the capacity is exceeded, or else null.
    /// </summary>
    private IMayBeEmpty? Track(IMayBeEmpty grain)
    {
        lock (_lock)
        {
            if (!_emptyGrains.Contains(grain))
            {
                _emptyGrains.Enqueue(grain);
            }

            return _emptyGrains.Count > MaxEmptyActivations ? _emptyGrains.Dequeue() : null;
        }
    }
}
