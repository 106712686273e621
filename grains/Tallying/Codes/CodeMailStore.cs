using System.Collections.Concurrent;
using Actors.Operations;

namespace Actors.Tallying;

/// <summary>
/// The outbox for QR code emails. It has one row per certificate, which prevents emailing an attendee twice.
/// </summary>
/// <remarks>
/// The <c>state</c> column is -1 (cancelled), 0 (requested but not queued yet) or a <see cref="MailState"/>. The
/// <c>entry</c> column is a JSON copy of the certificate's <c>email</c> field, taken when the email was requested.
/// Queries detect a changed address by checking whether the certificate's metadata still contains that JSON.
/// </remarks>
public sealed class CodeMailStore(Tables tables, TimeProvider time)
{
    /// <summary>
    /// The most ticket emails that the mail queue holds. Each contains a PDF, so an outage of the mail server must not
    /// let a whole event's emails pile up there.
    /// </summary>
    public const int MaxQueued = 2_000;

    internal const int AdvisoryLockId = 11;

    private const int CancelledState = -1;
    private const int RequestedState = 0;
    private const int RowsPerWrite = 1_000;
    public const string MailWithCertificateSql =
        "tally_code_mail m JOIN tally_certificate c ON c.certificate = m.certificate";
    private const string InsertTemplateSql =
        "INSERT INTO tally_letter (campaign, subject, body, site, language) "
        + "VALUES (@Campaign, @Subject, @Text, @Site, @Language)";
    private const string IncrementRevisionSql =
        "UPDATE tally_letter SET revision = revision + 1, revised_at = @now WHERE campaign";

    /// <summary>The SQL condition for requested emails that still have to enter the mail queue.</summary>
    public const string RequestedCondition =
        $"m.state = 0 AND {HolderStore.CanBeIssuedSql} AND replace(c.metadata, m.entry, '') <> c.metadata";

    /// <summary>The SQL condition for rows of the mail queue that are neither finished nor being sent.</summary>
    private const string IsWaitingSql = "(tries = 0 OR (state = 1 AND last_error IS NOT NULL))";

    private readonly ConcurrentDictionary<string, (VersionRow? Version, CodeMailCounts Counts)> _countsCache = new();

    public async Task SaveTemplateAsync(CodeMailTemplate template, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {InsertTemplateSql}
            ON CONFLICT (campaign) DO UPDATE SET (subject, body, site, language)
              = (excluded.subject, excluded.body, excluded.site, excluded.language)
            """,
            template,
            cancellationToken
        );

    /// <summary>Saves a template, unless the campaign already has one.</summary>
    public async Task AddTemplateAsync(CodeMailTemplate template, CancellationToken cancellationToken) =>
        await tables.WriteAsync($"{InsertTemplateSql} ON CONFLICT DO NOTHING", template, cancellationToken);

    public ValueTask<CodeMailTemplate?> FindTemplateAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<CodeMailTemplate>(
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
    /// <returns>The number of emails requested.</returns>
    public async Task<int> RequestEmailsAsync(
        string campaign,
        IEnumerable<Holder> people,
        MailState[] statesToResend,
        CancellationToken cancellationToken
    )
    {
        const string Types =
            "certificate uuid, mail text, name_key text, address text, entry text, state smallint, error text";
        var rowSource = tables.JsonRowsSql("@rows", Types);
        var resendStates = string.Join(", ", statesToResend.Select(state => (int)state).Append(CancelledState));
        var count = 0;
        foreach (var batch in people.Where(holder => holder.CanBeIssued && holder.Email.Length > 0).Chunk(RowsPerWrite))
        {
            var requested = await tables.WriteAndSignalAsync<int>(
                [TallySignals.CodeMails],
                $"""
                {tables.AdvisoryLockSql(AdvisoryLockId)} {IncrementRevisionSql} = @campaign;
                DELETE FROM mail WHERE id IN (SELECT m.mail FROM (SELECT certificate, entry FROM {rowSource}) r
                  CROSS JOIN tally_code_mail m WHERE m.certificate = r.certificate
                    AND (m.entry <> r.entry OR (m.state <> 1 AND m.state IN ({resendStates}))));
                INSERT INTO tally_code_mail (campaign, {Tables.GetColumnNames(Types)})
                SELECT @campaign, {Tables.GetColumnNames(Types)} FROM {rowSource}
                WHERE NOT EXISTS (SELECT 1 FROM tally_certificate c WHERE c.certificate = item.certificate AND c.erased)
                ON CONFLICT (certificate) DO UPDATE SET (mail, name_key, address, entry, state, error)
                  = (excluded.mail, excluded.name_key, excluded.address, excluded.entry, excluded.state, excluded.error)
                WHERE tally_code_mail.entry <> excluded.entry OR tally_code_mail.state IN ({resendStates})
                RETURNING 1
                """,
                new
                {
                    campaign,
                    now = time.GetUtcNow(),
                    rows = ColumnTypes.ToJson(batch.Select(ToRow)),
                },
                cancellationToken
            );
            count += requested.Length;
        }

        return count;
    }

    /// <summary>Cancels the pending emails. Emails that are being enqueued or sent right now are still sent.</summary>
    /// <returns>The number of emails cancelled.</returns>
    public async Task<int> CancelPendingAsync(string campaign, CancellationToken cancellationToken)
    {
        var waiting = await tables.ListAsync(
            """
            SELECT certificate FROM tally_code_mail
            WHERE campaign = @campaign AND state IN (0, 1) ORDER BY state DESC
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
                DELETE FROM mail WHERE id IN (SELECT m.mail FROM tally_code_mail m WHERE {batchFilter})
                  AND {IsWaitingSql};
                UPDATE tally_code_mail AS m SET state = {CancelledState}, error = NULL
                WHERE {batchFilter} AND NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail) RETURNING 1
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

