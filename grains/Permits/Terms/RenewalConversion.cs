namespace Actors.Permits;

/// <summary>Merges the renewals that version 2.0.0 stored as separate permits into the first one.</summary>
/// <remarks>
/// A withdrawn permit stays apart. Staff may have replaced it on purpose, and an upgrade must neither end a valid
/// permit nor revive a withdrawn sheet. The conversion names its own columns, because later scripts add more.
/// </remarks>
internal static class RenewalConversion
{
    public static RowConversion Step { get; } = new("003-terms-from-renewals", RunAsync);

    private static async Task RunAsync(ConversionTables tables)
    {
        var permits = await KeysetPaging
            .ReadAsync<RecordRow>(async last =>
                await tables.ListAsync<RecordRow>(
                    """
                    SELECT key, record FROM permit_case WHERE key > @after AND key < @until AND NOT withdrawn
                    ORDER BY key LIMIT 1000
                    """,
                    new { after = last?.Key ?? ManualPermits.KeyPrefix, until = ManualPermits.KeyPrefix + "A" }
                )
            )
            .SelectMany(page => page.Select(row => DossierCodec.DecodeOrNull<DossierStore.Document>(row.Record)))
            .OfType<DossierStore.Document>()
            .Where(document => ManualPermits.IsKey(document.Case.Key) && document.Case.EarlierTerms.IsEmpty)
            .Select(document => new RegisteredPermit(document.Case, WithdrawnAt: null, document.Certificate))
            .ToDictionaryAsync(permit => permit.Number);
        var allSeries = RenewalMatcher.FindSeries(permits.Values.Select(KnownPermit.From));
        foreach (var series in allSeries.Where(series => series.Count > 1))
        {
            await WriteAsync(tables, Merge(series.ConvertAll(permit => permits[permit.Number])));
        }
    }

    /// <summary>Keeps the first number, code and reference, and takes the other values from the latest term.</summary>
    private static DossierStore.Document Merge(List<RegisteredPermit> series)
    {
        var first = series[0].Record;
        var known = series.ConvertAll(KnownPermit.From);
        var latest = known.Aggregate((old, next) => old with { Entry = old.Merge(next.Entry) }).Entry;
        var values = ManualPermits.ToDossier(first.Key, latest with { Reference = first.Reference });
        var record = values.WithTerms([.. known.Select(permit => permit.Entry.GetTerm())]) with
        {
            Group = first.Group,
            ProcessedAt = first.ProcessedAt,
            CheckCode = first.CheckCode,
            Merged = [.. series.Select(Describe)],
        };
        var certificates = series.Select(permit => permit.Certificate).OfType<DossierCertificate>().ToList();
        var current = certificates is [.., var last] ? last with { IsStale = true } : null;

        // The imports are dropped, because undoing the first one would delete all terms.
        return new(record, current, WithdrawnAt: null, Imports: null)
        {
            MergedCertificates = [.. certificates.SkipLast(1)],
        };
    }

    private static MergedPermit Describe(RegisteredPermit permit)
    {
        var entry = ManualPermits.ToEntry(permit.Record);
        return new(permit.Number, permit.Record.CheckCode, entry.GetTerm(), entry.Purpose, entry.Reference);
    }

    /// <summary>Also makes the permit due, so that its grain updates the certificates.</summary>
    private static async Task WriteAsync(ConversionTables tables, DossierStore.Document document)
    {
        var record = document.Case;
        await tables.ExecuteAsync(
            """
            UPDATE permit_case SET record = @document, starts = @starts, ends = @ends, search_text = @searchText,
              version = version + 1, next_look = saved_at, import_id = NULL, imported_at = NULL
            WHERE key = @Key;
            DELETE FROM permit WHERE key = @Key;
            INSERT INTO permit (key, number, ends, record) VALUES (@Key, @Number, @ends, @permit)
            """,
            new
            {
                record.Key,
                record.Number,
                starts = record.Starts?.DayNumber,
                ends = record.Ends?.DayNumber,
                searchText = PermitRegister.GetSearchText(record),
                document = DossierCodec.Encode(document),
                permit = DossierCodec.Encode(PermitRules.CreatePermit(record)),
            }
        );
        foreach (var term in record.EarlierTerms)
        {
            await tables.ExecuteAsync(
                "INSERT INTO permit_earlier_term (key, starts, ends) VALUES (@Key, @starts, @ends)",
                new
                {
                    record.Key,
                    starts = term.Starts.DayNumber,
                    ends = term.Ends.DayNumber,
                }
            );
        }

        foreach (var formerNumber in record.Merged.Skip(1).Select(permit => permit.Number))
        {
            await tables.ExecuteAsync(
                """
                INSERT INTO permit_merged (former_key, key) VALUES (@formerKey, @Key);
                UPDATE permit_lookup SET number = @Number WHERE number = @formerNumber;
                DELETE FROM permit_alert WHERE key = @formerKey;
                DELETE FROM permit WHERE key = @formerKey;
                DELETE FROM permit_case WHERE key = @formerKey
                """,
                new
                {
                    record.Key,
                    record.Number,
                    formerNumber,
                    formerKey = ManualPermits.GetKey(formerNumber),
                }
            );
        }
    }

    private sealed record RecordRow(string Key, byte[] Record);
}
