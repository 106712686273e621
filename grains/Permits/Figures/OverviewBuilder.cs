namespace Actors.Permits;

/// <summary>Computes the figures for the overview page, the API, the emails and the workbooks.</summary>
public sealed class OverviewBuilder(
    FigureStore figures,
    FigureObserver observer,
    DossierQueries dossiers,
    ReportStore reports,
    DossierSynchronizer synchronizer,
    SourceGaps gaps,
    WorkCalendar calendar,
    TimeProvider time
)
{
    private const int MonthCount = 12;
    private const int WeekDays = 7;

    /// <summary>A longer silence than a long weekend may mean that whatever feeds the source has stopped.</summary>
    private static readonly TimeSpan s_silenceTolerance = TimeSpan.FromDays(4);

    /// <summary>The seven days before today.</summary>
    public FigurePeriod LastWeek => GetWeekBefore(time.GetUtcNow());

    /// <summary>Returns the period of the weekly email that is due at a time: the seven days before that day.</summary>
    public FigurePeriod GetWeekBefore(DateTimeOffset due) =>
        FigurePeriod.EndingOn(calendar.GetLocalDate(due).AddDays(-1), WeekDays);

    /// <param name="period">It must have begun.</param>
    /// <param name="group">
    /// A department's ID, that of <see cref="ManualPermits.Group"/>, or null for the whole office.
    /// </param>
    /// <param name="showsSamples">
    /// Whether sample departments are listed. They count in the total only while there is no real one.
    /// </param>
    public async Task<Overview> BuildAsync(
        FigurePeriod period,
        string? group,
        bool showsSamples,
        CancellationToken cancellationToken
    )
    {
        var today = calendar.GetLocalDate(time.GetUtcNow());
        var known = await reports.ListDepartmentsAsync(cancellationToken);
        var chosen = known.Where(candidate => (group ?? candidate.Id) == candidate.Id).ToList();
        var listed = chosen.FindAll(item =>
            item.Id != ManualPermits.Group.Id && (showsSamples || !SampleIds.IsSample(item.Id))
        );
        var real = listed.FindAll(item => !SampleIds.IsSample(item.Id));
        var counted = (real.Count > 0 ? real : listed).ConvertAll(item => item.Id);
        var isRegister = group == ManualPermits.Group.Id;
        var hasDossiers = listed.Count > 0 || (!isRegister && await synchronizer.HasSourceAsync(cancellationToken));
        var hasRegister = chosen.Exists(item => item.Id == ManualPermits.Group.Id) || !hasDossiers;

        var lastMonth = period.GetLastDay(today);
        var months = Enumerable
            .Range(1 - MonthCount, MonthCount)
            .Select(offset => FigurePeriod.OfMonth(lastMonth.AddMonths(offset)));
        FigurePeriod[] periods = [period, period.GetPrevious(today), .. months];
        var days = Array.ConvertAll(periods, item => new ReportPeriod(item.From, item.GetLastDay(today)));
        var samples = listed.Select(item => item.Id).Where(SampleIds.IsSample);
        var counts = await CountAsync(days, samples, hasRegister, cancellationToken);

        var sums = Array.ConvertAll(counts, count => count.Sum(counted, hasRegister));
        var completeFrom = await figures.FindListsCompleteFromAsync(cancellationToken);
        return new Overview(period, sums[0], sums[1])
        {
            Department = group is null ? null : chosen.FirstOrDefault() ?? new DossierGroup(group, ""),
            Months = [.. sums[2..]],
            Departments = await ListDepartmentsAsync(listed, counts[0], counts[1], cancellationToken),
            HasDossiers = hasDossiers,
            HasRegister = hasRegister,
            Gap = hasDossiers ? await FindGapAsync(period, today, real.Count > 0, cancellationToken) : null,
            ListsCompleteFrom = period.From < completeFrom ? completeFrom : null,
            SplitsUndatedMonth = await figures.SplitsUndatedMonthAsync(days[..2], group, cancellationToken),
        };
    }

    private async Task<PeriodCount[]> CountAsync(
        ReportPeriod[] periods,
        IEnumerable<string> sampleGroups,
        bool hasRegister,
        CancellationToken cancellationToken
    )
    {
        var counts = await figures.CountAsync(periods, sampleGroups, cancellationToken);
        var ends = Array.ConvertAll(periods, period => period.To);
        var open = await observer.ReadAsync(PermitMeasures.OpenAlerts, ends, cancellationToken);
        var expiring = await observer.ReadAsync(PermitMeasures.Expiring, hasRegister ? ends : [], cancellationToken);
        return
        [
            .. counts.Select(count =>
                count with
                {
                    OpenAlerts = open.GetValueOrDefault(count.Days.To),
                    Expiring = expiring.GetValueOrDefault(count.Days.To)?.Values.Sum(),
                }
            ),
        ];
    }

    private async Task<ImmutableArray<DepartmentStatistics>> ListDepartmentsAsync(
        List<DossierGroup> groups,
        PeriodCount current,
        PeriodCount previous,
        CancellationToken cancellationToken
    )
    {
        var counts = await dossiers.CountByGroupAndStateAsync(cancellationToken);
        var byState = counts.ToDictionary(count => (count.Group.Id, count.State), count => count.Count);
        var open = await observer.CountAsync(PermitMeasures.OpenAlerts, cancellationToken);
        return
        [
            .. groups
                .OrderBy(group => group.Id, StringComparer.Ordinal)
                .Select(group => new DepartmentStatistics(
                    group,
                    byState.GetValueOrDefault((group.Id, DossierState.Initiated)),
                    byState.GetValueOrDefault((group.Id, DossierState.Received)),
                    open.GetValueOrDefault(group.Id),
                    current.Sum([group.Id], includesRegister: false),
                    previous.Sum([group.Id], includesRegister: false)
                )),
        ];
    }

    /// <summary>A zero is claimed only for a time that Actors could observe, so a late source must be named.</summary>
    private async Task<DataGap?> FindGapAsync(
        FigurePeriod period,
        DateOnly today,
        bool hasRealDossiers,
        CancellationToken cancellationToken
    )
    {
        var isOver = period.To < today;
        var end = isOver ? calendar.GetStartOfDay(period.To.AddDays(1)) : time.GetUtcNow();
        var gap = isOver ? await gaps.FindAsync(end, cancellationToken) : await gaps.FindAsync(cancellationToken);
        if (gap is not null)
        {
            return gap;
        }

        return
            hasRealDossiers
            && await figures.FindLastChangeAsync(cancellationToken) is { } last
            && end - last > s_silenceTolerance
            ? new(calendar.Zone.ToLocalTime(last), IsSourceLate: false)
            : null;
    }
}
