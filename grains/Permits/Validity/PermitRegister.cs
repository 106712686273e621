using System.Runtime.CompilerServices;
using Actors.Importing;
using Actors.Privacy;

namespace Actors.Permits;

/// <summary>Lists and searches the permits of every origin for staff. <see cref="DossierStore"/> writes them.</summary>
public sealed class PermitRegister(Tables tables, WithheldRecords withheld) : IDisposable
{
    /// <summary>How many days before its end a permit expires "soon".</summary>
    public const int ExpiringDays = ExpiryReminderRules.LeadDays;

    /// <summary>A SQL condition for a row of <c>permit_case</c> that has a term on <c>@today</c>.</summary>
    internal const string CoversTodaySql = """
        (@today <= ends AND (starts <= @today OR EXISTS (
          SELECT 1 FROM permit_earlier_term t WHERE t.key = permit_case.key AND @today BETWEEN t.starts AND t.ends)))
        """;

    private const string ListOrder = "saved_at DESC, key DESC";
    private const int PageSize = 1_000;

    /// <summary>Limits the size of an index entry, which PostgreSQL restricts to about 2,700 bytes.</summary>
    private const int MaxSearchedLength = 100;
    private const int MaxSearchedDetailsLength = 400;
    private const int MaxSearchedNumbers = 12;

    private readonly Batcher<string, byte[]?> _reads = new(
        keys => ReadRecordsAsync(tables, keys),
        BulkWriteSize.MaxConcurrentCalls
    );

    public void Dispose() => _reads.Dispose();

    /// <summary>Searches by name, number, reference, purpose, SIRET or detail. The latest change comes first.</summary>
    public Task<ListPage<RegisteredPermit>> SearchAsync(
        PermitFilter? status,
        DateOnly today,
        ListQuery query,
        CancellationToken cancellationToken
    ) => SearchAsync(status, kind: null, today, query, cancellationToken);

    /// <summary>Searches the permits of one kind, or with <see cref="PermitKinds.NoneId"/> those without any.</summary>
    public async Task<ListPage<RegisteredPermit>> SearchAsync(
        PermitFilter? status,
        string? kind,
        DateOnly today,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var kindCondition = kind switch
        {
            null => "",
            PermitKinds.NoneId => "AND kind IS NULL AND key NOT LIKE '%-%'",
            DossierKind.Id => "AND key LIKE '%-%'",
            _ => "AND kind = @kind",
        };
        var condition = status switch
        {
            PermitFilter.Valid => $"AND NOT withdrawn AND (ends IS NULL OR {CoversTodaySql})",
            PermitFilter.Upcoming => $"AND NOT withdrawn AND starts > @today AND NOT {CoversTodaySql}",
            PermitFilter.Expired => "AND NOT withdrawn AND ends < @today",
            PermitFilter.Expiring => "AND NOT withdrawn AND key NOT LIKE '%-%' AND starts <= @today "
                + $"AND ends BETWEEN @today AND @today + {ExpiringDays}",
            PermitFilter.Withdrawn => "AND withdrawn",
            _ => "",
        };
        var list = new ListSql("record", "permit_case", status is PermitFilter.Expiring ? "ends, key" : ListOrder)
        {
            Where = $"search_text IS NOT NULL {condition} {kindCondition}",
            NameSearchSql = "search_text",
            Sorts =
            {
                ["number"] = "permit_number",
                ["lastName"] = "search_text",
                ["ends"] = "ends",
            },
        };

        query = TypedPermitNumber.RemoveLabel(query);
        var page = await tables.PageAsync<byte[]>(
            list,
            query,
            new { today = today.DayNumber, kind },
            cancellationToken
        );
        return new([.. page.Items.Select(Decode).OfType<RegisteredPermit>()], page.Total);
    }

    /// <summary>Finds a permit by its key, or by that of a renewal which was merged into it.</summary>
    /// <remarks>Concurrent calls share a query.</remarks>
    public async ValueTask<RegisteredPermit?> FindAsync(string key, CancellationToken cancellationToken) =>
        await _reads.AddAsync(key).WaitAsync(cancellationToken) is { } record ? Decode(record) : null;

