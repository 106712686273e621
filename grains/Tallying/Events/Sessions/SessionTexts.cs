namespace Actors.Tallying.Events;

/// <summary>Names a session on every page, ticket and email.</summary>
public static class SessionTexts
{
    /// <summary>Returns a name such as "Wednesday 13 January 2027, 14:30–15:00", in the event's time zone.</summary>
    public static string FormatName(Language language, EventSession session, EventDetails details) =>
        FormatName(language, new TimeWindow(session.Start, session.End), details);

    /// <inheritdoc cref="FormatName(Language, EventSession, EventDetails)"/>
    /// <param name="knownDay">A first day to leave out, because the reader already sees it.</param>
    public static string FormatName(
        Language language,
        TimeWindow times,
        EventDetails details,
        DateOnly? knownDay = null
    )
    {
        var timeZone = TimeZones.Find(details.TimeZone);
        var start = language.FormatTime(TimeOnly.FromDateTime(timeZone.ToLocalTime(times.From)));
        var end = language.FormatEndTime(TimeOnly.FromDateTime(timeZone.ToLocalTime(times.Until)));
        var firstDay = EventDays.GetDate(times.From, details);
        var lastDay = EventDays.GetDate(times.Until.AddTicks(-1), details);
        return firstDay == lastDay || times.Until - times.From < TimeSpan.FromDays(1)
            ? AddFirstDay(language.JoinTimes(start, end))
            : $"{AddFirstDay(start)} – {language.JoinDateAndTime(FormatDay(language, lastDay), end)}";

        string AddFirstDay(string time) =>
            firstDay == knownDay
                ? language.Isolate(time)
                : language.JoinDateAndTime(FormatDay(language, firstDay), time);
    }

    /// <summary>Returns a name such as "2027-01-13 14:30–15:00", which sorts well and can be imported.</summary>
    public static string FormatCell(EventSession session, TimeZoneInfo timeZone) =>
        $"{timeZone.ToLocalTime(session.Start):yyyy-MM-dd HH:mm}–{timeZone.ToLocalTime(session.End):HH:mm}";

    public static string FormatDay(Language language, DateOnly day) => language.FormatLongDate(day);
}
