namespace Actors.Permits;

/// <summary>Derives the <see cref="PermitMatchKeys"/> of the entered and imported permits.</summary>
internal static class PermitMatchRebuild
{
    private const int PageSize = 1_000;

    public static Rebuild Rebuild { get; } = new("permit-match", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var pages = KeysetPaging.ReadAsync<RecordRow>(async last =>
            await tables.ListAsync<RecordRow>(
                """
                SELECT key, record FROM permit_case WHERE key > @after AND key NOT LIKE '%-%'
                ORDER BY key LIMIT @PageSize
                """,
                new { after = last?.Key ?? "", PageSize }
            )
        );
        await foreach (var page in pages)
        {
            // A damaged record must not keep the installation from starting.
            var permits =
                from row in page
                let document = DossierCodec.DecodeOrNull<DossierStore.Document>(row.Record)
                where document?.Case is not null
                select new { row.Key, MatchKeys = PermitMatchKeys.Encode(document.Case, document.Baseline) };
            await tables.UpdateAsync("permit_case", "key text", "match_keys text", permits);
        }
    }

    private sealed record RecordRow(string Key, byte[] Record);
}
