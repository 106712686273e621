namespace Actors.Notifications;

/// <summary>A request to add a notification to a user's list and deliver it to the user's devices.</summary>
/// <param name="Id">The notification id.</param>
/// <param name="Message">The id of the message that the notification belongs to.</param>
/// <param name="Created">When the message was created or, for a scheduled message, when it became due.</param>
/// <param name="IsBulk">
/// Whether the message was sent to a list of users or a group. Such messages have a lower delivery priority.
/// </param>
/// <param name="IsBroadcast">Whether the message was sent to everyone, which has the lowest priority.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.notify")]
public sealed record NotifyUser(
    string Id,
    string Message,
    NotificationContent Content,
    DateTimeOffset Created,
    bool IsBulk,
    bool IsBroadcast = false
);
