namespace Actors.Webhooks;

/// <summary>Deletes expired deliveries every hour.</summary>
internal sealed class WebhookRetention(
    WebhookQueue queue,
    IOptions<WebhookOptions> options,
    TimeProvider time,
    ILogger<WebhookRetention> logger
) : PeriodicService(TimeSpan.FromHours(1), time, logger)
{
    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            queue.DeleteAsync(Time.GetUtcNow() - options.Value.Retention, limit, cancellationToken)
        );
}
