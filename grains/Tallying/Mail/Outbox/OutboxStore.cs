using static Actors.Tallying.Mail.TicketMailStore;

namespace Actors.Tallying.Mail;

/// <summary>Moves the emails of <see cref="TicketMailStore"/> into the mail queue, and follows them there.</summary>
public sealed class OutboxStore(Tables tables, TicketMailStore mails, TimeProvider time)
{
    /// <summary>
    /// The number of tickets in the mail queue that mailings share. Each has a PDF, so an outage of the mail server
    /// must not let a whole event's emails pile up there.
    /// </summary>
    public const int MaxQueued = 2_000;

    /// <summary>Written as in the partial index, which SQLite would otherwise not use.</summary>
    private const string IsAwaitedSql = "m.is_awaited = TRUE";

    private string LockSql => tables.AdvisoryLockSql(AdvisoryLockId);

    /// <summary>Returns whether any email is in the mail queue, or still has to enter it.</summary>
    public ValueTask<bool> HasUnfinishedAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT EXISTS (SELECT 1 FROM tally_code_mail WHERE state = 1)
              OR EXISTS (SELECT 1 FROM {MailWithCertificateSql} WHERE {RequestedCondition})
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the campaigns in which an attendee awaits a ticket before staff have worded any email.</summary>
    /// <remarks>The concatenation keeps SQLite from reading a whole mailing in the order of campaigns.</remarks>
    public ValueTask<ImmutableArray<string>> ListWithoutTemplateAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"""
            SELECT DISTINCT m.campaign || '' AS campaign FROM tally_code_mail m WHERE m.state = 0 AND {IsAwaitedSql}
              AND NOT EXISTS (SELECT 1 FROM tally_letter l WHERE l.campaign = m.campaign)
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the next emails to queue, each with the requested tickets of one recipient.</summary>
    /// <param name="maxUnattempted">
    /// The most tickets that may wait in the mail queue for their first attempt. The last email can exceed it. Mailings
    /// share this number, and awaited emails have as many places of their own.
    /// </param>
    public async Task<ImmutableArray<RequestedMail>> ListRequestedAsync(
        int maxUnattempted,
        CancellationToken cancellationToken
    )
    {
        var awaited = await ListRecipientsAsync(campaign: null, maxUnattempted, mailings: 1, cancellationToken);
        var campaigns = await tables.ListAsync<string>(
            $"""
            SELECT l.campaign FROM tally_letter l WHERE EXISTS (
              SELECT 1 FROM {MailWithCertificateSql} WHERE m.campaign = l.campaign AND {RequestedCondition})
            """,
            parameters: null,
            cancellationToken
        );
        List<RecipientRow> next = [];
        foreach (var campaign in campaigns)
        {
            next.AddRange(
                await ListRecipientsAsync(
                    campaign,
                    maxUnattempted - awaited.Length,
                    campaigns.Length,
                    cancellationToken
                )
            );
        }

        List<RequestedMail> requested = [];
        foreach (var recipient in awaited.Concat(next).Distinct())
        {
            var tickets = await tables.ListAsync(
                $"""
                SELECT {HolderStore.Columns}, {KnownTimesSql} AS sent_times, m.language FROM {MailWithCertificateSql}
                WHERE m.campaign = @Campaign AND m.recipient = @Recipient AND {RequestedCondition}
                LIMIT {Recipients.MaxTicketsPerEmail}
                """,
                recipient,
                (RequestedRow row) => new RequestedTicket(row.ToHolder(), row.SentTimes, row.Language),
                cancellationToken
            );
            if (
                !tickets.IsEmpty && await mails.FindTemplateAsync(recipient.Campaign, cancellationToken) is { } template
            )
            {
                requested.Add(new(template, tickets) { IsAwaited = awaited.Contains(recipient) });
            }
        }

        return [.. requested];
    }

    /// <summary>
    /// Queues an email and marks its tickets in one write. It does nothing if any of them has been changed, cancelled
    /// or queued since it was listed.
    /// </summary>
    /// <param name="rules">The rules from which the email was written.</param>
    public async Task EnqueueAsync(
        RequestedMail requested,
        PreparedMail mail,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var rows = requested.Tickets.Select(ticket => new
        {
            Certificate = ticket.Holder.Id,
            ticket.Holder.Change,
            Times = ticket.GetTimes(rules),
        });
        var rowSource = tables.JsonRowsSql("@rows", "certificate uuid, change bigint, times text");
        await tables.WriteAndSignalAsync(
            [MailQueue.SignalName],
            $"""
            {LockSql} {IncrementRevisionSql} = @Campaign;
            {PreparedMail.InsertWhereSql} NOT EXISTS (
              SELECT 1 FROM {rowSource} WHERE NOT EXISTS (
                SELECT 1 FROM {MailWithCertificateSql}
                WHERE m.certificate = item.certificate AND m.state = 0 AND c.change = item.change));
            UPDATE tally_code_mail AS m SET state = 1, mail = @Id, times = item.times, ticket_change = item.change
            FROM {rowSource}
            WHERE m.certificate = item.certificate AND EXISTS (SELECT 1 FROM mail q WHERE q.id = @Id)
            """,
            new
            {
                requested.Template.Campaign,
                mail.Id,
                mail.Payload,
                mail.Mailing,
                now = time.GetUtcNow(),
                rows = ColumnTypes.ToJson(rows),
            },
            cancellationToken
        );
    }

    /// <summary>Marks a requested email as failed because it cannot be enqueued.</summary>
    public async Task MarkFailedAsync(RequestedMail mail, string error, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {LockSql} {IncrementRevisionSql} = @Campaign;
            UPDATE tally_code_mail SET state = {(int)MailState.Failed}, error = @error
            WHERE certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@rows", "wanted uuid")}) AND state = 0
            """,
            new
            {
                mail.Template.Campaign,
                rows = ColumnTypes.ToJson(mail.Tickets.Select(ticket => new { Wanted = ticket.Holder.Id })),
                error,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>
    /// Takes back the waiting emails with a ticket that was revoked, blocked or changed. The tickets that are still
    /// valid for that address get a new email.
    /// </summary>
    public Task RecallWithdrawnAsync(CancellationToken cancellationToken) =>
        UpdateQueuedAsync(
            $"""
            SELECT DISTINCT m.mail FROM {MailWithCertificateSql} CROSS JOIN mail q
            WHERE q.id = m.mail AND m.state = 1 AND {OutboxSql.IsWaiting}
              AND (c.change <> m.ticket_change OR NOT ({HolderStore.CanBeIssuedSql} AND {OutboxSql.IsCurrentAddress}))
            """,
            RecallSql,
            cancellationToken
        );

    /// <summary>Copies the delivery states from the mail queue. An email that left it unsent is cancelled.</summary>
    public Task SyncWithQueueAsync(CancellationToken cancellationToken) =>
        UpdateQueuedAsync(
            $"""
            SELECT DISTINCT m.mail FROM tally_code_mail m LEFT JOIN mail q ON q.id = m.mail
            WHERE {OutboxSql.IsBehindQueue}
            """,
            ids => $"{CopyStateSql(ids)} {CancelUnqueuedSql} AND m.state = 1 AND m.mail IN {ids}",
            cancellationToken
        );

    /// <param name="campaign">The campaign of a mailing, or null for the awaited emails of all campaigns.</param>
    private async Task<ImmutableArray<RecipientRow>> ListRecipientsAsync(
        string? campaign,
        int maxUnattempted,
        int mailings,
        CancellationToken cancellationToken
    )
    {
        var condition = campaign is null ? IsAwaitedSql : "m.campaign = @campaign AND NOT m.is_awaited";
        var order = campaign is null ? "" : "ORDER BY m.recipient";
        var room = await tables.FindAsync<long>(
            OutboxSql.SelectRoom("tally_code_mail", condition),
            new
            {
                campaign,
                maxUnattempted,
                mailings,
            },
            cancellationToken
        );
        return await tables.ListAsync<RecipientRow>(
            $"""
            SELECT m.campaign, m.recipient FROM {MailWithCertificateSql}
            WHERE {condition} AND {RequestedCondition} {order} LIMIT @limit
            """,
            new { campaign, limit = Math.Max(0, room) },
            cancellationToken
        );
    }

    /// <summary>Reads the IDs of the emails first, because on SQLite even an empty write makes scans wait.</summary>
    private async Task UpdateQueuedAsync(
        string selectIds,
        Func<string, string> createUpdate,
        CancellationToken cancellationToken
    )
    {
        var found = await tables.ListAsync<string>(selectIds, parameters: null, cancellationToken);
        if (found.IsEmpty)
        {
            return;
        }

        var ids = tables.JsonValuesSql("@ids");
        await tables.WriteAsync(
            $"""
            {LockSql}
            {IncrementRevisionSql} IN (SELECT m.campaign FROM tally_code_mail m WHERE m.state = 1 AND m.mail IN {ids});
            {createUpdate(ids)}
            """,
            new { now = time.GetUtcNow(), ids = ColumnTypes.ToJson(found) },
            cancellationToken
        );
    }

    private sealed record RecipientRow(string Campaign, string Recipient);

    private sealed record RequestedRow(string? SentTimes, string? Language) : HolderRow;
}
