using System.Buffers.Text;

namespace Actors.Notifications;

/// <summary>
/// Computes the Topic header (RFC 8030, section 5.4). A push service replaces an undelivered message with a newer one
/// that has the same topic. Actors always sets the header, so that a delivery resent after a crash does not arrive
/// twice.
/// </summary>
internal static class TopicHeader
{
    /// <summary>
    /// Returns the Topic header for a delivery. It is a hash of the message's topic, or of the notification ID if the
    /// message has no topic.
    /// </summary>
    public static string Create(QueuedDelivery delivery, NotificationContent content) =>
        Hash(content.Topic is { } topic ? "topic:" + topic : delivery.Notification);

    /// <summary>
    /// Hashes a text to 32 base64url characters, the maximum length of a topic. Apple rejects topics that are not valid
    /// base64url, so the text cannot be sent as it is.
    /// </summary>
    private static string Hash(string text) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 24));
}
