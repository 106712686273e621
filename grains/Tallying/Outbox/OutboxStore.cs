using Actors.Privacy;

namespace Actors.Tallying.Outbox;

/// <summary>Moves requested emails to attendees into the mail queue, follows them there, and erases them.</summary>
/// <remarks>
/// <see cref="TicketMailStore"/> and <see cref="AttendeeMessageStore"/> request the emails, with one row for each
/// ticket. A mailing is a message, or a campaign's ticket emails. Its rows for one recipient become one email.
/// <see cref="OutboxReviewer"/> recalls an email that becomes untrue in the queue.
/// </remarks>
public sealed class OutboxStore(Tables tables, TimeProvider time)
{
    /// <summary>
    /// The number of rows in the mail queue that mailings share. A ticket has a PDF, so an outage of the mail server
    /// must not let a whole event's emails pile up there.
    /// </summary>
    public const int MaxQueued = 2_000;

    private SqlStatement Lock => tables.Lock(AdvisoryLock.TallyOutbox);

    private string ListedSql => tables.JsonRowsSql("@rows", "row_id bigint, change bigint, times text");

    /// <summary>Returns whether any email is in the mail queue, or may enter it.</summary>
    public ValueTask<bool> HasUnfinishedAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT EXISTS (SELECT 1 FROM tally_outbox m WHERE {OutboxSql.IsQueued})
              OR EXISTS (SELECT 1 FROM {OutboxSql.WithCertificate} WHERE {OutboxSql.IsDueTicketMail})
              OR EXISTS (SELECT 1 FROM tally_message l WHERE {OutboxConditions.IsReleased} AND EXISTS (
                SELECT 1 FROM tally_outbox m WHERE m.message = l.id AND {OutboxSql.IsRequested}))
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the next emails to queue: the awaited ones, and then an equal share of each mailing.</summary>
    /// <param name="maxUnattempted">
    /// The most rows that may wait in the mail queue for their first attempt. The last email can exceed it. Mailings
    /// share this number, and awaited emails have as many places of their own.
    /// </param>
    public async Task<ImmutableArray<RequestedMail>> ListRequestedAsync(
        int maxUnattempted,
        CancellationToken cancellationToken
    )
    {
        var awaited = await ListShareAsync(mailing: null, maxUnattempted, shares: 1, cancellationToken);
        var mailings = await ListMailingsAsync(cancellationToken);
        var remaining = maxUnattempted - awaited.Length;
        List<RecipientRow> next = [.. awaited];
        foreach (var mailing in mailings)
        {
            next.AddRange(await ListShareAsync(mailing, remaining, mailings.Count, cancellationToken));
        }

        List<RequestedMail> requested = [];
        foreach (var recipient in next.Distinct())
        {
            if (await ReadMailAsync(recipient, cancellationToken) is { } mail)
            {
                requested.Add(mail with { IsAwaited = awaited.Contains(recipient) });
            }
        }

        return [.. requested];
    }

    /// <summary>
    /// Queues an email and marks its rows in one write. It does nothing if its message has been stopped, or if any of
    /// its tickets has been changed, cancelled or queued since it was listed.
    /// </summary>
    /// <param name="rules">The rules from which the email was written.</param>
    public async Task EnqueueAsync(
        RequestedMail requested,
        PreparedMail mail,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var rows = ListRows(requested, requested.DeliversTickets ? rules : null);
        var isUnchanged = new SqlStatement(
            $"""
            SELECT 1 WHERE NOT EXISTS (
              SELECT 1 FROM {ListedSql} WHERE NOT EXISTS (
                SELECT 1 FROM {OutboxConditions.Rows}
                WHERE m.id = item.row_id AND (m.is_sign_up OR c.change = item.change) AND {OutboxConditions.IsDue}))
            """,
            new { rows }
        );
        var markQueued = new SqlStatement(
            $"""
            UPDATE tally_outbox AS m SET state = {(int)OutboxState.Queued}, mail = @Id, times = item.times,
              ticket_change = item.change
            FROM {ListedSql} WHERE m.id = item.row_id AND EXISTS (SELECT 1 FROM mail q WHERE q.id = @Id)
            """,
            new { mail.Id, rows }
        );

        // This finds nothing unless the email has been queued.
        var campaign = new SqlStatement(
            $"SELECT m.campaign FROM tally_outbox m WHERE {OutboxSql.IsQueued} AND m.mail = @Id",
            new { mail.Id }
        );
        await tables.WriteAndSignalAsync(
            [MailQueue.SignalName],
            [
                Lock,
                // A reminder expires too, but must not overtake the emails that a person is waiting for.
                MailStatements.Enqueue(mail with { ExpiresAt = null }, now, isUnchanged),
                markQueued,
                requested.Notice is ScheduleNoticeKind.Moved ? RecordNewTimes(mail.Id) : SqlStatement.None,
                requested.DeliversTickets ? OutboxStatements.MarkRevised(campaign, now) : SqlStatement.None,
                SkipOtherRows(requested, condition: campaign),
            ],
            cancellationToken
        );
    }

