using System.Runtime.CompilerServices;

namespace Actors.Permits;

/// <summary>Finds and counts dossiers for jobs, sources and reports. <see cref="DossierStore"/> writes them.</summary>
public sealed class DossierQueries(Tables tables)
{
    private const int KeyPageSize = 5_000;

    /// <summary>A SQL condition for a dossier from another source. Two ranges let it use the index.</summary>
    private const string HasOtherOriginSql = "(origin < @origin OR origin > @origin)";
    private const string FaultyDossierColumns = "key, group_id, group_label, saved_at, faults";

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
                new
                {
                    items = ColumnTypes.ToJson(
                        chunk.Select(key => new { key, hash = DossierStore.GetFingerprint(key) })
                    ),
                },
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
    internal IAsyncEnumerable<DossierStore.Document> SearchAsync(
        TextFilter filter,
        CancellationToken cancellationToken
    ) =>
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
            .SelectMany(page => page.Select(row => DossierCodec.DecodeOrNull<DossierStore.Document>(row.Record)))
            .OfType<DossierStore.Document>();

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
