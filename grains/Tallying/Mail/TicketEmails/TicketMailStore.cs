using Actors.Operations;

namespace Actors.Tallying.Mail;

/// <summary>
/// The outbox for ticket emails. It has one row per certificate, which prevents emailing a ticket twice. The rows of
/// one recipient become one email when they enter the mail queue.
/// </summary>
/// <remarks>
/// The <c>state</c> column is -1 (cancelled), 0 (requested but not queued yet) or a <see cref="MailState"/>.
/// </remarks>
public sealed class TicketMailStore(Tables tables, TimeProvider time)
{
    internal const int AdvisoryLockId = 11;
    internal const int CancelledState = -1;
    internal const int RequestedState = 0;

    private const int RowsPerWrite = 1_000;
    public const string MailWithCertificateSql =
        "tally_code_mail m JOIN tally_certificate c ON c.certificate = m.certificate";

    /// <summary>The times that an attendee last got, even at a former address or on a ticket since replaced.</summary>
    internal const string KnownTimesSql = """
        coalesce(m.sent_times, m.former_times, (
          SELECT coalesce(sent.sent_times, sent.former_times)
          FROM tally_replacement lost CROSS JOIN tally_code_mail sent
          WHERE lost.replacement = c.certificate AND lost.last_held IS NULL AND sent.certificate = lost.certificate
            AND coalesce(sent.sent_times, sent.former_times) IS NOT NULL
          ORDER BY coalesce(sent.ticket_change, 0) DESC LIMIT 1))
        """;

    private const string InsertTemplateSql =
        "INSERT INTO tally_letter (campaign, subject, body, site, language) "
        + "VALUES (@Campaign, @Subject, @Text, @Site, @Language)";
    internal const string IncrementRevisionSql =
        "UPDATE tally_letter SET revision = revision + 1, revised_at = @now WHERE campaign";

    /// <summary>The SQL condition for requested emails that still have to enter the mail queue.</summary>
    internal const string RequestedCondition =
        $"m.state = 0 AND {HolderStore.CanBeIssuedSql} AND {OutboxSql.IsCurrentAddress}";

    /// <summary>Cancels rows that are not in the mail queue. A ticket that was sent earlier counts as sent.</summary>
    internal const string CancelUnqueuedSql = """
        UPDATE tally_code_mail AS m
        SET state = CASE WHEN m.sent_times IS NULL THEN -1 ELSE 2 END, times = m.sent_times, error = NULL
        WHERE NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail)
        """;

    public async Task SaveTemplateAsync(AttendeeMailTemplate template, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {InsertTemplateSql}
            ON CONFLICT (campaign) DO UPDATE SET (subject, body, site, language)
              = (excluded.subject, excluded.body, excluded.site, excluded.language)
            """,
            template,
            cancellationToken
        );

    /// <summary>Saves a template. If the campaign already has one, it only fills in a missing site.</summary>
    public async Task AddTemplateAsync(AttendeeMailTemplate template, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {InsertTemplateSql}
            ON CONFLICT (campaign) DO UPDATE SET site = excluded.site WHERE tally_letter.site = ''
            """,
            template,
            cancellationToken
        );

    public ValueTask<AttendeeMailTemplate?> FindTemplateAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<AttendeeMailTemplate>(
            "SELECT campaign, subject, body AS text, site, language FROM tally_letter WHERE campaign = @campaign",
            new { campaign },
            cancellationToken
        );

    /// <summary>
    /// Requests an email for each attendee whose current address has not been emailed yet. A queued email to a previous
    /// address is cancelled, and a finished email that is sent again is deleted, so that an erasure finds every email.
    /// </summary>
    /// <param name="statesToResend">
    /// Also emails the attendees whose previous email is in one of these states, such as failed.
    /// </param>
    public Task<MailingSize> RequestEmailsAsync(
        string campaign,
        IEnumerable<Holder> people,
        MailState[] statesToResend,
        CancellationToken cancellationToken
    ) => RequestAsync(campaign, people, statesToResend, isAwaited: false, attendeeLanguage: null, cancellationToken);

