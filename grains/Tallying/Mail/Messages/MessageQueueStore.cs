namespace Actors.Tallying.Mail;

/// <summary>Does for messages what <see cref="OutboxStore"/> does for tickets.</summary>
public sealed class MessageQueueStore(Tables tables, TimeProvider time)
{
    private const string HasRequestedSql =
        "l.state = 1 AND EXISTS (SELECT 1 FROM tally_message_mail m WHERE m.message = l.id AND m.state = 0)";

    private const string FromMailSql =
        "FROM tally_message_mail m CROSS JOIN tally_certificate c CROSS JOIN tally_message l "
        + "WHERE c.certificate = m.certificate AND l.id = m.message";

    private const string IsRequestedSql = "m.message = @Message AND m.state = 0 AND m.recipient = @Recipient";

    private static readonly string s_qualifiesSql =
        $"({AttendeeMessageStore.MayBeWrittenToSql("l.is_for_blocked", "l.is_for_inside")} "
        + $"AND {OutboxSql.IsCurrentAddress})";

    private string LockSql => tables.AdvisoryLockSql(TicketMailStore.AdvisoryLockId);

    /// <summary>Returns whether any email is in the mail queue, or may enter it.</summary>
    public ValueTask<bool> HasUnfinishedAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT EXISTS (SELECT 1 FROM tally_message_mail WHERE state = 1)
              OR EXISTS (SELECT 1 FROM tally_message l WHERE {HasRequestedSql})
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>
    /// Returns the messages to a single address, and the next emails of each campaign's oldest other message. A
    /// correction therefore arrives after what it corrects.
    /// </summary>
    /// <param name="maxUnattempted">See <see cref="OutboxSql.SelectRoom"/>.</param>
    public async Task<ImmutableArray<RequestedMessage>> ListRequestedAsync(
        int maxUnattempted,
        CancellationToken cancellationToken
    )
    {
        var messages = await tables.ListAsync<MessageRow>(
            $"""
            SELECT id, campaign, subject, body, site, language, NOT EXISTS (
              SELECT 1 FROM tally_message_mail other WHERE other.message = l.id AND other.recipient <> (
                SELECT min(m.recipient) FROM tally_message_mail m WHERE m.message = l.id AND m.state = 0)) AS is_awaited
            FROM tally_message l WHERE {HasRequestedSql} ORDER BY created_at
            """,
            parameters: null,
            cancellationToken
        );
        var mailings = messages.Where(row => !row.IsAwaited).DistinctBy(row => row.Campaign, StringComparer.Ordinal);
        var next = messages.Where(row => row.IsAwaited).Take(maxUnattempted).Concat(mailings).ToList();
        List<RequestedMessage> requested = [];
        foreach (var message in next)
        {
            requested.AddRange(await ListShareAsync(message, maxUnattempted, next.Count, cancellationToken));
        }

        return [.. requested];
    }

    private async Task<ImmutableArray<RequestedMessage>> ListShareAsync(
        MessageRow message,
        int maxUnattempted,
        int mailings,
        CancellationToken cancellationToken
    )
    {
        var room = await tables.FindAsync<long>(
            OutboxSql.SelectRoom("tally_message_mail", "m.message = @Id"),
            new
            {
                message.Id,
                maxUnattempted,
                mailings,
            },
            cancellationToken
        );
        if (room <= 0)
        {
            return [];
        }

        var recipients = await tables.ListAsync<string>(
            "SELECT recipient FROM tally_message_mail WHERE message = @Id AND state = 0 ORDER BY recipient LIMIT @room",
            new { message.Id, room },
            cancellationToken
        );
        var template = new AttendeeMailTemplate(
            message.Campaign,
            message.Subject,
            message.Body,
            message.Site,
            message.Language
        );
        List<RequestedMessage> requested = [];
        foreach (var recipient in recipients.Distinct(StringComparer.Ordinal))
        {
            var holders = await tables.ListAsync(
                $"""
                SELECT {HolderStore.Columns} {FromMailSql} AND {IsRequestedSql} AND {s_qualifiesSql}
                LIMIT {Recipients.MaxTicketsPerEmail}
                """,
                new { Message = message.Id, Recipient = recipient },
                (HolderRow row) => row.ToHolder(),
                cancellationToken
            );
            requested.Add(new(message.Id, recipient, template, holders, message.IsAwaited));
        }

        return [.. requested];
    }

    /// <summary>
    /// Queues an email and skips the address's other rows. It does nothing if the message has been stopped, or if any
    /// of the tickets has been changed or queued since it was listed.
    /// </summary>
    public async Task EnqueueAsync(RequestedMessage requested, PreparedMail mail, CancellationToken cancellationToken)
    {
        var rowSource = tables.JsonRowsSql("@rows", "wanted uuid, change bigint");
        await tables.WriteAndSignalAsync(
            [MailQueue.SignalName],
            $"""
            {LockSql}
            {PreparedMail.InsertWhereSql} NOT EXISTS (
              SELECT 1 FROM {rowSource} WHERE NOT EXISTS (
                SELECT 1 {FromMailSql} AND m.certificate = item.wanted AND m.message = @Message AND m.state = 0
                  AND c.change = item.change AND l.state = {(int)MessageState.Released}));
            UPDATE tally_message_mail AS m
            SET mail = @Id, state = CASE WHEN m.certificate IN (SELECT wanted FROM {rowSource}) THEN 1 ELSE -1 END
            WHERE {IsRequestedSql} AND EXISTS (SELECT 1 FROM mail q WHERE q.id = @Id)
            """,
            new
            {
                requested.Message,
                requested.Recipient,
                mail.Id,
                mail.Payload,
                mail.Mailing,
                now = time.GetUtcNow(),
                rows = ColumnTypes.ToJson(
                    requested.Holders.Select(holder => new { Wanted = holder.Id, holder.Change })
                ),
            },
            cancellationToken
        );
    }

