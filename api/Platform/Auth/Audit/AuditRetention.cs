using Actors.Privacy;

namespace Actors.Api.Auth;

/// <summary>Deletes expired audit events every hour.</summary>
/// <remarks>
/// This job runs in an API process, because silos do not have the <c>Audit:Retention</c> setting. A silo would use the
/// default of 180 days, even if the operator chose to keep events longer.
/// </remarks>
internal sealed class AuditRetention(
    AuditStore store,
    RetentionPeriods periods,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<AuditRetention> logger
) : RetentionJob(scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var cutoff = await periods.GetCutoffAsync(SharedRetention.AuditLog, cancellationToken);
        await store.DeleteBeforeAsync(cutoff, cancellationToken);
    }
}
