namespace Actors.Tallying.Events;

/// <summary>Names a session on every page, ticket and email.</summary>
public static class SessionTexts
{
    /// <summary>Returns a name such as "Wednesday 13 January 2027, 14:30–15:00", in the event's time zone.</summary>
    public static string FormatName(Language language, EventSession session, EventDetails details)
    {
        var timeZone = TimeZones.Find(details.TimeZone);
        var start = language.FormatTime(TimeOnly.FromDateTime(timeZone.ToLocalTime(session.Start)));
        var end = language.FormatEndTime(TimeOnly.FromDateTime(timeZone.ToLocalTime(session.End)));
        var firstDay = FormatDay(language, EventDays.GetDate(session.Start, details));
        var lastDay = FormatDay(language, EventDays.GetDate(session.End.AddTicks(-1), details));
        return firstDay == lastDay || session.End - session.Start < TimeSpan.FromDays(1)
            ? $"{firstDay}, {start}–{end}"
            : $"{firstDay}, {start} – {lastDay}, {end}";
    }

    private static string FormatDay(Language language, DateOnly day) =>
        $"{day.ToString("dddd", language.Culture)} {EventDateTexts.FormatDays(language, day, day)}";
}
