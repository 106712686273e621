using Actors.Jobs;

namespace Actors.Silo.Hosting;

/// <summary>
/// Restores a lost membership table within a second. API processes find the silos in it, and Orleans itself reads it
/// less often.
/// </summary>
internal sealed partial class RedisMembershipMonitor(
    RedisMembershipMirror mirror,
    TimeProvider time,
    ILogger<RedisMembershipMonitor> logger
) : PeriodicService(TimeSpan.FromSeconds(1), time, logger)
{
    protected override bool IgnoresRestoreGate => true;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        try
        {
            await mirror.CheckAsync(cancellationToken);
        }
        catch (DependencyUnavailableException exception)
        {
            // The health check reports a database outage. It must not also appear as a failing job.
            LogNotChecked(Logger, exception.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "The membership in Redis could not be checked: {Reason}")]
    private static partial void LogNotChecked(ILogger logger, string reason);
}
