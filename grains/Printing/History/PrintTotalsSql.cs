namespace Actors.Printing;

/// <summary>Turns the records of prints into totals. A print counts once a sheet of it has come out.</summary>
internal static class PrintTotalsSql
{
    /// <summary>The sheets of a row that every view shows as released. A refund returns them to the release.</summary>
    public const string Released = "CASE WHEN is_refunded THEN 0 ELSE released END";

    public const string Sums = $"""
        count(*) AS prints, CAST(sum(sheets) AS bigint) AS sheets, CAST(sum({Released}) AS bigint) AS released,
        CAST(sum(CASE WHEN is_refunded THEN sheets ELSE 0 END) AS bigint) AS refunded
        """;

    /// <summary>Adds all prints to totals that have none of them.</summary>
    public static SqlStatement AddAll() => Totals.Add(new SqlStatement(SelectTotals("TRUE", sign: "")));

    /// <summary>Surrounds a change of a print, so that the totals lose its old values and gain the new ones.</summary>
    /// <remarks>The transaction must hold <see cref="AdvisoryLock.PrintTotals"/>.</remarks>
    public static IEnumerable<SqlStatement> Recount(Guid id, SqlStatement change) =>
        [
            Totals.Add(new SqlStatement(SelectTotals("id = @id", sign: "-"), new { id })),
            change,
            Totals.Add(new SqlStatement(SelectTotals("id = @id", sign: ""), new { id })),
        ];

    /// <summary>Returns a query for the <see cref="DimensionName"/> of the terminals and groups of some prints.</summary>
    /// <remarks>Retention replaces the name of a revoked API key with its ID.</remarks>
    public static string SelectNames(string condition) =>
        $"""
            SELECT '{PrintMeasures.ByTerminal.Kind}' AS kind, id AS dimension, name FROM api_token
            WHERE name <> id AND id IN (SELECT terminal FROM print_fact WHERE {condition})
            UNION ALL SELECT '{PrintMeasures.ByGroup.Kind}', CAST(id AS text), name FROM print_group
            WHERE id IN (SELECT group_id FROM print_fact WHERE {condition})
            """;

    private static string SelectTotals(string condition, string sign)
    {
        return $"""
            WITH sums AS (
              SELECT day, terminal, coalesce(CAST(group_id AS text), '') AS group_key, {Sums}
              FROM print_fact WHERE sheets > 0 AND {condition} GROUP BY day, terminal, group_id)
            {SelectMeasures(PrintMeasures.ByTerminal, "terminal")}
            UNION ALL {SelectMeasures(PrintMeasures.ByGroup, "group_key")}
            """;

        string SelectMeasures(PrintMeasures measures, string dimension) =>
            $"""
                SELECT '{measures.Prints}' AS measure, day, {dimension} AS dimension, {sign}prints AS amount FROM sums
                UNION ALL SELECT '{measures.Sheets}', day, {dimension}, {sign}sheets FROM sums
                UNION ALL SELECT '{measures.Released}', day, {dimension}, {sign}released FROM sums
                UNION ALL SELECT '{measures.Refunded}', day, {dimension}, {sign}refunded FROM sums
                """;
    }
}

/// <summary>The present name of a terminal or a group.</summary>
internal sealed record DimensionName(string Kind, string Dimension, string Name)
{
    public SqlStatement Save() => Totals.Name(Kind, Dimension, Name);
}
