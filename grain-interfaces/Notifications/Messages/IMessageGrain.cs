namespace Actors.Notifications;

/// <summary>
/// A message to one or more users, keyed by the message ID. The grain stores the message, responds, and then creates
/// the recipients' notifications in the background.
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
    /// <param name="user">Returns only this user's deliveries, which is faster for a message to many users.</param>
    [Alias("deliveries"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<DeliveryInfo>> GetDeliveriesAsync(string notification, string? user = null);

    /// <summary>
    /// Starts or resumes notifying the recipients. Does nothing if the message is finished or not due yet.
    /// </summary>
    [Alias("wake"), Idempotent, AlwaysInterleave]
    Task WakeAsync();
}
