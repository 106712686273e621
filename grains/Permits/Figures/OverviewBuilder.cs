namespace Actors.Permits;

/// <summary>Computes the figures for the overview page, the API, the emails and the workbooks.</summary>
public sealed class OverviewBuilder(
    FigureStore figures,
    FigureObserver observer,
    DossierStore dossiers,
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

    /// <summary>The period of the weekly email: the seven days before today.</summary>
    public FigurePeriod LastWeek =>
        FigurePeriod.EndingOn(calendar.GetLocalDate(time.GetUtcNow()).AddDays(-1), WeekDays);

    /// <param name="period">It must have begun.</param>
    /// <param name="group">A department's ID, that of <see cref="ManualPermits.Group"/>, or null for the whole office.</param>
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
        var counts = Array.ConvertAll(periods, item => new PeriodCount(new PeriodBounds(item, today, calendar)));
        await CountAsync(counts, group, hasRegister, cancellationToken);

        var sums = Array.ConvertAll(counts, count => count.Sum(counted, hasRegister));
        var omitted = counts[..2].Where(count => !count.Bounds.Period.IsMonth).SelectMany(count => count.WithRemoved);
        return new Overview(period, sums[0], sums[1])
        {
            Department = group is null ? null : chosen.FirstOrDefault() ?? new DossierGroup(group, ""),
            Months = [.. sums[2..]],
            Departments = await ListDepartmentsAsync(listed, counts[0], counts[1], cancellationToken),
            HasDossiers = hasDossiers,
            HasRegister = hasRegister,
            Gap = hasDossiers ? await FindGapAsync(counts[0].Bounds, real.Count > 0, cancellationToken) : null,
            CountsRemoved = period.IsMonth && counts[0].WithRemoved.Any(id => group is null || id == group),
            OmitsRemoved = omitted.Any(id => group is null || id == group),
        };
    }

    private async Task CountAsync(
        PeriodCount[] counts,
        string? group,
        bool hasRegister,
        CancellationToken cancellationToken
    )
    {
        var first = counts.MinBy(count => count.Bounds.Start)!.Bounds;
        var stored = await figures.ListDossiersAsync(first.Start, group, cancellationToken);
        var byDepartment = stored.ToLookup(dossier => dossier.GroupId);
        var totals = await figures.ListTotalsAsync(first.Period.Month, cancellationToken);
        var issues = hasRegister ? await figures.ListIssuesAsync(first.Start, cancellationToken) : [];
        var renewals = hasRegister ? await figures.ListRenewalsAsync(first.Start, key: null, cancellationToken) : [];
        foreach (var count in counts)
        {
            foreach (var department in byDepartment)
            {
                count.AddDossiers(department.Key, department);
            }

            count.AddTotals(totals);
            count.AddToRegister(Measure.Issued, issues);
            count.AddToRegister(Measure.Renewed, renewals);
            count.OpenAlerts = await observer.ReadAsync(Measure.OpenAlerts, count.Bounds.LastDay, cancellationToken);
            var expiring = hasRegister
                ? await observer.ReadAsync(Measure.Expiring, count.Bounds.LastDay, cancellationToken)
                : null;
            count.Expiring = expiring?.Values.Sum();
        }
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
        var open = await observer.ReadAsync(Measure.OpenAlerts, DateOnly.MaxValue, cancellationToken);
        return
        [
            .. groups
                .OrderBy(group => group.Id, StringComparer.Ordinal)
                .Select(group => new DepartmentStatistics(
                    group,
                    byState.GetValueOrDefault((group.Id, DossierState.Initiated)),
                    byState.GetValueOrDefault((group.Id, DossierState.Received)),
                    open!.GetValueOrDefault(group.Id),
                    current.Sum([group.Id], includesRegister: false),
                    previous.Sum([group.Id], includesRegister: false)
                )),
        ];
    }

    /// <summary>A zero is claimed only for a time that Actors could observe, so a late source must be named.</summary>
    private async Task<DataGap?> FindGapAsync(
        PeriodBounds period,
        bool hasRealDossiers,
        CancellationToken cancellationToken
    )
    {
        var gap = period.IsOver
            ? await gaps.FindAsync(period.End, cancellationToken)
            : await gaps.FindAsync(cancellationToken);
        if (gap is not null)
        {
            return gap;
        }

        var end = period.IsOver ? period.End : time.GetUtcNow();
        return
            hasRealDossiers
            && await figures.FindLastChangeAsync(cancellationToken) is { } last
            && end - last > s_silenceTolerance
            ? new(calendar.Zone.ToLocalTime(last), IsSourceLate: false)
            : null;
    }
}
