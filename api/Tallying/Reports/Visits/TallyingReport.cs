using Actors.Api.Reports;

namespace Actors.Api.Tallying.Reports;

/// <summary>The visits to all events, for the report of a period.</summary>
internal sealed class TallyingReport(
    ArrivalStore arrivals,
    VisitorReader visitors,
    AttendanceBacklog backlog,
    AttendeeListReader lists,
    RegisterLimiter limiter
) : IModuleReport
{
    private static readonly ReportFigure s_visits = new("visits", Translatable("Visits"), TallyTotals.Visits);
    private static readonly ReportFigure s_checkIns = new("check-ins", Translatable("Check-ins"), TallyTotals.CheckIns);

    public ProductModule Product => TallyingProduct.Module;

    public LocalizableText Title => Translatable("Events");

    public IReadOnlyList<ReportFigure> Figures =>
        [
            s_visits,
            s_checkIns,
            new("visitors", Translatable("Distinct visitors, added up by event")) { ComputeAsync = CountVisitorsAsync },
        ];

    public IReadOnlyList<ReportBreakdown> Breakdowns =>
        [new(TallyTotals.EventKind, Translatable("Event"), s_visits, s_checkIns)];

    public async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        foreach (var campaign in WithoutSample(await backlog.ListOutdatedCampaignsAsync(cancellationToken)))
        {
            await lists.WaitUntilCurrentAsync(campaign, cancellationToken);
        }
    }

    private static IEnumerable<string> WithoutSample(IEnumerable<string> campaigns) =>
        campaigns.Where(campaign => !SampleIds.IsSample(campaign));

    /// <remarks>Nothing links the people of different events, so a person counts once for each.</remarks>
    private async Task<IReadOnlyList<double?>> CountVisitorsAsync(
        IReadOnlyList<ReportPeriod> periods,
        CancellationToken cancellationToken
    )
    {
        var ranges = periods.Select(period => new DayRange(period.From, period.To)).ToList();
        var span = new DayRange(ranges.Min(range => range.From), ranges.Max(range => range.To));
        var sums = ranges.ConvertAll(_ => (double?)0);
        foreach (var campaign in WithoutSample(await arrivals.ListCampaignsAsync(span, cancellationToken)))
        {
            var totals = await arrivals.ListTotalsAsync(campaign, cancellationToken);
            var counts = await limiter.RunAsync(
                () => visitors.ReadAsync(campaign, totals, ranges, cancellationToken),
                cancellationToken
            );
            sums = [.. sums.Zip(ranges, (sum, range) => sum + counts[range]?.Get().Visitors)];
        }

        return sums;
    }
}
