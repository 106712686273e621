namespace Actors.Tallying.Outbox;

/// <summary>Stores a <see cref="ScheduleNotice"/> as a message, which the outbox then delivers.</summary>
public sealed class ScheduleNotices(Tables tables, AttendeeMessageStore messages, TimeProvider time)
{
    /// <summary>Skips past sessions. The second part finds tickets that have yet to follow a move.</summary>
    private const string SelectUnendedSql = """
        SELECT certificate FROM tally_certificate WHERE campaign = @campaign AND signed_until > @now
        UNION ALL SELECT moved.certificate FROM tally_session unended CROSS JOIN tally_certificate moved
        WHERE unended.campaign = @campaign AND unended.ends_at > @now AND moved.session_id = unended.id
        """;

    /// <summary>As long as the mail queue retries. A notice that expires is also deleted by retention.</summary>
    private static readonly TimeSpan s_cancellationLifetime = TimeSpan.FromDays(3);

    /// <summary>Requests one email for each address. It is durable, and a repeat only adds missing addresses.</summary>
    /// <remarks>Request a call-off before its tickets are revoked and its waiting list is removed.</remarks>
    public async Task RequestAsync(string campaign, ScheduleNotice notice, CancellationToken cancellationToken)
    {
        if (IsChangeOfEvent(notice))
        {
            await WithdrawMisdatedRemindersAsync(cancellationToken);
        }

        var own = await ListAudienceAsync(campaign, notice, cancellationToken);
        var everybody = own.Select(to => to with { SessionId = notice.SessionId }).Concat(notice.Others).ToList();
        var deferred = everybody
            .Where(addressee => notice.OutdatedTickets.Contains(addressee.Id))
            .Select(addressee => addressee.Recipient)
            .ToHashSet();
        var audience = everybody.Where(addressee => !deferred.Contains(addressee.Recipient)).ToList();
        if (audience.Any(addressee => addressee.Recipient.Length > 0))
        {
            await AddMessageAsync(campaign, notice, cancellationToken);
            await messages.SendAsync(notice.GetId(campaign), audience, cancellationToken);
            if (notice.Kind is ScheduleNoticeKind.Moved)
            {
                // These tickets no longer count as outdated.
                await tables.WriteAsync([OutboxStatements.MarkRevised(campaign, time.GetUtcNow())], cancellationToken);
            }
        }
    }

    /// <summary>Returns the tickets and waiting parties that a notice would be for, even without an address.</summary>
    public Task<IReadOnlyList<Addressee>> ListAudienceAsync(
        string campaign,
        ScheduleNoticeKind kind,
        Guid? sessionId,
        CancellationToken cancellationToken
    ) => ListAudienceAsync(campaign, new ScheduleNotice(kind, sessionId, Revision: 0, Site: ""), cancellationToken);

    /// <summary>Returns whether the notice of a session's previous move was meant for an address, but never sent.</summary>
    /// <param name="message">The ID of the notice of the later move.</param>
    /// <param name="recipient">See <see cref="Recipients.GetKey"/>.</param>
    public async Task<bool> HasMissedPreviousMoveAsync(
        Guid message,
        string recipient,
        CancellationToken cancellationToken
    )
    {
        // Naming every state lets the index find the recipient's rows.
        var states = string.Join(", ", Enum.GetValues<OutboxState>().Select(state => (int)state));
        var sent = await tables.FindAsync<long?>(
            $"""
            SELECT count(*) FILTER (WHERE coalesce(q.state, m.state) = {(int)OutboxState.Sent})
            FROM tally_message later
              JOIN tally_message l ON l.campaign = later.campaign AND l.session_id = later.session_id
                AND l.notice = later.notice AND l.revision < later.revision
              JOIN tally_outbox m ON m.message = l.id AND m.state IN ({states}) AND m.recipient = @recipient
              LEFT JOIN mail q ON q.id = m.mail
            WHERE later.id = @message GROUP BY l.revision ORDER BY l.revision DESC LIMIT 1
            """,
            new { message, recipient },
            cancellationToken
        );
        return sent == 0;
    }

    /// <summary>Requests the email that confirms a holder's cancellation, with its calendar entry, once.</summary>
    internal async Task RequestCancellationAsync(CertificateInfo ticket, CancellationToken cancellationToken)
    {
        var addressee = new Addressee(ticket.Id, ticket.Recipient);
        if (addressee.Recipient.Length == 0)
        {
            return;
        }

        var now = time.GetUtcNow();
        var notice = new ScheduleNotice(ScheduleNoticeKind.Cancelled, SessionId: null, Revision: 0, Site: "")
        {
            Certificate = ticket.Id,
            Window = new(now, now + s_cancellationLifetime),
        };
        await AddMessageAsync(ticket.Campaign, notice, cancellationToken);
        await messages.SendAsync(notice.GetId(ticket.Campaign), [addressee], cancellationToken);
    }

