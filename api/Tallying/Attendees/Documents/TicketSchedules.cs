namespace Actors.Api.Tallying.Attendees;

/// <summary>Finds and describes the sessions at which the holder of a ticket without a session is expected.</summary>
internal sealed class TicketSchedules(EventSessionStore sessions, TimeProvider time)
{
    /// <summary>More would fill a calendar.</summary>
    public const int MaxSessions = 60;

    /// <summary>Leaves room for sessions that are called off.</summary>
    private const int FirstSearched = 2 * MaxSessions;

    /// <summary>How far to look for the sessions of a ticket type that most sessions do not admit.</summary>
    private const int MaxSearched = 1_000;

    /// <summary><see cref="SessionListTexts"/> finds a pattern only within a year.</summary>
    private static readonly TimeSpan s_patternSpan = TimeSpan.FromDays(300);

    /// <summary>Returns a text such as "12 January – 30 March 2027 · Tuesday, 19:00–21:00 (Europe/Paris)".</summary>
    public static string Describe(IssuedTicket ticket, Language language)
    {
        var times = ticket.Times;
        var next = ticket.Schedule.Select(session => new TimeWindow(session.Start, session.End)).ToList();
        if (next.Count == 0)
        {
            return times.Describe(language);
        }

        if (next.Count <= TicketTimes.MaxListedPeriods || times.HasTimes)
        {
            return TicketTimes.DescribeSessions(language, next, ticket.Event);
        }

        var pattern = new SessionListTexts(
            language,
            next.Where(session => session.From - next[0].From < s_patternSpan),
            ticket.Event
        );
        var hours = pattern.IsWeekly
            ? pattern.Shared
            : language.L("Next session: {session}", SessionTexts.FormatName(language, next[0], ticket.Event));
        return $"{times.Describe(language)} · {hours} ({language.Isolate(ticket.Event.TimeZone)})";
    }

    /// <summary>Adds <see cref="IssuedTicket.Schedule"/>. It reads nothing for a ticket that has none.</summary>
    public async Task<IssuedTicket> AddAsync(IssuedTicket ticket, CancellationToken cancellationToken) =>
        ticket with
        {
            Schedule = await ListAsync(ticket, includesCalledOff: false, cancellationToken),
        };

    /// <summary>Returns the next sessions of <see cref="IssuedTicket.Attendance"/>.</summary>
    /// <param name="includesCalledOff">Whether to add those among them that a calendar may still have.</param>
    public async Task<ImmutableArray<EventSession>> ListAsync(
        IssuedTicket ticket,
        bool includesCalledOff,
        CancellationToken cancellationToken
    )
    {
        if (ticket.Attendance is not { } attendance || ticket.Validity.GetSpan() is not { } span)
        {
            return [];
        }

        TimeWindow[] limits = [attendance.Period, span, new(time.GetUtcNow(), DateTimeOffset.MaxValue)];
        var window = new TimeWindow(limits.Max(limit => limit.From), limits.Min(limit => limit.Until));
        if (window.From >= window.Until)
        {
            return [];
        }

        var first = await sessions.ListAsync(ticket.Links.Campaign, window, FirstSearched, cancellationToken);
        var found = Choose(first);
        return first.Length < FirstSearched || found.Length == MaxSessions
            ? found
            : Choose(await sessions.ListAsync(ticket.Links.Campaign, window, MaxSearched, cancellationToken));

        ImmutableArray<EventSession> Choose(ImmutableArray<EventSession> candidates) =>
            [
                .. candidates
                    .Where(session => includesCalledOff || !session.IsCalledOff)
                    .Where(session =>
                        attendance.IsExpectedAt(session with { IsCalledOff = false }, ticket.Validity.Rules)
                    )
                    .Take(MaxSessions),
            ];
    }
}
