namespace Actors.Permits;

/// <summary>
/// Calculates dates and deadlines in the organisation's time zone, optionally skipping non-working days.
/// </summary>
public sealed class WorkCalendar
{
    private const int DaysFromEasterToEasterMonday = 1;
    private const int DaysFromEasterToAscension = 39;
    private const int DaysFromEasterToWhitMonday = 50;

    private readonly PublicOptions _organisation;
    private readonly HashSet<DateOnly> _extraHolidays;
    private readonly bool _countsWorkingDaysOnly;

    public WorkCalendar(IOptions<PermitOptions> options, IOptions<PublicOptions> organisation)
    {
        _organisation = organisation.Value;
        _countsWorkingDaysOnly = options.Value.WorkingDays;
        _extraHolidays = [.. options.Value.Holidays.Select(day => DateOnly.ParseExact(day, "yyyy-MM-dd"))];
    }

    public TimeZoneInfo Zone => _organisation.Zone;

    public DateOnly GetLocalDate(DateTimeOffset time) => DateOnly.FromDateTime(Zone.ToLocalTime(time));

    public DateOnly GetFirstDayOfMonth(DateTimeOffset time) => GetLocalDate(time).AddDays(1 - GetLocalDate(time).Day);

    public DateTimeOffset GetStartOfDay(DateOnly day) => Zone.ToInstant(day.ToDateTime(TimeOnly.MinValue));

    /// <summary>
    /// Calculates the deadline that is a number of days after a start time. Days are measured in local time, so a day
    /// can have 23 or 25 hours. Non-working days are skipped if <see cref="PermitOptions.WorkingDays"/> is set.
    /// </summary>
    /// <param name="pauses">The periods that do not count, in chronological order.</param>
    /// <returns>The deadline, or null if it is not known yet because a pause is still ongoing.</returns>
    internal DateTimeOffset? GetDeadline(DateTimeOffset start, int days, IEnumerable<DeadlinePause> pauses)
    {
        var current = Zone.ToLocalTime(start);
        var remaining = TimeSpan.FromDays(days);

        // Append a dummy pause in the far future, so that the loop also counts the time after the last real pause.
        foreach (var pause in pauses.Append(new DeadlinePause(DateTimeOffset.MaxValue, Until: null)))
        {
            var pauseStart = Zone.ToLocalTime(pause.From);
            while (current < pauseStart)
            {
                var midnight = current.Date.AddDays(1);
                var end = _countsWorkingDaysOnly && midnight < pauseStart ? midnight : pauseStart;
                if (!_countsWorkingDaysOnly || IsWorkingDay(DateOnly.FromDateTime(current)))
                {
                    if (remaining <= end - current)
                    {
                        return Zone.ToInstant(current + remaining);
                    }

                    remaining -= end - current;
                }

                current = end;
            }

            if (pause.Until is not { } until)
            {
                break;
            }

            var pauseEnd = Zone.ToLocalTime(until);
            if (pauseEnd > current)
            {
                current = pauseEnd;
            }
        }

        return null;
    }

    private bool IsWorkingDay(DateOnly day) =>
        day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday)
        && !_extraHolidays.Contains(day)
        && !IsHoliday(day);

    /// <summary>Returns whether a day is a French public holiday (Code du travail, article L3133-1).</summary>
    private static bool IsHoliday(DateOnly day) =>
        (day.Month, day.Day) is (1, 1) or (5, 1) or (5, 8) or (7, 14) or (8, 15) or (11, 1) or (11, 11) or (12, 25)
        || day.DayNumber - GetEasterSunday(day.Year).DayNumber
            is DaysFromEasterToEasterMonday
                or DaysFromEasterToAscension
                or DaysFromEasterToWhitMonday;

    /// <summary>Returns Easter Sunday in the Gregorian calendar (Meeus, Astronomical Algorithms, chapter 8).</summary>
    private static DateOnly GetEasterSunday(int year)
    {
        var (a, b, c) = (year % 19, year / 100, year % 100);
        var h = ((19 * a) + b - (b / 4) - ((b - ((b + 8) / 25) + 1) / 3) + 15) % 30;
        var l = (32 + (2 * (b % 4)) + (2 * (c / 4)) - h - (c % 4)) % 7;
        var days = h + l - (7 * ((a + (11 * h) + (22 * l)) / 451)) + 114;
        return new DateOnly(year, days / 31, (days % 31) + 1);
    }
}
