using System.Runtime.CompilerServices;
using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>
/// Stores dossiers with their alerts and permits. Only the dossier's grain writes them. Lists and reports read them
/// directly.
/// </summary>
public sealed class DossierStore(Tables tables, Totals totals)
{
    private const int KeyPageSize = 5_000;
    private const string Columns =
        "version, etag, saved_at, next_look, source_id, group_id, group_label, state, initiated_at, received_at, "
        + "processed_at, starts, ends, nationality, faults, origin, record, "
        + "permit_number, search_text, withdrawn, import_id, imported_at, reference_key, transfers, name_key, "
        + "replaced_sheets, kind";
    private const string ValuesSql =
        "@Version, @etag, @SavedAt, @NextLook, @sourceId, @group, @label, @State, @InitiatedAt, @ReceivedAt, "
        + "@ProcessedAt, @starts, @ends, @nationality, @faults, @Origin, @record, "
        + "@listedNumber, @searchText, @withdrawn, @importId, @importedAt, @referenceKey, @Transfers, @nameKey, "
        + "@ReplacedSheets, @Kind";
    private const string InsertSql =
        $"INSERT INTO permit_case (key, {Columns}) VALUES (@key, {ValuesSql}) ON CONFLICT DO NOTHING";
    private const string UpdateSql =
        $"UPDATE permit_case SET ({Columns}) = ({ValuesSql}) WHERE key = @key AND version = @Version - 1";

    /// <summary>
    /// A SQL condition that is true if this transaction wrote the dossier row, which it detects by a random etag. The
    /// transaction's other statements include it, so that they do nothing after a version conflict.
    /// </summary>
    private const string WasWrittenSql = "EXISTS (SELECT 1 FROM permit_case WHERE key = @key AND etag = @etag)";
    private const string InsertPermitSql = $"""
        INSERT INTO permit (key, number, ends, record) SELECT @key, @number, @permitEnds, @permit WHERE {WasWrittenSql};
        """;

    /// <summary>A SQL condition for a dossier from another source. Two ranges let it use the index.</summary>
    private const string HasOtherOriginSql = "(origin < @origin OR origin > @origin)";
    private const string FaultyDossierColumns = "key, group_id, group_label, saved_at, faults";
    private const string AlertColumnDefinitions =
        "code smallint, group_id text, opened_at bigint, closed boolean, mail smallint, handled boolean, "
        + "snoozed_until bigint, waiting_since bigint, instructors text, record bytea";
    private static readonly string s_alertColumns = Tables.GetColumnNames(AlertColumnDefinitions);

    private readonly DossierFacts _facts = new(totals);

