namespace Actors.Printing;

/// <summary>
/// Finds and deletes the members who have no files, prints or personal printers, such as those of a wrong import. No
/// grain holds data about them, so they need no erasure job.
/// </summary>
public sealed class UnusedMembers(Tables tables)
{
    private const int BatchSize = 1_000;

    private const string IsUnusedSql = """
        NOT EXISTS (SELECT 1 FROM print_file_expiry WHERE member = print_member.id)
        AND NOT EXISTS (SELECT 1 FROM print_fact WHERE member = print_member.id)
        AND NOT EXISTS (SELECT 1 FROM print_printer WHERE member = print_member.id)
        """;

    public ValueTask<ImmutableArray<long>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<long>($"SELECT id FROM print_member WHERE {IsUnusedSql}", new { }, cancellationToken);

    /// <summary>Deletes those of the members who are still unused, with their quotas. Returns their number.</summary>
    public async Task<int> DeleteAsync(IEnumerable<long> members, CancellationToken cancellationToken)
    {
        var idsSql = $"""
            (SELECT id FROM print_member
              WHERE id IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")}) AND {IsUnusedSql})
            """;
        var count = 0;
        foreach (var batch in members.Chunk(BatchSize))
        {
            var deleted = await tables.WriteAsync<long>(
                $"""
                {tables.AdvisoryLockSql(MemberDirectory.ReplaceLockId)}
                DELETE FROM print_limit WHERE member IN {idsSql};
                DELETE FROM print_grant WHERE member IN {idsSql};
                DELETE FROM print_member WHERE id IN {idsSql} RETURNING id
                """,
                new { rows = ColumnTypes.ToJson(batch.Select(id => new { id })) },
                cancellationToken
            );
            count += deleted.Length;
        }

        return count;
    }
}