    /// <summary>Marks a requested email as failed because it cannot be enqueued.</summary>
    public Task MarkFailedAsync(RequestedMail requested, string error, CancellationToken cancellationToken) =>
        DropAsync(requested, OutboxState.Failed, error, cancellationToken);

    /// <summary>Cancels a requested email whose tickets or campaign are gone.</summary>
    public Task SkipAsync(RequestedMail requested, CancellationToken cancellationToken) =>
        DropAsync(requested, OutboxState.Cancelled, error: null, cancellationToken);

    /// <summary>Copies the delivery states from the mail queue. An email that left it unsent is cancelled.</summary>
    public async Task SyncWithQueueAsync(CancellationToken cancellationToken)
    {
        // Read first, because on SQLite even an empty write makes scans wait.
        var changed = await tables.ListAsync<string>(
            $"""
            SELECT DISTINCT m.mail FROM tally_outbox m LEFT JOIN mail q ON q.id = m.mail WHERE {OutboxSql.IsQueued}
              AND (q.id IS NULL OR q.state <> {(int)MailState.Queued} OR q.last_error <> coalesce(m.error, ''))
            """,
            parameters: null,
            cancellationToken
        );
        if (changed.IsEmpty)
        {
            return;
        }

        var mailIds = SelectMails(changed);
        var queuedRows = new SqlStatement(
            $"SELECT m.id FROM tally_outbox m WHERE {OutboxSql.IsQueued} AND m.mail IN @mailIds",
            new { mailIds }
        );
        await tables.WriteAsync(
            [
                Lock,
                MarkTicketMailsRevised(mailIds),
                OutboxStatements.CopyState(mailIds),
                OutboxStatements.CancelUnqueued(queuedRows),
            ],
            cancellationToken
        );
    }

    /// <summary>Takes a queued email back and requests its rows again, if it is no longer true.</summary>
    /// <param name="getRules">Returns the current rules of a campaign.</param>
    /// <returns>Whether the email was taken back.</returns>
    internal async Task<bool> RecallIfUntrueAsync(
        string mailId,
        Func<string, Task<EntryRules>> getRules,
        CancellationToken cancellationToken
    )
    {
        if (
            !await IsWithdrawnAsync(mailId, cancellationToken)
            && !await HasOutdatedTimesAsync(mailId, getRules, cancellationToken)
        )
        {
            return false;
        }

        var mailIds = SelectMails([mailId]);
        await tables.WriteAndSignalAsync(
            [TallySignals.Outbox],
            [Lock, MarkTicketMailsRevised(mailIds), .. OutboxStatements.Recall(mailIds)],
            cancellationToken
        );
        return true;
    }

    /// <summary>
    /// Deletes the emails of a requested ticket whose attendee is withheld. Returns false if there is none.
    /// </summary>
    public async Task<bool> TryEraseWithheldAsync(
        RequestedMail requested,
        WithheldRecords withheld,
        CancellationToken cancellationToken
    )
    {
        var certificate = requested
            .Tickets.Select(ticket => ticket.Certificate)
            .FirstOrDefault(candidate => withheld.Contains(ErasureKeys.AttendeeKind, candidate.Id));
        if (certificate is not null)
        {
            await EraseAsync(certificate.Campaign, certificate.Id, cancellationToken);
        }

        return certificate is not null;
    }

