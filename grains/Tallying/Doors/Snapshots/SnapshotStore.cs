using System.Runtime.CompilerServices;

namespace Actors.Tallying.Doors;

/// <summary>Reads what a snapshot for phones contains, without activating any grain.</summary>
/// <remarks>
/// No transaction spans the reads. Instead, the cursors are taken first. Rows become visible in the order of their
/// positions, so whatever is committed later follows the cursors, and the phone fetches it from there.
/// <para>
/// Each query reads a bounded number of rows. SQLite's driver completes synchronously, so the thread is given back to
/// the pool after each page.
/// </para>
/// </remarks>
public sealed class SnapshotStore(
    Tables tables,
    CertificateStore certificates,
    ShownAnswerStore answers,
    TimeProvider time
)
{
    internal const int RowsPerRead = 1_000;

    private const string LogRangeSql = "campaign = @campaign AND id > @after AND id <= @upTo";

    private const int TicketsPerScanRead = 200;

    /// <summary>Allows for a phone's clock, and lets a supervisor find the ticket of a late visitor.</summary>
    private static readonly TimeSpan s_keptAfterExpiry = TimeSpan.FromDays(1);

    public async Task<SnapshotCursors> GetCursorsAsync(string campaign, CancellationToken cancellationToken)
    {
        var cutoff = DateTimeOffset.FromUnixTimeSeconds((time.GetUtcNow() - s_keptAfterExpiry).ToUnixTimeSeconds());
        var rows = await tables.ListAsync<EndsRow>(
            """
            SELECT (SELECT coalesce(max(id), 0) FROM tally_event WHERE campaign = @campaign) AS log,
              (SELECT coalesce(max(change), 0) FROM tally_certificate WHERE campaign = @campaign) AS feed,
              (SELECT coalesce(min(signed_until), @cutoff) FROM tally_certificate WHERE campaign = @campaign) AS expiry
            """,
            new { campaign, cutoff = ColumnTypes.ToTicks(cutoff) },
            cancellationToken
        );
        var ends = rows[0];
        return new(ends.Log, ends.Feed, ends.Expiry < ColumnTypes.ToTicks(cutoff) ? cutoff : null);
    }

    /// <summary>
    /// Returns whether at most <paramref name="maxChanges"/> certificate changes, and as many log rows, follow the
    /// cursors. Returns false for a cursor beyond the end, which means that a backup was restored.
    /// </summary>
    /// <param name="includesScans">Whether the log rows matter.</param>
    public async Task<bool> AreRecentAsync(
        string campaign,
        SnapshotCursors cursors,
        bool includesScans,
        int maxChanges,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<BacklogRow>(
            $"""
            SELECT ({TallyCounters.SelectLogEndSql}) AS log_end,
              ({TallyCounters.Certificates.SelectSql}) AS feed_end,
              (SELECT count(*) FROM (SELECT id FROM tally_event
                WHERE campaign = @campaign AND id > @Log ORDER BY id LIMIT @limit) AS later) AS log_rows,
              (SELECT count(*) FROM (SELECT change FROM tally_certificate
                WHERE campaign = @campaign AND change > @Feed ORDER BY change LIMIT @limit) AS later) AS changes
            """,
            new
            {
                campaign,
                cursors.Log,
                cursors.Feed,
                limit = maxChanges + 1,
            },
            cancellationToken
        );
        var backlog = rows[0];
        var wasRestored = cursors.Log > backlog.LogEnd || cursors.Feed > backlog.FeedEnd;
        return !wasRestored && backlog.Changes <= maxChanges && (!includesScans || backlog.LogRows <= maxChanges);
    }

    /// <summary>Returns whether a certificate was erased after the cursors were taken.</summary>
    public async Task<bool> HasErasuresSinceAsync(
        string campaign,
        SnapshotCursors cursors,
        CancellationToken cancellationToken
    ) =>
        await tables.FindAsync<bool>(
            """
            SELECT EXISTS (SELECT 1 FROM tally_certificate WHERE campaign = @campaign AND change > @Feed AND erased)
            """,
            new { campaign, cursors.Feed },
            cancellationToken
        );

    /// <summary>Returns whether a ticket that a snapshot may have left out has become usable again.</summary>
    public async Task<bool> HasRevivalsSinceAsync(
        string campaign,
        SnapshotCursors cursors,
        CancellationToken cancellationToken
    ) =>
        cursors.PrunedBefore is { } cutoff
        && await tables.FindAsync<bool>(
            """
            SELECT EXISTS (SELECT 1 FROM tally_certificate
              WHERE campaign = @campaign AND change > @Feed AND first_signed_until < @cutoff AND signed_until >= @cutoff)
            """,
            new
            {
                campaign,
                cursors.Feed,
                cutoff = ColumnTypes.ToTicks(cutoff),
            },
            cancellationToken
        );

    /// <summary>Returns the certificates that remain after pruning, without reading the others.</summary>
    public async Task<IReadOnlyDictionary<Guid, ReaderCertificate>> ReadKeptCertificatesAsync(
        string campaign,
        DateTimeOffset prunedBefore,
        ShownDetails details,
        CancellationToken cancellationToken
    )
    {
        var kept = new Dictionary<Guid, ReaderCertificate>();
        var pages = certificates.ReadSignedAsync(campaign, prunedBefore, RowsPerRead, details, cancellationToken);
        await foreach (var page in pages)
        {
            foreach (var certificate in await answers.AddToAsync(campaign, page, details, cancellationToken))
            {
                kept[certificate.Id] = certificate;
            }

            await Task.Yield();
        }

        return kept;
    }

    /// <summary>
    /// Returns all of a campaign's certificates, in pages. A certificate that changes meanwhile can be returned again,
    /// and the later copy is the newer one.
    /// </summary>
    public async IAsyncEnumerable<ImmutableArray<ReaderCertificate>> ReadCertificatesAsync(
        string campaign,
        ShownDetails details,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var page = new ReaderCertificatePage(Cursor: 0, More: true, []);
        while (page.More)
        {
            page = await certificates.ReadChangesAsync(campaign, page.Cursor, RowsPerRead, details, cancellationToken);
            yield return await answers.AddToAsync(campaign, page.Certificates, details, cancellationToken);
            await Task.Yield();
        }
    }

    /// <summary>Returns the events that affect admission, up to and including a log position.</summary>
    /// <remarks>The column <c>passage</c> is not used, because undos after that position clear it too.</remarks>
    public async Task<SnapshotScans> ReadScansAsync(string campaign, long upTo, CancellationToken cancellationToken)
    {
        var collector = new SnapshotScanCollector();
        var after = 0L;
        while (await FindPageEndAsync(new LogRange(campaign, after, upTo), cancellationToken) is { } pageEnd)
        {
            var range = new LogRange(campaign, after, pageEnd);
            await ReadPageAsync(campaign, LogRangeSql, range.ToParameters(), collector, cancellationToken);
            after = pageEnd;
            await Task.Yield();
        }

        return collector.ToScans();
    }

    /// <summary>Does what <see cref="ReadScansAsync"/> does, but reads only the rows of some certificates.</summary>
    public async Task<SnapshotScans> ReadScansOfAsync(
        string campaign,
        IEnumerable<Guid> ids,
        long upTo,
        CancellationToken cancellationToken
    )
    {
        // The concatenation makes the query find its rows by certificate, not by the primary key.
        var condition = $"""
            certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND campaign || '' = @campaign AND id <= @upTo
            """;
        var collector = new SnapshotScanCollector();
        foreach (var chunk in ids.Chunk(TicketsPerScanRead))
        {
            var parameters = new
            {
                campaign,
                upTo,
                ids = ColumnTypes.ToJson(chunk.Select(wanted => new { wanted })),
            };
            await ReadPageAsync(campaign, condition, parameters, collector, cancellationToken);
            await Task.Yield();
        }

        return collector.ToScans();
    }

    /// <summary>Limits a page by all of its rows, so that a long run of refusals does not make a query slow.</summary>
    private ValueTask<long?> FindPageEndAsync(LogRange range, CancellationToken cancellationToken) =>
        tables.FindAsync<long?>(
            $"""
            SELECT max(id) FROM (SELECT id FROM tally_event WHERE {LogRangeSql} ORDER BY id LIMIT {RowsPerRead}) AS step
            """,
            range.ToParameters(),
            cancellationToken
        );

    private async Task ReadPageAsync(
        string campaign,
        string condition,
        object parameters,
        SnapshotScanCollector collector,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<SnapshotScanRow>(
            $"""
            SELECT {SnapshotScanRow.Columns} FROM tally_event
            WHERE {condition} AND number IS NOT NULL AND (
              (type = {PassageSql.Entry} AND answer = {(int)ScanAnswer.Admitted})
              OR type = {PassageSql.Exit}
              OR (type IN ({PassageSql.Undo}, {PassageSql.Amend}, {(int)TallyEventType.Resolve})
                AND related_event IS NOT NULL))
            """,
            parameters,
            cancellationToken
        );
        foreach (var row in rows)
        {
            collector.Add(campaign, row);
        }
    }

    private sealed record EndsRow(long Log, long Feed, long Expiry);

    private sealed record BacklogRow(long LogEnd, long FeedEnd, long LogRows, long Changes);

    private sealed record LogRange(string Campaign, long After, long UpTo)
    {
        public object ToParameters() =>
            new
            {
                campaign = Campaign,
                after = After,
                upTo = UpTo,
            };
    }
}