    /// <summary>Returns whether what was typed for a check opens an entered permit, even one that has ended.</summary>
    public async Task<bool> IsEnteredAsync(
        TypedPermitNumber typed,
        PermitSecret secret,
        CancellationToken cancellationToken
    )
    {
        var byNumber = await FindAsync(ManualPermits.GetKey(typed.Number ?? 0), cancellationToken);
        var byReference = await ListByReferenceAsync(typed.Key, cancellationToken);
        return byReference
            .Append(byNumber)
            .OfType<RegisteredPermit>()
            .Any(found => PermitRules.CreatePermit(found.Record) is { } permit && secret.Open(permit) is not null);
    }

    /// <summary>Returns up to 1,000 permits with a key from <see cref="PermitReferences"/>, latest end first.</summary>
    public async Task<IReadOnlyList<RegisteredPermit>> ListByReferenceAsync(
        string referenceKey,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<RecordRow>(
            """
            SELECT key, record FROM permit_case
            WHERE reference_key = @referenceKey ORDER BY ends DESC LIMIT @PageSize
            """,
            new { referenceKey, PageSize },
            cancellationToken
        );
        return [.. rows.Select(row => Decode(row.Record)).OfType<RegisteredPermit>()];
    }

    /// <summary>Returns up to 1,000 candidates for <see cref="PermitIdentifiers"/>, latest end first.</summary>
    public async Task<IReadOnlyList<RegisteredPermit>> ListByWholeValueAsync(
        string text,
        CancellationToken cancellationToken
    )
    {
        // The key of any other text has no punctuation, so it needs no escaping.
        if (!text.Any(char.IsLetterOrDigit))
        {
            return [];
        }

        var key = NameKey.From(text);
        var number = PermitReferences.GetKey(text) ?? key;
        var records = await tables.ListAsync<byte[]>(
            """
            SELECT record FROM permit_case WHERE key IN (
              SELECT key FROM permit_case WHERE reference_key = @number
              UNION SELECT key FROM permit_case WHERE search_text IS NOT NULL
                AND (search_text || ' ' LIKE @keyPattern OR search_text || ' ' LIKE @numberPattern))
            ORDER BY ends DESC, key LIMIT @PageSize
            """,
            new
            {
                number,
                keyPattern = $"% {key} %",
                numberPattern = $"% {number} %",
                PageSize,
            },
            cancellationToken
        );
        return [.. records.Select(Decode).OfType<RegisteredPermit>()];
    }

    /// <summary>Returns whether any record comes from a source or the dossier API.</summary>
    public async Task<bool> HasDossiersAsync(CancellationToken cancellationToken) =>
        await tables.FindAsync<string>(
            "SELECT key FROM permit_case WHERE key LIKE '%-%' ORDER BY key LIMIT 1",
            parameters: null,
            cancellationToken
        )
            is not null;

