namespace Actors.Notifications;

/// <summary>A notification in a user's list.</summary>
/// <param name="Id">
/// The notification ID. It equals the message ID if the message has a single recipient. For a message to a list or
/// group, it is <c>{message ID}.{hash of user ID}</c>.
/// </param>
/// <param name="Devices">
/// The devices that the user had when notified. Only <see cref="PushHistory"/> reads them back, so this is null in a
/// notification that <see cref="NotificationStore"/> loaded.
/// </param>
/// <param name="ReplacementKey">
/// If set, the notification replaces the user's earlier one with this key. It is not read back.
/// </param>
/// <param name="AwaitsOutcome">Whether <see cref="UnreachedReporter"/> is to follow it. It is not read back.</param>
internal sealed record StoredNotification(
    string User,
    string Id,
    string Message,
    DateTimeOffset Created,
    DateTimeOffset? ValidTo,
    IReadOnlyList<NotifiedDevice>? Devices = null,
    string? ReplacementKey = null,
    bool AwaitsOutcome = false
);
