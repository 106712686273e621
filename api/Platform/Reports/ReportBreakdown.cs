namespace Actors.Api.Reports;

/// <summary>A table of the report, with a row for each dimension of some measures.</summary>
/// <param name="Name">Its name in the API. It is also the kind under which <see cref="Totals.Name"/> has the rows' names.</param>
/// <param name="Label">What a row is, such as "Print terminal".</param>
/// <param name="Columns">Figures that add up measures. The rows are sorted by the first.</param>
public sealed record ReportBreakdown(string Name, LocalizableText Label, params ReportFigure[] Columns)
{
    /// <summary>Returns the name of a row that has no stored one. If it is null or returns null, the dimension is shown.</summary>
    public Func<string, LocalizableText?>? Describe { get; init; }

    /// <summary>Returns the key of the row in which a total counts.</summary>
    public Func<PeriodTotal, string> GetKey { get; init; } = total => total.Dimension;

    /// <summary>Whether the table is left out until a name has been stored for it.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Whether the report can be narrowed to one row, whose columns then become its figures.</summary>
    public bool CanFilter { get; init; }
}