    /// <summary>
    /// Returns the next QR code emails that were requested but are not queued yet. Skips an email if the attendee's
    /// address changed after it was requested.
    /// </summary>
    /// <param name="maxUnattempted">
    /// The most QR code emails that may be waiting in the mail queue for their first attempt. For example, if it is 200
    /// and 150 are waiting, at most 50 are returned.
    /// </param>
    public async Task<ImmutableArray<RequestedMail>> ListRequestedAsync(
        int maxUnattempted,
        CancellationToken cancellationToken
    )
    {
        var queued = await tables.FindAsync<long>(
            "SELECT count(*) FROM tally_code_mail WHERE state = 1",
            parameters: null,
            cancellationToken
        );
        var untried = await tables.FindAsync<long>(
            "SELECT count(*) FROM tally_code_mail m JOIN mail q ON q.id = m.mail WHERE m.state = 1 AND q.tries = 0",
            parameters: null,
            cancellationToken
        );
        return await tables.ListAsync(
            $"""
            SELECT {HolderStore.Columns}, m.mail, m.address, l.campaign, l.subject, l.body, l.site, l.language
            FROM {MailWithCertificateSql} JOIN tally_letter l ON l.campaign = m.campaign
            WHERE {RequestedCondition} LIMIT @limit
            """,
            new { limit = Math.Max(0, Math.Min(maxUnattempted - untried, MaxQueued - queued)) },
            (RequestedRow row) =>
                new RequestedMail(
                    row.ToHolder(),
                    row.Mail,
                    row.Address,
                    new(row.Campaign, row.Subject, row.Body, row.Site, row.Language)
                ),
            cancellationToken
        );
    }

    /// <summary>
    /// Removes the waiting emails of tickets that were revoked or blocked from the mail queue.
    /// <see cref="SyncWithQueueAsync"/> then marks them as cancelled.
    /// </summary>
    public async Task RemoveWithdrawnFromQueueAsync(CancellationToken cancellationToken)
    {
        // Read first, because on SQLite any write makes scans wait.
        var withdrawn = await tables.ListAsync(
            $"SELECT m.mail FROM {MailWithCertificateSql} WHERE m.state = 1 AND NOT {HolderStore.CanBeIssuedSql}",
            parameters: null,
            (string mail) => new { mail },
            cancellationToken
        );
        if (!withdrawn.IsEmpty)
        {
            await tables.WriteAsync(
                $"""
                {tables.AdvisoryLockSql(AdvisoryLockId)}
                DELETE FROM mail
                WHERE id IN (SELECT item.mail FROM {tables.JsonRowsSql("@rows", "mail text")}) AND {IsWaitingSql}
                """,
                new { rows = ColumnTypes.ToJson(withdrawn) },
                cancellationToken
            );
        }
    }

