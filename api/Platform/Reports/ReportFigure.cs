namespace Actors.Api.Reports;

/// <summary>A line of the report.</summary>
/// <param name="Name">Its name in the API, in kebab-case. It must never change.</param>
/// <param name="Measures">The measures of the totals that it adds up.</param>
public sealed record ReportFigure(string Name, LocalizableText Label, params string[] Measures)
{
    /// <summary>
    /// Computes a figure that is no sum of days, such as a median, for each of the given periods. A value is null if
    /// it is not known.
    /// </summary>
    public Func<
        IReadOnlyList<ReportPeriod>,
        CancellationToken,
        Task<IReadOnlyList<double?>>
    >? ComputeAsync { get; init; }

    /// <summary>Whether the value is a duration in days. Otherwise, it is a count.</summary>
    public bool IsDays { get; init; }
}
