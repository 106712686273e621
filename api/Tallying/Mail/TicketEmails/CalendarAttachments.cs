namespace Actors.Api.Tallying.Mail;

/// <summary>Adds to an email the cancellations of the calendar entries that its tickets offered.</summary>
internal sealed class CalendarAttachments(
    TicketLookup lookup,
    MailIdentity identity,
    MailServerProvider mailServer,
    TimeProvider time
)
{
    /// <summary>Enough for a family. Mail servers distrust emails with many more attachments.</summary>
    private const int MaxTickets = 12;

    /// <remarks>
    /// A cancellation has one UID (RFC 5546, section 3.2.5), and mail clients apply one for each email. The other
    /// tickets therefore get a file each.
    /// </remarks>
    public async Task<OutgoingMail> AttachAsync(
        OutgoingMail mail,
        IEnumerable<IssuedTicket> tickets,
        Language language,
        CancellationToken cancellationToken
    )
    {
        List<MailCalendar> calendars = [];
        foreach (var ticket in tickets.Take(MaxTickets))
        {
            // The revocation raises the sequence too, but may not have happened yet.
            var sequence = await lookup.GetCalendarSequenceAsync(ticket, cancellationToken) + 1;
            var calledOff = ticket with { Status = TicketStatus.CalledOff };
            if (TicketCalendar.Write(calledOff, sequence, language, time.GetUtcNow()) is { } calendar)
            {
                calendars.Add(calendar);
            }
        }

        return mail with
        {
            Calendar = calendars.FirstOrDefault(),
            Attachments = [.. mail.Attachments, .. calendars.Select(ToFile).Skip(1)],
        };
    }

    private MailAttachment ToFile(MailCalendar calendar, int index)
    {
        var text = calendar.WithOrganizer(identity.FindSender(mailServer.Current)).Text;
        return new($"event-{index + 1}.ics", "application/ics", Encoding.UTF8.GetBytes(text));
    }
}
