namespace Actors.Api.Reports;

/// <summary>The main figures of all modules for a period. It has no personal data.</summary>
/// <param name="From">The first day, in the organisation's time zone.</param>
/// <param name="To">The last day.</param>
/// <param name="YearBefore">The same days one year earlier.</param>
/// <param name="Months">The part of each calendar month that lies within the period.</param>
/// <param name="Modules">The modules that are switched on, or that have figures in one of the two periods.</param>
public sealed record PeriodReport(
    DateOnly From,
    DateOnly To,
    ReportPeriod YearBefore,
    IReadOnlyList<ReportPeriod> Months,
    IReadOnlyList<ModuleFigures> Modules
);

/// <summary>One module's part of a report.</summary>
/// <param name="CompleteFrom">
/// Null if nothing is missing. Otherwise, records before this day had been deleted when the totals were first filled,
/// so earlier figures may be too low.
/// </param>
public sealed record ModuleFigures(
    string Name,
    string Title,
    DateOnly? CompleteFrom,
    IReadOnlyList<FigureValues> Figures,
    IReadOnlyList<BreakdownValues> Breakdowns
)
{
    /// <summary>Returns a sentence that says what is missing from a day on, or null if nothing is.</summary>
    public string? DescribeGap(DateOnly from, Language language) =>
        CompleteFrom is { } day && day > from
            ? language.L(
                "Figures before {date} may be too low, because older records had been deleted before Actors kept totals.",
                language.FormatDate(day)
            )
            : null;
}

/// <summary>One figure of a report. A value is null if it is not known.</summary>
/// <param name="IsDays">Whether the values are durations in days. Otherwise, they are counts.</param>
/// <param name="Months">The value for each of the report's <c>months</c>.</param>
/// <param name="MonthsYearBefore">The value for each of those months one year earlier.</param>
public sealed record FigureValues(
    string Name,
    string Label,
    bool IsDays,
    double? Value,
    double? YearBefore,
    IReadOnlyList<double?> Months,
    IReadOnlyList<double?> MonthsYearBefore
);

/// <summary>A table that splits some figures, for example by print terminal.</summary>
/// <param name="Rows">The rows that have a figure in one of the two periods, the largest first.</param>
public sealed record BreakdownValues(
    string Name,
    string Label,
    IReadOnlyList<BreakdownColumn> Columns,
    IReadOnlyList<BreakdownRow> Rows
);

/// <summary>A figure that a table splits.</summary>
public sealed record BreakdownColumn(string Name, string Label);

/// <summary>A row of a table, with one value for each column.</summary>
/// <param name="Key">Identifies what the row is about, also after that was renamed or removed.</param>
/// <param name="Label">Its last name.</param>
public sealed record BreakdownRow(string Key, string Label, IReadOnlyList<long> Values, IReadOnlyList<long> YearBefore);
