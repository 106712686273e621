using System.Buffers.Text;

namespace Actors.Notifications;

/// <summary>
/// Computes the Topic header (RFC 8030, section 5.4). A push service replaces an undelivered message with a newer one
/// that has the same topic.
/// </summary>
/// <remarks>
/// Only a message whose sender gave a topic has the header. Google keeps at most four topics for an offline device and
/// drops further messages, and Mozilla delivers in the order of the topics.
/// </remarks>
internal static class TopicHeader
{
    /// <summary>Returns the Topic header for a message, or null if it has none.</summary>
    public static string? Create(NotificationContent content) =>
        content.Topic is { } topic ? Hash("topic:" + topic) : null;

    /// <summary>
    /// Hashes a text to 32 base64url characters, the maximum length of a topic. Apple rejects topics that are not valid
    /// base64url, so the text cannot be sent as it is.
    /// </summary>
    private static string Hash(string text) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 24));
}
