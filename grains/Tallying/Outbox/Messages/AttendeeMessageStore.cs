namespace Actors.Tallying.Outbox;

/// <summary>Stores the messages that staff write to attendees, with their recipients.</summary>
public sealed class AttendeeMessageStore(Tables tables, TimeProvider time)
{
    private const string Columns = "id, subject, body, audience, created_at, state, notice";

    /// <summary>Reminders and cancelled tickets are left out, because they would bury the others.</summary>
    private static readonly string s_isListedSql =
        $"campaign = @campaign AND state <> {(int)MessageState.Preparing} "
        + $"AND (notice IS NULL OR notice IN ({(int)ScheduleNoticeKind.Moved}, {(int)ScheduleNoticeKind.CalledOff}))";

    private string LockSql => tables.AdvisoryLockSql(AdvisoryLock.TallyOutbox);

    /// <summary>Returns the parties that wait for a place or have an offer, except for past sessions.</summary>
    /// <param name="session">The session to filter by, or null for all.</param>
    /// <param name="type">The ticket type to filter by, or null for all.</param>
    public async Task<IReadOnlyList<Addressee>> ListWaitingAsync(
        string campaign,
        Guid? session,
        string? type,
        CancellationToken cancellationToken
    ) =>
        await tables.ListAsync(
            $"""
            SELECT s.id, s.email AS address, s.language FROM tally_sign_up s
            WHERE s.campaign = @campaign AND s.state IN ({(int)SignUpState.Waiting}, {(int)SignUpState.Offered})
              AND NOT EXISTS (SELECT 1 FROM tally_session e WHERE e.id = s.session_id AND e.ends_at <= @now)
              {(session is null ? "" : "AND s.session_id = @session")}
              {(string.IsNullOrEmpty(type) ? "" : "AND s.ticket_type = @type")}
            """,
            new
            {
                campaign,
                session,
                type,
                now = time.GetUtcNow(),
            },
            (AddresseeRow row) => new Addressee(row.Id, row.Address, IsWaiting: true, row.Language),
            cancellationToken
        );

    /// <summary>
    /// Stores a message, and releases it once all its recipients are stored. A repeated call finishes an interrupted
    /// one, and adds no recipient to a released message.
    /// </summary>
    /// <returns>False if another message has this ID.</returns>
    public async Task<bool> AddAsync(
        Guid id,
        AttendeeMailTemplate template,
        MessageAudience audience,
        IEnumerable<Addressee> addressees,
        CancellationToken cancellationToken
    )
    {
        var request = ColumnTypes.ToJson(
            new
            {
                id,
                template = template with
                {
                    Site = "",
                },
                audience,
            }
        );
        var fingerprint = TextHash.ToHex(request);
        var search = string.IsNullOrWhiteSpace(audience.Search) ? null : "…";
        var stored = await tables.WriteAsync<string>(
            $"""
            INSERT INTO tally_message
              (id, campaign, subject, body, site, language, audience, is_for_blocked, is_for_inside,
               fingerprint, state, created_at)
            VALUES (@id, @Campaign, @Subject, @Text, @Site, @Language, @audience, @isForBlocked, @isForInside,
              @fingerprint, {(int)MessageState.Preparing}, @now)
            ON CONFLICT DO NOTHING;
            SELECT fingerprint FROM tally_message WHERE id = @id
            """,
            new
            {
                id,
                template.Campaign,
                template.Subject,
                template.Text,
                template.Site,
                template.Language,
                audience = ColumnTypes.ToJson(audience with { Search = search }),
                isForBlocked = audience.Status == AttendeeStatuses.Blocked,
                isForInside = audience.Status == AttendeeStatuses.Inside,
                fingerprint,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );
        if (stored[0] != fingerprint)
        {
            return false;
        }

        await SendAsync(id, addressees, cancellationToken);
        return true;
    }

    /// <summary>Holds a message's emails. <see cref="OutboxStore"/> then takes back the queued ones.</summary>
    public async Task StopAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"{LockSql} UPDATE tally_message SET state = {(int)MessageState.Stopped} WHERE id = @id",
            new { id },
            cancellationToken
        );

    public Task ResumeAsync(Guid id, CancellationToken cancellationToken) =>
        ReleaseAsync(id, MessageState.Stopped, cancellationToken);

    public async Task<AttendeeMessage?> FindAsync(string campaign, Guid id, CancellationToken cancellationToken)
    {
        var row = await tables.FindAsync<MessageRow>(
            $"SELECT {Columns} FROM tally_message WHERE id = @id AND {s_isListedSql}",
            new { campaign, id },
            cancellationToken
        );
        return row is null ? null : await AddCountsAsync(row, cancellationToken);
    }

    /// <summary>Returns a page of a campaign's messages, newest first.</summary>
    public async Task<ListPage<AttendeeMessage>> ListAsync(
        string campaign,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql(Columns, "tally_message", "created_at DESC, id") { Where = s_isListedSql };
        var page = await tables.PageAsync<MessageRow>(list, query, new { campaign }, cancellationToken);
        List<AttendeeMessage> messages = [];
        foreach (var row in page.Items)
        {
            messages.Add(await AddCountsAsync(row, cancellationToken));
        }

        return new([.. messages], page.Total);
    }