    /// <summary>Reads all permits, in the default order of the list.</summary>
    public async IAsyncEnumerable<RegisteredPermit> ReadAllAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        // One query fixes the order. Paging by time would omit a permit that is saved between two pages.
        var keys = await tables.ListAsync<string>(
            $"SELECT key FROM permit_case WHERE search_text IS NOT NULL ORDER BY {ListOrder}",
            parameters: null,
            cancellationToken
        );
        foreach (var page in keys.Chunk(PageSize))
        {
            var records = await tables.ListAsync<byte[]>(
                $"SELECT record FROM permit_case WHERE key IN {tables.JsonValuesSql("@keys")} ORDER BY {ListOrder}",
                new { keys = ColumnTypes.ToJson(page) },
                cancellationToken
            );
            foreach (var permit in records.Select(Decode).OfType<RegisteredPermit>())
            {
                yield return permit;
            }
        }
    }

    /// <summary>Reads the permits that staff have entered or imported, without samples.</summary>
    internal IAsyncEnumerable<RegisteredPermit> ReadManualAsync(CancellationToken cancellationToken) =>
        ReadManualDocumentsAsync(cancellationToken).Select(ToPermit);

    /// <summary>Reads the entered or imported permits that have these numbers, in the order of their keys.</summary>
    internal async IAsyncEnumerable<RegisteredPermit> ReadManualAsync(
        IEnumerable<long> numbers,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var keys in numbers.Select(ManualPermits.GetKey).Order(StringComparer.Ordinal).Chunk(PageSize))
        {
            var records = await tables.ListAsync<byte[]>(
                $"SELECT record FROM permit_case WHERE key IN {tables.JsonValuesSql("@keys")} ORDER BY key",
                new { keys = ColumnTypes.ToJson(keys) },
                cancellationToken
            );
            var documents = records.Select(record => DossierCodec.DecodeOrNull<DossierStore.Document>(record));
            foreach (var document in documents.OfType<DossierStore.Document>())
            {
                yield return ToPermit(document);
            }
        }
    }

    /// <summary>Returns whether there is a permit that is not sample data.</summary>
    public ValueTask<bool> HasOwnPermitAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM permit_case WHERE search_text IS NOT NULL AND key NOT LIKE @samples LIMIT 1",
            new { samples = $"{ManualPermits.SampleKeyPrefix}%" },
            cancellationToken
        );

    /// <summary>Returns those of the numbers that belong to the permit of a dossier from a source or the API.</summary>
    public async Task<HashSet<long>> FindSourceNumbersAsync(
        IEnumerable<long> numbers,
        CancellationToken cancellationToken
    )
    {
        var found = new HashSet<long>();
        var items = tables.JsonRowsSql("@numbers", "number bigint");
        foreach (var chunk in numbers.Chunk(PageSize))
        {
            found.UnionWith(
                await tables.ListAsync<long>(
                    $"""
                    SELECT permit_number FROM permit_case
                    WHERE permit_number IN (SELECT item.number FROM {items}) AND key LIKE '%-%'
                    """,
                    new { numbers = ColumnTypes.ToJson(chunk.Select(number => new { number })) },
                    cancellationToken
                )
            );
        }

        return found;
    }

    /// <summary>Returns the latest 1,000 imports that can be undone, newest first.</summary>
    public ValueTask<ImmutableArray<UndoableImport>> ListImportsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            """
            SELECT i.import_id, i.started_at, i.amount, c.record,
              EXISTS (SELECT 1 FROM permit_unfinished_import u WHERE u.id = i.import_id) AS is_unfinished
            FROM (
              SELECT import_id, min(imported_at) AS started_at, count(*) AS amount, min(key) AS first_key
              FROM permit_case WHERE import_id IS NOT NULL AND imported_at IS NOT NULL
              GROUP BY import_id ORDER BY started_at DESC, import_id LIMIT @PageSize) AS i
            JOIN permit_case c ON c.key = i.first_key ORDER BY i.started_at DESC, i.import_id
            """,
            new { PageSize },
            (ImportCountRow row) => row.ToSummary(),
            cancellationToken
        );

    /// <summary>Counts the permits that the undo of an import would delete or restore.</summary>
    public ValueTask<int> CountUndoableAsync(Guid importId, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            "SELECT count(imported_at) FROM permit_case WHERE import_id = @id",
            new { id = importId.ToString() },
            cancellationToken
        );

    /// <summary>Returns the keys of the permits whose current values an import has supplied or confirmed.</summary>
    public ValueTask<ImmutableArray<string>> ListImportedKeysAsync(
        Guid importId,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            "SELECT key FROM permit_case WHERE import_id = @id ORDER BY key",
            new { id = importId.ToString() },
            cancellationToken
        );

    /// <summary>Returns the permits that the undo of an import leaves, because they have changed since.</summary>
    /// <remarks>It reads every entered or imported permit, so it must not be polled.</remarks>
    public async Task<IReadOnlyList<RegisteredPermit>> ListKeptAsync(
        Guid importId,
        CancellationToken cancellationToken
    ) =>
        await ReadManualDocumentsAsync(cancellationToken)
            .Where(document =>
                document.FormerImports.Contains(importId)
                || (document.Imports ?? []).SkipLast(1).Any(step => step.ImportId == importId)
                || (document.Imports is [.., { ConfirmedBy: not null } last] && last.ImportId == importId)
            )
            .Select(ToPermit)
            .ToListAsync(cancellationToken);

    internal static string GetSearchText(Dossier dossier)
    {
        var identifier = ManualPermits.IsKey(dossier.Key) ? dossier.Reference : dossier.Key;
        var purpose = ManualPermits.ToEntry(dossier).Purpose;
        string?[] parts =
        [
            dossier.LastName,
            dossier.FirstName,
            $"{dossier.Number}",
            .. dossier.Merged.Skip(1).TakeLast(MaxSearchedNumbers).Select(merged => $"{merged.Number}"),
            identifier,
            purpose,
            dossier.Siret,
        ];
        var keys = parts.Select(part => ColumnText.Truncate(NameKey.From(part ?? ""), MaxSearchedLength));

        // The shortest come first, so that long notes cannot crowd out a plate.
        var details = (dossier.Details?.Items ?? [])
            .SelectMany(item => OfficeDetails.GetKeys(item.Value))
            .OrderBy(key => key.Length);
        var detailKeys = ColumnText.Truncate(string.Join(' ', details), MaxSearchedDetailsLength);
        return string.Join(' ', detailKeys.Length > 0 ? keys.Append(detailKeys) : keys);
    }

    private static async Task<byte[]?[]> ReadRecordsAsync(Tables source, List<string> keys)
    {
        var rows = await source.ListAsync<RecordRow>(
            $"""
            SELECT item.wanted AS key, c.record FROM {source.JsonRowsSql(
                "@keys",
                "wanted text"
            )} CROSS JOIN permit_case c
            WHERE c.key = coalesce((SELECT m.key FROM permit_merged m WHERE m.former_key = item.wanted), item.wanted)
              AND c.permit_number IS NOT NULL
            """,
            new { keys = ColumnTypes.ToJson(keys.Distinct(StringComparer.Ordinal).Select(wanted => new { wanted })) },
            CancellationToken.None
        );
        var records = rows.ToDictionary(row => row.Key, row => row.Record, StringComparer.Ordinal);
        return [.. keys.Select(key => records.GetValueOrDefault(key))];
    }

    private RegisteredPermit? Decode(byte[] record) =>
        DossierCodec.DecodeOrNull<DossierStore.Document>(record) is { } document
        && !withheld.Contains(DossierErasureKinds.Dossier, document.Case.Key)
            ? ToPermit(document)
            : null;

    private static RegisteredPermit ToPermit(DossierStore.Document document) =>
        new(document.Case, document.WithdrawnAt, document.Certificate)
        {
            Baseline = document.Baseline,
            HasFormerHolder = document.TransferredAt is not null,
        };

    private IAsyncEnumerable<DossierStore.Document> ReadManualDocumentsAsync(CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<RecordRow>(last =>
                tables.ListAsync<RecordRow>(
                    "SELECT key, record FROM permit_case WHERE key > @after AND key < @until ORDER BY key LIMIT @PageSize",
                    new
                    {
                        after = last?.Key ?? ManualPermits.KeyPrefix,
                        until = ManualPermits.KeyPrefix + "A",
                        PageSize,
                    },
                    cancellationToken
                )
            )
            .SelectMany(page => page.Where(row => ManualPermits.IsKey(row.Key)))
            .Select(row => DossierCodec.DecodeOrNull<DossierStore.Document>(row.Record))
            .OfType<DossierStore.Document>();

    private sealed record RecordRow(string Key, byte[] Record);

    private sealed record ImportCountRow(
        string ImportId,
        DateTimeOffset StartedAt,
        long Amount,
        byte[] Record,
        bool IsUnfinished
    )
    {
        public UndoableImport ToSummary()
        {
            var step = DossierCodec.DecodeOrNull<DossierStore.Document>(Record)?.Imports?[^1];

            // The permits that an unfinished import lacks may never have existed, so they do not count as kept.
            var size = IsUnfinished ? 0 : step?.Size ?? 0;
            return new(Guid.Parse(ImportId), StartedAt, Amount, Math.Max(size - Amount, 0))
            {
                IsRenewal = step is { IsRenewal: true },
                IsUnfinished = IsUnfinished,
            };
        }
    }
}
