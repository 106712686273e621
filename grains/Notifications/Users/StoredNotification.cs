namespace Actors.Notifications;

/// <summary>A notification in a user's list.</summary>
/// <param name="Id">The message ID. For a message to a list or group: <c>{message ID}.{hash of user ID}</c>.</param>
/// <param name="Devices">
/// The user's devices when the notification was created. Stored for <see cref="PushHistory"/>, and null when this
/// record is read back.
/// </param>
internal sealed record StoredNotification(
    string User,
    string Id,
    string Message,
    DateTimeOffset Created,
    DateTimeOffset? ValidTo,
    IReadOnlyList<NotifiedDevice>? Devices = null
);
