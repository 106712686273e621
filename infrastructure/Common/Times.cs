using System.Text.RegularExpressions;

namespace Actors;

/// <summary>Parses and formats times for the API. Scans use Unix seconds, and user input uses ISO 8601.</summary>
public static partial class Times
{
    /// <summary>An HTML input pattern for what <see cref="TryParseTimeOfDay"/> reads, except 24:00.</summary>
    public const string TimeOfDayPattern =
        " *(([01]?[0-9]|2[0-3]) ?([:.hH] ?[0-5][0-9]|[hH])|(0?[1-9]|1[0-2])([:.][0-5][0-9])? ?[aApP][mM]) *";

    /// <summary>9999-12-31T23:59:59Z in Unix seconds.</summary>
    private const double MaxUnixSeconds = 253402300799;
    private const int MaxFractionDigits = 7;
    private const int MaxTextLength = 40;

    private static readonly string[] s_formats =
    [
        "yyyy-MM-dd",
        "yyyyMMdd'T'HHmmssK",
        .. from day in (string[])["yyyy-MM-dd'T'", "yyyy-MM-dd' '"]
        from hour in (string[])["HH:mm:ss.FFFFFFF", "HH:mm"]
        from offset in (string[])["K", "zz"]
        select day + hour + offset,
    ];

    private static readonly string[] s_timeOfDayFormats = ["H:mm", "H'H'mm", "H'H'", "h:mmtt", "htt"];

    /// <summary>
    /// Converts Unix seconds from a reader's clock. Out-of-range values are clamped rather than rejected, so that scans
    /// from a reader with a broken clock are still accepted.
    /// </summary>
    public static DateTimeOffset FromUnixSeconds(double seconds) =>
        DateTimeOffset.UnixEpoch.AddTicks(
            (long)(Math.Clamp(double.IsNaN(seconds) ? 0 : seconds, 0, MaxUnixSeconds) * 1_000_000d)
                * TimeSpan.TicksPerMicrosecond
        );

    /// <summary>Converts a time to Unix seconds with microsecond precision.</summary>
    public static decimal ToUnixSeconds(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond / 1_000_000m;

    /// <summary>Formats a time as ISO 8601 in UTC, to the second. Returns null for null.</summary>
    public static string? Format(DateTimeOffset? time) =>
        time?.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>Converts an instant to local time in a time zone.</summary>
    public static DateTime ToLocalTime(this TimeZoneInfo zone, DateTimeOffset time) =>
        TimeZoneInfo.ConvertTime(time, zone).DateTime;

    /// <summary>
    /// Converts a local time to an instant. When the clocks go forward, a time that does not exist is moved one hour
    /// later. When they go back, a time that occurs twice means its second occurrence.
    /// </summary>
    public static DateTimeOffset ToInstant(this TimeZoneInfo zone, DateTime local)
    {
        var real = zone.IsInvalidTime(local) ? local.AddHours(1) : local;
        return new DateTimeOffset(
            Math.Clamp(real.Ticks - zone.GetUtcOffset(real).Ticks, 0, DateTime.MaxValue.Ticks),
            TimeSpan.Zero
        );
    }

    /// <summary>Returns the local day whose exclusive end is this instant, or null if no day ends then.</summary>
    public static DateOnly? FindDayEndingAt(this TimeZoneInfo zone, DateTimeOffset end)
    {
        var lastDate = zone.ToLocalTime(end.AddTicks(-1)).Date;
        return lastDate < zone.ToLocalTime(end).Date ? DateOnly.FromDateTime(lastDate) : null;
    }

    /// <summary>Parses an ISO 8601 date such as 2026-12-24.</summary>
    public static bool TryParseDate(string? text, out DateOnly date) =>
        DateOnly.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out date);

    /// <summary>Returns whether the text is an ISO 8601 date without a time.</summary>
    public static bool IsDateOnly(string? text) => TryParseDate(text?.Trim(), out _);

    /// <summary>
    /// Parses the exclusive end of a period, like <see cref="TryParse"/>. A date without a time includes that whole
    /// day, so the result is the following midnight.
    /// </summary>
    public static bool TryParseEnd(string? text, TimeZoneInfo zone, out DateTimeOffset? time)
    {
        var isDate = TryParseDate(text?.Trim(), out var date);
        if (!isDate || date.Year < DateTime.UnixEpoch.Year || date == DateOnly.MaxValue)
        {
            return TryParse(text, zone, out time);
        }

        time = zone.ToInstant(date.AddDays(1).ToDateTime(TimeOnly.MinValue));
        return true;
    }

    /// <summary>
    /// Parses an ISO 8601 time from 1970 onwards. A date without a time means midnight, and empty text yields null.
    /// 24:00 is the midnight that ends a day.
    /// </summary>
    /// <param name="zone">The time zone to assume if the text has no offset.</param>
    /// <param name="extraFormats">Additional formats to accept.</param>
    public static bool TryParse(
        string? text,
        TimeZoneInfo zone,
        out DateTimeOffset? time,
        params ReadOnlySpan<string> extraFormats
    )
    {
        time = null;
        if (string.IsNullOrEmpty(text))
        {
            return true;
        }

        text = text.Trim().ToUpperInvariant().Replace(',', '.');

        // Some clients send more fractional digits than DateTime can parse, so drop the excess.
        var point = text.IndexOf('.', StringComparison.Ordinal);
        var decimals = point < 0 ? 0 : text.Skip(point + 1).TakeWhile(char.IsAsciiDigit).Count();
        var excessDigits = decimals - MaxFractionDigits;
        var exact = excessDigits > 0 ? text.Remove(point + 1 + MaxFractionDigits, excessDigits) : text;
        var ordinary = EndOfDayRegex().Replace(exact, "${before}00${after}");
        string[] formats = [.. s_formats, .. extraFormats];
        if (
            text.Length > MaxTextLength
            || !DateTime.TryParseExact(
                ordinary,
                formats,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AdjustToUniversal,
                out var parsed
            )
        )
        {
            return false;
        }

        if (ordinary != exact)
        {
            // The day is added in local time, because it may have 23 or 25 hours.
            parsed = parsed.AddTicks(Math.Min(TimeSpan.TicksPerDay, DateTime.MaxValue.Ticks - parsed.Ticks));
        }

        // Some clients send 0001-01-01 to mean "no value". Any other time before 1970 is invalid.
        if (parsed < DateTime.UnixEpoch)
        {
            return parsed == DateTime.MinValue;
        }

        var instant = parsed.Kind is DateTimeKind.Utc ? new DateTimeOffset(parsed) : zone.ToInstant(parsed);
        time = instant < DateTimeOffset.UnixEpoch ? DateTimeOffset.UnixEpoch : instant;
        return true;
    }

    /// <summary>Parses a time of day, such as 19:30, 19h30, 19.30 or 7pm. Both 00:00 and 24:00 are midnight.</summary>
    public static bool TryParseTimeOfDay(string text, out TimeOnly time) =>
        TimeOnly.TryParseExact(
            EndOfDayRegex().Replace(NormaliseTimeOfDay(text), "${before}00${after}"),
            s_timeOfDayFormats,
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out time
        );

    private static string NormaliseTimeOfDay(string text) =>
        text.Trim().Replace(" ", "", StringComparison.Ordinal).Replace('.', ':').ToUpperInvariant();

    [GeneratedRegex(
        @"(?<before>^|[T ])24(?<after>(:00(:00(\.0+)?)?|0000|H(00)?)(Z|[+-][\d:]+)?)$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex EndOfDayRegex();
}
