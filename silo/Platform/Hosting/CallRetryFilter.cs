using Orleans.CodeGeneration;
using Orleans.Runtime.Messaging;
using Orleans.Storage;

namespace Actors.Silo.Hosting;

/// <summary>
/// Retries an API process's grain calls that failed because a silo joined or left. Only methods marked with
/// <see cref="IdempotentAttribute"/> are retried, and only if the caller does not use <see cref="Retry"/> itself.
/// </summary>
/// <remarks>
/// Calls can fail even when a silo shuts down gracefully. Orleans rejects some calls to migrating grains, and drops
/// responses that were routed through the stopping silo's gateway.
/// </remarks>
internal sealed class CallRetryFilter(SiloLossMonitor losses, IServiceProvider services) : IOutgoingGrainCallFilter
{
    /// <summary>
    /// The total timeout for a call, including retries. It is shorter than the web pages' HTTP timeout, so that a page
    /// receives an error response before it gives up.
    /// </summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        try
        {
            await context.Invoke();
        }
        catch (OrleansException exception)
            when (exception
                    is OrleansMessageRejectionException
                        or ConnectionFailedException
                        or InconsistentStateException
                && CanRetry(context)
            )
        {
            // Retry with a new grain call, because this call context cannot be invoked twice.
            var runtime = services.GetRequiredService<IGrainReferenceRuntime>();
            context.Result = await Retry.ExecuteAsync(
                _ =>
                    runtime
                        .InvokeMethodAsync<object>(
                            (GrainReference)context.Grain,
                            context.Request,
                            ((IRequest)context.Request).Options
                        )
                        .AsTask(),
                Timeout - TimeProvider.System.GetElapsedTime(startedAt),
                TimeProvider.System,
                CancellationToken.None
            );
        }
    }

    private bool CanRetry(IOutgoingGrainCallContext call) =>
        !Retry.IsActive
        && losses.HasSilos
        && !call.TargetId.IsSystemTarget()
        && !((IRequest)call.Request).Options.HasFlag(InvokeMethodOptions.OneWay)
        && call.InterfaceMethod.IsDefined(typeof(IdempotentAttribute), inherit: false);
}
