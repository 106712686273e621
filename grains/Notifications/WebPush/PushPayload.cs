using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Actors.Notifications;

/// <summary>
/// Builds the JSON payloads that the service worker receives (web/src/notifications/service-worker/push.ts).
/// </summary>
internal static class PushPayload
{
    /// <summary>
    /// The maximum payload size. Push services cannot forward larger payloads to older Android devices.
    /// </summary>
    public const int MaxBytes = 2_700;

    /// <summary>
    /// Payloads are padded to a multiple of this size. Otherwise the encrypted message would reveal the length of its
    /// text.
    /// </summary>
    private const int PaddingBlockBytes = 256;

    private const string Ellipsis = "…";

    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Creates the payload that displays a notification, truncating the content if it is too large.</summary>
    public static byte[] CreateShowPayload(
        string id,
        DateTimeOffset sentAt,
        NotificationContent content,
        PublicTopic? topic
    )
    {
        // A subscriber of several topics must see which one the message is about.
        var body = topic is null ? content.Body : $"{topic.Name}\n{content.Body}".TrimEnd();
        return Pad(SerializeToFit(new Envelope(id, sentAt, topic?.Id), content with { Body = body }));
    }

    /// <summary>Pads the payload with trailing spaces, which JSON allows.</summary>
    private static byte[] Pad(byte[] json)
    {
        var roundedUp = (json.Length + PaddingBlockBytes - 1) / PaddingBlockBytes * PaddingBlockBytes;
        var padded = new byte[Math.Max(json.Length, Math.Min(roundedUp, MaxBytes))];
        padded.AsSpan(json.Length).Fill((byte)' ');
        json.CopyTo(padded, 0);
        return padded;
    }

    private static byte[] SerializeToFit(Envelope envelope, NotificationContent content)
    {
        var bytes = Serialize(envelope, content);
        if (bytes.Length > MaxBytes)
        {
            // Drop the images first, because they are only decorative.
            content = content with { Image = null, Icon = null };
            bytes = Serialize(envelope, content);
        }

        var body = content.Body;
        while (bytes.Length > MaxBytes && body.Length > 0)
        {
            body = Truncate(body, bytes.Length - MaxBytes);
            bytes = Serialize(envelope, content with { Body = body.Length > 0 ? body + Ellipsis : "" });
        }

        if (bytes.Length > MaxBytes)
        {
            content = content with
            {
                Body = "",
                Actions = [.. content.Actions.Select(action => action with { Url = null })],
            };
            bytes = Serialize(envelope, content);
        }

        return bytes.Length > MaxBytes ? Serialize(envelope, content with { Url = null }) : bytes;
    }

    private static byte[] Serialize(Envelope envelope, NotificationContent content) =>
        Serialize(
            new
            {
                envelope.Id,

                // A browser can get a message both as a public subscriber and as a user's device, with different IDs.
                Tag = content.Topic is { } topic ? "topic:" + topic : NotificationIds.GetMessageId(envelope.Id),
                Timestamp = envelope.SentAt.ToUnixTimeMilliseconds(),
                envelope.TopicId,
                content.Origin,
                content.Summary,
                content.Body,
                content.Url,
                content.Icon,
                content.Image,
                content.Locale,
                ValidTo = content.ValidTo?.UtcDateTime,
                content.Actions,
            }
        );

    private static byte[] Serialize(object payload) => JsonSerializer.SerializeToUtf8Bytes(payload, s_options);

    /// <summary>
    /// Shortens a text by one character for every six excess bytes, because one character takes at most six bytes in
    /// JSON. Most characters take fewer, so the caller repeats this until the payload fits. Never splits a surrogate
    /// pair.
    /// </summary>
    private static string Truncate(string text, int excessBytes)
    {
        var length = Math.Max(0, text.Length - Math.Max(1, excessBytes / 6) - Ellipsis.Length);
        if (length > 0 && char.IsHighSurrogate(text[length - 1]))
        {
            length--;
        }

        return text[..length];
    }

    private sealed record Envelope(string Id, DateTimeOffset SentAt, string? TopicId);
}
