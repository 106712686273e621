namespace Actors.Permits;

/// <summary>Adds the stored dossiers and permits to the totals, and estimates the times that a dossier lacks.</summary>
internal static class PermitTotalsRebuild
{
    private const int PageSize = 1_000;

    public static Rebuild Rebuild { get; } = new("permit-totals", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var rules = new FigureRules(tables.Totals.GetDay);
        var pages = KeysetPaging.ReadAsync<RecordRow>(async last =>
            await tables.ListAsync<RecordRow>(
                "SELECT key, saved_at, record FROM permit_case WHERE key > @after ORDER BY key LIMIT @PageSize",
                new { after = last?.Key ?? "", PageSize }
            )
        );
        await foreach (var page in pages)
        {
            var records = new List<StoredDossier>();
            foreach (var row in page)
            {
                // A damaged record must not keep the installation from starting.
                if (DossierCodec.DecodeOrNull<DossierStore.Document>(row.Record) is { Case: not null } document)
                {
                    records.Add(await EstimateTimesAsync(tables, row, document));
                }
            }

            var names = records
                .Select(stored => stored.Record)
                .DistinctBy(record => record.Group)
                .Select(DossierFacts.NameDepartment);
            await tables.ExecuteAsync([
                tables.Totals.Set(records.ConvertAll(stored => rules.GetFacts(stored))),
                .. names,
            ]);
        }
    }

    private static async Task<StoredDossier> EstimateTimesAsync(
        RebuildTables tables,
        RecordRow row,
        DossierStore.Document document
    )
    {
        var record = DossierTimeline.Continue(stored: null, document.Case, row.SavedAt);
        if ((record.EstimatedInitiatedAt ?? record.EstimatedProcessedAt) is not null)
        {
            await tables.ExecuteAsync(
                """
                UPDATE permit_case SET initiated_at = @submittedAt, processed_at = @decidedAt, record = @record
                WHERE key = @Key
                """,
                new
                {
                    row.Key,
                    submittedAt = ColumnTypes.ToTicks(record.GetSubmittedAt()),
                    decidedAt = ColumnTypes.ToTicks(record.ProcessedAt ?? record.EstimatedProcessedAt),
                    record = DossierCodec.Encode(document with { Case = record }),
                }
            );
        }

        return new(record, Version: 0, row.SavedAt, NextLook: null, Certificate: null, [], Permit: null)
        {
            RenewedAt = [.. document.RenewedAt ?? []],
        };
    }

    private sealed record RecordRow(string Key, DateTimeOffset SavedAt, byte[] Record);
}
