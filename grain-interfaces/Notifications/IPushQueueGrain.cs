namespace Actors.Notifications;

/// <summary>
/// Sends queued deliveries to one push service, as fast as the service accepts them. Each service's queue is split into
/// partitions by user, and each grain handles one partition.
/// </summary>
[Alias("actors.notifications.push-queue")]
public interface IPushQueueGrain : IGrainWithStringKey
{
    /// <summary>Makes the queue check the database for due deliveries.</summary>
    [Alias("wake"), Idempotent, AlwaysInterleave]
    Task WakeAsync();

    /// <summary>
    /// Pauses sending until the given time. Another partition calls this when the push service responds with
    /// Retry-After.
    /// </summary>
    [Alias("pause"), Idempotent, AlwaysInterleave]
    Task PauseAsync(DateTimeOffset until);

    /// <summary>
    /// Resumes sending after an outage. Another partition calls this when it reaches the push service again.
    /// </summary>
    [Alias("recover"), Idempotent, AlwaysInterleave]
    Task RecoverAsync();
}
