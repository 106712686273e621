namespace Actors.Api.StaffConsole.Tallying.Common;

/// <summary>Names the sessions in the rows of a list. The day or the hours that all rows share are said once.</summary>
internal sealed class SessionNames
{
    private readonly Language _language;
    private readonly EventDetails _details;
    private readonly DateOnly _today;
    private readonly bool _sharesDay;
    private readonly bool _sharesHours;

    public SessionNames(Language language, EventDetails details, DateOnly today, IReadOnlyList<TimeWindow> rows)
    {
        _language = language;
        _details = details;
        _today = today;
        if (rows.Count < 2 || rows.Any(IsSeveralDays))
        {
            return;
        }

        _sharesDay = rows.DistinctBy(GetDay).Count() == 1;
        _sharesHours = !_sharesDay && rows.DistinctBy(FormatHours).Count() == 1;
        if (_sharesDay)
        {
            Shared = language.FormatLongDate(GetDay(rows[0]));
        }
        else if (_sharesHours)
        {
            Shared = language.L("Each session: {hours}", FormatHours(rows[0]));
        }
    }

    /// <summary>What the names leave out, for a line above the list, or null.</summary>
    public string? Shared { get; }

    /// <summary>Returns a name such as "Wed 13 Jan, 14:30", which is enough within one event.</summary>
    public static string FormatStart(Language language, EventSession session, EventDetails details, DateOnly today)
    {
        var start = TimeOnly.FromDateTime(TimeZones.Find(details.TimeZone).ToLocalTime(session.Start));
        var day = FormatDay(language, EventDays.GetDate(session.Start, details), today);
        return language.JoinDateAndTime(day, language.FormatTime(start));
    }

    public string Format(TimeWindow times)
    {
        if (IsSeveralDays(times))
        {
            return SessionTexts.FormatName(_language, times, _details);
        }

        if (_sharesDay)
        {
            return FormatHours(times);
        }

        var day = FormatDay(_language, GetDay(times), _today);
        return _sharesHours ? day : _language.JoinDateAndTime(day, FormatHours(times));
    }

    private static bool IsSeveralDays(TimeWindow times) => times.Until - times.From >= TimeSpan.FromDays(1);

    private static string FormatDay(Language language, DateOnly day, DateOnly today)
    {
        var name = $"{day.ToString("ddd", language.Culture)} {language.FormatShortDay(day)}";
        return day.Year == today.Year ? name : $"{name} {day.Year}";
    }

    private DateOnly GetDay(TimeWindow times) => EventDays.GetDate(times.From, _details);

    private string FormatHours(TimeWindow times) => SessionTexts.FormatName(_language, times, _details, GetDay(times));
}
