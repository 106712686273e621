namespace Actors.Api.Reports;

/// <summary>One module's totals for the months of a period and of the year before.</summary>
/// <remarks>They are read with one query, so the months and the rows of a table always add up to their figure.</remarks>
internal sealed class PeriodSums
{
    private readonly ReportPeriod _period;
    private readonly ReportPeriod[] _months;
    private readonly ReportPeriod[] _monthsBefore;
    private ILookup<ReportPeriod, PeriodTotal> _sums = null!;

    private PeriodSums(ReportPeriod period)
    {
        _period = period;
        _months = [.. period.SplitByMonth()];
        _monthsBefore = Array.ConvertAll(_months, month => month.ToYearBefore());
    }

    public bool IsEmpty => _sums.Count == 0;

    public static async Task<PeriodSums> ReadAsync(
        TotalReader totals,
        IModuleReport module,
        ReportPeriod period,
        CancellationToken cancellationToken
    )
    {
        var result = new PeriodSums(period);
        var figures = module.Figures.Concat(module.Breakdowns.SelectMany(breakdown => breakdown.Columns));
        result._sums = await totals.SumAsync(
            figures.SelectMany(figure => figure.Measures),
            [.. result._months, .. result._monthsBefore],
            cancellationToken
        );
        return result;
    }

    /// <summary>Returns the totals that count in one row of a table.</summary>
    public PeriodSums Narrow(ReportBreakdown breakdown, string key) =>
        new(_period)
        {
            _sums = _sums
                .SelectMany(month => month, (month, total) => (Month: month.Key, Total: total))
                .Where(item => breakdown.GetKey(item.Total) == key)
                .ToLookup(item => item.Month, item => item.Total),
        };

    public async Task<FigureValues> GetValuesAsync(
        ReportFigure figure,
        Language language,
        CancellationToken cancellationToken
    )
    {
        double?[] values = figure.ComputeAsync is { } compute
            ? [.. await compute([_period, _period.ToYearBefore(), .. _months, .. _monthsBefore], cancellationToken)]
            :
            [
                Sum(figure, _months),
                Sum(figure, _monthsBefore),
                .. _months.Concat(_monthsBefore).Select(month => (double?)Sum(figure, month)),
            ];
        return new(
            figure.Name,
            language.Translate(figure.Label),
            figure.IsDays,
            Value: values[0],
            YearBefore: values[1],
            Months: values[2..^_months.Length],
            MonthsYearBefore: values[^_months.Length..]
        );
    }

    /// <param name="names">The stored names of the rows.</param>
    public BreakdownValues GetValues(ReportBreakdown breakdown, Dictionary<string, string> names, Language language)
    {
        var now = Split(_months);
        var before = Split(_monthsBefore);
        var rows = now.Concat(before)
            .SelectMany(column => column.Keys)
            .Distinct(StringComparer.Ordinal)
            .Select(key => new BreakdownRow(key, GetName(key), GetCells(now, key), GetCells(before, key)))
            .OrderByDescending(row => row.Values[0])
            .ThenBy(row => row.Label, StringComparer.Create(language.Culture, ignoreCase: true))
            .ThenBy(row => row.Key, StringComparer.Ordinal);
        return new(
            breakdown.Name,
            language.Translate(breakdown.Label),
            [.. breakdown.Columns.Select(column => new BreakdownColumn(column.Name, language.Translate(column.Label)))],
            [.. rows]
        );

        Dictionary<string, long>[] Split(ReportPeriod[] months) =>
            Array.ConvertAll(breakdown.Columns, column =>
                List(column, months)
                    .GroupBy(breakdown.GetKey, StringComparer.Ordinal)
                    .ToDictionary(same => same.Key, same => same.Sum(total => total.Amount), StringComparer.Ordinal)
            );

        string GetName(string key) =>
            names.GetValueOrDefault(key)
            ?? (breakdown.Describe?.Invoke(key) is { } text ? language.Translate(text) : key);

        static long[] GetCells(Dictionary<string, long>[] columns, string key) =>
            Array.ConvertAll(columns, column => column.GetValueOrDefault(key));
    }

    private long Sum(ReportFigure figure, params ReportPeriod[] months) =>
        List(figure, months).Sum(total => total.Amount);

    private IEnumerable<PeriodTotal> List(ReportFigure figure, ReportPeriod[] months) =>
        months
            .SelectMany(month => _sums[month])
            .Where(total => figure.Measures.Contains(total.Measure, StringComparer.Ordinal));
}
