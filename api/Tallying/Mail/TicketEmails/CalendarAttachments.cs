namespace Actors.Api.Tallying.Mail;

/// <summary>Adds to an email the new versions of the calendar entries that its tickets offered (ADR 146).</summary>
internal sealed class CalendarAttachments(
    TicketLookup lookup,
    TicketTimesStore times,
    MailIdentity identity,
    MailServerProvider mailServer,
    TimeProvider time
)
{
    /// <summary>Enough for a family. Mail servers distrust emails with many more attachments.</summary>
    private const int MaxCalendars = 12;

    /// <summary>Updates the entries of the valid tickets, and cancels those of the others.</summary>
    /// <remarks>
    /// A cancellation has one UID (RFC 5546, section 3.2.5), and mail clients apply one calendar for each email. The
    /// others therefore get a file each.
    /// </remarks>
    public async Task<OutgoingMail> AttachAsync(
        OutgoingMail mail,
        IEnumerable<IssuedTicket> tickets,
        Language language,
        CancellationToken cancellationToken
    )
    {
        List<MailCalendar?> current = [];
        List<MailCalendar?> superseded = [];
        foreach (var ticket in tickets.Take(MaxCalendars))
        {
            var sequence = await lookup.GetCalendarSequenceAsync(ticket, cancellationToken);
            if (ticket.Status is TicketStatus.CalledOff)
            {
                // The revocation raises the sequence too, but may not have happened yet.
                sequence++;
            }

            current.Add(TicketCalendar.Write(ticket, sequence, language, time.GetUtcNow()));

            // The calendar may have the entry under an earlier UID, which would otherwise keep the former times.
            var documentIds = await times.ListDocumentIdsAsync(ticket.Links.Certificate, cancellationToken);
            foreach (var id in documentIds.Where(id => id != ticket.DocumentId))
            {
                var replaced = ticket with { DocumentId = id, Status = TicketStatus.Replaced };
                superseded.Add(TicketCalendar.Write(replaced, sequence, language, time.GetUtcNow()));
            }
        }

        var calendars = current.Concat(superseded).OfType<MailCalendar>().Take(MaxCalendars).ToList();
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