    internal async ValueTask<StoredDossier?> ReadAsync(string key, CancellationToken cancellationToken)
    {
        // Use a single query to get a consistent snapshot. The part column is 0 for the dossier, 1 for an alert and 2
        // for the permit.
        var parts = await tables.ListAsync<PartRow>(
            """
            SELECT 0 AS part, 0 AS code, record, version, saved_at, next_look, transfers, replaced_sheets
            FROM permit_case WHERE key = @key
            UNION ALL SELECT 1, code, record, 0, 0, NULL, 0, 0 FROM permit_alert WHERE key = @key
            UNION ALL SELECT 2, 0, record, 0, 0, NULL, 0, 0 FROM permit WHERE key = @key ORDER BY part, code
            """,
            new { key },
            cancellationToken
        );
        if (parts is not [{ Part: 0 } first, ..])
        {
            return null;
        }

        var document = DossierCodec.Decode<Document>(first.Record);
        var (record, certificate, withdrawnAt, imports) = document;
        return new StoredDossier(
            record,
            first.Version,
            first.SavedAt,
            first.NextLook,
            certificate,
            [.. parts.Where(part => part.Part == 1).Select(part => DossierCodec.Decode<PermitAlert>(part.Record))],
            parts[^1] is { Part: 2 } permit ? DossierCodec.Decode<Permit>(permit.Record) : null
        )
        {
            WithdrawnAt = withdrawnAt,
            IsWithdrawnByDossier = document.IsWithdrawnByDossier,
            Imports = [.. imports ?? []],
            FormerImports = document.FormerImports,
            MergedCertificates = document.MergedCertificates,
            RevokedCertificates = [.. document.RevokedCertificates ?? []],
            Transfers = first.Transfers,
            ReplacedSheets = first.ReplacedSheets,
            TransferredAt = document.TransferredAt,
            RenewedAt = [.. document.RenewedAt ?? []],
            FormerBirthDates = [.. document.FormerBirthDates ?? []],
        };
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
        var record = changed.Record;
        var permit = changed.Permit;
        var listedNumber = PermitRules.CreatePermit(record)?.Number;
        var lastImport = changed.Imports.LastOrDefault();
        PermitImportStep[]? imports = lastImport is null ? null : [.. changed.Imports];
        var alerts = changed.Alerts.Select(alert => new
        {
            code = alert.Code,
            group_id = alert.Group.Id,
            opened_at = ColumnTypes.ToTicks(alert.OpenedAt),
            closed = alert.ClosedAt is not null,
            mail = alert.Mail,
            handled = alert.HandledAt is not null,
            snoozed_until = ColumnTypes.ToTicks(alert.SnoozedUntil),
            waiting_since = ColumnTypes.ToTicks(alert.WaitingSince ?? alert.OpenedAt),
            instructors = DossierColumns.GetInstructors(record),
            record = ColumnTypes.ToByteaHex(DossierCodec.Encode(alert)),
        });
        var terms = record.EarlierTerms.Select(term => new
        {
            starts = term.Starts.DayNumber,
            ends = term.Ends.DayNumber,
        });
        var termRows = tables.JsonRowsSql("@terms", "starts integer, ends integer");
        var replaceTerms = $"""
            DELETE FROM permit_earlier_term
              WHERE key = @key AND starts NOT IN (SELECT item.starts FROM {termRows}) AND {WasWrittenSql};
            INSERT INTO permit_earlier_term (key, starts, ends)
              SELECT @key, item.starts, item.ends FROM {termRows} WHERE {WasWrittenSql}
              ON CONFLICT (key, starts) DO UPDATE SET ends = excluded.ends;
            """;
        var etag = Random.Shared.NextInt64();
        var write = new SqlStatement(
            $"""
            {(changed.Version == 1 ? InsertSql : UpdateSql)};
            DELETE FROM permit_alert WHERE key = @key AND {WasWrittenSql};
            INSERT INTO permit_alert (key, {s_alertColumns})
              SELECT @key, {s_alertColumns} FROM {tables.JsonRowsSql(
                "@alerts",
                AlertColumnDefinitions
            )} WHERE {WasWrittenSql};
            DELETE FROM permit WHERE key = @key AND {WasWrittenSql};
            {(permit is null ? "" : InsertPermitSql)}
            {(isTransfer ? $"DELETE FROM permit_reminder WHERE key = @key AND {WasWrittenSql};" : "")}
            {(ManualPermits.IsKey(record.Key) ? PermitReminderStore.Table.Plan(WasWrittenSql) : "")}
            {(ManualPermits.IsKey(record.Key) ? replaceTerms : "")}
            """,
            new
            {
                key = record.Key,
                etag,
                changed.Version,
                changed.SavedAt,
                changed.NextLook,
                changed.Transfers,
                changed.ReplacedSheets,
                sourceId = Truncate(record.SourceId),
                group = record.Group.Id,
                label = Truncate(record.Group.Label),
                record.State,
                InitiatedAt = record.GetSubmittedAt(),
                record.ReceivedAt,
                ProcessedAt = record.ProcessedAt ?? record.EstimatedProcessedAt,
                record.Origin,
                record.Kind,
                starts = record.Starts?.DayNumber,
                ends = record.Ends?.DayNumber,
                nationality = Truncate(record.Nationality),
                faults = DossierColumns.GetFaults(record),
                nameKey = DossierColumns.GetNameKey(record),
                record = DossierCodec.Encode(
                    new Document(record, changed.Certificate, changed.WithdrawnAt, imports)
                    {
                        FormerImports = changed.FormerImports,
                        MergedCertificates = changed.MergedCertificates,
                        RevokedCertificates = changed.RevokedCertificates.IsEmpty
                            ? null
                            : [.. changed.RevokedCertificates],
                        FormerBirthDates = changed.FormerBirthDates.IsEmpty ? null : [.. changed.FormerBirthDates],
                        TransferredAt = changed.TransferredAt,
                        RenewedAt = changed.RenewedAt.IsEmpty ? null : [.. changed.RenewedAt],
                        IsWithdrawnByDossier = changed.IsWithdrawnByDossier,
                    }
                ),
                terms = ColumnTypes.ToJson(terms),
                listedNumber,
                searchText = listedNumber is null ? null : PermitRegister.GetSearchText(record),
                referenceKey = listedNumber is null ? null : PermitReferences.GetKey(record.Reference),
                withdrawn = changed.WithdrawnAt is not null,
                // A confirmation has no time, so that its undo visits the permit but does not count it.
                importId = (lastImport?.ConfirmedBy ?? lastImport?.ImportId)?.ToString(),
                importedAt = lastImport is { ConfirmedBy: null } ? lastImport.At : (DateTimeOffset?)null,
                alerts = JsonSerializer.Serialize(alerts),
                reminderAddress = PermitReminders.GetAddress(changed),
                reminderDay = PermitReminders.GetDueDay(record).DayNumber,
                number = permit?.Number ?? 0,
                permitEnds = permit?.Ends?.DayNumber,
                permit = permit is null ? null : DossierCodec.Encode(permit),
            }
        );
        var wasWritten = new SqlStatement($"SELECT 1 WHERE {WasWrittenSql}", new { key = record.Key, etag });
        var rows = await tables.WriteAndSignalAsync<int>(
            [PermitScheduler.SignalName, WebhookOutbox.SignalName],
            [
                write,
                _facts.Write(changed, onlyIf: wasWritten),
                DossierFacts.NameDepartment(record),
                .. PermitHistory.Write(record, history ?? [], wasWritten),
                WebhookOutbox.Queue(tables, events, onlyIf: wasWritten),
                wasWritten,
            ],
            cancellationToken
        );
        return rows.Any();
    }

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
        // Write the dependent rows first, while the dossier row still exists for the version check.
        const string VersionMatches = "EXISTS (SELECT 1 FROM permit_case WHERE key = @key AND version = @version)";
        const string AddTombstone = $"""
            INSERT INTO permit_expired (fingerprint, expired_at) SELECT @fingerprint, @at WHERE {VersionMatches}
              ON CONFLICT (fingerprint) DO UPDATE SET expired_at = excluded.expired_at;
            """;
        var delete = new SqlStatement(
            $"""
            {(removal?.Kind is DossierRemovalKind.Expired ? AddTombstone : "")}
            {(ManualPermits.IsKey(key) ? PermitReminderStore.Table.Drop($"r.key = @key AND {VersionMatches}") : "")}
            DELETE FROM permit_reminder WHERE key = @key AND {VersionMatches};
            DELETE FROM permit_alert WHERE key = @key AND {VersionMatches};
            DELETE FROM permit_failed_mail WHERE key = @key AND {VersionMatches};
            DELETE FROM permit WHERE key = @key AND {VersionMatches};
            DELETE FROM permit_earlier_term WHERE key = @key AND {VersionMatches};
            DELETE FROM permit_merged WHERE key = @key AND {VersionMatches};
            DELETE FROM permit_case WHERE key = @key AND version = @version RETURNING 1
            """,
            new
            {
                key,
                version,
                fingerprint = GetFingerprint(key),
                at = ColumnTypes.ToTicks(removal?.At),
            }
        );
        var isUnchanged = new SqlStatement($"SELECT 1 WHERE {VersionMatches}", new { key, version });
        var counts = await ListRemainsAsync(key, removal, isUnchanged, cancellationToken);
        var rows = await tables.WriteAndSignalAsync<int>(
            [PermitScheduler.SignalName, WebhookOutbox.SignalName],
            [
                .. counts,
                HistoryStatements.Delete(PermitHistory.GetRecord(key), isUnchanged),
                WebhookOutbox.Queue(tables, events, onlyIf: isUnchanged),
                delete,
            ],
            cancellationToken
        );
        return rows.Any();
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

