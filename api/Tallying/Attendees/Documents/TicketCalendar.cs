using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Calendar = Ical.Net.Calendar;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Writes a ticket's times as an iCalendar file (RFC 5545), with one entry for each period or session.</summary>
/// <remarks>It omits the ticket's link and code, because calendars are often shared.</remarks>
internal static class TicketCalendar
{
    private const int MaxDaysPerEntry = 7;

    /// <summary>Returns the file, or null if the ticket has no dates. One that is not valid cancels them.</summary>
    /// <param name="sequence">A number that rises whenever anything in the entries changes.</param>
    public static MailCalendar? Write(IssuedTicket ticket, int sequence, Language language, DateTimeOffset now) =>
        ticket.Schedule.IsEmpty
            ? WritePeriods(ticket, sequence, language, now)
            : WriteSessions(ticket, ticket.Schedule, sequence, language, now);

    /// <summary>Writes the entries of a ticket without a schedule.</summary>
    public static MailCalendar? WritePeriods(IssuedTicket ticket, int sequence, Language language, DateTimeOffset now)
    {
        var times = ticket.Times;
        var hours = new EventHours(ticket.Validity.Rules);
        List<CalendarEvent> entries = [];
        foreach (
            var (period, title) in times.Periods.SelectMany(whole => Split(whole, ticket.EventName, hours, language))
        )
        {
            var entry = CreateEntry(period, hours.GetWindow(period));
            entry.Uid = MailCalendar.CreateUid(
                entries.Count == 0 ? ticket.PublicId : $"{ticket.PublicId}-{entries.Count + 1}"
            );
            entry.Sequence = sequence;
            entry.Summary = title;
            entry.Description = $"{ticket.Description}\n\n{times.Describe(language)}".TrimStart();
            entries.Add(entry);
        }

        return Serialize(ticket, entries, now);
    }

    /// <summary>Writes one entry for each session, whose revision adds to the ticket's sequence.</summary>
    public static MailCalendar? WriteSessions(
        IssuedTicket ticket,
        IEnumerable<EventSession> sessions,
        int sequence,
        Language language,
        DateTimeOffset now
    )
    {
        var entries = sessions.Select(session => new CalendarEvent
        {
            Uid = MailCalendar.CreateUid($"{ticket.PublicId}-{session.Id:N}"),
            Start = ToUtc(session.Start),
            End = ToUtc(session.End),
            Sequence = int.CreateSaturating((long)sequence + session.Revision),
            Summary = ticket.EventName,
            Description = $"{ticket.Description}\n\n{Describe(session)}".TrimStart(),
        });
        return Serialize(ticket, [.. entries], now);

        string Describe(EventSession session) =>
            TicketTimes.DescribeSessions(language, [new(session.Start, session.End)], ticket.Event);
    }

    /// <summary>Reduces a course or a pass to its first and last day, so that it does not fill the calendar.</summary>
    internal static (TicketPeriod Period, string Title)[] Split(
        TicketPeriod period,
        string name,
        EventHours hours,
        Language language
    )
    {
        if (period.LastDay.DayNumber - period.FirstDay.DayNumber < MaxDaysPerEntry)
        {
            return [(period, name)];
        }

        return
        [
            (GetDay(period.FirstDay), language.L("{name} (first day)", name)),
            (GetDay(period.LastDay), language.L("{name} (last day)", name)),
        ];

        TicketPeriod GetDay(DateOnly day) => period.HasDailyHours ? hours.GetPeriod(day, day) : new(day, day);
    }

    private static MailCalendar? Serialize(IssuedTicket ticket, List<CalendarEvent> entries, DateTimeOffset now)
    {
        if (entries.Count == 0)
        {
            return null;
        }

        var isCancelled = ticket.Status is not TicketStatus.Valid;
        var method = isCancelled ? MailCalendar.Cancel : MailCalendar.Publish;
        var calendar = new Calendar { Method = method, ProductId = MailCalendar.ProductId };
        calendar.AddProperty("X-WR-TIMEZONE", ticket.Event.TimeZone);
        foreach (var entry in entries)
        {
            entry.DtStamp = ToUtc(now);
            if (ticket.Venue.Length > 0)
            {
                entry.Location = ticket.Venue;
            }

            if (isCancelled)
            {
                entry.Status = Ical.Net.EventStatus.Cancelled;
            }

            calendar.Events.Add(entry);
        }

        return new(method, new CalendarSerializer().SerializeToString(calendar)!);
    }

    private static CalendarEvent CreateEntry(TicketPeriod period, TimeWindow window)
    {
        if (period.Start is null)
        {
            // The end of an all-day entry is exclusive.
            return new() { Start = ToDate(period.FirstDay), End = ToDate(period.LastDay.AddDays(1)) };
        }

        var hasEnd = period.End > period.Start || period.LastDay > period.FirstDay;
        return hasEnd
            ? new() { Start = ToUtc(window.From), End = ToUtc(window.Until) }
            : new() { Start = ToUtc(window.From) };
    }

    /// <summary>Unlike local time, UTC is unambiguous on the night when the clocks go back.</summary>
    private static CalDateTime ToUtc(DateTimeOffset time) => new(time.UtcDateTime, CalDateTime.UtcTzId);

    private static CalDateTime ToDate(DateOnly date) => new(date.Year, date.Month, date.Day);
}
