namespace Actors.TestKit;

/// <summary>A grain call filter that fails selected calls before they reach the grain.</summary>
public sealed class GrainFaults : IIncomingGrainCallFilter
{
    private readonly ConcurrentDictionary<(GrainId Grain, string Method), bool> _faults = new();

    /// <summary>Makes the next call of a method throw an <see cref="InvalidOperationException"/>.</summary>
    public void FailNext(IAddressable grain, string method) => _faults[(grain.GetGrainId(), method)] = true;

    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (_faults.TryRemove((context.TargetId, context.MethodName), out _))
        {
            throw new InvalidOperationException($"Simulated failure of {context.MethodName}.");
        }

        return context.Invoke();
    }
}
