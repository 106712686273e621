using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Api.Hosting;

/// <summary>
/// Checks that the silos respond, by calling a grain. Register it as a singleton, because it remembers the last
/// successful call.
/// </summary>
internal sealed partial class GrainsHealthCheck(
    IGrainFactory grains,
    IOptions<ClusterOptions> cluster,
    IHostApplicationLifetime lifetime,
    RestoreGate gate,
    TimeProvider time,
    ILogger<GrainsHealthCheck> logger
) : IHealthCheck
{
    private static readonly TimeSpan s_grainTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>The timeout of a call that decides the result. It outlasts the eviction of a killed silo.</summary>
    private static readonly TimeSpan s_decisiveTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long the check still reports healthy after its last successful grain call. If the silo that hosts the test
    /// grain hangs, the cluster needs this time to move the grain to another silo.
    /// </summary>
    private readonly TimeSpan _gracePeriod = cluster.Value.FailureTimeout + TimeSpan.FromSeconds(4);

    private DateTimeOffset _grainRespondedAt = DateTimeOffset.MinValue;

    public async Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context,
        CancellationToken cancellationToken = default
    )
    {
        if (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return HealthCheckResult.Unhealthy("The process is stopping.");
        }

        if (!gate.IsOpen)
        {
            return HealthCheckResult.Unhealthy("The erasures are being applied again after a restore.");
        }

        var hasRespondedRecently = (time.GetUtcNow() - _grainRespondedAt).Duration() < _gracePeriod;
        var timeout = hasRespondedRecently ? s_grainTimeout : s_decisiveTimeout;
        try
        {
            await grains.GetProbeGrain(Guid.Empty).PingAsync().WaitAsync(timeout, time, cancellationToken);
            _grainRespondedAt = time.GetUtcNow();
            return HealthCheckResult.Healthy();
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            if (hasRespondedRecently)
            {
                return HealthCheckResult.Healthy();
            }

            LogProbeFailed(logger, exception);
            return HealthCheckResult.Unhealthy("Grains are not responding.");
        }
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Warning, Message = "The readiness probe's grain call failed")]
    private static partial void LogProbeFailed(ILogger logger, Exception exception);
}
