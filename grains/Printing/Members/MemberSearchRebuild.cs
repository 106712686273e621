namespace Actors.Printing;

/// <summary>Gives all members the key by which the help desk searches and sorts them.</summary>
internal static class MemberSearchRebuild
{
    private const int PageSize = 1_000;

    public static Rebuild Rebuild { get; } = new("member-search", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var pages = KeysetPaging.ReadAsync<MemberRow>(async last =>
            await tables.ListAsync<MemberRow>(
                """
                SELECT id, surname, union_number, student_number FROM print_member
                WHERE id > @after ORDER BY id LIMIT @PageSize
                """,
                new { after = last?.Id ?? 0, PageSize }
            )
        );
        await foreach (var page in pages)
        {
            var rows = page.Select(row => new
            {
                row.Id,
                SearchKey = MemberDirectory.GetSearchKey(new(row.Surname, row.UnionNumber, row.StudentNumber)),
            });
            await tables.UpdateAsync("print_member", "id bigint", "search_key text", rows);
        }
    }

    private sealed record MemberRow(long Id, string Surname, string? UnionNumber, string? StudentNumber);
}
