namespace Actors.Permits;

/// <summary>Derives the columns by which the register lists and finds the permits of accepted dossiers.</summary>
internal static class PermitListRebuild
{
    private const int PageSize = 1_000;

    public static Rebuild Rebuild { get; } = new("permit-list", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var pages = KeysetPaging.ReadAsync<RecordRow>(async last =>
            await tables.ListAsync<RecordRow>(
                $"""
                SELECT key, record FROM permit_case WHERE key > @after AND state = {(int)DossierState.Closed}
                ORDER BY key LIMIT {PageSize}
                """,
                new { after = last?.Key ?? "" }
            )
        );
        await foreach (var page in pages)
        {
            // A damaged record must not keep the installation from starting.
            var permits =
                from row in page
                let dossier = DossierCodec.DecodeOrNull<DossierStore.Document>(row.Record)?.Case
                where dossier is not null && PermitRules.CreatePermit(dossier) is not null
                select new
                {
                    row.Key,
                    PermitNumber = dossier.Number,
                    SearchText = PermitRegister.GetSearchText(dossier),
                    ReferenceKey = PermitReferences.GetKey(dossier.Reference),
                };
            const string Columns = "permit_number bigint, search_text text, reference_key text";
            await tables.UpdateAsync("permit_case", "key text", Columns, permits);
        }
    }

    private sealed record RecordRow(string Key, byte[] Record);
}
