using System.Text.Json.Serialization;

namespace Actors.Notifications;

/// <summary>Serializes message content for storage. The format is JSON, so that fields can be added.</summary>
internal static class NotificationContentCodec
{
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    public static ReadOnlyMemory<byte> Encode(NotificationContent content) =>
        JsonSerializer.SerializeToUtf8Bytes(content, s_options);

    public static NotificationContent Decode(ReadOnlyMemory<byte> bytes)
    {
        var content = JsonSerializer.Deserialize<NotificationContent>(bytes.Span, s_options)
            ?? throw new InvalidDataException("The stored message has no content.");
        return content.Actions.IsDefault ? content with { Actions = [] } : content;
    }

    /// <summary>Returns null if the bytes are damaged, so that a search or an export can continue.</summary>
    public static NotificationContent? DecodeOrNull(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            return Decode(bytes);
        }
        catch (Exception exception) when (exception is JsonException or InvalidDataException)
        {
            return null;
        }
    }
}
