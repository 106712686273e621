using Actors.Operations;

namespace Actors.Tallying.Outbox;

/// <summary>
/// Requests, cancels and lists ticket emails, and stores their wording. A certificate has one such row in the outbox,
/// which prevents emailing it twice. <see cref="OutboxStore"/> delivers the rows.
/// </summary>
public sealed class TicketMailStore(Tables tables, TicketStore ticketStore, TimeProvider time)
{
    private const string IsOfCurrentTicketSql = """
        m.certificate IN (SELECT certificate FROM tally_certificate WHERE campaign = @campaign AND signed_until > @now)
        """;

    private const int RowsPerWrite = 1_000;
    private const string InsertTemplateSql =
        "INSERT INTO tally_letter (campaign, subject, body, site, language) "
        + "VALUES (@Campaign, @Subject, @Text, @Site, @Language)";
    private const string NewRowColumns =
        "certificate uuid, recipient text, name_key text, address text, state smallint, error text, "
        + "language text, confirmed_language text, is_awaited boolean";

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
            """
            SELECT campaign, subject, body AS text, site, language, CAST(NULL AS text) AS wording_language
            FROM tally_letter WHERE campaign = @campaign
            """,
            new { campaign },
            cancellationToken
        );

    /// <summary>Returns the campaigns in which an attendee awaits a ticket before staff have worded an email.</summary>
    /// <remarks>The concatenation keeps SQLite from reading a whole mailing in the order of campaigns.</remarks>
    public ValueTask<ImmutableArray<string>> ListWithoutTemplateAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"""
            SELECT DISTINCT m.campaign || '' AS campaign FROM tally_outbox m
            WHERE {OutboxSql.IsRequested} AND {OutboxSql.IsAwaited} AND {OutboxSql.IsTicketMail}
              AND NOT EXISTS (SELECT 1 FROM tally_letter l WHERE l.campaign = m.campaign)
            """,
            parameters: null,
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
        IEnumerable<CertificateInfo> people,
        MailState[] statesToResend,
        CancellationToken cancellationToken
    ) => RequestAsync(campaign, people, statesToResend, new(IsAwaited: false), cancellationToken);

    /// <summary>
    /// Requests emails that a person is waiting for. They overtake mailings and need no template. A ticket that is
    /// waiting in a mailing moves ahead.
    /// </summary>
    /// <param name="attendeeLanguage">
    /// The language of an attendee who asked for the email, or null if staff did. Staff can cancel only their own.
    /// It applies only to this email, because a stranger may have entered the address.
    /// </param>
    public Task<MailingSize> RequestAwaitedAsync(
        string campaign,
        IEnumerable<CertificateInfo> people,
        MailState[] statesToResend,
        string? attendeeLanguage,
        CancellationToken cancellationToken
    ) => RequestAsync(campaign, people, statesToResend, new(IsAwaited: true, attendeeLanguage), cancellationToken);

    /// <summary>Requests the awaited email of tickets that were just issued. It is idempotent.</summary>
    /// <param name="attendeeLanguage">The language of a confirmed sign-up, which later emails follow, or null.</param>
    public async Task RequestForNewTicketsAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        string? attendeeLanguage,
        CancellationToken cancellationToken
    )
    {
        List<CertificateInfo> found = [];
        foreach (var certificate in certificates)
        {
            if (await ticketStore.FindAsync(campaign, certificate, cancellationToken) is { } ticket)
            {
                found.Add(ticket);
            }
        }

        var origin = new RequestOrigin(IsAwaited: true, attendeeLanguage, IsConfirmed: true);
        await RequestAsync(campaign, found, statesToResend: [], origin, cancellationToken);
    }

    private Task<MailingSize> RequestAsync(
        string campaign,
        IEnumerable<CertificateInfo> people,
        MailState[] statesToResend,
        RequestOrigin origin,
        CancellationToken cancellationToken
    )
    {
        var rows = people
            .Where(ticket => ticket.CanBeIssued && ticket.Recipient.Length > 0)
            .Select(ticket => ToRow(ticket, origin));
        return RequestInBatchesAsync(
            campaign,
            Recipients.Batch(rows, row => row.Recipient).Select(batch => Request(campaign, batch, statesToResend)),
            cancellationToken
        );
    }

    /// <summary>Returns the statements that request a batch of ticket emails and return their recipients.</summary>
    private SqlStatement[] Request(string campaign, List<NewRow> batch, MailState[] statesToResend)
    {
        var parameters = new { campaign, rows = ColumnTypes.ToJson(batch) };
        var rowSource = tables.JsonRowsSql("@rows", NewRowColumns);
        var resendStates = string.Join(
            ", ",
            statesToResend.Select(state => (int)state).Append((int)OutboxState.Cancelled)
        );
        var replaced = new SqlStatement(
            $"""
            SELECT prior.mail FROM {rowSource} CROSS JOIN tally_outbox prior
            WHERE prior.certificate = item.certificate AND prior.message IS NULL
              AND (prior.address <> item.address OR prior.state IN ({resendStates}))
            """,
            parameters
        );
        var awaited = new SqlStatement(
            $"""
            SELECT prior.mail FROM {rowSource} CROSS JOIN tally_outbox prior
            WHERE item.is_awaited AND prior.certificate = item.certificate AND prior.message IS NULL
            """,
            parameters
        );
        var insert = new SqlStatement(
            $"""
            INSERT INTO tally_outbox AS m (campaign, {Tables.GetColumnNames(NewRowColumns)})
            SELECT @campaign, {Tables.GetColumnNames(NewRowColumns)} FROM {rowSource}
            WHERE EXISTS (SELECT 1 FROM tally_certificate c WHERE c.certificate = item.certificate AND NOT c.erased)
            ON CONFLICT (certificate) WHERE message IS NULL DO UPDATE SET mail = '', recipient = excluded.recipient,
              name_key = excluded.name_key, address = excluded.address, state = excluded.state,
              error = excluded.error, sent_times = CASE WHEN m.recipient = excluded.recipient THEN m.sent_times END,
              former_times = coalesce(m.sent_times, m.former_times),
              language = excluded.language, is_awaited = excluded.is_awaited,
              confirmed_language = coalesce(excluded.confirmed_language, m.confirmed_language)
            WHERE m.address <> excluded.address OR m.state IN ({resendStates})
              OR (excluded.is_awaited AND NOT m.is_awaited AND {OutboxSql.IsRequested})
            RETURNING recipient
            """,
            parameters
        );
        return [.. OutboxStatements.Recall(replaced), MailStatements.Expedite(awaited), insert];
    }

    /// <summary>Requests new emails for outdated tickets, unless that has happened since they were listed.</summary>
    public async Task<MailingSize> RequestOutdatedAsync(
        string campaign,
        IReadOnlyList<OutdatedTicket> tickets,
        CancellationToken cancellationToken
    )
    {
        var unsent = tickets.Where(ticket => ticket.Mail is null).Select(ticket => ticket.Certificate).ToHashSet();
        var people =
            unsent.Count == 0 ? [] : await ticketStore.ListAsync(campaign, time.GetUtcNow(), cancellationToken);
        var added = await RequestEmailsAsync(
            campaign,
            people.Where(ticket => unsent.Contains(ticket.Id)),
            statesToResend: [],
            cancellationToken
        );
        var batches = Recipients.Batch(tickets.Where(ticket => ticket.Mail is not null), ticket => ticket.Recipient);
        var repeated = await RequestInBatchesAsync(campaign, batches.Select(RequestAgain), cancellationToken);
        return new(added.Tickets + repeated.Tickets, added.Emails + repeated.Emails);
    }

    /// <summary>Cancels the pending emails. Emails that are being sent right now are still sent.</summary>
    /// <returns>The number of tickets whose email was cancelled.</returns>
    public async Task<int> CancelPendingAsync(string campaign, CancellationToken cancellationToken)
    {
        var waiting = await tables.ListAsync<long>(
            $"""
            SELECT m.id FROM tally_outbox m WHERE m.campaign = @campaign AND {OutboxSql.IsTicketMail}
              AND m.state IN ({(int)OutboxState.Requested}, {(int)OutboxState.Queued})
              AND NOT (m.is_awaited AND m.language IS NOT NULL)
            ORDER BY m.state DESC, m.recipient
            """,
            new { campaign },
            cancellationToken
        );
        var count = 0;
        foreach (var batch in waiting.Chunk(RowsPerWrite))
        {
            var rowIds = OutboxStatements.SelectRows(tables, batch);
            var stopped = await tables.WriteAsync<long>(
                [
                    .. BeginWrite(campaign),
                    MailStatements.Cancel(OutboxStatements.SelectMails(rowIds)),
                    OutboxStatements.CancelUnqueued(rowIds),
                ],
                cancellationToken
            );
            count += stopped.Length;
        }

        return count;
    }

    /// <summary>Returns a page of a campaign's ticket emails.</summary>
    /// <param name="onlyWithErrors">
    /// Whether to return only the emails that have an error, including those that will be retried.
    /// </param>
    public Task<ListPage<TicketMailStatus>> ListAsync(
        string campaign,
        ListQuery query,
        bool onlyWithErrors,
        CancellationToken cancellationToken,
        bool skipPastSessions = false
    ) =>
        ListAsync(
            campaign,
            query,
            onlyWithErrors ? "AND m.error IS NOT NULL" : "",
            skipPastSessions,
            cancellationToken
        );

    /// <summary>Returns a page of a campaign's ticket emails that are in one state.</summary>
    public Task<ListPage<TicketMailStatus>> ListInStateAsync(
        string campaign,
        ListQuery query,
        MailState state,
        CancellationToken cancellationToken,
        bool skipPastSessions = false
    )
    {
        var first = state is MailState.Queued ? (int)OutboxState.Requested : (int)state;
        return ListAsync(
            campaign,
            query,
            $"AND m.state BETWEEN {first} AND {(int)state}",
            skipPastSessions,
            cancellationToken
        );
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
            FROM {OutboxSql.WithCertificate} WHERE {OutboxSql.IsDueTicketMail}
            """,
            time.GetUtcNow(),
            cancellationToken
        );

    private SqlStatement[] BeginWrite(string campaign) =>
        [tables.Lock(AdvisoryLock.TallyOutbox), OutboxStatements.MarkRevised(campaign, time.GetUtcNow())];

    /// <summary>Returns the statements that request outdated tickets again and return their recipients.</summary>
    private SqlStatement[] RequestAgain(List<OutdatedTicket> batch)
    {
        var parameters = new { rows = ColumnTypes.ToJson(batch) };
        var rowSource = tables.JsonRowsSql("@rows", "certificate uuid, mail text");
        var update = new SqlStatement(
            $"""
            UPDATE tally_outbox AS m SET state = {(int)OutboxState.Requested}, mail = '', error = NULL,
              is_awaited = FALSE, language = NULL
            FROM {rowSource} WHERE m.certificate = item.certificate AND {OutboxSql.IsTicketMail} AND m.mail = item.mail
            RETURNING recipient
            """,
            parameters
        );
        return [.. OutboxStatements.Recall(new($"SELECT item.mail FROM {rowSource}", parameters)), update];
    }

    private async Task<MailingSize> RequestInBatchesAsync(
        string campaign,
        IEnumerable<SqlStatement[]> batches,
        CancellationToken cancellationToken
    )
    {
        List<string> recipients = [];
        foreach (var batch in batches)
        {
            var requested = await tables.WriteAndSignalAsync<string>(
                [TallySignals.Outbox],
                [.. BeginWrite(campaign), .. batch],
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
        bool skipPastSessions,
        CancellationToken cancellationToken
    ) =>
        tables.PageAsync(
            new ListSql(
                $"{CertificateRow.AliasedColumns}, m.address, m.state, m.error",
                OutboxSql.WithCertificate,
                "m.name_key, m.certificate"
            )
            {
                Where =
                    $"{(skipPastSessions ? IsOfCurrentTicketSql : "m.campaign = @campaign")} "
                    + $"AND {OutboxSql.IsTicketMail} AND m.state <> {(int)OutboxState.Cancelled} "
                    + $"AND {TicketStore.CanBeIssuedSql} AND {OutboxSql.IsCurrentAddress} {condition}",
                NameSearchSql = "m.name_key",
                TextSearchSql = "m.address",
                Sorts = { ["name"] = "m.name_key", ["state"] = "m.state" },
            },
            query,
            new { campaign, now = time.GetUtcNow() },
            (MailRow row) =>
                new TicketMailStatus(
                    row.Certificate,
                    row.ToCertificate().Name,
                    row.Address,
                    (MailState)Math.Max((int)MailState.Queued, row.State),
                    row.Error
                ),
            cancellationToken
        );

    internal static string GetNameKey(CertificateInfo ticket) => ColumnText.Truncate(NameKey.From(ticket.Name));

    private static NewRow ToRow(CertificateInfo ticket, RequestOrigin origin)
    {
        var recipient = Recipients.GetKey(ticket.Recipient);
        var isValid = recipient.Length > 0;
        return new(
            ticket.Id,
            recipient,
            GetNameKey(ticket),
            Address: ticket.Recipient,
            State: isValid ? (int)OutboxState.Requested : (int)OutboxState.Failed,
            Error: isValid ? null : TicketMailStatus.InvalidAddressError,
            origin.Language,
            ConfirmedLanguage: origin.IsConfirmed ? origin.Language : null,
            origin.IsAwaited
        );
    }

    private sealed record RequestOrigin(bool IsAwaited, string? Language = null, bool IsConfirmed = false);

    private sealed record NewRow(
        Guid Certificate,
        string Recipient,
        string NameKey,
        string Address,
        int State,
        string? Error,
        string? Language,
        string? ConfirmedLanguage,
        bool IsAwaited
    );

    private sealed record MailRow : CertificateRow
    {
        public required string Address { get; init; }

        public required int State { get; init; }

        public required string? Error { get; init; }
    }
}
