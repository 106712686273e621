namespace Actors.Notifications;

/// <summary>
/// A message to one or more users, keyed by the message id. The grain stores the message before it responds, and then
/// creates one notification per recipient in bounded batches.
/// </summary>
[Alias("actors.notifications.message-grain")]
public interface IMessageGrain : IGrainWithStringKey
{
    /// <summary>
    /// Stores the message and starts notifying its recipients, unless it is scheduled for later. Repeating the command
    /// has no effect.
    /// </summary>
    [Alias("send"), Idempotent]
    Task<SendStatus> SendAsync(SendMessage command);

    /// <summary>Returns the message and its progress, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<MessageInfo?> GetAsync();

    /// <summary>Returns up to 200 deliveries of one notification, ordered by device id.</summary>
    [Alias("deliveries"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<DeliveryInfo>> GetDeliveriesAsync(string notification);

    /// <summary>Starts or resumes notifying the recipients, if the message is due and some remain.</summary>
    [Alias("wake"), Idempotent, AlwaysInterleave]
    Task WakeAsync();
}