    /// <summary>
    /// Deletes a certificate's emails, and the messages that have no other recipient. The other tickets of a queued
    /// email get a new one.
    /// </summary>
    /// <param name="certificate">The ID of a certificate, or of a sign-up that was on the waiting list.</param>
    /// <param name="kind">The only kind of email to delete, or null for all.</param>
    /// <param name="address">The only address whose emails are deleted, as it is stored, or null for all.</param>
    internal async Task EraseAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken,
        AttendeeMailKind? kind = null,
        string? address = null
    )
    {
        var ofKind = kind switch
        {
            AttendeeMailKind.Ticket => "AND message IS NULL",
            AttendeeMailKind.Message => "AND message IS NOT NULL",
            _ => "",
        };
        var rowIds = new SqlStatement(
            $"""
            SELECT id FROM tally_outbox WHERE certificate = @certificate AND campaign = @campaign {ofKind}
              AND address = coalesce(CAST(@address AS text), address)
            """,
            new
            {
                campaign,
                certificate,
                address,
            }
        );
        var campaigns = new SqlStatement("SELECT campaign FROM tally_outbox WHERE id IN @rowIds", new { rowIds });
        await tables.WriteAsync(
            [
                Lock,
                OutboxStatements.MarkRevised(campaigns, time.GetUtcNow()),
                .. OutboxStatements.Delete(rowIds),
                OutboxStatements.DeleteEmptyMessages(campaign),
            ],
            cancellationToken
        );
    }

    /// <summary>Returns the parameter of <see cref="ListedSql"/>.</summary>
    /// <param name="rules">The rules for the times of the tickets, or null if the email delivers none.</param>
    private static string ListRows(RequestedMail requested, EntryRules? rules)
    {
        var tickets = requested.Tickets.Select(ticket => new ListedRow(
            ticket.RowId,
            ticket.Printable.Change,
            rules is null ? null : ticket.GetTimes(rules)
        ));
        return ColumnTypes.ToJson(tickets.Concat(requested.Parties.Select(party => new ListedRow(party.RowId))));
    }

    private static string GetMailingSql(Guid? message) =>
        message is null ? $"m.campaign = @Campaign AND {OutboxSql.IsTicketMail}" : "m.message = @Message";

    /// <summary>The notice of a move delivers the tickets, so their earlier emails are no longer outdated.</summary>
    private static SqlStatement RecordNewTimes(string mailId) =>
        new(
            $"""
            UPDATE tally_outbox AS earlier SET times = m.times, sent_times = m.times
            FROM tally_outbox m
            WHERE {OutboxSql.IsQueued} AND m.mail = @mailId AND earlier.certificate = m.certificate
              AND earlier.message IS NULL AND earlier.sent_times IS NOT NULL
            """,
            new { mailId }
        );

    /// <summary>
    /// A message reaches an address once, so its other rows for that address are skipped. Tickets that did not fit into
    /// a ticket email get another one.
    /// </summary>
    /// <param name="condition">A query that must find a row.</param>
    private static SqlStatement SkipOtherRows(RequestedMail requested, SqlStatement condition) =>
        requested.Message is not { } message
            ? SqlStatement.None
            : new(
                $"""
                UPDATE tally_outbox AS m SET state = {(int)OutboxState.Cancelled}
                WHERE m.message = @message AND m.recipient = @Recipient AND {OutboxSql.IsRequested}
                  AND EXISTS @condition
                """,
                new
                {
                    message,
                    requested.Recipient,
                    condition,
                }
            );

    private SqlStatement SelectMails(IEnumerable<string> ids) =>
        new($"SELECT value FROM {tables.JsonValuesSql("@ids")} AS ids", new { ids = ColumnTypes.ToJson(ids) });

    private SqlStatement MarkTicketMailsRevised(SqlStatement mailIds)
    {
        var campaigns = new SqlStatement(
            $"""
            SELECT m.campaign FROM tally_outbox m
            WHERE {OutboxSql.IsQueued} AND m.mail IN @mailIds AND {OutboxSql.IsTicketMail}
            """,
            new { mailIds }
        );
        return OutboxStatements.MarkRevised(campaigns, time.GetUtcNow());
    }

    /// <summary>Returns whether an email's message is stopped, or a ticket has changed or does not qualify.</summary>
    private ValueTask<bool> IsWithdrawnAsync(string mailId, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT EXISTS (SELECT 1 FROM {OutboxConditions.Rows} WHERE {OutboxSql.IsQueued} AND m.mail = @mailId
              AND (l.state = {(int)MessageState.Stopped} OR NOT {OutboxConditions.Qualifies}
                OR c.change <> m.ticket_change))
            """,
            new { mailId, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>A ticket without times of its own follows the rules, and is not changed with them.</summary>
    private async Task<bool> HasOutdatedTimesAsync(
        string mailId,
        Func<string, Task<EntryRules>> getRules,
        CancellationToken cancellationToken
    )
    {
        var delivered = await tables.ListAsync<DeliveredRow>(
            $"""
            SELECT m.id, {PrintableTicketRow.PrintableColumns}, m.times FROM {OutboxSql.WithCertificate}
            WHERE {OutboxSql.IsQueued} AND m.mail = @mailId AND m.times IS NOT NULL
            """,
            new { mailId },
            cancellationToken
        );
        if (delivered.IsEmpty)
        {
            return false;
        }

        var rules = await getRules(delivered[0].Campaign);
        return delivered.Any(row =>
            new RequestedTicket(row.Id, row.ToPrintable(), row.Times).GetTimes(rules) != row.Times
        );
    }

    /// <summary>Only a campaign's oldest message is listed, so that a correction follows what it corrects.</summary>
    private async Task<List<Mailing>> ListMailingsAsync(CancellationToken cancellationToken)
    {
        var messages = await tables.ListAsync<Mailing>(
            $"""
            SELECT l.campaign, l.id AS message FROM tally_message l WHERE {OutboxConditions.IsReleased} AND EXISTS (
              SELECT 1 FROM tally_outbox m WHERE m.message = l.id AND {OutboxSql.IsRequested} AND NOT m.is_awaited)
            ORDER BY l.created_at
            """,
            parameters: null,
            cancellationToken
        );
        var tickets = await tables.ListAsync(
            $"""
            SELECT t.campaign FROM tally_letter t WHERE EXISTS (
              SELECT 1 FROM {OutboxSql.WithCertificate} WHERE m.campaign = t.campaign AND {OutboxSql.IsDueTicketMail})
            """,
            parameters: null,
            (string campaign) => new Mailing(campaign, Message: null),
            cancellationToken
        );
        return [.. messages.DistinctBy(message => message.Campaign, StringComparer.Ordinal), .. tickets];
    }

    /// <summary>
    /// Returns the recipient of each row that may enter the queue now. Each mailing has its own share of both limits,
    /// rounded up, so that none waits for another.
    /// </summary>
    /// <param name="mailing">A mailing, or null for the awaited emails of all campaigns.</param>
    private async Task<ImmutableArray<RecipientRow>> ListShareAsync(
        Mailing? mailing,
        int maxUnattempted,
        int shares,
        CancellationToken cancellationToken
    )
    {
        var condition = mailing is null
            ? OutboxSql.IsAwaited
            : $"{GetMailingSql(mailing.Message)} AND NOT m.is_awaited";
        var order = mailing is null ? "m.id" : "m.recipient";
        var used = await tables.ListAsync<QueueUsage>(
            $"""
            SELECT count(*) AS queued, count(*) FILTER (WHERE q.tries = 0) AS unattempted
            FROM tally_outbox m LEFT JOIN mail q ON q.id = m.mail WHERE {OutboxSql.IsQueued} AND {condition}
            """,
            mailing,
            cancellationToken
        );
        var room = Math.Min(GetShare(MaxQueued) - used[0].Queued, GetShare(maxUnattempted) - used[0].Unattempted);
        if (room <= 0)
        {
            return [];
        }

        return await tables.ListAsync<RecipientRow>(
            $"""
            SELECT m.campaign, m.message, m.recipient FROM {OutboxConditions.Rows}
            WHERE {condition} AND {OutboxConditions.IsDue} ORDER BY {order} LIMIT @room
            """,
            new
            {
                mailing?.Campaign,
                mailing?.Message,
                room,
            },
            cancellationToken
        );

        int GetShare(int limit) => (limit + shares - 1) / shares;
    }

    /// <summary>Returns null if the email has no template.</summary>
    private async Task<RequestedMail?> ReadMailAsync(RecipientRow to, CancellationToken cancellationToken)
    {
        const string TemplateColumns = "subject, body, site, language";
        var mailing = await tables.FindAsync<MailingRow>(
            to.Message is null
                ? $"""
                SELECT {TemplateColumns}, CAST(NULL AS smallint) AS notice, CAST(NULL AS uuid) AS session_id,
                  CAST(NULL AS bigint) AS expires_at
                FROM tally_letter WHERE campaign = @Campaign
                """
                : $"SELECT {TemplateColumns}, notice, session_id, expires_at FROM tally_message WHERE id = @Message",
            to,
            cancellationToken
        );
        if (mailing is null)
        {
            return null;
        }

        var template = new AttendeeMailTemplate(
            to.Campaign,
            mailing.Subject,
            mailing.Body,
            mailing.Site,
            mailing.Language
        );
        return new(to.Message, to.Recipient, template, await ListTicketsAsync(to, cancellationToken))
        {
            Parties = to.Message is null ? [] : await ListPartiesAsync(to, cancellationToken),
            Notice = mailing.Notice,
            SessionId = mailing.SessionId,
            ExpiresAt = mailing.ExpiresAt,
        };
    }

    private ValueTask<ImmutableArray<RequestedTicket>> ListTicketsAsync(
        RecipientRow to,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT m.id, {PrintableTicketRow.PrintableColumns},
              {(to.Message is null ? OutboxSql.KnownTimes : OutboxSql.LastSentTimes)} AS sent_times,
              coalesce(nullif(m.language, ''),
                ({OutboxSql.SelectConfirmedLanguage("c.campaign", "m.recipient")})) AS language
            FROM {OutboxConditions.Rows}
            WHERE {GetMailingSql(to.Message)} AND m.recipient = @Recipient AND {OutboxSql.IsRequested}
              AND NOT m.is_sign_up AND {OutboxConditions.Qualifies}
            LIMIT {Recipients.MaxTicketsPerEmail}
            """,
            new
            {
                to.Campaign,
                to.Message,
                to.Recipient,
                now = time.GetUtcNow(),
            },
            (RequestedRow row) => new RequestedTicket(row.Id, row.ToPrintable(), row.SentTimes, row.Language),
            cancellationToken
        );

    private ValueTask<ImmutableArray<WaitingParty>> ListPartiesAsync(
        RecipientRow to,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<WaitingParty>(
            $"""
            SELECT m.id AS row_id, m.address, coalesce(s.name, '') AS name, s.ticket_type, m.language,
              wanted.starts_at AS session_start, wanted.ends_at AS session_end,
              CASE WHEN s.state = {(int)SignUpState.Offered} THEN s.due_at END AS offer_end
            FROM {OutboxConditions.Rows} LEFT JOIN tally_sign_up s ON s.id = m.certificate
              LEFT JOIN tally_session wanted ON wanted.id = coalesce(m.notice_session_id, l.session_id, s.session_id)
            WHERE m.message = @Message AND m.recipient = @Recipient AND {OutboxSql.IsRequested}
              AND m.is_sign_up AND {OutboxConditions.Qualifies}
            ORDER BY wanted.starts_at LIMIT {Recipients.MaxTicketsPerEmail}
            """,
            new
            {
                to.Message,
                to.Recipient,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    private async Task DropAsync(
        RequestedMail requested,
        OutboxState state,
        string? error,
        CancellationToken cancellationToken
    )
    {
        var drop = new SqlStatement(
            $"""
            UPDATE tally_outbox AS m SET state = {(int)state}, error = @error
            WHERE m.id IN (SELECT row_id FROM {ListedSql}) AND {OutboxSql.IsRequested}
            """,
            new { error, rows = ListRows(requested, rules: null) }
        );
        var followUp =
            requested.Kind is AttendeeMailKind.Ticket
                ? OutboxStatements.MarkRevised(requested.Template.Campaign, time.GetUtcNow())
                : SkipOtherRows(requested, condition: new("SELECT 1"));
        await tables.WriteAsync([Lock, drop, followUp], cancellationToken);
    }

    private sealed record Mailing(string Campaign, Guid? Message);

    private sealed record MailingRow(
        string Subject,
        string Body,
        string Site,
        string? Language,
        ScheduleNoticeKind? Notice,
        Guid? SessionId,
        DateTimeOffset? ExpiresAt
    );

    private sealed record ListedRow(long RowId, long? Change = null, string? Times = null);

    private sealed record QueueUsage(int Queued, int Unattempted);

    private sealed record RecipientRow(string Campaign, Guid? Message, string Recipient);

    private sealed record DeliveredRow(long Id, string Times) : PrintableTicketRow;

    private sealed record RequestedRow(long Id, string? SentTimes, string? Language) : PrintableTicketRow;
}
