namespace Actors.Printing;

/// <summary>
/// Stores each member's monthly sheet limit and grants (one-off additions or deductions of sheets). Only the member's
/// <see cref="PrintQuotaGrain"/> adds grants.
/// </summary>
public sealed class QuotaStore(Tables tables, TimeProvider time)
{
    /// <summary>Returns each member's limit, grants and usage for the current month.</summary>
    public ValueTask<ImmutableArray<MemberMonthlyUsage>> ListMonthlyUsageAsync(
        IEnumerable<long> members,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    )
    {
        var today = zone.ToLocalTime(time.GetUtcNow()).Date;
        var first = today.AddDays(1 - today.Day);
        return tables.ListAsync<MemberMonthlyUsage>(
            $"""
            SELECT item.id AS member, (SELECT sheets FROM print_limit WHERE member = item.id) AS own_limit,
              {SumSql("print_grant")} AS granted, {SumSql("print_fact")} AS printed,
              (SELECT sheets FROM print_general_limit) AS general_limit
            FROM {tables.JsonRowsSql("@rows", "id bigint")}
            """,
            new
            {
                rows = ColumnTypes.ToJson(members.Select(id => new { id })),
                since = zone.ToInstant(first),
                until = zone.ToInstant(first.AddMonths(1)),
            },
            cancellationToken
        );

        static string SumSql(string table) =>
            $"""
                (SELECT CAST(coalesce(sum(sheets), 0) AS bigint) FROM {table}
                  WHERE member = item.id AND at >= @since AND at < @until)
                """;
    }

    public ValueTask<int?> ReadGeneralLimitAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<int?>("SELECT sheets FROM print_general_limit", parameters: null, cancellationToken);

    public async Task SetGeneralLimitAsync(int? sheets, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_general_limit (id, sheets) VALUES (1, @sheets)
            ON CONFLICT (id) DO UPDATE SET sheets = excluded.sheets
            """,
            new { sheets },
            cancellationToken
        );

    /// <summary>Returns the individual limits, by member ID.</summary>
    internal async Task<Dictionary<long, int>> ListLimitsAsync(CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<LimitRow>(
            "SELECT member, sheets FROM print_limit WHERE sheets IS NOT NULL",
            parameters: null,
            cancellationToken
        );
        return rows.ToDictionary(row => row.Member, row => row.Sheets);
    }

    /// <summary>Sets an individual limit. Null restores the general limit.</summary>
    internal async Task SetLimitAsync(long member, int? sheets, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_limit (member, sheets) VALUES (@member, @sheets)
            ON CONFLICT (member) DO UPDATE SET sheets = excluded.sheets
            """,
            new { member, sheets },
            cancellationToken
        );

    /// <summary>
    /// Adds sheets to a member's quota for the current month. Repeating a call with the same ID has no effect.
    /// </summary>
    internal async Task GrantAsync(Guid id, long member, int sheets, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_grant (id, member, at, sheets) VALUES (@id, @member, @now, @sheets)
            ON CONFLICT (member, id) DO NOTHING
            """,
            new
            {
                id,
                member,
                now = time.GetUtcNow(),
                sheets,
            },
            cancellationToken
        );

    /// <summary>Deletes a member's limit and grants.</summary>
    internal async Task DeleteAsync(long member, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_grant WHERE member = @member; DELETE FROM print_limit WHERE member = @member",
            new { member },
            cancellationToken
        );

    internal Task DeleteOldGrantsAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM print_grant
                WHERE (member, id) IN (SELECT member, id FROM print_grant WHERE at < @before LIMIT @limit)
                """,
                new { before, limit },
                cancellationToken
            )
        );

    internal ValueTask<bool> HasGrantAsync(Guid id, long member, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM print_grant WHERE member = @member AND id = @id",
            new { id, member },
            cancellationToken
        );

    private sealed record LimitRow(long Member, int Sheets);
}
