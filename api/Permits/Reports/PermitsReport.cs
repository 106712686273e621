using Actors.Api.Reports;

namespace Actors.Api.Permits;

/// <summary>The permit office's part of the report of a period. It has the figures of the overview.</summary>
internal sealed class PermitsReport(FigureStore store, WorkCalendar calendar, TimeProvider time) : IModuleReport
{
    private static readonly ReportFigure s_issued = new("issued", Metric.Issued.Label, PermitMeasures.Issued);
    private static readonly ReportFigure s_renewed = new("renewed", Metric.Renewed.Label, PermitMeasures.Renewed);
    private static readonly ReportFigure s_accepted = new("accepted", Metric.Accepted.Label, PermitMeasures.Accepted);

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
        s_accepted,
        new("refused", Metric.Refused.Label, PermitMeasures.Refused),
        new("dismissed", Metric.Dismissed.Label, PermitMeasures.Dismissed),
    ];

    public ProductModule Product => PermitsGrainModule.Product;

    public LocalizableText Title { get; } = Translatable("Permits");

    public IReadOnlyList<ReportFigure> Figures =>
        [
            s_issued,
            s_renewed,
            new("checked", Metric.Checked.Label, PermitMeasures.Checked),
            s_submitted,
            s_decisions,
            .. s_decisionsByKind,
            Compute("backlog", Metric.Backlog, store.ListBacklogsAsync),
            Compute("median-delay", Metric.Median, store.ListMedianDaysAsync),
        ];

    public IReadOnlyList<ReportBreakdown> Breakdowns { get; } =
    [
        new(PermitMeasures.Departments, Translatable("Department"), [s_submitted, s_decisions, .. s_decisionsByKind])
        {
            Describe = id => id.Length == 0 ? Translatable("No department") : null,
        },
        new(PermitMeasures.Kinds, Translatable("Kind of permit"), s_issued, s_renewed, s_accepted)
        {
            GetKey = PermitMeasures.GetKindId,
            Describe = id => id is PermitKinds.NoneId ? Translatable("No kind") : null,
            IsOptional = true,
            CanFilter = true,
        },
    ];

    /// <summary>A running period has today's backlog, and one that has not begun has none.</summary>
    private ReportFigure Compute(
        string name,
        Metric metric,
        Func<IReadOnlyList<ReportPeriod>, CancellationToken, Task<IEnumerable<double?>>> listAsync
    ) =>
        new(name, metric.Label)
        {
            IsDays = metric.IsDays,
            ComputeAsync = async (periods, cancellationToken) =>
            {
                var today = calendar.GetLocalDate(time.GetUtcNow());
                var begun = periods.Select(period => period.To > today ? period with { To = today } : period).ToList();
                var values = await listAsync(begun, cancellationToken);
                return [.. periods.Zip(values, (period, value) => period.From > today ? null : value)];
            },
        };
}
