using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Api.Hosting;

/// <summary>Checks the silos with a real call to an idle grain. It keeps state, so it must be a singleton.</summary>
internal sealed partial class GrainsHealthCheck(
    IGrainFactory grains,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<GrainsHealthCheck> logger
) : IHealthCheck
{
    private const string ProbeGrainKey = "readyz";
    private static readonly TimeSpan s_grainTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long failed grain calls are ignored after the last successful one. The probed grain may be on a hung silo
    /// while the other silos work. The cluster evicts a hung silo within this time.
    /// </summary>
    private static readonly TimeSpan s_gracePeriod = TimeSpan.FromSeconds(6);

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

        try
        {
            await grains.GetCampaignGrain(ProbeGrainKey).GetAsync().WaitAsync(s_grainTimeout, time, cancellationToken);
            _grainRespondedAt = time.GetUtcNow();
            return HealthCheckResult.Healthy();
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            if (time.GetUtcNow() - _grainRespondedAt < s_gracePeriod)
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