    public Task<ListPage<MessageFailure>> ListFailuresAsync(
        Guid id,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var failures = $"""
            (SELECT DISTINCT recipient, error FROM tally_outbox
             WHERE message = @id AND state = {(int)OutboxState.Failed}) AS failures
            """;
        var list = new ListSql("recipient AS email, error", failures, "recipient");
        return tables.PageAsync<MessageFailure>(list, query, new { id }, cancellationToken);
    }

    /// <summary>Returns the condition that the holder of a certificate <c>c</c> may get a message.</summary>
    internal static string MayBeWrittenToSql(string isForBlocked, string isForInside) =>
        $"(NOT c.erased AND (({isForInside} AND NOT c.deleted) OR (NOT c.revoked AND c.blocked = {isForBlocked})))";

    /// <summary>
    /// Adds the recipients of a stored message, and releases it. A released notice still takes the addresses that it
    /// does not have, for the tickets that were issued while their session changed.
    /// </summary>
    internal async Task SendAsync(Guid id, IEnumerable<Addressee> addressees, CancellationToken cancellationToken)
    {
        const string Types =
            "certificate uuid, recipient text, address text, is_sign_up boolean, language text, "
            + "notice_session_id uuid, is_expected boolean";
        var written = $"{(int)OutboxState.Queued}, {(int)OutboxState.Sent}, {(int)OutboxState.Failed}";
        var rows = addressees
            .Where(to => to.Recipient.Length > 0)
            .Select(to => new
            {
                Certificate = to.Id,
                to.Recipient,
                to.Address,
                IsSignUp = to.IsWaiting,
                to.Language,
                NoticeSessionId = to.SessionId,
                IsExpected = to.Scope is not null,
            })
            .ToList();

        // A message to a single address is an answer to one person, so it overtakes mailings.
        var isAwaited = rows.TrueForAll(to => to.Recipient == rows[0].Recipient);
        foreach (var batch in Recipients.Batch(rows, row => row.Recipient))
        {
            await tables.WriteAsync(
                $"""
                {LockSql}
                INSERT INTO tally_outbox (campaign, message, state, is_awaited, {Tables.GetColumnNames(Types)})
                SELECT l.campaign, l.id, {(int)OutboxState.Requested}, @isAwaited, item.*
                FROM tally_message l CROSS JOIN {tables.JsonRowsSql("@rows", Types)}
                WHERE l.id = @id AND (l.state = {(int)MessageState.Preparing} OR (l.notice IS NOT NULL AND NOT EXISTS (
                    SELECT 1 FROM tally_outbox m
                    WHERE m.message = l.id AND m.state IN ({written}) AND m.recipient = item.recipient)))
                  AND (EXISTS (SELECT 1 FROM tally_sign_up s WHERE s.id = item.certificate) OR EXISTS (
                    SELECT 1 FROM tally_certificate c WHERE c.certificate = item.certificate AND NOT c.erased))
                ON CONFLICT DO NOTHING
                """,
                new
                {
                    id,
                    isAwaited,
                    rows = ColumnTypes.ToJson(batch),
                },
                cancellationToken
            );
        }

        await ReleaseAsync(id, MessageState.Preparing, cancellationToken);
    }

    private async Task ReleaseAsync(Guid id, MessageState expected, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            [TallySignals.Outbox],
            $"""
            {LockSql}
            UPDATE tally_message SET state = {(int)MessageState.Released} WHERE id = @id AND state = {(int)expected}
            """,
            new { id },
            cancellationToken
        );

    private async Task<AttendeeMessage> AddCountsAsync(MessageRow row, CancellationToken cancellationToken)
    {
        var counts = await tables.ListAsync<MessageCounts>(
            $"""
            SELECT count(*) FILTER (WHERE state = {(int)OutboxState.Sent}) AS sent,
              count(*) FILTER (WHERE state IN ({(int)OutboxState.Requested}, {(int)OutboxState.Queued})) AS waiting,
              count(*) FILTER (WHERE state = {(int)OutboxState.Failed}) AS failed,
              count(*) FILTER (WHERE state = {(int)OutboxState.Cancelled}) AS skipped
            FROM (SELECT max(state) AS state FROM tally_outbox WHERE message = @Id GROUP BY recipient) AS emails
            """,
            new { row.Id },
            cancellationToken
        );
        var audience = ColumnTypes.FromJson<MessageAudience>(row.Audience);
        return new(row.Id, row.Subject, row.Body, audience, row.CreatedAt, row.State is MessageState.Stopped, counts[0])
        {
            Notice = row.Notice,
        };
    }

    private sealed record MessageRow(
        Guid Id,
        string Subject,
        string Body,
        string Audience,
        DateTimeOffset CreatedAt,
        MessageState State,
        ScheduleNoticeKind? Notice
    );
}
