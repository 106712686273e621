namespace Actors.Webhooks;

/// <summary>Deletes expired deliveries every hour.</summary>
internal sealed class WebhookRetention(
    WebhookQueue queue,
    IOptions<WebhookOptions> options,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<WebhookRetention> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            queue.DeleteExpiredAsync(Time.GetUtcNow() - options.Value.Retention, limit, cancellationToken)
        );
}
