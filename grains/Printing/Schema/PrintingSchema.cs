namespace Actors.Printing;

/// <summary>Describes the printing tables and uploads for migrations, backups and restores.</summary>
internal static class PrintingSchema
{
    /// <summary>
    /// Keeps a new member from getting the ID of one who was added and erased after the backup. The pending erasure
    /// would erase the new member. Made-up IDs are ignored, because they could use up all remaining ones.
    /// </summary>
    private const string RetireMemberIdsSql = """
        INSERT INTO main.sqlite_sequence (name, seq) SELECT 'print_member', 0
        WHERE NOT EXISTS (SELECT 1 FROM main.sqlite_sequence WHERE name = 'print_member')
          AND EXISTS (SELECT 1 FROM erasure WHERE kind = 'print-member');
        UPDATE main.sqlite_sequence SET seq = max(seq, (
          SELECT coalesce(max(CAST(record_id AS integer)), 0) FROM erasure
          WHERE kind = 'print-member' AND CAST(record_id AS integer) <= 2147483647))
        WHERE name = 'print_member'
        """;

    public static ModuleSchema Definition { get; } =
        new("printing", typeof(PrintingSchema).Assembly)
        {
            Uploads = new UploadStorage(
                ContentTable: "print_content",
                ChunkTable: "print_chunk",
                CountExpectedSql: "SELECT count(*) FROM print_file WHERE expires_at > @at",
                GetUploadFolder
            ),
            AfterRestoredErasuresSql = RetireMemberIdsSql,
            Rebuilds = [MemberSearchRebuild.Rebuild, PrintTotalsRebuild.Rebuild],
            Withdrawals = PrintingRestoreKinds.Withdrawals,
            Losses = PrintingRestoreKinds.Losses,
        };

    private static string? GetUploadFolder(IServiceProvider provider)
    {
        var options = provider.GetService<IOptions<PrintingOptions>>()?.Value;
        return options?.StaticFolder ?? options?.StaticPath;
    }
}
