using System.Runtime.CompilerServices;
using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>
/// Stores dossiers with their alerts and permits. Only <see cref="DossierPersistence"/> writes them. Lists and
/// reports read them directly.
/// </summary>
/// <remarks>Concurrent writes share a transaction and its statements, and so do concurrent deletions.</remarks>
public sealed class DossierStore(Tables tables, Totals totals) : IDisposable
{
    private const int KeyPageSize = 5_000;

    /// <summary>A SQL condition for a dossier from another source. Two ranges let it use the index.</summary>
    private const string HasOtherOriginSql = "(origin < @origin OR origin > @origin)";
    private const string FaultyDossierColumns = "key, group_id, group_label, saved_at, faults";

    private readonly DossierFacts _facts = new(totals);
    private readonly Batcher<DossierWrite, bool> _writes = new(
        batch => RunWritesAsync(tables, totals, batch),
        BulkWriteSize.MaxConcurrentCalls
    );
    private readonly Batcher<DossierDeletion, bool> _deletions = new(
        batch => RunDeletionsAsync(tables, totals, batch),
        BulkWriteSize.MaxConcurrentCalls
    );

    /// <summary>Flushes the pending batches.</summary>
    public void Dispose()
    {
        _writes.Dispose();
        _deletions.Dispose();
    }

    internal async ValueTask<StoredDossier?> ReadAsync(string key, CancellationToken cancellationToken) =>
        (await ReadPartsAsync([key], cancellationToken))[0].Decode();

    /// <summary>Returns the rows of each dossier, in the order of the keys.</summary>
    internal async Task<DossierParts[]> ReadPartsAsync(List<string> keys, CancellationToken cancellationToken)
    {
        // Use a single query to get a consistent snapshot.
        var isWanted = $"key IN {tables.JsonValuesSql("@keys")}";
        var rows = await tables.ListAsync<DossierParts.Row>(
            $"""
            SELECT key, 0 AS part, 0 AS code, record, version, saved_at, next_look, transfers, replaced_sheets
            FROM permit_case WHERE {isWanted}
            UNION ALL SELECT key, 1, code, record, 0, 0, NULL, 0, 0 FROM permit_alert WHERE {isWanted}
            UNION ALL SELECT key, 2, 0, record, 0, 0, NULL, 0, 0 FROM permit WHERE {isWanted}
            """,
            new { keys = ColumnTypes.ToJson(keys) },
            cancellationToken
        );
        var byKey = rows.ToLookup(row => row.Key, StringComparer.Ordinal);
        return [.. keys.Select(key => new DossierParts(byKey[key]))];
    }

    /// <summary>Writes a dossier and replaces its alerts and its permit, in one transaction.</summary>
    /// <param name="changed">The dossier. Its version must be the stored version plus one, or 1 if it is new.</param>
    /// <param name="events">The webhook events to add to the outbox in the same transaction.</param>
    /// <param name="isTransfer">Whether the holder is new, so that no earlier reminder counts, even if sent.</param>
    /// <param name="history">The entries to add to the permit's history in the same transaction.</param>
    /// <returns>False on a version conflict. In that case nothing is written.</returns>
    internal async ValueTask<bool> WriteAsync(
        StoredDossier changed,
        CancellationToken cancellationToken,
        WebhookEvent[]? events = null,
        bool isTransfer = false,
        IEnumerable<HistoryEntry>? history = null
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        return await _writes.AddAsync(CreateWrite(changed, events ?? [], isTransfer, [.. history ?? []]));
    }

    internal DossierWrite CreateWrite(
        StoredDossier changed,
        WebhookEvent[] events,
        bool isTransfer,
        IReadOnlyList<HistoryEntry> history
    ) =>
        new(changed)
        {
            Facts = _facts.List(changed),
            History = history,
            Events = events,
            IsTransfer = isTransfer,
        };

    /// <summary>Writes dossiers in one transaction, and returns whether each has passed the version check.</summary>
    internal async Task<bool[]> WriteManyAsync(List<DossierWrite> batch) =>
        batch.Count == 0 ? [] : await RunWritesAsync(tables, totals, batch);

