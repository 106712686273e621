namespace Actors.Permits;

/// <summary>Days as the departments live them: in their time zone, and where it is set so without weekends and holidays.</summary>
internal sealed class WorkCalendar
{
    private readonly HashSet<DateOnly> _more;
    private readonly bool _isWorkingDays;

    public WorkCalendar(IOptions<PermitOptions> options, IOptions<PublicOptions> organisation)
    {
        Zone = organisation.Value.Zone;
        _isWorkingDays = options.Value.WorkingDays;
        _more = [.. options.Value.Holidays.Select(day => DateOnly.ParseExact(day, "yyyy-MM-dd"))];
    }

    public TimeZoneInfo Zone { get; }

    public DateOnly DayOf(DateTimeOffset time) => DateOnly.FromDateTime(Zone.LocalOf(time));

    public DateOnly MonthOf(DateTimeOffset time) => DayOf(time).AddDays(1 - DayOf(time).Day);

    public DateTimeOffset StartOf(DateOnly day) => Zone.InstantOf(day.ToDateTime(TimeOnly.MinValue));

    /// <summary>
    /// When so many days are over: a day is from one time of the clock to the same on the next day, however many hours that
    /// are. Days on which nobody works do not count where it is set so, nor does the time in which it is stopped.
    /// </summary>
    /// <param name="pauses">When it is stopped, in order.</param>
    /// <returns>The time, or null while it is stopped before.</returns>
    public DateTimeOffset? After(DateTimeOffset start, int days, IEnumerable<Pause> pauses)
    {
        var (at, left) = (Zone.LocalOf(start), TimeSpan.FromDays(days));
        foreach (var pause in pauses.Append(new Pause(DateTimeOffset.MaxValue, Until: null)))
        {
            for (var stop = Zone.LocalOf(pause.From); at < stop; )
            {
                var midnight = at.Date.AddDays(1);
                var end = _isWorkingDays && midnight < stop ? midnight : stop;
                if (!_isWorkingDays || IsWorkingDay(DateOnly.FromDateTime(at)))
                {
                    if (left <= end - at)
                    {
                        return Zone.InstantOf(at + left);
                    }

                    left -= end - at;
                }

                at = end;
            }

            if (pause.Until is not { } until)
            {
                break;
            }

            at = Zone.LocalOf(until) is var resumed && resumed > at ? resumed : at;
        }

        return null;
    }

    private bool IsWorkingDay(DateOnly day) =>
        day.DayOfWeek is not (DayOfWeek.Saturday or DayOfWeek.Sunday) && !_more.Contains(day) && !IsHoliday(day);

    /// <summary>The public holidays of France (Code du travail, article L3133-1).</summary>
    private static bool IsHoliday(DateOnly day) =>
        (day.Month, day.Day) is (1, 1) or (5, 1) or (5, 8) or (7, 14) or (8, 15) or (11, 1) or (11, 11) or (12, 25)
        || day.DayNumber - Easter(day.Year).DayNumber is 1 or 39 or 50;

    /// <summary>Easter Sunday by the Gregorian calendar (Meeus, Astronomical Algorithms, chapter 8).</summary>
    private static DateOnly Easter(int year)
    {
        var (a, b, c) = (year % 19, year / 100, year % 100);
        var h = ((19 * a) + b - (b / 4) - ((b - ((b + 8) / 25) + 1) / 3) + 15) % 30;
        var l = (32 + (2 * (b % 4)) + (2 * (c / 4)) - h - (c % 4)) % 7;
        var days = h + l - (7 * ((a + (11 * h) + (22 * l)) / 451)) + 114;
        return new DateOnly(year, days / 31, (days % 31) + 1);
    }
}

/// <summary>A time in which a delay does not grow.</summary>
/// <param name="Until">Up to then, or null while it lasts.</param>
internal sealed record Pause(DateTimeOffset From, DateTimeOffset? Until);
