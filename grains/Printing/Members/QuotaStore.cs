namespace Actors.Printing;

/// <summary>
/// Stores each member's sheet limits and grants (one-off additions or deductions of sheets). The member's
/// <see cref="PrintQuotaGrain"/> adds grants, and <see cref="PrintLedger"/> those that are refunds.
/// </summary>
public sealed class QuotaStore(Tables tables, TimeProvider time)
{
    private const string MonthSql = "at >= @Since AND at < @Until";
    private const string DaySql = "at >= @Today AND at < @Tomorrow";

    /// <summary>Returns each member's limits, grants and usage for the current month and day.</summary>
    public ValueTask<ImmutableArray<MemberUsage>> ListUsageAsync(
        IEnumerable<long> members,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    )
    {
        var periods = GetPeriods(zone);
        return tables.ListAsync<MemberUsage>(
            $"""
            SELECT item.id AS member, own.sheets AS own_limit, own.daily_sheets AS own_daily_limit,
              shared.sheets AS general_limit, shared.daily_sheets AS general_daily_limit,
              own.group_id, grouped.name AS group_name, grouped.sheets AS group_limit,
              grouped.daily_sheets AS group_daily_limit,
              own.last_day, coalesce(own.last_day < @Day, FALSE) AS has_ended,
              {SumSql("sheets", "print_grant", MonthSql)} AS granted,
              {SumSql("sheets", "print_fact", MonthSql)} AS printed,
              {SumSql(PrintTotalsSql.Released, "print_fact", MonthSql)} AS released,
              {UsedSql(MonthSql)} AS used_this_month, {UsedSql(DaySql)} AS used_today
            FROM {tables.JsonRowsSql("@rows", "id bigint")}
            LEFT JOIN print_limit own ON own.member = item.id
            LEFT JOIN print_group grouped ON grouped.id = own.group_id
            LEFT JOIN print_general_limit shared ON shared.id = 1
            """,
            new
            {
                rows = ColumnTypes.ToJson(members.Select(id => new { id })),
                periods.Since,
                periods.Until,
                periods.Day,
                periods.Today,
                periods.Tomorrow,
            },
            cancellationToken
        );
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

    /// <summary>Gives members who were just added the terms of former ones, and as many sheets as those had left.</summary>
    /// <remarks>
    /// The used sheets become two deductions, for today and for the rest of the month, which tell nothing of the prints.
    /// </remarks>
    internal SqlStatement HandOver(IReadOnlyCollection<NumberHandover> handovers, TimeZoneInfo zone)
    {
        if (handovers.Count == 0)
        {
            return SqlStatement.None;
        }

        const string SuccessorSql = """
            coalesce((SELECT id FROM print_member WHERE union_number = item.union_number),
              (SELECT id FROM print_member WHERE student_number = item.student_number))
            """;
        var items = tables.JsonRowsSql("@rows", "id bigint, union_number text, student_number text");
        var periods = GetPeriods(zone);
        return new(
            $"""
            INSERT INTO print_limit (member, sheets, daily_sheets, group_id, last_day, as_imported)
            SELECT {SuccessorSql}, sheets, daily_sheets, group_id, last_day, as_imported
            FROM {items} JOIN print_limit ON print_limit.member = item.id;
            WITH used AS (
              SELECT {SuccessorSql} AS member, {UsedSql(MonthSql)} AS in_month, {UsedSql(
                DaySql
            )} AS in_day FROM {items})
            INSERT INTO print_grant (id, member, at, sheets)
            SELECT @dayGrant, member, @Today, -in_day FROM used WHERE in_day <> 0
            UNION ALL SELECT @monthGrant, member, @Since, in_day - in_month FROM used WHERE in_day <> in_month
            """,
            new
            {
                rows = ColumnTypes.ToJson(
                    handovers.Select(handover => new
                    {
                        Id = handover.Former,
                        handover.UnionNumber,
                        handover.StudentNumber,
                    })
                ),
                dayGrant = Guid.NewGuid(),
                monthGrant = Guid.NewGuid(),
                periods.Since,
                periods.Until,
                periods.Today,
                periods.Tomorrow,
            }
        );
    }

    /// <summary>Returns the terms of those of the members who have any, by member ID.</summary>
    internal async Task<Dictionary<long, StoredTerms>> ListTermsAsync(
        IEnumerable<long> members,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<TermsRow>(
            $"""
            SELECT member, sheets, daily_sheets, group_id, last_day, as_imported FROM print_limit
            WHERE member IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})
            """,
            new { rows = JsonSerializer.Serialize(members.Select(id => new { id })) },
            cancellationToken
        );
        return rows.ToDictionary(
            row => row.Member,
            row => StoredTerms.Read(new(row.Sheets, row.DailySheets, row.GroupId, row.LastDay), row.AsImported)
        );
    }

    /// <summary>Sets an individual limit. Null restores the group's or the general limit.</summary>
    /// <remarks>A block that an import set becomes staff's own, so no later import lifts it unasked.</remarks>
    internal async Task SetLimitAsync(long member, QuotaLimits limits, CancellationToken cancellationToken)
    {
        var asImported = await tables.FindAsync<string>(
            "SELECT as_imported FROM print_limit WHERE member = @member AND as_imported IS NOT NULL",
            new { member },
            cancellationToken
        );
        var decided = StoredTerms.Read(MemberTerms.None, asImported) with { ImportedBlock = null };
        var save = new SqlStatement(
            """
            INSERT INTO print_limit (member, sheets, daily_sheets) VALUES (@member, @Monthly, @Daily)
            ON CONFLICT (member) DO UPDATE SET sheets = excluded.sheets, daily_sheets = excluded.daily_sheets;
            UPDATE print_limit SET as_imported = @withoutBlock WHERE member = @member AND as_imported = @asImported
            """,
            new
            {
                member,
                limits.Monthly,
                limits.Daily,
                asImported,
                withoutBlock = decided.WriteAsImported(),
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

    /// <summary>The sheets that count towards a limit of the member <c>item.id</c>.</summary>
    private static string UsedSql(string period) =>
        $"({SumSql("sheets - released", "print_fact", period)} - {SumSql("sheets", "print_grant", period)})";

    private static string SumSql(string value, string table, string period) =>
        $"(SELECT CAST(coalesce(sum({value}), 0) AS bigint) FROM {table} WHERE member = item.id AND {period})";

    private Periods GetPeriods(TimeZoneInfo zone)
    {
        var today = zone.ToLocalTime(time.GetUtcNow()).Date;
        var first = today.AddDays(1 - today.Day);
        return new(
            zone.ToInstant(first),
            zone.ToInstant(first.AddMonths(1)),
            DateOnly.FromDateTime(today),
            zone.ToInstant(today),
            zone.ToInstant(today.AddDays(1))
        );
    }

    /// <summary>The bounds of the present month and day.</summary>
    private sealed record Periods(
        DateTimeOffset Since,
        DateTimeOffset Until,
        DateOnly Day,
        DateTimeOffset Today,
        DateTimeOffset Tomorrow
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
