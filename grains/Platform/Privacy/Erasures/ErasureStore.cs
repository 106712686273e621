namespace Actors.Privacy;

/// <summary>Stores the requests to erase records, and their progress. A job in a silo carries them out.</summary>
public sealed class ErasureStore(Tables tables, TimeProvider time)
{
    /// <summary>Published when an erasure is requested.</summary>
    internal const string SignalName = "erasures";

    /// <summary>Published when a record becomes withheld, or stops being so.</summary>
    internal const string WithheldSignalName = "withheld-records";

    /// <summary>The number of consecutive failures from which staff are warned, and the record is withheld.</summary>
    public const int FailuresBeforeWarning = 3;

    internal const string IsRefusedSql = "(completed_at IS NOT NULL AND erased_at IS NULL)";

    private const string Columns =
        $"kind, fingerprint, requested_at, completed_at, attempts, {IsRefusedSql} AS is_refused";
    private const string SelectPendingSql = """
        SELECT kind, fingerprint, record_id, traces, attempts, version, traced_version FROM erasure
        WHERE completed_at IS NULL AND erased_at IS NULL
        """;

    /// <summary>Matches the row only if the request has not been repeated since it was read.</summary>
    private const string IsUnchangedSql =
        "kind = @Kind AND fingerprint = @Fingerprint AND version = @Version AND erased_at IS NULL "
        + "AND completed_at IS NULL";

    private static readonly TimeSpan s_maxRetryDelay = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan s_maxScrubDelay = TimeSpan.FromDays(1);

    private static readonly ListSql s_list = new(Columns, "erasure", "requested_at DESC, kind, fingerprint")
    {
        Where = "part_of IS NULL",
        TextSearchSql = "kind",
    };

