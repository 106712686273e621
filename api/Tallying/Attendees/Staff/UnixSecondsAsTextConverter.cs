using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Reads a time as text. A number is taken as Unix seconds, and converted to ISO 8601.</summary>
internal sealed class UnixSecondsAsTextConverter : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType is JsonTokenType.String)
        {
            return reader.GetString();
        }

        // The upper limit rejects milliseconds.
        if (
            reader.TokenType is not JsonTokenType.Number
            || !reader.TryGetDouble(out var seconds)
            || seconds < 0
            || seconds > DateTimeOffset.MaxValue.ToUnixTimeSeconds()
        )
        {
            throw new JsonException(TimeConverter.FormatHint.English);
        }

        return Times.FromUnixSeconds(seconds).ToString("O", CultureInfo.InvariantCulture);
    }

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value);
}
