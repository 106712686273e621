namespace Actors.Printing;

/// <summary>Sums up the prints of which sheets came out. Their records are never deleted, but lose their member ID.</summary>
public sealed class PrintLog(Tables tables)
{
    /// <summary>The sheets of a row that every view shows as released. A refund returns them to the release.</summary>
    internal const string ReleasedSql = "CASE WHEN is_refunded THEN 0 ELSE released END";

    private const string TotalsSql = $"""
        count(*) AS prints, CAST(sum(sheets) AS bigint) AS sheets, CAST(sum({ReleasedSql}) AS bigint) AS released,
        CAST(sum(CASE WHEN is_refunded THEN sheets ELSE 0 END) AS bigint) AS refunded
        """;

    private const string PeriodSql = "at >= @since AND at < @until AND sheets > 0";

    /// <summary>
    /// Returns the number of prints and sheets in a period, by day, member, terminal or group. The rows are sorted
    /// by date or ID. Files without an owner come first.
    /// </summary>
    /// <param name="until">The exclusive end of the period.</param>
    /// <param name="limit">The maximum number of groups, 1 to 100,000.</param>
    public async ValueTask<ImmutableArray<PrintTotals>> GetTotalsAsync(
        PrintSumBy by,
        DateTimeOffset since,
        DateTimeOffset until,
        TimeZoneInfo zone,
        int limit,
        CancellationToken cancellationToken
    )
    {
        // SQLite has no time zones, so the query groups by quarter hour, and the code below merges the groups into
        // local days. This works because every UTC offset is a multiple of 15 minutes. The longest day, when daylight
        // saving time ends, has 100 quarter hours.
        const long quarter = 15 * TimeSpan.TicksPerMinute;
        const int maxQuartersPerDay = 100;
        var key = by switch
        {
            PrintSumBy.Day => $"at / {quarter}",
            PrintSumBy.Member => "member",
            PrintSumBy.Group => "group_id",
            _ => "terminal",
        };
        var sums = await tables.ListAsync<PrintTotals>(
            $"""
            SELECT CAST({key} AS text) AS key, {TotalsSql}
            FROM print_fact WHERE {PeriodSql} GROUP BY {key} ORDER BY {key} NULLS FIRST LIMIT @limit
            """,
            new
            {
                since,
                until,
                limit = by is PrintSumBy.Day ? limit * maxQuartersPerDay : limit,
            },
            cancellationToken
        );
        if (by is not PrintSumBy.Day)
        {
            return sums;
        }

        var days = sums.GroupBy(GetLocalDay)
            .Select(day => new PrintTotals(
                day.Key,
                day.Sum(sum => sum.Prints),
                day.Sum(sum => sum.Sheets),
                day.Sum(sum => sum.Released),
                day.Sum(sum => sum.Refunded)
            ));
        return [.. days.Take(limit)];

        string GetLocalDay(PrintTotals sum)
        {
            var start = DateTimeOffset.UnixEpoch.AddTicks(long.Parse(sum.Key!) * quarter);
            return $"{zone.ToLocalTime(start):yyyy-MM-dd}";
        }
    }

    /// <summary>Returns the totals of each terminal that printed, for each month that overlaps a period.</summary>
    /// <param name="to">The day after the last day of the period.</param>
    public Task<ILookup<DateOnly, PrintTotals>> GetTerminalTotalsByMonthAsync(
        DateOnly from,
        DateOnly to,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    ) => GetTotalsByMonthAsync("terminal", from, to, zone, cancellationToken);

    /// <summary>Returns the totals of each month, with the keys of <see cref="PrintSumBy.Group"/>.</summary>
    public Task<ILookup<DateOnly, PrintTotals>> GetGroupTotalsByMonthAsync(
        DateOnly from,
        DateOnly to,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    ) => GetTotalsByMonthAsync("group_id", from, to, zone, cancellationToken);

    private async Task<ILookup<DateOnly, PrintTotals>> GetTotalsByMonthAsync(
        string key,
        DateOnly from,
        DateOnly to,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    )
    {
        var months = new List<DateOnly>();
        for (var month = from.AddDays(1 - from.Day); month < to; month = month.AddMonths(1))
        {
            months.Add(month);
        }

        var bounds = months.Skip(1).Prepend(from).Append(to).Select(GetStart).ToList();
        var periods = months.Select(
            (_, index) =>
                new
                {
                    ordinal = index,
                    since = bounds[index],
                    until = bounds[index + 1],
                }
        );

        // CROSS JOIN makes SQLite look up the prints of each month, and not the month of each print.
        var rows = await tables.ListAsync<MonthRow>(
            $"""
            SELECT item.ordinal, CAST({key} AS text) AS key, {TotalsSql}
            FROM {tables.JsonRowsSql("@rows", "ordinal integer, since bigint, until bigint")} CROSS JOIN print_fact
            WHERE at >= item.since AND at < item.until AND sheets > 0
            GROUP BY item.ordinal, {key} ORDER BY item.ordinal, {key}
            """,
            new { rows = ColumnTypes.ToJson(periods) },
            cancellationToken
        );
        return rows.ToLookup(
            row => months[row.Ordinal],
            row => new PrintTotals(row.Key, row.Prints, row.Sheets, row.Released, row.Refunded)
        );

        long GetStart(DateOnly day) => ColumnTypes.ToTicks(zone.ToInstant(day.ToDateTime(default)));
    }

    private sealed record MonthRow(int Ordinal, string? Key, long Prints, long Sheets, long Released, long Refunded);
}

/// <summary>The number of prints and sheets in one group of the statistics.</summary>
/// <param name="Released">The sheets that were printed beyond a limit and not refunded.</param>
/// <param name="Refunded">The sheets of the prints that were refunded, whenever that was.</param>
public sealed record PrintTotals(string? Key, long Prints, long Sheets, long Released = 0, long Refunded = 0);
