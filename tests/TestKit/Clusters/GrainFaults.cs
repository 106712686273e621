namespace Actors.TestKit;

/// <summary>A grain call filter that fails selected calls before they reach the grain.</summary>
public sealed class GrainFaults : IIncomingGrainCallFilter
{
    private readonly ConcurrentDictionary<(GrainId Grain, string Method), bool> _callsToFail = new();

    /// <summary>Makes the next call of a method throw an <see cref="InvalidOperationException"/>.</summary>
    public void FailNextCall(IAddressable grain, string method) => _callsToFail[(grain.GetGrainId(), method)] = true;

    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (_callsToFail.TryRemove((context.TargetId, context.MethodName), out _))
        {
            throw new InvalidOperationException($"Simulated failure of {context.MethodName}.");
        }

        return context.Invoke();
    }
}
