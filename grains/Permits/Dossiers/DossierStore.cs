using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>
/// Stores dossiers with their alerts and permits. Only <see cref="DossierPersistence"/> writes them. Lists and
/// reports read them directly, for example through <see cref="DossierQueries"/>.
/// </summary>
/// <remarks>Concurrent writes share a transaction and its statements, and so do concurrent deletions.</remarks>
public sealed class DossierStore(Tables tables, Totals totals) : IDisposable
{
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

    /// <summary>Returns the hash that an expired dossier leaves in <c>permit_expired</c>.</summary>
    internal static string GetFingerprint(string key) => ErasureFingerprint.Compute(DossierErasureKinds.Dossier, key);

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
}
