using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Actors;

/// <summary>
/// Reads and writes ISO 8601 times in JSON, using <see cref="Times"/>. A time without an offset is read as UTC, unless
/// <see cref="WithTimeZone"/> sets another zone.
/// </summary>
public class TimeConverter : JsonConverter<DateTimeOffset?>
{
    public static readonly LocalizableText FormatHint = Translatable(
        "Use ISO 8601 for times, such as 2027-07-01T10:00:00+02:00."
    );

    /// <summary>Whether a date without a time means the end of that day instead of its start.</summary>
    private protected bool IsEnd { get; init; }

    /// <summary>Whether a date without a time is invalid.</summary>
    private protected bool NeedsTimeOfDay { get; init; }

    private Func<TimeZoneInfo> GetZone { get; init; } = () => TimeZoneInfo.Utc;

    /// <summary>Returns a resolver whose converters interpret times without an offset in the given zone.</summary>
    public static IJsonTypeInfoResolver WithTimeZone(Func<TimeZoneInfo> getZone, IJsonTypeInfoResolver contracts) =>
        contracts.WithAddedModifier(type =>
        {
            foreach (var property in type.Properties)
            {
                if (property.CustomConverter is TimeConverter converter)
                {
                    property.CustomConverter = new TimeConverter
                    {
                        GetZone = getZone,
                        IsEnd = converter.IsEnd,
                        NeedsTimeOfDay = converter.NeedsTimeOfDay,
                    };
                }
            }
        });

    public override DateTimeOffset? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var text = reader.TokenType is JsonTokenType.String ? reader.GetString() : null;
        if (text is null || !TryParse(text, out var time) || (NeedsTimeOfDay && Times.IsDateOnly(text)))
        {
            throw new JsonException(FormatHint.English);
        }

        return time;
    }

    public override void Write(Utf8JsonWriter writer, DateTimeOffset? value, JsonSerializerOptions options) =>
        writer.WriteStringValue(Times.Format(value));

    private bool TryParse(string? text, out DateTimeOffset? time) =>
        IsEnd ? Times.TryParseEnd(text, GetZone(), out time) : Times.TryParse(text, GetZone(), out time);
}