    /// <summary>
    /// Requests emails that a person is waiting for. They overtake mailings and need no template. A ticket that is
    /// waiting in a mailing moves ahead.
    /// </summary>
    /// <param name="attendeeLanguage">
    /// The language of an attendee who asked for the email, or null if staff did. Staff can cancel only their own.
    /// </param>
    public Task<MailingSize> RequestAwaitedAsync(
        string campaign,
        IEnumerable<Holder> people,
        MailState[] statesToResend,
        string? attendeeLanguage,
        CancellationToken cancellationToken
    ) => RequestAsync(campaign, people, statesToResend, isAwaited: true, attendeeLanguage, cancellationToken);

    private async Task<MailingSize> RequestAsync(
        string campaign,
        IEnumerable<Holder> people,
        MailState[] statesToResend,
        bool isAwaited,
        string? attendeeLanguage,
        CancellationToken cancellationToken
    )
    {
        const string Types =
            "certificate uuid, recipient text, name_key text, address text, entry text, state smallint, error text, "
            + "language text, is_awaited boolean";
        var rowSource = tables.JsonRowsSql("@rows", Types);
        var resendStates = string.Join(", ", statesToResend.Select(state => (int)state).Append(CancelledState));
        var replaced = $"""
            (SELECT prior.mail FROM {rowSource} CROSS JOIN tally_code_mail prior
             WHERE prior.certificate = item.certificate
               AND (prior.entry <> item.entry OR prior.state IN ({resendStates})))
            """;
        return await RequestInBatchesAsync(
            campaign,
            Recipients.Batch(
                people
                    .Where(holder => holder.CanBeIssued && holder.Recipient.Length > 0)
                    .Select(holder => ToRow(holder, isAwaited, attendeeLanguage)),
                row => row.Recipient
            ),
            $"""
            {RecallSql(replaced)}
            UPDATE mail SET mailing = '' WHERE id IN (
              SELECT prior.mail FROM {rowSource} CROSS JOIN tally_code_mail prior
              WHERE item.is_awaited AND prior.certificate = item.certificate);
            INSERT INTO tally_code_mail AS m (campaign, mail, {Tables.GetColumnNames(Types)})
            SELECT @campaign, '', {Tables.GetColumnNames(Types)} FROM {rowSource}
            WHERE EXISTS (SELECT 1 FROM tally_certificate c WHERE c.certificate = item.certificate AND NOT c.erased)
            ON CONFLICT (certificate) DO UPDATE SET mail = '', recipient = excluded.recipient,
              name_key = excluded.name_key, address = excluded.address, entry = excluded.entry, state = excluded.state,
              error = excluded.error, sent_times = CASE WHEN m.recipient = excluded.recipient THEN m.sent_times END,
              former_times = coalesce(m.sent_times, m.former_times),
              language = coalesce(excluded.language, m.language), is_awaited = excluded.is_awaited
            WHERE m.entry <> excluded.entry OR m.state IN ({resendStates})
              OR (excluded.is_awaited AND NOT m.is_awaited AND m.state = 0)
            """,
            cancellationToken
        );
    }

    /// <summary>Requests new emails for outdated tickets, unless that has happened since they were listed.</summary>
    public async Task<MailingSize> RequestOutdatedAsync(
        string campaign,
        IReadOnlyList<OutdatedTicket> tickets,
        CancellationToken cancellationToken
    )
    {
        var unsent = tickets.Where(ticket => ticket.Mail is null).Select(ticket => ticket.Certificate).ToHashSet();
        var holders =
            unsent.Count == 0 ? [] : await new HolderStore(tables).ListAsync(campaign, since: null, cancellationToken);
        var added = await RequestEmailsAsync(
            campaign,
            holders.Where(holder => unsent.Contains(holder.Id)),
            statesToResend: [],
            cancellationToken
        );
        var rowSource = tables.JsonRowsSql("@rows", "certificate uuid, mail text");
        var repeated = await RequestInBatchesAsync(
            campaign,
            Recipients.Batch(tickets.Where(ticket => ticket.Mail is not null), ticket => ticket.Recipient),
            $"""
            {RecallSql($"(SELECT item.mail FROM {rowSource})")}
            UPDATE tally_code_mail AS m SET state = {RequestedState}, mail = '', error = NULL, is_awaited = FALSE
            FROM {rowSource} WHERE m.certificate = item.certificate AND m.mail = item.mail
            """,
            cancellationToken
        );
        return new(added.Tickets + repeated.Tickets, added.Emails + repeated.Emails);
    }

