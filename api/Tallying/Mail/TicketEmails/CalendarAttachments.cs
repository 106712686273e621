namespace Actors.Api.Tallying.Mail;

/// <summary>Adds to an email the new versions of the calendar entries that its tickets offered.</summary>
internal sealed class CalendarAttachments(
    TicketLookup lookup,
    TicketTimesStore times,
    TicketSchedules schedules,
    MailIdentity identity,
    MailServerProvider mailServer,
    TimeProvider time
)
{
    /// <summary>Enough for a family. Mail servers distrust emails with many more attachments.</summary>
    private const int MaxCalendars = 12;

    private const string FileType = "application/ics";

    /// <summary>The files for the full schedule of a ticket, and for the cancellation of its former entries.</summary>
    private const int FilesPerSchedule = 2;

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

            var includesCalledOff = ticket.Status is not TicketStatus.Valid;
            var schedule = await schedules.ListAsync(ticket, includesCalledOff, cancellationToken);
            current.Add(
                TicketCalendar.Write(ticket with { Schedule = schedule }, sequence, language, time.GetUtcNow())
            );
            if (!schedule.IsEmpty)
            {
                superseded.Add(CancelPeriods(ticket, sequence, language));
            }

            // The calendar may have the entry under an earlier UID, which would otherwise keep the former times.
            var documentIds = await times.ListDocumentIdsAsync(ticket.Links.Certificate, cancellationToken);
            foreach (var id in documentIds.Where(id => id != ticket.DocumentId))
            {
                superseded.Add(CancelPeriods(ticket with { DocumentId = id }, sequence, language));
            }
        }

        return Attach(mail, current.Concat(superseded));
    }

    /// <summary>Updates or cancels the entries that tickets without a session have for some changed sessions.</summary>
    public async Task<OutgoingMail> AttachChangesAsync(
        OutgoingMail mail,
        ChangedSessions change,
        Language language,
        CancellationToken cancellationToken
    )
    {
        List<MailCalendar?> changes = [];
        List<MailCalendar?> renewals = [];
        var now = time.GetUtcNow();
        var hasFileForEach = change.Expected.Count * (change.Sessions.Length + FilesPerSchedule) <= MaxCalendars;
        foreach (var ticket in change.Expected.Take(MaxCalendars))
        {
            var sequence = await lookup.GetCalendarSequenceAsync(ticket, cancellationToken);
            var sessions = change.ListFor(ticket);
            foreach (var part in sessions.Chunk(hasFileForEach ? 1 : sessions.Count))
            {
                var status = ChangedSessions.IsExpected(ticket, part[0]) ? TicketStatus.Valid : TicketStatus.CalledOff;
                changes.Add(
                    TicketCalendar.WriteSessions(ticket with { Status = status }, part, sequence, language, now)
                );
            }

            if (change.TouchesFirstOrLastDay)
            {
                renewals.Add(TicketCalendar.WriteSessions(ticket, ticket.Schedule, sequence, language, now));
                renewals.Add(CancelPeriods(ticket, sequence, language));
            }
        }

        return Attach(mail, changes.Concat(renewals));
    }

    /// <summary>Cancels the entries that a calendar may hold from before it got one for each session.</summary>
    private MailCalendar? CancelPeriods(IssuedTicket ticket, int sequence, Language language) =>
        TicketCalendar.WritePeriods(
            ticket with
            {
                Status = TicketStatus.Replaced,
            },
            sequence,
            language,
            time.GetUtcNow()
        );

    /// <summary>Adds calendars after those that the email already has.</summary>
    private OutgoingMail Attach(OutgoingMail mail, IEnumerable<MailCalendar?> added)
    {
        var count = mail.Calendar is null ? 0 : 1 + mail.Attachments.Count(file => file.ContentType == FileType);
        var calendars = added.OfType<MailCalendar>().Take(MaxCalendars - count).ToList();
        var files = calendars.Select((calendar, index) => ToFile(calendar, count + index));
        return mail with
        {
            Calendar = mail.Calendar ?? calendars.FirstOrDefault(),
            Attachments = [.. mail.Attachments, .. files.Skip(count == 0 ? 1 : 0)],
        };
    }

    private MailAttachment ToFile(MailCalendar calendar, int index)
    {
        var text = calendar.WithOrganizer(identity.FindSender(mailServer.Current)).Text;
        return new($"event-{index + 1}.ics", FileType, Encoding.UTF8.GetBytes(text));
    }
}