    /// <summary>Returns when retention last deleted the dossier with this key, or null if it never did.</summary>
    internal ValueTask<DateTimeOffset?> FindExpiryTimeAsync(string key, CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT expired_at FROM permit_expired WHERE fingerprint = @fingerprint",
            new { fingerprint = GetFingerprint(key) },
            cancellationToken
        );

    /// <summary>Returns the keys of the dossiers that were once deleted at the end of their retention period.</summary>
    internal async Task<HashSet<string>> FindExpiredKeysAsync(
        IEnumerable<string> keys,
        CancellationToken cancellationToken
    )
    {
        var expired = new HashSet<string>(StringComparer.Ordinal);
        foreach (var chunk in keys.Chunk(KeyPageSize))
        {
            var byFingerprint = chunk.ToLookup(GetFingerprint, StringComparer.Ordinal);
            var found = await tables.ListAsync<string>(
                $"SELECT fingerprint FROM permit_expired WHERE fingerprint IN {tables.JsonValuesSql("@fingerprints")}",
                new { fingerprints = JsonSerializer.Serialize(byFingerprint.Select(group => group.Key)) },
                cancellationToken
            );
            expired.UnionWith(found.SelectMany(fingerprint => byFingerprint[fingerprint]));
        }

        return expired;
    }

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