    /// <summary>Cancels the pending emails. Emails that are being sent right now are still sent.</summary>
    /// <returns>The number of tickets whose email was cancelled.</returns>
    public async Task<int> CancelPendingAsync(string campaign, CancellationToken cancellationToken)
    {
        var waiting = await tables.ListAsync(
            """
            SELECT certificate FROM tally_code_mail
            WHERE campaign = @campaign AND state IN (0, 1) AND NOT (is_awaited AND language IS NOT NULL)
            ORDER BY state DESC, recipient
            """,
            new { campaign },
            (Guid certificate) => new { certificate },
            cancellationToken
        );
        var batchFilter = $"certificate IN (SELECT certificate FROM {tables.JsonRowsSql("@rows", "certificate uuid")})";
        var count = 0;
        foreach (var batch in waiting.Chunk(RowsPerWrite))
        {
            var stopped = await tables.WriteAsync<int>(
                $"""
                {tables.AdvisoryLockSql(AdvisoryLockId)} {IncrementRevisionSql} = @campaign;
                DELETE FROM mail AS q WHERE id IN (SELECT m.mail FROM tally_code_mail m WHERE {batchFilter})
                  AND {OutboxSql.IsWaiting};
                {CancelUnqueuedSql} AND {batchFilter} RETURNING 1
                """,
                new
                {
                    campaign,
                    now = time.GetUtcNow(),
                    rows = ColumnTypes.ToJson(batch),
                },
                cancellationToken
            );
            count += stopped.Length;
        }

        return count;
    }

