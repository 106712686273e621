namespace Actors.Notifications;

/// <summary>
/// Sends queued deliveries to one push service, as fast as the service accepts them. Each push service has eight of
/// these grains, called partitions. A user's deliveries always go through the same partition.
/// </summary>
[Alias("actors.notifications.push-queue")]
public interface IPushQueueGrain : IGrainWithStringKey
{
    /// <summary>Makes the queue check the database for due deliveries.</summary>
    [Alias("wake"), Idempotent, AlwaysInterleave]
    Task WakeAsync();

    /// <summary>Makes the queue read its unsent deliveries again, because their message was stopped.</summary>
    [Alias("reload"), Idempotent, AlwaysInterleave]
    Task ReloadAsync();

    /// <summary>
    /// Pauses sending until the given time. When one partition receives a Retry-After header from the push service, it
    /// calls this method on the other partitions.
    /// </summary>
    [Alias("pause"), Idempotent, AlwaysInterleave]
    Task PauseAsync(DateTimeOffset until);

    /// <summary>
    /// Resumes sending after an outage. The first partition that reaches the push service again calls this method on
    /// the other partitions.
    /// </summary>
    [Alias("recover"), Idempotent, AlwaysInterleave]
    Task ResumeAfterOutageAsync();

    /// <summary>Drops a user's deliveries from the queue's memory. Cancel them in the database first.</summary>
    /// <returns>False if the method must be called again, because the queue may still be sending one of them.</returns>
    [Alias("drop-deliveries"), Idempotent, AlwaysInterleave]
    Task<bool> TryDropDeliveriesAsync(string user);
}
