namespace Actors.Api.Tallying;

/// <summary>Words the days on which a ticket is valid, such as "16–17 March".</summary>
internal static class BadgeDates
{
    /// <summary>The band has room for this many periods. More are shown as one, from the first day to the last.</summary>
    private const int MaxPeriods = 3;

    /// <summary>Returns the days of a ticket type, else those of the event, else an empty string.</summary>
    public static string Format(EntryRules rules, TicketType? type, Language language)
    {
        if (type?.Windows is not { Length: > 0 } windows)
        {
            return rules.Event.StartDate is { } start ? Format(start, rules.Event.EndDate ?? start, language) : "";
        }

        var periods = new List<(DateOnly First, DateOnly Last)>();
        foreach (var (first, last) in windows.Select(window => GetDays(window, rules)).Order())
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

    private static (DateOnly First, DateOnly Last) GetDays(TimeWindow window, EntryRules rules)
    {
        if (EventDays.FindDay(window, rules) is { } day)
        {
            return (day, day);
        }

        var timeZone = TimeZones.Find(rules.Event.TimeZone);
        var first = DateOnly.FromDateTime(timeZone.ToLocalTime(window.From));
        var last = DateOnly.FromDateTime(timeZone.ToLocalTime(window.Until.AddTicks(-1)));

        // The hours after midnight belong to the previous day until the main zone's day ends.
        var endsWithPreviousDay = last > first && window.Until <= ZoneDays.GetPeriod(rules, rules.Zones[0], last).From;
        return (first, endsWithPreviousDay ? last.AddDays(-1) : last);
    }

    private static string Format(DateOnly first, DateOnly last, Language language)
    {
        var end = EventDateTexts.FormatDayAndMonth(language, last);
        if (first == last)
        {
            return end;
        }

        if (first.Year != last.Year)
        {
            return $"{language.FormatDate(first)} – {language.FormatDate(last)}";
        }

        return first.Month == last.Month
            ? $"{EventDateTexts.FormatDay(language, first)}–{end}"
            : $"{EventDateTexts.FormatDayAndMonth(language, first)} – {end}";
    }
}
