namespace Actors.Notifications;

/// <summary>Removes personal data from a queue. It is a second interface of <see cref="IPushQueueGrain"/>.</summary>
[Alias("actors.notifications.push-queue-admin"), Orleans.CodeGeneration.Version(1)]
public interface IPushQueueAdminGrain : IGrainWithStringKey
{
    /// <summary>Drops a user's deliveries from the queue's memory. Cancel them in the database first.</summary>
    /// <returns>False if the method must be called again, because the queue may still be sending one of them.</returns>
    [Alias("drop-deliveries"), Idempotent, AlwaysInterleave]
    Task<bool> TryDropDeliveriesAsync(string user);
}
