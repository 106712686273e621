namespace Actors.Silo.Hosting;

/// <summary>Reports a call that expired while its grain was being placed as a timeout.</summary>
/// <remarks>
/// Orleans cancels such a call. The caller did not ask for that, and must not mistake it for its own shutdown.
/// </remarks>
internal sealed class ExpiredCallFilter : IOutgoingGrainCallFilter
{
    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        try
        {
            await context.Invoke();
        }
        catch (OperationCanceledException exception)
            when (!context.TargetId.IsSystemTarget() && !context.Request.GetCancellationToken().IsCancellationRequested)
        {
            throw new TimeoutException($"A silo gave up the call: {exception.Message}", exception);
        }
    }
}
