namespace Actors.Printing;

/// <summary>
/// Stores each member's sheet limits and grants (one-off additions or deductions of sheets). The member's
/// <see cref="PrintQuotaGrain"/> adds grants, and <see cref="PrintLedger"/> those that are refunds.
/// </summary>
public sealed class QuotaStore(Tables tables, TimeProvider time)
{
    /// <summary>Returns each member's limits, grants and usage for the current month and day.</summary>
    public ValueTask<ImmutableArray<MemberUsage>> ListUsageAsync(
        IEnumerable<long> members,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    )
    {
        const string monthSql = "at >= @since AND at < @until";
        const string daySql = "at >= @today AND at < @tomorrow";
        var today = zone.ToLocalTime(time.GetUtcNow()).Date;
        var first = today.AddDays(1 - today.Day);
        return tables.ListAsync<MemberUsage>(
            $"""
            SELECT item.id AS member, own.sheets AS own_limit, own.daily_sheets AS own_daily_limit,
              shared.sheets AS general_limit, shared.daily_sheets AS general_daily_limit,
              own.group_id, grouped.name AS group_name, grouped.sheets AS group_limit,
              grouped.daily_sheets AS group_daily_limit,
              own.last_day, coalesce(own.last_day < @day, FALSE) AS has_ended,
              {SumSql("sheets", "print_grant", monthSql)} AS granted,
              {SumSql("sheets", "print_fact", monthSql)} AS printed,
              {SumSql(PrintLog.ReleasedSql, "print_fact", monthSql)} AS released,
              {SumSql("sheets - released", "print_fact", monthSql)}
                - {SumSql("sheets", "print_grant", monthSql)} AS used_this_month,
              {SumSql("sheets - released", "print_fact", daySql)}
                - {SumSql("sheets", "print_grant", daySql)} AS used_today
            FROM {tables.JsonRowsSql("@rows", "id bigint")}
            LEFT JOIN print_limit own ON own.member = item.id
            LEFT JOIN print_group grouped ON grouped.id = own.group_id
            LEFT JOIN print_general_limit shared ON shared.id = 1
            """,
            new
            {
                rows = ColumnTypes.ToJson(members.Select(id => new { id })),
                since = zone.ToInstant(first),
                until = zone.ToInstant(first.AddMonths(1)),
                day = DateOnly.FromDateTime(today),
                today = zone.ToInstant(today),
                tomorrow = zone.ToInstant(today.AddDays(1)),
            },
            cancellationToken
        );

        static string SumSql(string value, string table, string period) =>
            $"(SELECT CAST(coalesce(sum({value}), 0) AS bigint) FROM {table} WHERE member = item.id AND {period})";
    }

    public async Task<QuotaLimits> ReadGeneralLimitAsync(CancellationToken cancellationToken) =>
        await tables.FindAsync<QuotaLimits>(
            "SELECT sheets AS monthly, daily_sheets AS daily FROM print_general_limit",
            parameters: null,
            cancellationToken
        ) ?? new(Monthly: null);

    public async Task SetGeneralLimitAsync(QuotaLimits limits, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_general_limit (id, sheets, daily_sheets) VALUES (1, @Monthly, @Daily)
            ON CONFLICT (id) DO UPDATE SET sheets = excluded.sheets, daily_sheets = excluded.daily_sheets
            """,
            limits,
            cancellationToken
        );

    /// <summary>Returns the terms of the members who have any, by member ID.</summary>
    internal async Task<Dictionary<long, StoredTerms>> ListTermsAsync(CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<TermsRow>(
            "SELECT member, sheets, daily_sheets, group_id, last_day, as_imported FROM print_limit",
            parameters: null,
            cancellationToken
        );
        return rows.ToDictionary(
            row => row.Member,
            row => StoredTerms.Read(new(row.Sheets, row.DailySheets, row.GroupId, row.LastDay), row.AsImported)
        );
    }

    /// <summary>Sets an individual limit. Null restores the group's or the general limit.</summary>
    internal async Task SetLimitAsync(long member, QuotaLimits limits, CancellationToken cancellationToken)
    {
        var save = new SqlStatement(
            """
            INSERT INTO print_limit (member, sheets, daily_sheets) VALUES (@member, @Monthly, @Daily)
            ON CONFLICT (member) DO UPDATE SET sheets = excluded.sheets, daily_sheets = excluded.daily_sheets
            """,
            new
            {
                member,
                limits.Monthly,
                limits.Daily,
            }
        );
        await tables.WriteAsync(
            [tables.Lock(AdvisoryLock.PrintMembers), MemberJournal.Close(tables, [member]), save],
            cancellationToken
        );
    }

    /// <summary>
    /// Adds sheets to a member's quota for the current day and month. Repeating a call with the same ID has no effect.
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

    private sealed record TermsRow(
        long Member,
        int? Sheets,
        int? DailySheets,
        long? GroupId,
        DateOnly? LastDay,
        string? AsImported
    );
}
