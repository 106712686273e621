namespace Actors.Api.StaffConsole.Administration;

/// <summary>Puts the value of a setting into words, such as "180 days" for <c>180.00:00:00</c>.</summary>
internal sealed class SettingValueFormatter(Language language)
{
    private const double BytesPerMegabyte = 1 << 20;
    private const double BytesPerGigabyte = 1 << 30;

    /// <param name="value">The <see cref="SettingInfo.Value"/> of a setting.</param>
    public string Format(string? value, SettingUnit unit)
    {
        if (value is null)
        {
            return language.L("Not set");
        }

        if (bool.TryParse(value, out var isOn))
        {
            return isOn ? language.L("Yes") : language.L("No");
        }

        if (IsDuration(value, out var duration))
        {
            return FormatDuration(duration);
        }

        var isNumber = double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out var number);
        return unit switch
        {
            SettingUnit.Bytes when isNumber => FormatSize(number),
            SettingUnit.Seconds when isNumber => FormatDuration(TimeSpan.FromSeconds(number)),
            SettingUnit.Hours when isNumber => FormatDuration(TimeSpan.FromHours(number)),
            SettingUnit.Days when isNumber => FormatDuration(TimeSpan.FromDays(number)),
            SettingUnit.Fraction when isNumber => language.L("{number}%", FormatDecimal(number * 100)),
            SettingUnit.Language => Languages.Find(value)?.Name ?? value,
            SettingUnit.Schedule => FormatSchedule(value) ?? value,
            _ => value,
        };
    }

    // TimeSpan also reads a plain number, as days.
    private static bool IsDuration(string value, out TimeSpan duration) =>
        TimeSpan.TryParseExact(value, "c", CultureInfo.InvariantCulture, out duration)
        && value.Contains(':', StringComparison.Ordinal);

    private static int? ParseCronField(string text, int max) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number <= max
            ? number
            : null;

    private string FormatDecimal(double number) => number.ToString("0.###", language.Culture);

    private string FormatSize(double bytes) =>
        bytes >= BytesPerGigabyte
            ? language.L("{size} GB", FormatDecimal(Math.Round(bytes / BytesPerGigabyte, 1)))
            : language.L("{size} MB", FormatDecimal(Math.Round(bytes / BytesPerMegabyte, 2)));

    /// <summary>Uses the largest unit in which the duration is a whole number.</summary>
    private string FormatDuration(TimeSpan duration) =>
        duration switch
        {
            { Milliseconds: not 0 } => language.L("{number} s", FormatDecimal(duration.TotalSeconds)),
            { Seconds: not 0 } or { Ticks: 0 } => language.N(
                "{count} second",
                "{count} seconds",
                (long)duration.TotalSeconds
            ),
            { Minutes: not 0 } => language.N("{count} minute", "{count} minutes", (long)duration.TotalMinutes),
            { Hours: not 0 } => language.N("{count} hour", "{count} hours", (long)duration.TotalHours),
            _ => language.N("{count} day", "{count} days", duration.Days),
        };

    /// <summary>Describes an hourly, daily, weekly or monthly schedule. Returns null for any other.</summary>
    private string? FormatSchedule(string cron)
    {
        var fields = cron.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var withoutSeconds = fields is ["0", _, _, _, _, _] ? fields[1..] : fields;
        if (withoutSeconds is ["0", "*", "*", "*", "*"])
        {
            return language.L("Every hour");
        }

        if (
            withoutSeconds is not [var minutes, var hours, var day, "*", var weekday]
            || ParseCronField(minutes, max: 59) is not { } minute
            || ParseCronField(hours, max: 23) is not { } hour
        )
        {
            return null;
        }

        var time = language.FormatTime(new TimeOnly(hour, minute));
        return (day, weekday) switch
        {
            ("*", "*") => language.L("Every day at {time}", time),
            ("*", _) when ParseCronField(weekday, max: 7) is { } dayOfWeek => language.L(
                "Every {weekday} at {time}",
                language.Culture.DateTimeFormat.GetDayName((DayOfWeek)(dayOfWeek % 7)),
                time
            ),
            (_, "*") when ParseCronField(day, max: 31) is { } dayOfMonth => language.L(
                "On day {day} of each month at {time}",
                dayOfMonth,
                time
            ),
            _ => null,
        };
    }
}