    /// <summary>
    /// Requests an erasure, durably. If it is pending, it checks the record again before it completes. If it has
    /// completed, it becomes pending again. It gets a new time only if the record had already been erased.
    /// </summary>
    /// <param name="partOf">
    /// The fingerprint of the erasure that needs this one, or null. That one is listed for both, and waits for this one.
    /// </param>
    public async Task RequestAsync(
        string kind,
        string id,
        CancellationToken cancellationToken,
        string? partOf = null
    ) =>
        await tables.WriteAndSignalAsync(
            [SignalName],
            """
            INSERT INTO erasure (kind, fingerprint, record_id, requested_at, part_of)
            VALUES (@kind, @fingerprint, @id, @now, @partOf)
            ON CONFLICT (kind, fingerprint) DO UPDATE
            SET record_id = excluded.record_id,
              requested_at = CASE WHEN erasure.erased_at IS NULL AND erasure.completed_at IS NULL
                THEN erasure.requested_at ELSE excluded.requested_at END,
              part_of = CASE WHEN erasure.part_of IS NOT NULL THEN excluded.part_of END,
              erased_at = NULL, completed_at = NULL, retry_at = NULL, version = erasure.version + 1
            """,
            new
            {
                kind,
                fingerprint = ErasureFingerprint.Compute(kind, id),
                id,
                partOf,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>Returns the erasure of a record, or null if none was ever requested.</summary>
    public async Task<Erasure?> FindAsync(string kind, string id, CancellationToken cancellationToken) =>
        await tables.FindAsync<Erasure>(
            $"SELECT {Columns} FROM erasure WHERE kind = @kind AND fingerprint = @fingerprint",
            new { kind, fingerprint = ErasureFingerprint.Compute(kind, id) },
            cancellationToken
        );

    /// <summary>Returns those of the IDs whose erasure was ever requested.</summary>
    public async Task<HashSet<string>> ListRequestedAsync(
        string kind,
        IEnumerable<string> ids,
        CancellationToken cancellationToken
    )
    {
        var items = ids.Select(id => new { Wanted = id, Hash = ErasureFingerprint.Compute(kind, id) });
        var found = await tables.ListAsync<string>(
            $"""
            SELECT item.wanted FROM {tables.JsonRowsSql("@items", "wanted text, hash text")} CROSS JOIN erasure
            WHERE kind = @kind AND fingerprint = item.hash
            """,
            new { kind, items = ColumnTypes.ToJson(items) },
            cancellationToken
        );
        return found.ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Lists the erasures that are not part of another, newest first.</summary>
    public Task<ListPage<Erasure>> ListAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync<Erasure>(s_list, query, parameters: null, cancellationToken);

    /// <summary>Counts the erasures that keep failing, or whose remnants could not be removed for a day.</summary>
    public ValueTask<int> CountFailingAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            """
            SELECT count(*) FROM erasure
            WHERE completed_at IS NULL AND (attempts >= @failures OR erased_at < @overdue)
            """,
            new { failures = FailuresBeforeWarning, overdue = time.GetUtcNow() - s_maxScrubDelay },
            cancellationToken
        );

    internal ValueTask<bool> HasPendingAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT EXISTS (SELECT 1 FROM erasure WHERE completed_at IS NULL)",
            parameters: null,
            cancellationToken
        );

    /// <summary>
    /// Lists the erasures to work on. New requests come first, so that they never wait behind a backlog. Those that
    /// have had a turn follow, the one that has waited longest first.
    /// </summary>
    internal ValueTask<ImmutableArray<PendingErasure>> ListDueAsync(int limit, CancellationToken cancellationToken)
    {
        // A retry time beyond the longest delay comes from a wrong clock, and must not hold up the erasure.
        var now = time.GetUtcNow();
        return tables.ListAsync<PendingErasure>(
            $"""
            {SelectPendingSql}
              AND (retry_at IS NULL OR retry_at <= @now OR retry_at > @latest)
            ORDER BY coalesce(retry_at, 0), requested_at DESC LIMIT @limit
            """,
            new
            {
                now,
                latest = now + 2 * s_maxRetryDelay,
                limit,
            },
            cancellationToken
        );
    }

    /// <summary>Lists the erasures whose records are neither gone nor withheld, whenever their retry is due.</summary>
    internal ValueTask<ImmutableArray<PendingErasure>> ListAwaitedAsync(
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PendingErasure>(
            $"{SelectPendingSql} AND attempts < @failures ORDER BY coalesce(retry_at, 0), requested_at LIMIT @limit",
            new { failures = FailuresBeforeWarning, limit },
            cancellationToken
        );

    internal ValueTask<ImmutableArray<(string Kind, string Id)>> ListWithheldAsync(
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"{SelectPendingSql} AND attempts >= @failures AND record_id IS NOT NULL",
            new { failures = FailuresBeforeWarning },
            (PendingErasure erasure) => (erasure.Kind, erasure.RecordId!),
            cancellationToken
        );

    /// <summary>Stores the record's ID and traces, which cannot be found once the record is erased.</summary>
    /// <returns>False if the request was repeated, or if another run has stored the traces first.</returns>
    internal async Task<bool> TrySaveTracesAsync(
        PendingErasure erasure,
        string id,
        RecordTraces traces,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            UPDATE erasure SET record_id = @id, traces = @traces, traced_version = version
            WHERE {IsUnchangedSql} AND (traces IS NULL OR traced_version <> version)
            """,
            new
            {
                erasure.Kind,
                erasure.Fingerprint,
                erasure.Version,
                id,
                traces = ColumnTypes.ToJson(traces),
            },
            cancellationToken
        ) > 0;

    /// <summary>Moves an unfinished erasure to the back of the queue, with a growing delay if it has failed.</summary>
    /// <param name="attempts">The number of consecutive failures. It has not grown if the erasure made progress.</param>
    internal async Task PostponeAsync(PendingErasure erasure, int attempts, CancellationToken cancellationToken)
    {
        var hasFailed = attempts > erasure.Attempts;
        var delaySeconds = hasFailed ? Math.Min(Math.Pow(2, attempts), s_maxRetryDelay.TotalSeconds) : 0;
        await tables.WriteAndSignalAsync(
            GetSignals(Math.Max(attempts, erasure.Attempts)),
            $"""
            UPDATE erasure SET attempts = @attempts, retry_at = @retryAt, record_id = coalesce(record_id, @RecordId)
            WHERE {IsUnchangedSql}
            """,
            new
            {
                erasure.RecordId,
                erasure.Kind,
                erasure.Fingerprint,
                erasure.Version,
                attempts,
                retryAt = time.GetUtcNow().AddSeconds(delaySeconds),
            },
            cancellationToken
        );
    }

    /// <summary>
    /// Records that the record and its copies are gone. The row's own personal values are cleared now rather than at
    /// completion, so that the scrub in between removes their remnants too.
    /// </summary>
    internal async Task MarkErasedAsync(PendingErasure erasure, bool clearId, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            GetSignals(erasure.Attempts),
            $"""
            UPDATE erasure
            SET erased_at = @now, traces = NULL, attempts = 0, retry_at = NULL,
              record_id = {(clearId ? "NULL" : "record_id")}
            WHERE {IsUnchangedSql}
            """,
            new
            {
                erasure.Kind,
                erasure.Fingerprint,
                erasure.Version,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>Ends a request without erasing anything. The row stays, so that no restore repeats it.</summary>
    internal async Task MarkRefusedAsync(PendingErasure erasure, CancellationToken cancellationToken) =>
        await tables.WriteAndSignalAsync(
            GetSignals(erasure.Attempts),
            $"""
            UPDATE erasure SET completed_at = @now, traces = NULL, attempts = 0, retry_at = NULL
            WHERE {IsUnchangedSql}
            """,
            new
            {
                erasure.Kind,
                erasure.Fingerprint,
                erasure.Version,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>Lists the erasures that wait only for the scrub, and not for one of their parts.</summary>
    internal ValueTask<ImmutableArray<ErasureVersion>> ListErasedAsync(
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ErasureVersion>(
            """
            SELECT kind, fingerprint, version FROM erasure
            WHERE completed_at IS NULL AND erased_at IS NOT NULL AND fingerprint NOT IN (
              SELECT part_of FROM erasure WHERE completed_at IS NULL AND erased_at IS NULL AND part_of IS NOT NULL)
            ORDER BY requested_at DESC LIMIT @limit
            """,
            new { limit },
            cancellationToken
        );

    /// <summary>Completes the erasures, except those that were requested again since they were listed.</summary>
    internal async Task CompleteAsync(ImmutableArray<ErasureVersion> erasures, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE erasure SET completed_at = @now
            WHERE completed_at IS NULL AND (kind, fingerprint, version) IN (
              SELECT item.kind, item.fingerprint, item.version
              FROM {tables.JsonRowsSql("@items", "kind text, fingerprint text, version bigint")})
            """,
            new { items = ColumnTypes.ToJson(erasures), now = time.GetUtcNow() },
            cancellationToken
        );

    private static string[] GetSignals(int attempts) => attempts >= FailuresBeforeWarning ? [WithheldSignalName] : [];
}

/// <summary>Identifies an erasure as it was when it was read.</summary>
internal sealed record ErasureVersion(string Kind, string Fingerprint, long Version);