    /// <summary>Deletes the emails of attendees who were erased while these emails were being enqueued.</summary>
    public async Task RemoveErasedFromQueueAsync(
        ImmutableArray<RequestedMail> enqueued,
        CancellationToken cancellationToken
    )
    {
        if (enqueued.IsEmpty)
        {
            return;
        }

        var rows = enqueued.Select(mail => new { Certificate = mail.Holder.Id, Mail = mail.QueueId });
        await tables.WriteAsync(
            $"""
            DELETE FROM mail WHERE id IN (
              SELECT item.mail FROM {tables.JsonRowsSql("@rows", "certificate uuid, mail text")}
              WHERE NOT EXISTS (SELECT 1 FROM tally_code_mail m WHERE m.certificate = item.certificate)
                OR EXISTS (SELECT 1 FROM tally_certificate c WHERE c.certificate = item.certificate AND c.erased))
            """,
            new { rows = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
    }

    /// <summary>Deletes an erased certificate's email from this outbox and from the mail queue.</summary>
    internal async Task EraseAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLockId)}
            DELETE FROM mail WHERE id IN (
              SELECT m.mail FROM tally_code_mail m WHERE m.certificate = @certificate AND m.campaign = @campaign);
            DELETE FROM tally_code_mail WHERE certificate = @certificate AND campaign = @campaign
            """,
            new { campaign, certificate },
            cancellationToken
        );

    /// <summary>Marks a requested email as failed because it cannot be enqueued.</summary>
    public async Task MarkFailedAsync(RequestedMail mail, string error, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLockId)} {IncrementRevisionSql} = @Campaign;
            UPDATE tally_code_mail SET state = {(int)MailState.Failed}, error = @error
            WHERE certificate = @Id AND mail = @QueueId AND state = 0
            """,
            new
            {
                mail.Template.Campaign,
                mail.Holder.Id,
                mail.QueueId,
                error,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>
    /// Copies the delivery state of QR code emails from the mail queue to this outbox. Only changed rows are written,
    /// because on SQLite any write makes scans wait. An email that left the queue unsent counts as cancelled.
    /// </summary>
    /// <param name="added">The certificates whose emails were just enqueued.</param>
    public async Task SyncWithQueueAsync(IEnumerable<Guid> added, CancellationToken cancellationToken)
    {
        var changed = await tables.ListAsync<Guid>(
            """
            SELECT m.certificate FROM tally_code_mail m LEFT JOIN mail q ON q.id = m.mail
            WHERE m.state = 1 AND (q.id IS NULL OR q.state <> 1 OR q.last_error <> coalesce(m.error, ''))
            """,
            parameters: null,
            cancellationToken
        );
        var batchFilter =
            $"m.certificate IN (SELECT certificate FROM {tables.JsonRowsSql("@rows", "certificate uuid")})";
        foreach (var batch in changed.Union(added).Chunk(RowsPerWrite))
        {
            await tables.WriteAsync(
                $"""
                {tables.AdvisoryLockSql(
                    AdvisoryLockId
                )} {IncrementRevisionSql} IN (SELECT m.campaign FROM tally_code_mail m WHERE {batchFilter});
                UPDATE tally_code_mail AS m SET state = q.state, error = q.last_error
                FROM mail q WHERE q.id = m.mail AND {batchFilter};
                UPDATE tally_code_mail AS m SET state = {CancelledState}, error = NULL
                WHERE {batchFilter} AND m.state = 1 AND NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = m.mail)
                """,
                new { now = time.GetUtcNow(), rows = ColumnTypes.ToJson(batch.Select(id => new { certificate = id })) },
                cancellationToken
            );
        }
    }

    /// <summary>
    /// Counts attendees by email status. Counting 100,000 attendees takes a second, so the result is cached until a
    /// certificate or an email changes.
    /// </summary>
    public async Task<CodeMailCounts> CountAsync(string campaign, CancellationToken cancellationToken)
    {
        var version = await tables.FindAsync<VersionRow>(
            """
            SELECT (SELECT max(change) FROM tally_certificate WHERE campaign = @campaign) AS change,
              (SELECT revision FROM tally_letter WHERE campaign = @campaign) AS revision
            """,
            new { campaign },
            cancellationToken
        );
        if (_countsCache.TryGetValue(campaign, out var known) && known.Version == version)
        {
            return known.Counts;
        }

        const int NoAddress = -2;

        // Use replace() to test for a substring. It is the only exact test that works in both SQLite and PostgreSQL.
        var counts = await tables.ListAsync<CountRow>(
            $"""
            SELECT CASE WHEN replace(c.metadata, m.entry, '') <> c.metadata THEN m.state
              WHEN replace(c.metadata, @any, '') <> c.metadata AND replace(c.metadata, @empty, '') = c.metadata
              THEN {CancelledState} ELSE {NoAddress} END AS state, count(*) AS count
            FROM tally_certificate c LEFT JOIN tally_code_mail m ON m.certificate = c.certificate
            WHERE c.campaign = @campaign AND {HolderStore.CanBeIssuedSql} GROUP BY 1
            """,
            new
            {
                campaign,
                any = SerializeEmailField("")[..^2],
                empty = SerializeEmailField(""),
            },
            cancellationToken
        );
        var result = new CodeMailCounts(
            WithoutAddress: CountIn(NoAddress),
            Unsent: CountIn(CancelledState),
            Queued: CountIn(RequestedState) + CountIn((int)MailState.Queued),
            Sent: CountIn((int)MailState.Sent),
            Failed: CountIn((int)MailState.Failed)
        );
        _countsCache[campaign] = (version, result);
        return result;

        int CountIn(int state) => counts.FirstOrDefault(count => count.State == state)?.Count ?? 0;
    }

    /// <summary>Returns a page of a campaign's QR code emails.</summary>
    /// <param name="onlyWithErrors">
    /// Whether to return only the emails that have an error, including those that will be retried.
    /// </param>
    public Task<ListPage<CodeMail>> ListAsync(
        string campaign,
        ListQuery query,
        bool onlyWithErrors,
        CancellationToken cancellationToken
    ) => ListAsync(campaign, query, onlyWithErrors ? "AND m.error IS NOT NULL" : "", cancellationToken);

    /// <summary>Returns a page of a campaign's QR code emails that are in one state.</summary>
    public Task<ListPage<CodeMail>> ListInStateAsync(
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

    private Task<ListPage<CodeMail>> ListAsync(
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
                    $"m.campaign = @campaign AND m.state <> {CancelledState} AND {HolderStore.CanBeIssuedSql} {condition}",
                NameSearchSql = "m.name_key",
                TextSearchSql = "m.address",
                Sorts = { ["name"] = "m.name_key", ["state"] = "m.state" },
            },
            query,
            new { campaign },
            (MailRow row) =>
                new CodeMail(
                    row.Certificate,
                    row.ToHolder().Name,
                    row.Address,
                    (MailState)Math.Max((int)MailState.Queued, row.State),
                    row.Error
                ),
            cancellationToken
        );

    private static string SerializeEmailField(string email) =>
        ColumnTypes.ToJson(new TextPair(Attendee.EmailField, email));

    private static object ToRow(Holder holder)
    {
        var address = MailAddresses.IsValid(holder.Email) ? MailAddresses.Parse(holder.Email).Address : null;
        return new
        {
            Certificate = holder.Id,
            Mail = $"code-{Guid.NewGuid():N}>{address?.ToLowerInvariant()}",
            NameKey = ColumnText.Truncate(NameKey.From(holder.Name)),
            Address = address is null ? ColumnText.Truncate(holder.Email) : holder.Email,
            Entry = SerializeEmailField(holder.Email),
            State = address is null ? (int)MailState.Failed : RequestedState,
            Error = address is null ? CodeMail.InvalidAddressError : null,
        };
    }

    private sealed record VersionRow(long? Change, long? Revision);

    private sealed record CountRow(int State, int Count);

    private sealed record RequestedRow : HolderRow
    {
        public required string Mail { get; init; }

        public required string Address { get; init; }

        public required string Campaign { get; init; }

        public required string Subject { get; init; }

        public required string Body { get; init; }

        public required string Site { get; init; }

        public required string? Language { get; init; }
    }

    private sealed record MailRow : HolderRow
    {
        public required string Address { get; init; }

        public required int State { get; init; }

        public required string? Error { get; init; }
    }
}
