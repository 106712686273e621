namespace Actors.Permits;

/// <summary>
/// Gives all dossiers and alerts their <see cref="DossierColumns"/> and their age. It changes neither a dossier nor what
/// staff did with an alert.
/// </summary>
internal static class DossierSearchRebuild
{
    private const int PageSize = 1_000;

    public static Rebuild Rebuild { get; } = new("dossier-search", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var pages = KeysetPaging.ReadAsync<RecordRow>(async last =>
            await tables.ListAsync<RecordRow>(
                "SELECT key, record FROM permit_case WHERE key LIKE '%-%' AND key > @after ORDER BY key LIMIT @PageSize",
                new { after = last?.Key ?? "", PageSize }
            )
        );
        await foreach (var page in pages)
        {
            // A damaged record must not keep the installation from starting.
            var dossiers = page.Select(row => DossierCodec.DecodeOrNull<DossierStore.Document>(row.Record)?.Case)
                .OfType<Dossier>()
                .DistinctBy(dossier => dossier.Key)
                .ToDictionary(dossier => dossier.Key);
            var rows = dossiers.Values.Select(dossier => new
            {
                key = dossier.Key,
                name_key = DossierColumns.GetNameKey(dossier),
                faults = DossierColumns.GetFaults(dossier) is { } faults ? ColumnTypes.ToByteaHex(faults) : null,
            });
            await tables.UpdateAsync("permit_case", "key text", "name_key text, faults bytea", rows);
            await ConvertAlertsAsync(tables, dossiers, page[0].Key, page[^1].Key);
        }
    }

    private static async Task ConvertAlertsAsync(
        RebuildTables tables,
        Dictionary<string, Dossier> dossiers,
        string first,
        string last
    )
    {
        var rows = await tables.ListAsync<RecordRow>(
            "SELECT key, record FROM permit_alert WHERE key >= @first AND key <= @last",
            new { first, last }
        );
        foreach (var row in rows)
        {
            if (
                !dossiers.TryGetValue(row.Key, out var dossier)
                || DossierCodec.DecodeOrNull<PermitAlert>(row.Record) is not { } alert
            )
            {
                continue;
            }

            var since = alert.ClosedAt is null ? AlertLifecycle.GetWaitingSince(alert, dossier) : alert.WaitingSince;
            await tables.ExecuteAsync(
                """
                UPDATE permit_alert SET waiting_since = @since, instructors = @instructors, record = @record
                WHERE key = @Key AND code = @code
                """,
                new
                {
                    row.Key,
                    code = (int)alert.Code,
                    since = ColumnTypes.ToTicks(since ?? alert.OpenedAt),
                    instructors = DossierColumns.GetInstructors(dossier),
                    record = DossierCodec.Encode(alert with { WaitingSince = since }),
                }
            );
        }
    }

    private sealed record RecordRow(string Key, byte[] Record);
}
