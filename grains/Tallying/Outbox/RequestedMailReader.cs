namespace Actors.Tallying.Outbox;

/// <summary>Chooses and reads the requested emails that <see cref="OutboxStore"/> is to queue next.</summary>
public sealed class RequestedMailReader(Tables tables, TimeProvider time)
{
    /// <summary>
    /// The number of rows in the mail queue that mailings share. A ticket has a PDF, so an outage of the mail server
    /// must not let a whole event's emails pile up there.
    /// </summary>
    public const int MaxQueued = 2_000;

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

    private static string GetMailingSql(Guid? message) =>
        message is null ? $"m.campaign = @Campaign AND {OutboxSql.IsTicketMail}" : "m.message = @Message";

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

    private sealed record QueueUsage(int Queued, int Unattempted);

    private sealed record RecipientRow(string Campaign, Guid? Message, string Recipient);

    private sealed record RequestedRow(long Id, string? SentTimes, string? Language) : PrintableTicketRow;
}
