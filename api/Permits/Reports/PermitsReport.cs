using Actors.Api.Reports;

namespace Actors.Api.Permits;

/// <summary>The permit office's part of the report of a period. It has the figures of the overview.</summary>
internal sealed class PermitsReport(FigureStore store, WorkCalendar calendar, TimeProvider time) : IModuleReport
{
    private static readonly ReportFigure s_submitted = new(
        "dossiers-submitted",
        TranslatableIn("permit figures", "Dossiers submitted"),
        PermitMeasures.Submitted
    );

    private static readonly ReportFigure s_decisions = new(
        "decisions",
        Metric.Decided.Label,
        PermitMeasures.Accepted,
        PermitMeasures.Refused,
        PermitMeasures.Dismissed
    );

    private static readonly ReportFigure[] s_decisionsByKind =
    [
        new("accepted", Metric.Accepted.Label, PermitMeasures.Accepted),
        new("refused", Metric.Refused.Label, PermitMeasures.Refused),
        new("dismissed", Metric.Dismissed.Label, PermitMeasures.Dismissed),
    ];

    public ProductModule Product => PermitsGrainModule.Product;

    public LocalizableText Title { get; } = Translatable("Permits");

    public IReadOnlyList<ReportFigure> Figures =>
        [
            new("issued", Metric.Issued.Label, PermitMeasures.Issued),
            new("renewed", Metric.Renewed.Label, PermitMeasures.Renewed),
            new("checked", Metric.Checked.Label, PermitMeasures.Checked),
            s_submitted,
            s_decisions,
            .. s_decisionsByKind,
            Compute("backlog", Metric.Backlog),
            Compute("median-delay", Metric.Median),
        ];

    public IReadOnlyList<ReportBreakdown> Breakdowns { get; } =
    [
        new(PermitMeasures.Departments, Translatable("Department"), [s_submitted, s_decisions, .. s_decisionsByKind])
        {
            Describe = id => id.Length == 0 ? Translatable("No department") : null,
        },
    ];

    private ReportFigure Compute(string name, Metric metric) =>
        new(name, metric.Label)
        {
            IsDays = metric.IsDays,
            ComputeAsync = (periods, cancellationToken) => ComputeAsync(metric, periods, cancellationToken),
        };

    /// <summary>A running period has today's backlog, and one that has not begun has none.</summary>
    private async Task<IReadOnlyList<double?>> ComputeAsync(
        Metric metric,
        IReadOnlyList<ReportPeriod> periods,
        CancellationToken cancellationToken
    )
    {
        var today = calendar.GetLocalDate(time.GetUtcNow());
        var begun = periods.Select(period => period.To > today ? period with { To = today } : period).ToList();
        var figures = await store.SumDossiersAsync(begun, cancellationToken);
        return [.. figures.Select(item => item.From > today ? null : metric.GetValue(item))];
    }
}