    /// <summary>Marks a requested email as failed or, without an error, as skipped.</summary>
    public async Task DropAsync(RequestedMessage requested, string? error, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"{LockSql} UPDATE tally_message_mail AS m SET state = @state, error = @error WHERE {IsRequestedSql}",
            new
            {
                requested.Message,
                requested.Recipient,
                state = error is null ? TicketMailStore.CancelledState : (int)MailState.Failed,
                error,
            },
            cancellationToken
        );

    /// <summary>Takes back the waiting emails of stopped messages, and of tickets that no longer qualify.</summary>
    public Task RecallWithdrawnAsync(CancellationToken cancellationToken) =>
        UpdateQueuedAsync(
            $"""
            SELECT DISTINCT m.mail {FromMailSql} AND m.state = 1
              AND (l.state = {(int)MessageState.Stopped} OR NOT {s_qualifiesSql})
              AND EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail AND {OutboxSql.IsWaiting})
            """,
            ids =>
                $"""
                    DELETE FROM mail AS q WHERE q.id IN {ids} AND {OutboxSql.IsWaiting};
                    {MarkUnqueuedSql(ids, TicketMailStore.RequestedState)}
                    """,
            cancellationToken
        );

    /// <summary>Copies the delivery states from the mail queue. An email that left it unsent is skipped.</summary>
    public Task SyncWithQueueAsync(CancellationToken cancellationToken) =>
        UpdateQueuedAsync(
            $"""
            SELECT DISTINCT m.mail FROM tally_message_mail m LEFT JOIN mail q ON q.id = m.mail
            WHERE {OutboxSql.IsBehindQueue}
            """,
            ids => CopyStateSql(ids) + MarkUnqueuedSql(ids, TicketMailStore.CancelledState),
            cancellationToken
        );

    /// <summary>
    /// Deletes an erased certificate's emails, and the messages that have no other recipient. The other tickets of a
    /// queued email get a new one.
    /// </summary>
    /// <param name="address">The only address whose emails are deleted, as it is stored, or null for all.</param>
    internal async Task EraseAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken,
        string? address = null
    )
    {
        const string Messages = "SELECT id FROM tally_message WHERE campaign = @campaign";
        const string FromOwnRows = $"""
            FROM tally_message_mail WHERE certificate = @certificate AND message IN ({Messages})
              AND address = coalesce(CAST(@address AS text), address)
            """;
        const string Ids = $"(SELECT mail {FromOwnRows})";
        if (!await tables.FindAsync<bool>($"SELECT EXISTS ({Messages})", new { campaign }, cancellationToken))
        {
            return;
        }

        await tables.WriteAsync(
            $"""
            {LockSql} {CopyStateSql(Ids)}
            DELETE FROM mail WHERE id IN {Ids};
            {MarkUnqueuedSql(Ids, TicketMailStore.RequestedState)}
            DELETE {FromOwnRows};
            DELETE FROM tally_message AS l WHERE campaign = @campaign AND state <> {(int)MessageState.Preparing}
              AND NOT EXISTS (SELECT 1 FROM tally_message_mail m WHERE m.message = l.id)
            """,
            new
            {
                campaign,
                certificate,
                address,
            },
            cancellationToken
        );
    }

    private static string CopyStateSql(string mailIds) =>
        $"""
            UPDATE tally_message_mail AS m SET state = q.state, error = q.last_error
            FROM mail q WHERE q.id = m.mail AND m.state = 1 AND m.mail IN {mailIds};
            """;

    private static string MarkUnqueuedSql(string mailIds, int state) =>
        $"""
            UPDATE tally_message_mail AS m SET state = {state}, error = NULL
            WHERE m.state = 1 AND m.mail IN {mailIds} AND NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail);
            """;

    private async Task UpdateQueuedAsync(
        string selectIds,
        Func<string, string> createUpdate,
        CancellationToken cancellationToken
    )
    {
        var found = await tables.ListAsync<string>(selectIds, parameters: null, cancellationToken);
        if (!found.IsEmpty)
        {
            var update = LockSql + createUpdate(tables.JsonValuesSql("@ids"));
            await tables.WriteAsync(update, new { ids = ColumnTypes.ToJson(found) }, cancellationToken);
        }
    }

    private sealed record MessageRow(
        Guid Id,
        string Campaign,
        string Subject,
        string Body,
        string Site,
        string? Language,
        bool IsAwaited
    );
}
