namespace Actors.Api.Auth;

/// <summary>Deletes expired audit events every hour.</summary>
/// <remarks>
/// This job runs in an API process because <c>Audit:Retention</c> is an API setting. A silo would apply the default,
/// and delete events that the operator chose to keep.
/// </remarks>
internal sealed class AuditRetention(
    AuditLog store,
    AuditOptions options,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<AuditRetention> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken) =>
        await store.DeleteBeforeAsync(Time.GetUtcNow() - options.Retention, cancellationToken);
}
