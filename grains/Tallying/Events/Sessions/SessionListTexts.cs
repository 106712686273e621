namespace Actors.Tallying.Events;

/// <summary>Names the sessions of one list, and says once what they all share.</summary>
/// <remarks>A name has no year, because a list shows less than a year, in order, near the event's dates.</remarks>
public sealed class SessionListTexts
{
    private static readonly TimeSpan s_maxSpan = TimeSpan.FromDays(360);

    private readonly Language _language;
    private readonly EventDetails _details;
    private readonly List<TimeWindow> _sessions;
    private readonly bool _sharesWeekday;

    public SessionListTexts(Language language, IEnumerable<TimeWindow> sessions, EventDetails details)
    {
        _language = language;
        _details = details;
        _sessions = [.. sessions.Distinct().OrderBy(session => session.From)];
        IsShortened =
            _sessions.Count > 1
            && _sessions[^1].From - _sessions[0].From < s_maxSpan
            && _sessions.TrueForAll(session => session.Until - session.From < TimeSpan.FromDays(1));
        _sharesWeekday = IsShortened && _sessions.DistinctBy(session => GetDay(session).DayOfWeek).Count() == 1;
        SharesHours = IsShortened && _sessions.DistinctBy(FormatHours, StringComparer.Ordinal).Count() == 1;
    }

    /// <summary>Whether the names are shorter than those of <see cref="SessionTexts"/>.</summary>
    public bool IsShortened { get; }

    public bool SharesHours { get; }

    /// <summary>Whether all sessions have the same weekday and hours.</summary>
    public bool IsWeekly => _sharesWeekday && SharesHours;

    /// <summary>What the names leave out, such as "Wednesday, 14:30–16:00", or an empty string.</summary>
    public string Shared =>
        (_sharesWeekday, SharesHours) switch
        {
            (true, true) => _language.JoinDateAndTime(FormatWeekday(_sessions[0]), FormatHours(_sessions[0])),
            (true, false) => FormatWeekday(_sessions[0]),
            (false, true) => FormatHours(_sessions[0]),
            _ => "",
        };

    public static SessionListTexts For(Language language, IEnumerable<EventSession> sessions, EventDetails details) =>
        new(language, sessions.Select(session => new TimeWindow(session.Start, session.End)), details);

    /// <summary>Returns a name such as "13 January".</summary>
    public string FormatName(TimeWindow session) => FormatName(session, _language.FormatDay);

    /// <summary>Returns a name such as "13 Jan".</summary>
    public string FormatShortName(TimeWindow session) => FormatName(session, _language.FormatShortDay);

    /// <summary>Returns the dates with their year, and then what they share. Other lists get full names.</summary>
    public List<string> ListLines()
    {
        if (!SharesHours)
        {
            return _sessions.ConvertAll(session => SessionTexts.FormatName(_language, session, _details));
        }

        var names = _sessions.Select(session =>
            session == _sessions[^1] ? FormatName(session, _language.FormatDayWithYear) : FormatName(session)
        );
        return [string.Join(" · ", names), Shared];
    }

    private string FormatName(TimeWindow session, Func<DateOnly, string> formatDay)
    {
        if (!IsShortened)
        {
            return SessionTexts.FormatName(_language, session, _details);
        }

        var day = GetDay(session);
        var weekday = _language.Culture.DateTimeFormat.GetAbbreviatedDayName(day.DayOfWeek);
        var date = _sharesWeekday ? formatDay(day) : $"{weekday} {formatDay(day)}";
        return SharesHours ? date : _language.JoinDateAndTime(date, FormatHours(session));
    }

    private DateOnly GetDay(TimeWindow session) => EventDays.GetDate(session.From, _details);

    private string FormatWeekday(TimeWindow session) =>
        _language.Culture.DateTimeFormat.GetDayName(GetDay(session).DayOfWeek);

    private string FormatHours(TimeWindow session) =>
        SessionTexts.FormatName(_language, session, _details, knownDay: GetDay(session));
}