    /// <summary>Deletes mistakes in one transaction, and returns whether each has passed the version check.</summary>
    internal async Task<bool[]> DeleteManyAsync(List<DossierDeletion> batch) =>
        batch.Count == 0 ? [] : await RunDeletionsAsync(tables, totals, batch);

    /// <summary>
    /// Deletes a dossier, its alerts and its permit. Returns false if the stored version is not
    /// <paramref name="version"/>.
    /// </summary>
    /// <param name="removal">Null for a mistake. An expired dossier leaves a hash of its key.</param>
    /// <param name="events">The webhook events to add to the outbox in the same transaction.</param>
    internal async ValueTask<bool> DeleteAsync(
        string key,
        long version,
        CancellationToken cancellationToken,
        DossierRemoval? removal = null,
        WebhookEvent[]? events = null
    )
    {
        cancellationToken.ThrowIfCancellationRequested();
        var deletion = new DossierDeletion(key, version, events ?? []);
        if (removal is not { Kind: not DossierRemovalKind.Deleted })
        {
            return await _deletions.AddAsync(deletion);
        }

        // Each of these changes the totals with its own statements, so a batch could not lock the totals in order.
        var transaction = new DossierTransaction(tables, totals);
        var remains = await ListRemainsAsync(key, removal, transaction.SelectKeys([key]), cancellationToken);
        var results = await RunAsync(tables, [deletion], only => only.Key, only => transaction.Delete(only, remains));
        return results[0];
    }

    /// <summary>Returns the key of the permit into which a separately issued renewal was merged, or null.</summary>
    public async ValueTask<string?> FindMergedKeyAsync(string formerKey, CancellationToken cancellationToken) =>
        ManualPermits.IsKey(formerKey)
            ? await tables.FindAsync<string>(
                "SELECT key FROM permit_merged WHERE former_key = @formerKey",
                new { formerKey },
                cancellationToken
            )
            : null;

    /// <summary>Returns those of the keys that belong to a renewal which was merged into another permit.</summary>
    internal ValueTask<ImmutableArray<string>> ListMergedKeysAsync(
        IEnumerable<string> keys,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            $"SELECT former_key FROM permit_merged WHERE former_key IN {tables.JsonValuesSql("@keys")}",
            new { keys = ColumnTypes.ToJson(keys) },
            cancellationToken
        );

    /// <summary>Returns when retention last deleted each dossier. Those that it never deleted are left out.</summary>
    internal async Task<Dictionary<string, DateTimeOffset>> FindExpiryTimesAsync(
        IEnumerable<string> keys,
        CancellationToken cancellationToken
    )
    {
        var times = new Dictionary<string, DateTimeOffset>(StringComparer.Ordinal);
        foreach (var chunk in keys.Chunk(KeyPageSize))
        {
            var found = await tables.ListAsync<ExpiryRow>(
                $"""
                SELECT item.key, expired_at FROM {tables.JsonRowsSql("@items", "key text, hash text")}
                CROSS JOIN permit_expired WHERE fingerprint = item.hash
                """,
                new { items = ColumnTypes.ToJson(chunk.Select(key => new { key, hash = GetFingerprint(key) })) },
                cancellationToken
            );
            foreach (var row in found)
            {
                times[row.Key] = row.ExpiredAt;
            }
        }

        return times;
    }

    /// <summary>Returns the keys of the dossiers that were once deleted at the end of their retention period.</summary>
    internal async Task<HashSet<string>> FindExpiredKeysAsync(
        IEnumerable<string> keys,
        CancellationToken cancellationToken
    ) => (await FindExpiryTimesAsync(keys, cancellationToken)).Keys.ToHashSet(StringComparer.Ordinal);

