namespace Actors.Notifications;

/// <summary>
/// Derives notification IDs from message IDs. The same message and recipient always give the same ID, which lets a
/// user grain detect and ignore a duplicate.
/// </summary>
public static class NotificationIds
{
    /// <summary>Returns the notification id for one recipient of a message to a list or a group.</summary>
    public static string ForRecipient(string message, string user) =>
        $"{message}.{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(user)).AsSpan(0, 8))}";

    public static string GetMessageId(string notification) => notification.Split('.')[0];
}
