using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Actors;

/// <summary>Times in requests and answers: seconds since the Unix epoch in tallies, ISO 8601 in what people enter.</summary>
internal static class Times
{
    private const double MaxSeconds = 253402300799;

    private static readonly string[] Formats =
    [
        "yyyy-MM-dd",
        "yyyyMMdd'T'HHmmssK",
        .. from day in (string[])["yyyy-MM-dd'T'", "yyyy-MM-dd' '"]
        from hour in (string[])["HH:mm:ss.FFFFFFF", "HH:mm"]
        from offset in (string[])["K", "zz"]
        select day + hour + offset,
    ];

    /// <summary>Seconds of a reader's clock; a clock that shows an impossible time is not refused, its scans count by our clock.</summary>
    public static DateTimeOffset FromSeconds(double seconds) =>
        DateTimeOffset.UnixEpoch.AddTicks(
            (long)(Math.Clamp(double.IsNaN(seconds) ? 0 : seconds, 0, MaxSeconds) * 1_000_000d)
                * TimeSpan.TicksPerMicrosecond
        );

    /// <summary>Seconds with up to six decimals.</summary>
    public static decimal ToSeconds(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond / 1_000_000m;

    /// <summary>A moment in UTC to the second, as ISO 8601, or null.</summary>
    public static string? Format(DateTimeOffset? time) =>
        time?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>What the clocks of a zone show at a moment.</summary>
    public static DateTime LocalOf(this TimeZoneInfo zone, DateTimeOffset time) =>
        TimeZoneInfo.ConvertTime(time, zone).DateTime;

    /// <summary>When the clocks of a zone show a time: an hour later if they skip it in spring, the second time if they repeat it in autumn.</summary>
    public static DateTimeOffset InstantOf(this TimeZoneInfo zone, DateTime local)
    {
        var real = zone.IsInvalidTime(local) ? local.AddHours(1) : local;
        return new DateTimeOffset(
            Math.Clamp(real.Ticks - zone.GetUtcOffset(real).Ticks, 0, DateTime.MaxValue.Ticks),
            TimeSpan.Zero
        );
    }

    /// <summary>Reads ISO 8601, from 1970 on. A date alone is its first moment; empty is none.</summary>
    /// <param name="zone">The zone of a time that has no offset.</param>
    /// <param name="more">Formats that a source has besides.</param>
    public static bool TryParse(
        string? text,
        TimeZoneInfo zone,
        out DateTimeOffset? time,
        params ReadOnlySpan<string> more
    )
    {
        time = null;
        if (string.IsNullOrEmpty(text))
        {
            return true;
        }

        // more than seven decimals, as some programs write them, are more than any clock here has
        text = text.Trim().ToUpperInvariant().Replace(',', '.');
        var point = text.IndexOf('.', StringComparison.Ordinal);
        var decimals = point < 0 ? 0 : text.Skip(point + 1).TakeWhile(char.IsAsciiDigit).Count();
        var exact = decimals > 7 ? text.Remove(point + 8, decimals - 7) : text;
        string[] formats = [.. Formats, .. more];
        if (
            text.Length > 40
            || !DateTime.TryParseExact(
                exact,
                formats,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AdjustToUniversal,
                out var parsed
            )
        )
        {
            return false;
        }

        // the first moment of the calendar is how some programs write none
        if (parsed < DateTime.UnixEpoch)
        {
            return parsed == DateTime.MinValue;
        }

        var instant = parsed.Kind is DateTimeKind.Utc ? new DateTimeOffset(parsed) : zone.InstantOf(parsed);
        time = instant < DateTimeOffset.UnixEpoch ? DateTimeOffset.UnixEpoch : instant;
        return true;
    }
}

/// <summary>Times in bodies, by the same rules. Serializer options name the zone by <see cref="In"/>.</summary>
internal sealed class TimeConverter : JsonConverter<DateTimeOffset?>
{
    public const string Hint = "A time is ISO 8601, such as 2027-07-01T10:00:00+02:00.";

    private TimeZoneInfo Zone { get; init; } = TimeZoneInfo.Utc;

    /// <summary>The same contracts, in which a time without an offset is of this zone.</summary>
    public static IJsonTypeInfoResolver In(TimeZoneInfo zone, IJsonTypeInfoResolver contracts) =>
        contracts.WithAddedModifier(type =>
        {
            foreach (var property in type.Properties.Where(property => property.CustomConverter is TimeConverter))
            {
                property.CustomConverter = new TimeConverter { Zone = zone };
            }
        });

    public override DateTimeOffset? Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    ) =>
        reader.TokenType is JsonTokenType.String && Times.TryParse(reader.GetString(), Zone, out var time)
            ? time
            : throw new JsonException(Hint);

    public override void Write(Utf8JsonWriter writer, DateTimeOffset? value, JsonSerializerOptions options) =>
        writer.WriteStringValue(Times.Format(value));
}
