namespace Actors.Api.Tallying.Attendees;

/// <summary>Words the days on which a ticket is valid, such as "16–17 March".</summary>
internal static class BadgeDates
{
    /// <summary>The band has room for this many periods. More are shown as one, from the first day to the last.</summary>
    private const int MaxPeriods = 3;

    /// <summary>Returns the days of a ticket, with the times of a single day, or an empty string.</summary>
    public static string Format(TicketValidity validity, Language language)
    {
        var times = new TicketTimes(validity);
        if (times.Periods is [{ Start: not null } only] && only.FirstDay == only.LastDay)
        {
            var hours = EventDateTexts.FormatHours(language, only, validity.Rules.Event);
            return $"{language.FormatDay(only.FirstDay)}, {hours}";
        }

        var periods = new List<(DateOnly First, DateOnly Last)>();
        foreach (var (first, last) in times.Periods.Select(period => (period.FirstDay, period.LastDay)))
        {
            if (periods is [.., var previous] && first.DayNumber <= previous.Last.DayNumber + 1)
            {
                periods[^1] = (previous.First, last > previous.Last ? last : previous.Last);
            }
            else
            {
                periods.Add((first, last));
            }
        }

        return periods.Count > MaxPeriods
            ? Format(periods[0].First, periods[^1].Last, language)
            : string.Join(", ", periods.Select(period => Format(period.First, period.Last, language)));
    }

    private static string Format(DateOnly first, DateOnly last, Language language)
    {
        var end = language.FormatDay(last);
        if (first == last)
        {
            return end;
        }

        if (first.Year != last.Year)
        {
            return $"{language.FormatDate(first)} – {language.FormatDate(last)}";
        }

        return first.Month == last.Month
            ? $"{language.FormatDayOfMonth(first)}–{end}"
            : $"{language.FormatDay(first)} – {end}";
    }
}