    /// <summary>Reads all dossiers, ordered by key. A dossier that cannot be decoded is skipped.</summary>
    internal IAsyncEnumerable<Document> ReadAllAsync(CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<RecordRow>(last =>
                tables.ListAsync<RecordRow>(
                    "SELECT key, record FROM permit_case WHERE key > @after ORDER BY key LIMIT 1000",
                    new { after = last?.Key ?? "" },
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
            new { sourceId = Truncate(sourceId) },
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

    private static string? Truncate(string? text) => text is null ? null : ColumnText.Truncate(text);

    /// <summary>Returns the statements that take a dossier out of the totals, or leave it there for good.</summary>
    private async Task<SqlStatement[]> ListRemainsAsync(
        string key,
        DossierRemoval? removal,
        SqlStatement onlyIf,
        CancellationToken cancellationToken
    )
    {
        var source = FigureRules.SourcePrefix + key;
        if (
            removal is not { Kind: not DossierRemovalKind.Deleted }
            || await ReadAsync(key, cancellationToken) is not { } old
        )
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
        return _facts.Remove(old, removal, day is { } number ? DateOnly.FromDayNumber(number) : null, onlyIf);
    }

    /// <summary>The JSON stored in <c>permit_case.record</c>.</summary>
    internal sealed record Document(
        Dossier Case,
        DossierCertificate? Certificate,
        DateTimeOffset? WithdrawnAt,
        PermitImportStep[]? Imports
    )
    {
        public ImmutableArray<Guid> FormerImports { get; init; } = [];

        public ImmutableArray<DossierCertificate> MergedCertificates { get; init; } = [];

        public DossierCertificate[]? RevokedCertificates { get; init; }

        public DateOnly[]? FormerBirthDates { get; init; }

        public DateTimeOffset? TransferredAt { get; init; }

        public DateTimeOffset[]? RenewedAt { get; init; }

        public bool IsWithdrawnByDossier { get; init; }
    }

    private sealed record PartRow(
        int Part,
        int Code,
        byte[] Record,
        long Version,
        DateTimeOffset SavedAt,
        DateTimeOffset? NextLook,
        int Transfers,
        int ReplacedSheets
    );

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
