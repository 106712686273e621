namespace Actors.Storage;

/// <summary>
/// A kind of withdrawal that a restore keeps, or a kind of record whose loss it counts. Modules list theirs in
/// <see cref="ModuleSchema"/>.
/// </summary>
/// <remarks>
/// A withdrawal only takes access away. It must never carry over something that grants access, because that change may
/// be the reason for the restore.
/// </remarks>
/// <param name="Name">The kind's name in the API and in stored reports, in kebab case. Never changes.</param>
/// <param name="Label">A plural noun phrase in lower case, for lists within a sentence.</param>
/// <param name="Tables">What it reads from the replaced database.</param>
/// <param name="ApplyAsync">Changes the unpacked backup, and returns how many records are of this kind.</param>
public sealed record RestoreKind(
    string Name,
    LocalizableText Label,
    IReadOnlyList<ComparedTable> Tables,
    Func<RestoreComparison, Task<int>> ApplyAsync
)
{
    /// <summary>
    /// Whether the withdrawal shows only as a missing row or a different value. It is skipped for
    /// <see cref="ReplacedData.Diverged"/>, where the backup may be the one that has changed.
    /// </summary>
    public bool IsInferred { get; init; }

    /// <summary>Creates a withdrawal from SQLite statements, which may use <c>@now</c>.</summary>
    /// <param name="sql">The statement whose affected rows are counted.</param>
    /// <param name="followUpSql">Statements that then bring dependent tables into line.</param>
    public static RestoreKind FromSql(
        string name,
        LocalizableText label,
        ComparedTable table,
        string sql,
        string? followUpSql = null
    ) => new(name, label, [table], async comparison =>
        {
            var parameters = new { now = comparison.Now };
            var count = await comparison.ExecuteAsync(sql, parameters);
            if (count > 0 && followUpSql is not null)
            {
                await comparison.ExecuteAsync(followUpSql, parameters);
            }

            return count;
        });

    /// <summary>Creates a withdrawal that deletes the rows that the replaced database no longer has.</summary>
    /// <param name="followUpSql">Statements that then bring dependent tables into line.</param>
    public static RestoreKind FromDeletions(
        string name,
        LocalizableText label,
        ComparedTable table,
        string? followUpSql = null
    )
    {
        var sql =
            $"DELETE FROM {table.Name} WHERE {table.Filter} AND {BuildIsMissingSql(table, "replaced", table.Name)}";
        return FromSql(name, label, table, sql, followUpSql) with { IsInferred = true };
    }

    /// <summary>Creates a loss that counts the rows that only the replaced database has.</summary>
    /// <param name="condition">The SQL condition for the rows that count.</param>
    public static RestoreKind FromAdditions(
        string name,
        LocalizableText label,
        ComparedTable table,
        string condition = "TRUE"
    )
    {
        var isMissing = BuildIsMissingSql(table, "main", "added");
        var sql = $"SELECT count(*) FROM replaced.{table.Name} added WHERE ({condition}) AND {isMissing}";
        return new(name, label, [table], async comparison => (await comparison.ListAsync<int>(sql))[0]);
    }

    private static string BuildIsMissingSql(ComparedTable table, string database, string row)
    {
        var isSame = string.Join(" AND ", table.KeyNames.Select(column => $"other.{column} = {row}.{column}"));
        return $"NOT EXISTS (SELECT 1 FROM {database}.{table.Name} other WHERE {isSame})";
    }
}
