namespace Actors.Tallying.Attendees;

/// <summary>A row of the register: one person's tickets, or a ticket that identifies no person.</summary>
public sealed class RegisterPerson(IReadOnlyList<RegisterTicket> tickets)
{
    public IReadOnlyList<RegisterTicket> Tickets => tickets;

    /// <summary>The ticket that supplies the name and the address.</summary>
    public RegisterTicket Main => tickets[0];

    /// <summary>Whether this may be a person who also has other rows, because the ticket does not tell.</summary>
    public bool IsUnidentified => Main is { Identity: null, SessionId: not null };

    public IEnumerable<AttendanceMark> Marks => tickets.SelectMany(ticket => ticket.Marks);

    /// <summary>The dates attended, in no particular order.</summary>
    public IEnumerable<AttendanceDate> Dates => Marks.Select(mark => mark.Date).Distinct();

    /// <summary>Returns the dates that count towards the person's total. An entry far from every session does not.</summary>
    public IEnumerable<AttendanceDate> GetCountedDates(EventDetails details) =>
        Marks
            .Where(mark => !details.HasSessions || mark.Date.Session is not null || mark.Entries == 0)
            .Select(mark => mark.Date)
            .Distinct();

    /// <summary>Returns the ticket that a tick for a date belongs to, preferably one that admits to it.</summary>
    public RegisterTicket ChooseTicket(AttendanceDate date) =>
        tickets.FirstOrDefault(ticket => ticket.SessionId == date.Session?.Id)
        ?? tickets.FirstOrDefault(ticket => ticket.SessionId is null)
        ?? Main;
}
