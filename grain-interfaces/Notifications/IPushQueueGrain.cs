namespace Actors.Notifications;

/// <summary>
/// One partition of the delivery queue of a push service. Sends due deliveries as fast as the service accepts them.
/// </summary>
[Alias("actors.notifications.push-queue")]
public interface IPushQueueGrain : IGrainWithStringKey
{
    /// <summary>Makes the queue check the database for due deliveries.</summary>
    [Alias("wake"), Idempotent, AlwaysInterleave]
    Task WakeAsync();

    /// <summary>Pauses sending until the given time, because another partition received a Retry-After header.</summary>
    [Alias("pause"), Idempotent, AlwaysInterleave]
    Task PauseAsync(DateTimeOffset until);

    /// <summary>Ends the outage backoff, because another partition has reached the push service again.</summary>
    [Alias("recover"), Idempotent, AlwaysInterleave]
    Task RecoverAsync();
}
