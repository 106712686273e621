namespace Actors.Printing;

/// <summary>
/// Sums up the prints of which sheets came out. The figures come from the totals, except those by member: they are
/// personal, so they come from the records, which lose their member in the end.
/// </summary>
public sealed class PrintLog(Tables tables, TotalReader totals)
{
    private const string MembersSubject = "printing.members";

    /// <summary>
    /// Returns the number of prints and sheets in a period, by day, member, terminal or group. The rows are sorted
    /// by date or ID. Files without an owner come first.
    /// </summary>
    /// <param name="limit">The maximum number of rows.</param>
    public async Task<ImmutableArray<PrintTotals>> GetTotalsAsync(
        PrintSumBy by,
        ReportPeriod period,
        int limit,
        CancellationToken cancellationToken
    )
    {
        if (by is PrintSumBy.Member)
        {
            return await ListMembersAsync(period, limit, cancellationToken);
        }

        var measures = by is PrintSumBy.Group ? PrintMeasures.ByGroup : PrintMeasures.ByTerminal;
        if (by is PrintSumBy.Day)
        {
            var days = await totals.ListDaysAsync(measures.All, period, cancellationToken);
            var byDay = days.Select(total => new PeriodTotal(total.Measure, $"{total.Day:O}", total.Amount));
            return [.. ToRows(measures, byDay).Take(limit)];
        }

        var sums = await totals.SumAsync(measures.All, [period], cancellationToken);
        return [.. ToRows(measures, sums[period]).Take(limit)];
    }

    /// <summary>Returns the totals of each terminal or group that printed, by the first day of each month.</summary>
    public async Task<ILookup<DateOnly, PrintTotals>> GetTotalsByMonthAsync(
        PrintMeasures measures,
        ReportPeriod period,
        CancellationToken cancellationToken
    )
    {
        var months = await totals.SumAsync(measures.All, period.SplitByMonth(), cancellationToken);
        var rows =
            from month in months
            from row in ToRows(measures, month)
            select (Month: month.Key.From.AddDays(1 - month.Key.From.Day), Row: row);
        return rows.ToLookup(entry => entry.Month, entry => entry.Row);
    }

    /// <summary>Returns the last names of the terminals, including the removed ones.</summary>
    public Task<Dictionary<string, string>> ListTerminalNamesAsync(CancellationToken cancellationToken) =>
        totals.ListNamesAsync(PrintMeasures.ByTerminal.Kind, cancellationToken);

    /// <summary>Returns the first day from which every print still has its member, or null if all have.</summary>
    public Task<DateOnly?> FindMembersCompleteFromAsync(CancellationToken cancellationToken) =>
        totals.FindCompleteFromAsync(MembersSubject, cancellationToken);

    /// <param name="lastDay">The day number of the last print that loses its member, or null if none does.</param>
    internal static SqlStatement MarkMembersIncomplete(int? lastDay) =>
        lastDay is { } day ? Totals.MarkIncomplete(MembersSubject, DateOnly.FromDayNumber(day)) : SqlStatement.None;

    private static IEnumerable<PrintTotals> ToRows(PrintMeasures measures, IEnumerable<PeriodTotal> sums)
    {
        var byDimension = sums.GroupBy(sum => sum.Dimension, StringComparer.Ordinal);
        var ordered =
            measures == PrintMeasures.ByGroup
                ? byDimension.OrderBy(same =>
                    same.Key is "" ? long.MinValue : long.Parse(same.Key, CultureInfo.InvariantCulture)
                )
                : byDimension.OrderBy(same => same.Key, StringComparer.Ordinal);
        return ordered.Select(same => new PrintTotals(
            same.Key is "" ? null : same.Key,
            Sum(same, measures.Prints),
            Sum(same, measures.Sheets),
            Sum(same, measures.Released),
            Sum(same, measures.Refunded)
        ));

        static long Sum(IEnumerable<PeriodTotal> same, string measure) =>
            same.Where(sum => sum.Measure == measure).Sum(sum => sum.Amount);
    }

    /// <remarks>The times only select the index. They include the period in every time zone.</remarks>
    private ValueTask<ImmutableArray<PrintTotals>> ListMembersAsync(
        ReportPeriod period,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PrintTotals>(
            $"""
            SELECT CAST(member AS text) AS key, {PrintTotalsSql.Sums} FROM print_fact
            WHERE at >= @since AND at < @until AND day >= @firstDay AND day <= @lastDay AND sheets > 0
            GROUP BY member ORDER BY member NULLS FIRST LIMIT @limit
            """,
            new
            {
                since = new DateTimeOffset(period.From.AddDays(-1), TimeOnly.MinValue, TimeSpan.Zero),
                until = new DateTimeOffset(period.To.AddDays(2), TimeOnly.MinValue, TimeSpan.Zero),
                firstDay = period.From.DayNumber,
                lastDay = period.To.DayNumber,
                limit,
            },
            cancellationToken
        );
}

/// <summary>The number of prints and sheets in one group of the statistics.</summary>
/// <param name="Released">The sheets that were printed beyond a limit and not refunded.</param>
/// <param name="Refunded">The sheets of the prints that were refunded, whenever that was.</param>
public sealed record PrintTotals(string? Key, long Prints, long Sheets, long Released = 0, long Refunded = 0);