    /// <summary>Returns the dossiers whose retention period has ended, in pages that can be empty.</summary>
    internal async IAsyncEnumerable<ImmutableArray<DossierVersion>> ReadExpiredPagesAsync(
        DossierCutoffs cutoffs,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        // Each query covers one page of keys, so that it ends soon even if it finds nothing. States from 3 are
        // decisions. A permit without a last day ends only when it is withdrawn.
        await foreach (var keys in ReadKeyPagesAsync(cancellationToken))
        {
            yield return await tables.ListAsync<DossierVersion>(
                $"""
                SELECT c.key, c.version FROM permit_case c
                WHERE c.key >= @first AND c.key <= @last AND c.saved_at < @Saved AND CASE
                  WHEN c.state < {(int)DossierState.Closed} THEN c.saved_at < @Open
                  WHEN c.ends = @noEnd
                    OR (c.ends IS NULL AND EXISTS (SELECT 1 FROM permit p WHERE p.key = c.key AND p.ends IS NULL))
                    THEN c.withdrawn AND c.saved_at < @Decided
                  ELSE coalesce(c.processed_at, c.saved_at) < @Decided
                    AND (c.state <> {(int)DossierState.Closed} OR coalesce(c.ends, 0) < @ended) END
                ORDER BY c.key
                """,
                new
                {
                    first = keys[0],
                    last = keys[^1],
                    cutoffs.Saved,
                    cutoffs.Open,
                    cutoffs.Decided,
                    noEnd = PermitTerm.NoEnd.DayNumber,
                    ended = DateOnly.FromDateTime(cutoffs.Decided.UtcDateTime).DayNumber,
                },
                cancellationToken
            );
        }
    }

    /// <summary>Reads the dossiers that may pass a filter, by key. One that cannot be decoded is skipped.</summary>
    /// <remarks>
    /// A baseline can pair its first name with a last name that precedes it in the record, where the filter would miss
    /// a word that spans both. The few dossiers whose baseline has values are therefore always read.
    /// </remarks>
    internal IAsyncEnumerable<Document> SearchAsync(TextFilter filter, CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<RecordRow>(last =>
                tables.ListAsync<RecordRow>(
                    $"""
                    SELECT key, record FROM permit_case
                    WHERE key > @after AND ({TextFilter.ToSql(tables, "@filter", "record")}
                      {(tables.IsPostgres ? "" : "OR instr(record, @baseline)")})
                    ORDER BY key LIMIT 1000
                    """,
                    new
                    {
                        after = last?.Key ?? "",
                        filter = filter.Parameter,
                        baseline = "differing\":[{"u8.ToArray(),
                    },
                    cancellationToken
                )
            )
            .SelectMany(page => page.Select(row => DossierCodec.DecodeOrNull<Document>(row.Record)))
            .OfType<Document>();

    /// <summary>Counts the dossiers that were imported from any source but this one.</summary>
    internal ValueTask<long> CountWithOtherOriginAsync(string origin, CancellationToken cancellationToken) =>
        tables.FindAsync<long>(
            $"SELECT count(*) FROM permit_case WHERE {HasOtherOriginSql}",
            new { origin },
            cancellationToken
        );

    /// <summary>Returns a page of the dossiers that were imported from any source but this one, by key.</summary>
    internal ValueTask<ImmutableArray<DossierVersion>> ListWithOtherOriginAsync(
        string origin,
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<DossierVersion>(
            $"""
            SELECT key, version FROM permit_case WHERE {HasOtherOriginSql} AND key > @after ORDER BY key LIMIT @limit
            """,
            new
            {
                origin,
                after = after ?? "",
                limit,
            },
            cancellationToken
        );

    /// <summary>Returns the keys of a source's dossiers that were submitted before a time.</summary>
    internal ValueTask<ImmutableArray<string>> ListKeysSubmittedBeforeAsync(
        string origin,
        DateTimeOffset before,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            "SELECT key FROM permit_case WHERE origin = @origin AND initiated_at < @before",
            new { origin, before },
            cancellationToken
        );

    /// <summary>Returns those of the keys for which no dossier exists.</summary>
    internal async Task<HashSet<string>> FindMissingKeysAsync(
        IEnumerable<string> keys,
        CancellationToken cancellationToken
    )
    {
        var missing = new HashSet<string>(StringComparer.Ordinal);
        foreach (var chunk in keys.Chunk(KeyPageSize))
        {
            var existing = await tables.ListAsync<string>(
                $"SELECT key FROM permit_case WHERE key IN {tables.JsonValuesSql("@keys")}",
                new { keys = JsonSerializer.Serialize(chunk) },
                cancellationToken
            );
            missing.UnionWith(chunk.Except(existing));
        }

        return missing;
    }

    /// <summary>Returns when the first dossier is due for evaluation, or null if none will be.</summary>
    internal ValueTask<DateTimeOffset?> FindEarliestDueTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT min(next_look) FROM permit_case WHERE next_look IS NOT NULL",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns the keys of the dossiers that are due for evaluation, earliest first.</summary>
    internal ValueTask<ImmutableArray<string>> ListKeysDueForEvaluationAsync(
        DateTimeOffset now,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            "SELECT key FROM permit_case WHERE next_look <= @now ORDER BY next_look, key LIMIT @limit",
            new { now, limit },
            cancellationToken
        );

    /// <summary>
    /// Returns the key of the dossier that has this Kinto record ID, or null. If several match, returns the lowest key.
    /// </summary>
    internal ValueTask<string?> FindKeyBySourceIdAsync(string sourceId, CancellationToken cancellationToken) =>
        tables.FindAsync<string>(
            "SELECT key FROM permit_case WHERE source_id = @sourceId ORDER BY key LIMIT 1",
            new { sourceId = ColumnText.Truncate(sourceId) },
            cancellationToken
        );

    internal ValueTask<ImmutableArray<string>> ListKeysAsync(
        string? after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            "SELECT key FROM permit_case WHERE key > @after ORDER BY key LIMIT @limit",
            new { after = after ?? "", limit },
            cancellationToken
        );

    /// <summary>Returns all dossier keys in ascending order, page by page.</summary>
    internal IAsyncEnumerable<ImmutableArray<string>> ReadKeyPagesAsync(CancellationToken cancellationToken) =>
        KeysetPaging.ReadAsync<string>(last => ListKeysAsync(last, KeyPageSize, cancellationToken));

    internal ValueTask<DateTimeOffset?> GetEarliestDecisionTimeAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT min(processed_at) FROM permit_case WHERE processed_at IS NOT NULL",
            parameters: null,
            cancellationToken
        );

    /// <summary>Searches the dossiers that have missing or invalid data, by dossier key or department.</summary>
    public Task<ListPage<FaultyDossier>> SearchFaultyAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            new(FaultyDossierColumns, "permit_case", "key")
            {
                Where = "faults IS NOT NULL",
                TextSearchSql = "key || ' ' || group_id || ' ' || group_label",
                Sorts =
                {
                    ["id"] = "key",
                    ["group"] = "group_id",
                    ["savedAt"] = "saved_at",
                },
            },
            query,
            parameters: null,
            (FaultyDossierRow row) => row.ToDossier(),
            cancellationToken
        );

