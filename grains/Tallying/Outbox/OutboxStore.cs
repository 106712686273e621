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

    private sealed record ListedRow(long RowId, long? Change = null, string? Times = null);

    private sealed record DeliveredRow(long Id, string Times) : PrintableTicketRow;
}