    /// <summary>Returns whether a request for a notice has been completed.</summary>
    internal ValueTask<bool> IsRequestedAsync(
        string campaign,
        ScheduleNotice notice,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync<bool>(
            $"SELECT 1 FROM tally_message WHERE id = @id AND state <> {(int)MessageState.Preparing}",
            new { id = notice.GetId(campaign) },
            cancellationToken
        );

    /// <summary>Ends the reminders of events that have moved. A session's revision does so for its own.</summary>
    internal async Task WithdrawMisdatedRemindersAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var running = await tables.ListAsync<ReminderRow>(
            $"""
            SELECT l.id, l.revision, d.details
            FROM tally_message l JOIN tally_campaign_details d ON d.campaign = l.campaign
            WHERE l.notice = {(int)ScheduleNoticeKind.Reminder} AND l.session_id IS NULL AND l.expires_at > @now
            """,
            new { now },
            cancellationToken
        );
        foreach (var reminder in running.Where(reminder => reminder.IsMisdated))
        {
            await tables.WriteAsync(
                "UPDATE tally_message SET expires_at = @now WHERE id = @Id",
                new { reminder.Id, now },
                cancellationToken
            );
        }
    }

    /// <summary>Returns the unexpired tickets of a notice's session, or of the whole event.</summary>
    /// <remarks>A ticket that was issued or moved after its reminder was due has just had an email.</remarks>
    internal ValueTask<ImmutableArray<NoticeHolderRow>> ListHolderRowsAsync(
        string campaign,
        ScheduleNotice notice,
        CancellationToken cancellationToken
    )
    {
        // The concatenation makes the query find its rows by session, not by an index on the campaign.
        var isConcerned = notice.SessionId is null
            ? $"c.certificate IN ({SelectUnendedSql})"
            : "c.session_id = @SessionId AND c.campaign || '' = @campaign";
        return tables.ListAsync<NoticeHolderRow>(
            $"""
            SELECT c.certificate AS id, coalesce({CertificateRow.RecipientSql}, '') AS address,
              m.confirmed_language AS language, c.ticket_type, c.validity_start, c.validity_end
            FROM tally_certificate c LEFT JOIN tally_outbox m ON {OutboxSql.IsOwnTicketMail}
              LEFT JOIN tally_session e ON e.id = c.session_id
            WHERE {isConcerned} AND NOT c.revoked AND NOT c.erased AND (NOT c.blocked OR @isForBlocked)
              AND coalesce(e.ends_at > @now, c.validity_end > @now, TRUE) AND c.change < @before
            """,
            new
            {
                campaign,
                notice.SessionId,
                isForBlocked = notice.Kind is ScheduleNoticeKind.CalledOff,
                now = time.GetUtcNow(),
                before = LogPositionCounter.GetPositionAt(notice.Window?.From ?? DateTimeOffset.MaxValue),
            },
            cancellationToken
        );
    }

    /// <summary><see cref="EventChangeNotices"/> chooses the holders for such a notice.</summary>
    private static bool IsChangeOfEvent(ScheduleNotice notice) =>
        notice is { Kind: ScheduleNoticeKind.Moved, SessionId: null };

    private async Task<IReadOnlyList<Addressee>> ListAudienceAsync(
        string campaign,
        ScheduleNotice notice,
        CancellationToken cancellationToken
    )
    {
        var rows = IsChangeOfEvent(notice) ? [] : await ListHolderRowsAsync(campaign, notice, cancellationToken);
        var holders = rows.Select(row => row.ToAddressee()).ToList();
        if (notice.Kind is ScheduleNoticeKind.Reminder)
        {
            return holders;
        }

        return
        [
            .. holders,
            .. await messages.ListWaitingAsync(campaign, notice.SessionId, type: null, cancellationToken),
        ];
    }

    private async Task AddMessageAsync(string campaign, ScheduleNotice notice, CancellationToken cancellationToken)
    {
        var status = IsChangeOfEvent(notice) && notice.Others.Count == 0 ? MessageAudience.WaitingStatus : null;
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_message (id, campaign, subject, body, site, language, audience, is_for_blocked,
              is_for_inside, fingerprint, state, created_at, notice, session_id, revision, expires_at)
            VALUES (@id, @campaign, @subject, @text, @Site,
              (SELECT language FROM tally_letter WHERE campaign = @campaign), @audience, FALSE,
              FALSE, '', {(int)MessageState.Preparing}, @now, {(int)notice.Kind}, @SessionId, @Revision, @expiresAt)
            ON CONFLICT DO NOTHING
            """,
            new
            {
                id = notice.GetId(campaign),
                campaign,
                subject = ScheduleNotice.GetTitle(notice.Kind, notice.SessionId, Language.English),
                text = notice.Text ?? "",
                notice.Site,
                audience = ColumnTypes.ToJson(new MessageAudience(status, SessionId: notice.SessionId)),
                now = time.GetUtcNow(),
                notice.SessionId,
                notice.Revision,
                expiresAt = notice.Window?.Until,
            },
            cancellationToken
        );
    }

    private sealed record ReminderRow(Guid Id, int Revision, string Details)
    {
        public bool IsMisdated =>
            EventDetailsColumn.Parse(Details) is not { } details
            || ReminderRules.ForEvent(details, site: "")?.Revision != Revision;
    }
}
