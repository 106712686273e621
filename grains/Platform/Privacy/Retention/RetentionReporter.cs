using Actors.Operations;

namespace Actors.Privacy;

/// <summary>Tells the other processes of a cluster which retention periods this process configures.</summary>
/// <remarks>
/// Unlike a heartbeat, a report outlives its process, so that a silo keeps applying the API's settings while no API
/// process runs. Only another process of the same role removes it.
/// </remarks>
public sealed class RetentionReporter(
    ProcessRole role,
    RetentionPeriods periods,
    RetentionStore store,
    TimeProvider time,
    ILogger<RetentionReporter> logger
) : PeriodicService(TimeSpan.FromMinutes(1), time, logger, initialDelay: TimeSpan.FromMilliseconds(100))
{
    private static readonly TimeSpan s_staleAfter = TimeSpan.FromMinutes(10);

    private DateTimeOffset? _reportingSince;

    public static void Register(IServiceCollection services, ProcessRole role) =>
        services.AddHostedService(provider => ActivatorUtilities.CreateInstance<RetentionReporter>(provider, role));

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        var since = _reportingSince ?? now;

        // After a start or a database outage, all reports are stale. Give the other processes time to renew theirs.
        _reportingSince = null;
        var report = new RetentionReport(role, periods.Configured);
        await store.SaveReportAsync(ProcessInfo.CurrentName, report, cancellationToken);
        _reportingSince = since;
        if (now - since >= s_staleAfter)
        {
            await store.DeleteReportsAsync(role, now - s_staleAfter, cancellationToken);
        }
    }
}