    /// <summary>Deletes an erased certificate's email. If it is queued, its other tickets get a new one.</summary>
    internal async Task EraseAsync(string campaign, Guid certificate, CancellationToken cancellationToken)
    {
        const string FromOwnRow = "FROM tally_code_mail WHERE certificate = @certificate AND campaign = @campaign";
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLockId)} {IncrementRevisionSql} IN (SELECT campaign {FromOwnRow});
            {RecallSql($"(SELECT mail {FromOwnRow})")}
            DELETE {FromOwnRow}
            """,
            new
            {
                campaign,
                certificate,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
    }

    /// <summary>Returns a page of a campaign's QR code emails.</summary>
    /// <param name="onlyWithErrors">
    /// Whether to return only the emails that have an error, including those that will be retried.
    /// </param>
    public Task<ListPage<TicketMailStatus>> ListAsync(
        string campaign,
        ListQuery query,
        bool onlyWithErrors,
        CancellationToken cancellationToken
    ) => ListAsync(campaign, query, onlyWithErrors ? "AND m.error IS NOT NULL" : "", cancellationToken);

    /// <summary>Returns a page of a campaign's QR code emails that are in one state.</summary>
    public Task<ListPage<TicketMailStatus>> ListInStateAsync(
        string campaign,
        ListQuery query,
        MailState state,
        CancellationToken cancellationToken
    )
    {
        var first = state is MailState.Queued ? RequestedState : (int)state;
        return ListAsync(campaign, query, $"AND m.state BETWEEN {first} AND {(int)state}", cancellationToken);
    }

    /// <summary>
    /// Counts the ticket emails that were requested but are not in the mail queue yet. Their age does not make them
    /// overdue, because a large mailing takes hours. They are overdue only if no mailing has made progress for 15
    /// minutes.
    /// </summary>
    public Task<QueueInfo> ReadQueueAsync(CancellationToken cancellationToken) =>
        tables.CountQueueAsync(
            $"""
            SELECT count(*) AS waiting, 0 AS retrying,
              CASE WHEN (SELECT max(revised_at) FROM tally_letter) < @overdue THEN count(*) ELSE 0 END AS overdue,
              NULL AS failed
            FROM {MailWithCertificateSql} WHERE {RequestedCondition}
            """,
            time.GetUtcNow(),
            cancellationToken
        );

    /// <summary>Returns the statement that copies the state of some emails from the queue to their tickets.</summary>
    internal static string CopyStateSql(string mailIds) =>
        $"""
            UPDATE tally_code_mail AS m SET state = q.state, error = q.last_error,
              sent_times = CASE WHEN q.state = 2 THEN m.times ELSE m.sent_times END
            FROM mail q WHERE q.id = m.mail AND m.state = 1 AND m.mail IN {mailIds};
            """;

    /// <summary>Returns the statements that delete emails, and request the tickets of unfinished ones again.</summary>
    internal static string RecallSql(string mailIds) =>
        $"""
            {CopyStateSql(mailIds)}
            UPDATE tally_code_mail SET state = {RequestedState}, error = NULL WHERE state = 1 AND mail IN {mailIds};
            DELETE FROM mail WHERE id IN {mailIds};
            """;

    private async Task<MailingSize> RequestInBatchesAsync<T>(
        string campaign,
        IEnumerable<List<T>> batches,
        string sql,
        CancellationToken cancellationToken
    )
    {
        List<string> recipients = [];
        foreach (var batch in batches)
        {
            var requested = await tables.WriteAndSignalAsync<string>(
                [TallySignals.Outbox],
                $"""
                {tables.AdvisoryLockSql(AdvisoryLockId)} {IncrementRevisionSql} = @campaign;
                {sql} RETURNING recipient
                """,
                new
                {
                    campaign,
                    now = time.GetUtcNow(),
                    rows = ColumnTypes.ToJson(batch),
                },
                cancellationToken
            );
            recipients.AddRange(requested);
        }

        return Recipients.Measure(recipients);
    }

    private Task<ListPage<TicketMailStatus>> ListAsync(
        string campaign,
        ListQuery query,
        string condition,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync(
            new ListSql(
                $"{HolderStore.Columns}, m.address, m.state, m.error",
                MailWithCertificateSql,
                "m.name_key, m.certificate"
            )
            {
                Where =
                    $"m.campaign = @campaign AND m.state <> {CancelledState} AND {HolderStore.CanBeIssuedSql} "
                    + $"AND {OutboxSql.IsCurrentAddress} {condition}",
                NameSearchSql = "m.name_key",
                TextSearchSql = "m.address",
                Sorts = { ["name"] = "m.name_key", ["state"] = "m.state" },
            },
            query,
            new { campaign },
            (MailRow row) =>
                new TicketMailStatus(
                    row.Certificate,
                    row.ToHolder().Name,
                    row.Address,
                    (MailState)Math.Max((int)MailState.Queued, row.State),
                    row.Error
                ),
            cancellationToken
        );

    private static NewRow ToRow(Holder holder, bool isAwaited, string? attendeeLanguage)
    {
        var recipient = Recipients.GetKey(holder.Recipient);
        var isValid = recipient.Length > 0;
        return new(
            holder.Id,
            recipient,
            ColumnText.Truncate(NameKey.From(holder.Name)),
            Address: isValid ? holder.Recipient : ColumnText.Truncate(holder.Recipient),
            OutboxSql.ToEntry(holder.Recipient),
            State: isValid ? RequestedState : (int)MailState.Failed,
            Error: isValid ? null : TicketMailStatus.InvalidAddressError,
            attendeeLanguage,
            isAwaited
        );
    }

    private sealed record NewRow(
        Guid Certificate,
        string Recipient,
        string NameKey,
        string Address,
        string Entry,
        int State,
        string? Error,
        string? Language,
        bool IsAwaited
    );

    private sealed record MailRow : HolderRow
    {
        public required string Address { get; init; }

        public required int State { get; init; }

        public required string? Error { get; init; }
    }
}
