namespace Actors.Tallying.Attendees;

/// <summary>A row of the register: one person's tickets, or a ticket that identifies no person.</summary>
public sealed class RegisterPerson(IReadOnlyList<RegisterTicket> tickets)
{
    public IReadOnlyList<RegisterTicket> Tickets => tickets;

    /// <summary>The ticket that supplies the name and the address.</summary>
    public RegisterTicket Main => tickets[0];

    /// <summary>Whether this may be a person who also has other rows, because the ticket does not tell.</summary>
    public bool IsUnidentified => Main is { Identity: null, SessionId: not null, IsWalkIn: false };

    public IEnumerable<AttendanceMark> Marks => tickets.SelectMany(ticket => ticket.Marks);

    /// <summary>The dates attended, in no particular order.</summary>
    public IEnumerable<AttendanceDate> Dates => Marks.Select(mark => mark.Date).Distinct();

    /// <summary>Returns the dates that count towards the person's total.</summary>
    /// <remarks>
    /// An entry far from every session counts only with a ticket for one, which may have been moved since.
    /// </remarks>
    public IEnumerable<AttendanceDate> GetCountedDates(EventDetails details)
    {
        var counted =
            from ticket in tickets
            from mark in ticket.Marks
            let isStray = details.HasSessions
                && ticket.SessionId is null
                && mark is { Date.Session: null, Entries: > 0 }
            where !isStray
            select mark.Date;
        return counted.Distinct();
    }

    /// <summary>Returns the ticket that a tick for a date belongs to, preferably one that admits to it.</summary>
    public RegisterTicket ChooseTicket(AttendanceDate date) =>
        tickets.FirstOrDefault(ticket => ticket.SessionId == date.Session?.Id)
        ?? tickets.FirstOrDefault(ticket => ticket.SessionId is null)
        ?? Main;
}
