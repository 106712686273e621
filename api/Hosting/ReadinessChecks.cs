namespace Actors.Api.Hosting;

/// <summary>
/// Checks the dependencies of this process. Each check returns null if it passes, or else a reason without secrets.
/// </summary>
internal sealed partial class ReadinessChecks(
    Tables storage,
    IGrainFactory grains,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<ReadinessChecks> logger
)
{
    private const string ProbeGrainKey = "readyz";
    private static readonly TimeSpan s_probeInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_grainTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long failed grain calls are ignored after the last successful one. The probed grain may be on a hung silo
    /// while the other silos work. The cluster evicts a hung silo within this time.
    /// </summary>
    private static readonly TimeSpan s_gracePeriod = TimeSpan.FromSeconds(6);

    private DateTimeOffset _probedAt = DateTimeOffset.MinValue;
    private DateTimeOffset _grainRespondedAt = DateTimeOffset.MinValue;

    /// <summary>Checks the database with a real write. A successful result is cached for one second.</summary>
    public async ValueTask<string?> CheckStorageAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now - _probedAt >= s_probeInterval || storage.Problem is not null)
        {
            _probedAt = now;
            await storage.ProbeAsync(cancellationToken);
        }

        return storage.Problem;
    }

    /// <summary>Checks the silos with a real call to an idle grain.</summary>
    public async ValueTask<string?> CheckGrainsAsync(CancellationToken cancellationToken)
    {
        if (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return "The process is stopping.";
        }

        try
        {
            await grains.GetCampaignGrain(ProbeGrainKey).GetAsync().WaitAsync(s_grainTimeout, time, cancellationToken);
            _grainRespondedAt = time.GetUtcNow();
            return null;
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            if (time.GetUtcNow() - _grainRespondedAt < s_gracePeriod)
            {
                return null;
            }

            LogProbeFailed(logger, exception);
            return "Grains are not responding.";
        }
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Warning, Message = "The readiness probe's grain call failed")]
    private static partial void LogProbeFailed(ILogger logger, Exception exception);
}
