namespace Actors.Tallying.Events;

/// <summary>Formats the dates of an event.</summary>
public static class EventDateTexts
{
    /// <summary>Returns the dates and times, such as "16 March 2027, 19:30–22:00", or null without dates.</summary>
    public static string? FormatRange(Language language, EventDetails details) =>
        new EventHours(details, dayEnds: TimeOnly.MinValue).GetPeriod() is { } period
            ? FormatPeriod(language, period, details)
            : null;

    /// <summary>Returns the days of a period and, unless it lasts all day, its times.</summary>
    public static string FormatPeriod(Language language, TicketPeriod period, EventDetails details)
    {
        var days = FormatDays(language, period.FirstDay, period.LastDay);
        if (period.Start is not { } start)
        {
            return days;
        }

        var hours = FormatHours(language, period, details);
        if (period.HasDailyHours || period.End is not { } end)
        {
            return language.JoinDateAndTime(days, hours);
        }

        var first = FormatDays(language, period.FirstDay, period.FirstDay);
        if (end - start < TimeSpan.FromDays(1))
        {
            return language.JoinDateAndTime(first, hours);
        }

        var lastDate = EventDays.GetDate(end.AddTicks(-1), details);
        var startTime = language.FormatTime(GetTimeOfDay(start, details));
        var endTime = language.FormatEndTime(GetTimeOfDay(end, details));
        var last = FormatDays(language, lastDate, lastDate);
        return $"{language.JoinDateAndTime(first, startTime)} – {language.JoinDateAndTime(last, endTime)}";
    }

    /// <summary>Returns the times of day of a period, such as "19:30–24:00", or an empty string.</summary>
    public static string FormatHours(Language language, TicketPeriod period, EventDetails details)
    {
        var from = period.Start is { } start ? language.FormatTime(GetTimeOfDay(start, details)) : "";
        return period.End is { } end
            ? language.JoinTimes(from, language.FormatEndTime(GetTimeOfDay(end, details)))
            : from;
    }

    /// <summary>Returns a range of days, such as "16–17 March 2027".</summary>
    public static string FormatDays(Language language, DateOnly first, DateOnly last)
    {
        var end = language.FormatDayWithYear(last);
        if (first == last)
        {
            return end;
        }

        if (first.Year != last.Year)
        {
            return $"{language.FormatDayWithYear(first)} – {end}";
        }

        return first.Month == last.Month
            ? $"{language.FormatDayOfMonth(first)}–{end}"
            : $"{language.FormatDay(first)} – {end}";
    }

    /// <summary>Returns the dates and the place, or null if the event has neither.</summary>
    public static string? FormatRangeAndVenue(Language language, EventDetails details)
    {
        var text = BidiText.Join(" · ", FormatRange(language, details), details.Venue);
        return text.Length == 0 ? null : text;
    }

    private static TimeOnly GetTimeOfDay(DateTimeOffset time, EventDetails details) =>
        TimeOnly.FromDateTime(TimeZones.Find(details.TimeZone).ToLocalTime(time));
}
