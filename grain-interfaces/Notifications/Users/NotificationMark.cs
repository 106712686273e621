namespace Actors.Notifications;

/// <summary>Whether a notification is unread, read or dismissed. The state only moves forward in that order.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
[GenerateSerializer, Alias("actors.notifications.mark")]
public enum NotificationMark
{
    /// <summary>The notification is unread.</summary>
    None = 0,

    /// <summary>The user has read the notification. It stays in the list.</summary>
    Acknowledged = 1,

    /// <summary>The user has dismissed the notification. It is no longer listed.</summary>
    Forgotten = 2,
}