    /// <summary>
    /// Returns the number of dossiers for each department and state, ordered by department and then state. Manual
    /// permits are not applications, so they are left out.
    /// </summary>
    public ValueTask<ImmutableArray<DossierCount>> CountByGroupAndStateAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            """
            SELECT c.group_id, c.state, c.cases,
              (SELECT l.group_label FROM permit_case l WHERE l.group_id = c.group_id LIMIT 1) AS group_label
            FROM (
              SELECT group_id, state, count(*) AS cases FROM permit_case
              WHERE group_id NOT IN ('', @manual) OR substr(key, 1, 7) NOT IN (@KeyPrefix, @SampleKeyPrefix)
              GROUP BY group_id, state) AS c
            ORDER BY c.group_id, c.state
            """,
            new
            {
                ManualPermits.KeyPrefix,
                ManualPermits.SampleKeyPrefix,
                manual = ManualPermits.Group.Id,
            },
            (CountRow row) => new DossierCount(new DossierGroup(row.GroupId, row.GroupLabel), row.State, row.Cases),
            cancellationToken
        );

    private static string GetFingerprint(string key) => ErasureFingerprint.Compute(DossierErasureKinds.Dossier, key);

    private static Task<bool[]> RunWritesAsync(Tables target, Totals sums, List<DossierWrite> batch) =>
        RunAsync(target.ForBatches, batch, write => write.Key, new DossierTransaction(target, sums).Write);

    private static Task<bool[]> RunDeletionsAsync(Tables target, Totals sums, List<DossierDeletion> batch) =>
        RunAsync(
            target.ForBatches,
            batch,
            deletion => deletion.Key,
            distinct => new DossierTransaction(target, sums).Delete(distinct)
        );

    /// <summary>Runs a batch in one transaction, and returns whether each item has passed the version check.</summary>
    /// <remarks>A second item for one dossier comes from a duplicate activation, and is a conflict.</remarks>
    private static async Task<bool[]> RunAsync<TItem>(
        Tables target,
        List<TItem> batch,
        Func<TItem, string> getKey,
        Func<IEnumerable<TItem>, List<SqlStatement>> getStatements
    )
    {
        var keys = await target.WriteAndSignalAsync<string>(
            [PermitScheduler.SignalName, WebhookOutbox.SignalName],
            getStatements(batch.DistinctBy(getKey, StringComparer.Ordinal)),
            CancellationToken.None
        );
        var unclaimed = keys.ToHashSet(StringComparer.Ordinal);
        return [.. batch.Select(item => unclaimed.Remove(getKey(item)))];
    }

    /// <summary>Returns the statements that leave a dossier in the totals for good, and mark an expired one.</summary>
    private async Task<SqlStatement[]> ListRemainsAsync(
        string key,
        DossierRemoval removal,
        SqlStatement onlyIf,
        CancellationToken cancellationToken
    )
    {
        var source = FigureRules.SourcePrefix + key;
        if (await ReadAsync(key, cancellationToken) is not { } old)
        {
            return [totals.Set(source, [], onlyIf)];
        }

        // The stored day counts, because the time zone may have changed since the decision.
        var day = await tables.FindAsync<int?>(
            $"""
            SELECT day FROM fact WHERE source = @source AND measure IN (
              '{PermitMeasures.Accepted}', '{PermitMeasures.Refused}',
              '{PermitMeasures.Dismissed}', '{PermitMeasures.Issued}')
            """,
            new { source },
            cancellationToken
        );
        var counts = _facts.Remove(old, removal, day is { } number ? DateOnly.FromDayNumber(number) : null, onlyIf);
        var tombstone = new SqlStatement(
            """
            INSERT INTO permit_expired (fingerprint, expired_at) SELECT @fingerprint, @At WHERE EXISTS @onlyIf
            ON CONFLICT (fingerprint) DO UPDATE SET expired_at = excluded.expired_at
            """,
            new
            {
                fingerprint = GetFingerprint(key),
                removal.At,
                onlyIf,
            }
        );
        return removal.Kind is DossierRemovalKind.Expired ? [.. counts, tombstone] : counts;
    }

    /// <summary>The JSON stored in <c>permit_case.record</c>.</summary>
    internal sealed record Document(
        Dossier Case,
        DossierCertificate? Certificate,
        DateTimeOffset? WithdrawnAt,
        PermitImportStep[]? Imports
    )
    {
        public PermitBaseline? Baseline { get; init; }

        public ImmutableArray<Guid> FormerImports { get; init; } = [];

        public ImmutableArray<DossierCertificate> MergedCertificates { get; init; } = [];

        public DossierCertificate[]? RevokedCertificates { get; init; }

        public DateOnly[]? FormerBirthDates { get; init; }

        public DateTimeOffset? TransferredAt { get; init; }

        public DateTimeOffset[]? RenewedAt { get; init; }

        public bool IsWithdrawnByDossier { get; init; }
    }

    private sealed record ExpiryRow(string Key, DateTimeOffset ExpiredAt);

    private sealed record RecordRow(string Key, byte[] Record);

    private sealed record CountRow(string GroupId, string GroupLabel, DossierState State, long Cases);

    private sealed record FaultyDossierRow(
        string Key,
        string GroupId,
        string GroupLabel,
        DateTimeOffset SavedAt,
        byte[] Faults
    )
    {
        public FaultyDossier ToDossier() =>
            new(
                Key,
                new DossierGroup(GroupId, GroupLabel),
                SavedAt,
                DossierCodec.Decode<ImmutableArray<string>>(Faults)
            );
    }
}
