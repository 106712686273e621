using Actors.Privacy;

namespace Actors.Webhooks;

/// <summary>Deletes expired deliveries every hour.</summary>
internal sealed class WebhookRetention(
    WebhookQueue queue,
    RetentionPeriods periods,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<WebhookRetention> logger
) : RetentionJob(scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var cutoff = await periods.GetCutoffAsync(WebhookRetentionRules.Deliveries, cancellationToken);
        await Tables.DeleteInBatchesAsync(limit => queue.DeleteExpiredAsync(cutoff, limit, cancellationToken));
    }
}
