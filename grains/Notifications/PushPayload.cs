using System.Buffers.Text;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Actors.Notifications;

/// <summary>What a push carries, for the service worker (protocols/push.md).</summary>
internal static class PushPayload
{
    /// <summary>Bridges to old Androids carry no more (facts.md, section 3.1).</summary>
    public const int MaxBytes = 2_700;

    /// <summary>What is encrypted is as long as before: lengths would tell which message it is, so that they go up in steps.</summary>
    private const int Step = 256;

    private const string Ellipsis = "…";

    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>A notification, with as much of its text as fits; the whole is on the user's list.</summary>
    public static byte[] Show(string id, NotificationContent content) => Pad(Fit(id, content));

    public static byte[] Remove(string id) =>
        Pad(
            Write(
                new
                {
                    id,
                    Tag = id,
                    Remove = true,
                }
            )
        );

    /// <summary>With blanks at its end, which JSON allows.</summary>
    private static byte[] Pad(byte[] json)
    {
        var padded = new byte[Math.Max(json.Length, Math.Min((json.Length + Step - 1) / Step * Step, MaxBytes))];
        padded.AsSpan(json.Length).Fill((byte)' ');
        json.CopyTo(padded, 0);
        return padded;
    }

    private static byte[] Fit(string id, NotificationContent content)
    {
        var bytes = Write(id, content);
        if (bytes.Length > MaxBytes)
        {
            // what only adorns goes first
            content = content with { Image = null, Icon = null };
            bytes = Write(id, content);
        }

        for (var body = content.Body; bytes.Length > MaxBytes && body.Length > 0; )
        {
            body = Cut(body, bytes.Length - MaxBytes);
            bytes = Write(id, content with { Body = body.Length > 0 ? body + Ellipsis : "" });
        }

        if (bytes.Length > MaxBytes)
        {
            content = content with
            {
                Body = "",
                Actions = [.. content.Actions.Select(action => action with { Url = null })],
            };
            bytes = Write(id, content);
        }

        return bytes.Length > MaxBytes ? Write(id, content with { Url = null }) : bytes;
    }

    private static byte[] Write(string id, NotificationContent content) =>
        Write(
            new
            {
                id,
                Tag = content.Topic is { } topic ? "topic:" + topic : id,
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

    private static byte[] Write(object payload) => JsonSerializer.SerializeToUtf8Bytes(payload, s_options);

    /// <summary>Without its end, by at least a sixth of what is too much: a character is six bytes at most. Never half a pair.</summary>
    private static string Cut(string text, int bytes)
    {
        var length = Math.Max(0, text.Length - Math.Max(1, bytes / 6) - Ellipsis.Length);
        return text[..(length > 0 && char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)];
    }
}

/// <summary>
/// The topic of what is sent (RFC 8030, section 5.4). Each has one, so that what a service took, and a crash made us send
/// again, is there once; and so that taking a notification away takes the place of one that is still on its way.
/// </summary>
internal static class Topics
{
    /// <summary>The caller's topic, or the notification's own. What only takes away must not take the place of another notification.</summary>
    public static string Of(NewDelivery delivery, NotificationContent content) =>
        (delivery.Kind, content.Topic) switch
        {
            (DeliveryKind.Show, { } topic) => Hash("topic:" + topic),
            (DeliveryKind.Remove, { }) => Hash("remove:" + delivery.Notification),
            _ => Hash(delivery.Notification),
        };

    /// <summary>24 bytes are the 32 characters that a topic may have. Apple refuses what is not valid base64url, such as 4n+1 letters.</summary>
    private static string Hash(string text) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 24));
}

/// <summary>Urgencies by their names in RFC 8030, section 5.3.</summary>
internal static class Urgencies
{
    public static string ToText(this Urgency urgency) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(urgency.ToString());

    public static Urgency Parse(string text) =>
        Enum.Parse<Urgency>(text.Replace("-", "", StringComparison.Ordinal), ignoreCase: true);
}
