using Orleans.CodeGeneration;
using Orleans.Runtime.Messaging;
using Orleans.Storage;

namespace Actors.Silo.Hosting;

/// <summary>
/// Repeats a server's calls that failed because silos came or went, except those marked <see cref="AtMostOnceAttribute"/>. Also when a
/// silo stops in order, Orleans rejects some calls to grains that move, and loses the answers that would have passed its gateway.
/// </summary>
internal sealed class CallRetry(SiloLosses losses, IServiceProvider services) : IOutgoingGrainCallFilter
{
    /// <summary>How long a server waits for an answer, all attempts together: shorter than pages wait, so that they hear of it.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private static readonly AsyncLocal<bool> s_isRepeating = new();

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        var began = TimeProvider.System.GetTimestamp();
        try
        {
            await context.Invoke();
        }
        catch (OrleansException failure)
            when (failure is OrleansMessageRejectionException or ConnectionFailedException or InconsistentStateException
                && MayRepeat(context)
            )
        {
            // as a new call, which passes this filter again: the context still waits for the answer to the first one
            s_isRepeating.Value = true;
            var runtime = services.GetRequiredService<IGrainReferenceRuntime>();
            context.Result = await Retry.UntilAnsweredAsync(
                _ =>
                    runtime
                        .InvokeMethodAsync<object>(
                            (GrainReference)context.Grain,
                            context.Request,
                            ((IRequest)context.Request).Options
                        )
                        .AsTask(),
                Patience - TimeProvider.System.GetElapsedTime(began),
                TimeProvider.System,
                CancellationToken.None
            );
        }
    }

    private bool MayRepeat(IOutgoingGrainCallContext call) =>
        !s_isRepeating.Value
        && losses.HasSilos
        && !call.TargetId.IsSystemTarget()
        && !((IRequest)call.Request).Options.HasFlag(InvokeMethodOptions.OneWay)
        && !call.InterfaceMethod.IsDefined(typeof(AtMostOnceAttribute), inherit: false);
}
