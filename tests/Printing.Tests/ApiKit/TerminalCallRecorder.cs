using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>
/// Records the completed calls to each terminal grain. Tests use it to wait for grain state changes that are not
/// visible over HTTP.
/// </summary>
internal sealed class TerminalCallRecorder : IIncomingGrainCallFilter
{
    private readonly ConcurrentDictionary<(GrainId Grain, string Method), TaskCompletionSource> _calls = new();

    public async Task Invoke(IIncomingGrainCallContext context)
    {
        await context.Invoke();
        if (context.Grain is ITerminalGrain)
        {
            GetCompletionSource(context.TargetId, context.MethodName).TrySetResult();
        }
    }

    /// <summary>Waits until the method has completed at least once.</summary>
    public Task WaitForCallAsync(ITerminalGrain grain, string method) =>
        GetCompletionSource(grain.GetGrainId(), method)
            .Task.WaitAsync(Poll.Timeout, TestContext.Current.CancellationToken);

    private TaskCompletionSource GetCompletionSource(GrainId grain, string method) =>
        _calls.GetOrAdd((grain, method), static _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
}
