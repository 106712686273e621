namespace Actors.Printing;

/// <summary>Stores the requested badges. It is both their outbox and the record that an attendee has a badge.</summary>
public sealed class BadgeJobStore(Tables tables, TimeProvider time)
{
    /// <summary>A scan that took longer to arrive comes from an offline door, and its attendee has moved on.</summary>
    internal static readonly TimeSpan MaxScanDelay = TimeSpan.FromMinutes(3);

    private const int BatchSize = 200;
    private const string Columns = "id, campaign, certificate, terminal, format, requested_at";

    private const string ColumnDefinitions =
        "id uuid, campaign text, certificate uuid, terminal text, format text, requested_at bigint";

    /// <summary>Adds pending jobs. A job whose ID exists is ignored.</summary>
    public async Task AddAsync(IEnumerable<BadgeJob> jobs, CancellationToken cancellationToken)
    {
        var rows = jobs.Select(job => new
        {
            job.Id,
            job.Campaign,
            job.Certificate,
            job.Terminal,
            job.Format,
            RequestedAt = ColumnTypes.ToTicks(job.RequestedAt),
        });
        await tables.WriteAsync(
            $"""
            INSERT INTO print_badge ({Columns}, is_pending)
            SELECT item.*, TRUE FROM {tables.JsonRowsSql("@rows", ColumnDefinitions)} WHERE true
            ON CONFLICT (id) DO NOTHING
            """,
            new { rows = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
    }

    public ValueTask<BadgeJob?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync<BadgeJob>($"SELECT {Columns} FROM print_badge WHERE id = @id", new { id }, cancellationToken);

    /// <summary>Returns whether a ticket is valid in this campaign, and has an entry that was not undone.</summary>
    public ValueTask<bool> IsCheckedInAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"""
            SELECT 1 FROM tally_certificate c
            WHERE c.certificate = @certificate AND c.campaign = @campaign AND {TicketStore.CanBeIssuedSql}
              AND EXISTS (SELECT 1 FROM tally_event e
                WHERE e.certificate = c.certificate AND e.passage = {PassageSql.Entry}
                  AND {PassageSql.IsNotUndone("e")})
            """,
            new
            {
                campaign,
                certificate,
                staff = Guid.Empty,
            },
            cancellationToken
        );

    /// <summary>Returns the position of the newest scan, or 0, for each campaign that has a paired reader.</summary>
    internal ValueTask<ImmutableArray<LogCursor>> ListLogEndsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<LogCursor>(
            """
            SELECT campaign, (SELECT coalesce(max(id), 0) FROM tally_event e WHERE e.campaign = p.campaign) AS position
            FROM (SELECT DISTINCT campaign FROM print_badge_pairing) AS p
            """,
            parameters: null,
            cancellationToken
        );

    /// <summary>
    /// Adds a job for each attendee without a badge whom a paired reader has admitted in a part of the scan log. The
    /// same part can be read any number of times.
    /// </summary>
    /// <param name="after">The log position after which to start.</param>
    /// <param name="end">The last log position to read.</param>
    /// <returns>Whether there were such attendees.</returns>
    internal async Task<bool> AddForCheckInsAsync(
        string campaign,
        long after,
        long end,
        CancellationToken cancellationToken
    )
    {
        var hasAdded = false;
        var cursor = after;
        while (await ReadCheckInsAsync(campaign, cursor, end, cancellationToken) is [.., var last] rows)
        {
            var jobs = rows.DistinctBy(row => row.Certificate).Select(row => row.ToJob(campaign));
            await AddAsync(jobs, cancellationToken);
            hasAdded = true;
            cursor = last.Id;
        }

        return hasAdded;
    }

    internal ValueTask<ImmutableArray<string>> ListTerminalsWithPendingAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            "SELECT DISTINCT terminal FROM print_badge WHERE is_pending",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns a terminal's oldest pending jobs, in the order in which they were requested.</summary>
    internal ValueTask<ImmutableArray<BadgeJob>> ListPendingAsync(
        string terminal,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<BadgeJob>(
            $"""
            SELECT {Columns} FROM print_badge WHERE terminal = @terminal AND is_pending
            ORDER BY requested_at, id LIMIT {BatchSize}
            """,
            new { terminal },
            cancellationToken
        );

    /// <summary>Records that a job is in its terminal's queue, or that it was given up.</summary>
    internal async Task MarkHandledAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE print_badge SET is_pending = FALSE WHERE id = @id",
            new { id },
            cancellationToken
        );

    /// <summary>Deletes the jobs of erased, anonymised and deleted tickets.</summary>
    internal async Task DeleteOfErasedTicketsAsync(CancellationToken cancellationToken)
    {
        // Search with a read, because on SQLite a long write makes scans wait.
        var ids = await tables.ListAsync<Guid>(
            """
            SELECT id FROM print_badge b
            WHERE NOT EXISTS (SELECT 1 FROM tally_certificate c WHERE c.certificate = b.certificate AND NOT c.erased)
            """,
            parameters: null,
            cancellationToken
        );
        foreach (var batch in ids.Chunk(BatchSize))
        {
            await tables.WriteAsync(
                $"DELETE FROM print_badge WHERE id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})",
                new { ids = ColumnTypes.ToJson(batch.Select(wanted => new { wanted })) },
                cancellationToken
            );
        }
    }

    /// <remarks>
    /// The condition on <c>related_event</c> omits the passages that were copied to a replacement ticket. A revoked
    /// or blocked ticket gets no badge, even if an offline door has admitted it.
    /// </remarks>
    private ValueTask<ImmutableArray<CheckInRow>> ReadCheckInsAsync(
        string campaign,
        long after,
        long end,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<CheckInRow>(
            $"""
            SELECT e.id, e.certificate, p.terminal, p.format FROM tally_event e CROSS JOIN print_badge_pairing p
            WHERE e.campaign = @campaign AND e.id > @after AND e.id <= @end
              AND e.passage = {PassageSql.Entry} AND e.related_event IS NULL
              AND e.received_at - e.time <= {MaxScanDelay.Ticks}
              AND p.reader = e.reader AND e.time >= p.paired_at AND {BadgePairingStore.IsActiveSql}
              AND EXISTS (SELECT 1 FROM tally_certificate c
                WHERE c.certificate = e.certificate AND {TicketStore.CanBeIssuedSql})
              AND NOT EXISTS (SELECT 1 FROM print_badge b WHERE b.certificate = e.certificate)
              AND NOT EXISTS (SELECT 1 FROM tally_certificate c CROSS JOIN tally_certificate lost CROSS JOIN print_badge b
                WHERE c.certificate = e.certificate AND {TicketSql.PrecedesForHolder("lost", "c")}
                  AND b.certificate = lost.certificate)
            ORDER BY e.id LIMIT {BatchSize}
            """,
            new
            {
                campaign,
                after,
                end,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <param name="Id">The scan's log position.</param>
    private sealed record CheckInRow(long Id, Guid Certificate, string Terminal, string Format)
    {
        public BadgeJob ToJob(string campaign) =>
            new(
                BadgeJob.GetId(Certificate, request: null),
                campaign,
                Certificate,
                Terminal,
                Format,
                LogPositionCounter.GetTimeAt(Id)
            );
    }
}
