using System.Buffers.Text;

namespace Actors.Notifications;

/// <summary>
/// Computes the Topic header (RFC 8030, section 5.4). Every delivery has one, so that the push service deduplicates a
/// message that is resent after a crash, and so that a removal replaces a notification that is still undelivered.
/// </summary>
internal static class Topics
{
    /// <summary>
    /// Derives the topic from the sender's topic or else from the notification id. A removal never uses the sender's
    /// topic, because it could replace a different notification.
    /// </summary>
    public static string Create(NewDelivery delivery, NotificationContent content) =>
        (delivery.Kind, content.Topic) switch
        {
            (DeliveryKind.Show, { } topic) => Hash("topic:" + topic),
            (DeliveryKind.Remove, { }) => Hash("remove:" + delivery.Notification),
            _ => Hash(delivery.Notification),
        };

    /// <summary>
    /// Hashes to 24 bytes, which encode to the maximum topic length of 32 characters. Apple rejects topics that are not
    /// valid base64url, such as those with 4n+1 characters.
    /// </summary>
    private static string Hash(string text) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 24));
}
