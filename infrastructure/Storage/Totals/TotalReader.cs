namespace Actors.Storage;

/// <summary>Reads what <see cref="Totals"/> has kept.</summary>
public sealed class TotalReader(Tables tables)
{
    /// <summary>Returns the sums of some measures in each of several periods, by dimension. Zeros are left out.</summary>
    public async Task<ILookup<ReportPeriod, PeriodTotal>> SumAsync(
        IEnumerable<string> measures,
        IEnumerable<ReportPeriod> periods,
        CancellationToken cancellationToken
    )
    {
        var distinct = periods.Distinct().ToList();
        var wanted =
            from measure in measures.Distinct(StringComparer.Ordinal)
            from period in distinct.Index()
            select new
            {
                Ordinal = period.Index,
                Measure = measure,
                Since = period.Item.From.DayNumber,
                Until = period.Item.To.DayNumber,
            };

        // CROSS JOIN makes SQLite look up the totals of each period, and not the periods of each total.
        var rows = await tables.ListAsync<SumRow>(
            $"""
            SELECT item.ordinal, total.measure, total.dimension, CAST(sum(total.amount) AS bigint) AS amount
            FROM {tables.JsonRowsSql(
                "@rows",
                "ordinal integer, measure text, since integer, until integer"
            )} CROSS JOIN total
            WHERE total.measure = item.measure AND total.day >= item.since AND total.day <= item.until
            GROUP BY item.ordinal, total.measure, total.dimension HAVING sum(total.amount) <> 0
            """,
            new { rows = ColumnTypes.ToJson(wanted) },
            cancellationToken
        );
        return rows.ToLookup(
            row => distinct[row.Ordinal],
            row => new PeriodTotal(row.Measure, row.Dimension, row.Amount)
        );
    }

    /// <summary>Returns the totals of some measures for each day of a period, earliest first. Zeros are left out.</summary>
    public ValueTask<ImmutableArray<DayTotal>> ListDaysAsync(
        IEnumerable<string> measures,
        ReportPeriod period,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT measure, day, dimension, amount FROM total
            WHERE measure IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id text")})
              AND day >= @since AND day <= @until AND amount <> 0
            ORDER BY day, measure, dimension
            """,
            new
            {
                rows = ColumnTypes.ToJson(measures.Select(id => new { id })),
                since = period.From.DayNumber,
                until = period.To.DayNumber,
            },
            (DayRow row) => new DayTotal(row.Measure, DateOnly.FromDayNumber(row.Day), row.Dimension, row.Amount),
            cancellationToken
        );

    /// <summary>Returns the last names of the dimensions of one kind.</summary>
    public async Task<Dictionary<string, string>> ListNamesAsync(string kind, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<NameRow>(
            "SELECT dimension, name FROM total_name WHERE kind = @kind",
            new { kind },
            cancellationToken
        );
        return rows.ToDictionary(row => row.Dimension, row => row.Name, StringComparer.Ordinal);
    }

    /// <summary>Returns the first day from which nothing is missing, or null if nothing is missing at all.</summary>
    /// <param name="subject">See <see cref="Totals.MarkIncomplete"/>.</param>
    public async Task<DateOnly?> FindCompleteFromAsync(string subject, CancellationToken cancellationToken) =>
        await tables.FindAsync<int?>(
            "SELECT last_day FROM data_gap WHERE subject = @subject",
            new { subject },
            cancellationToken
        )
            is { } day
            ? DateOnly.FromDayNumber(day + 1)
            : null;

    private sealed record SumRow(int Ordinal, string Measure, string Dimension, long Amount);

    private sealed record DayRow(string Measure, int Day, string Dimension, long Amount);

    private sealed record NameRow(string Dimension, string Name);
}

/// <summary>The sum of one measure and dimension over a period.</summary>
public sealed record PeriodTotal(string Measure, string Dimension, long Amount);
