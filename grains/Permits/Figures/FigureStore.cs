namespace Actors.Permits;

/// <summary>Reads this module's totals, and adds those that are not the facts of a record.</summary>
public sealed class FigureStore(Tables tables, Totals totals, TotalReader reader)
{
    /// <summary>
    /// Leaves out the permits that staff have entered. <c>key LIKE '%-%'</c> says the same, but would make SQLite use
    /// an index that does not cover the query.
    /// </summary>
    private const string IsDossierSql = "key <> replace(key, '-', '')";

    private static readonly string[] s_summedMeasures =
    [
        PermitMeasures.Submitted,
        PermitMeasures.Accepted,
        PermitMeasures.Refused,
        PermitMeasures.Dismissed,
        PermitMeasures.Delay,
        PermitMeasures.Estimated,
        PermitMeasures.DecisionOnly,
        PermitMeasures.Issued,
        PermitMeasures.Renewed,
        PermitMeasures.Checked,
    ];

    /// <summary>Counts a check that is not logged in <c>permit_lookup</c>.</summary>
    public async Task CountCheckAsync(DateOnly day, CancellationToken cancellationToken) =>
        await tables.WriteAsync([totals.Add([CreateCheck(day)])], cancellationToken);

    /// <summary>
    /// Returns the first day from which no erased or expired dossier is missing from a list, or null.
    /// </summary>
    public Task<DateOnly?> FindListsCompleteFromAsync(CancellationToken cancellationToken) =>
        reader.FindCompleteFromAsync(PermitMeasures.DossierGap, cancellationToken);

    /// <summary>Returns the undecided dossiers of all departments at the end of each period.</summary>
    public async Task<IEnumerable<double?>> ListBacklogsAsync(
        IReadOnlyList<ReportPeriod> periods,
        CancellationToken cancellationToken
    )
    {
        var levels = await ReadLevelsAsync(
            PermitMeasures.Backlog,
            periods.Select(period => period.To),
            cancellationToken
        );
        return periods.Select(period => (double?)levels[period.To].Sum(level => level.Amount));
    }

    /// <summary>Returns the median delay of all departments in each period. Overlapping periods share one read.</summary>
    public async Task<IEnumerable<double?>> ListMedianDaysAsync(
        IReadOnlyList<ReportPeriod> periods,
        CancellationToken cancellationToken
    )
    {
        var span = new ReportPeriod(periods.Min(period => period.From), periods.Max(period => period.To));
        var days = await reader.ListDaysAsync([PermitMeasures.Delay], span, cancellationToken);
        var delays = days.Select(day => (day.Day, Tenths: PeriodCount.GetBucket(day.Dimension), day.Amount))
            .OrderBy(delay => delay.Tenths)
            .ToList();
        return periods.Select(period =>
            PeriodCount.FindMedianDays([
                .. from delay in delays
                where delay.Day >= period.From && delay.Day <= period.To
                select (delay.Tenths, delay.Amount),
            ])
        );
    }

    internal static DayTotal CreateCheck(DateOnly day) =>
        new(PermitMeasures.Checked, day, ManualPermits.Group.Id, Amount: 1);

    /// <summary>Returns the totals of each period, without the observed levels.</summary>
    /// <param name="sampleGroups">
    /// The sample departments to add. They are in no total, so their dossiers are counted.
    /// </param>
    internal async Task<List<PeriodCount>> CountAsync(
        IReadOnlyList<ReportPeriod> periods,
        IEnumerable<string> sampleGroups,
        CancellationToken cancellationToken
    )
    {
        var sums = await reader.SumAsync(s_summedMeasures, periods, cancellationToken);
        var backlogs = await ReadLevelsAsync(
            PermitMeasures.Backlog,
            periods.Select(period => period.To),
            cancellationToken
        );
        var samples = await ListSampleFactsAsync(sampleGroups, cancellationToken);
        var countedFrom = await reader.FindCompleteFromAsync(PermitMeasures.RegisterGap, cancellationToken);
        return
        [
            .. periods.Select(period => new PeriodCount(
                period,
                sums[period].Concat(backlogs[period.To]).Concat(SelectCounted(samples, period, totals.GetDay))
            )
            {
                HasUncountedDays = period.From < countedFrom,
            }),
        ];
    }

    /// <summary>Returns the facts that count in a period, as the totals would have them.</summary>
    internal static IEnumerable<PeriodTotal> SelectCounted(
        IEnumerable<Fact> facts,
        ReportPeriod period,
        Func<DateTimeOffset, DateOnly> getDay
    ) =>
        from fact in facts
        let day = getDay(fact.At)
        where day <= period.To && (day >= period.From || fact.Measure is PermitMeasures.Backlog)
        select new PeriodTotal(fact.Measure, fact.Dimension, fact.Amount);

    /// <summary>Returns a level at the end of each of some days, by dimension. Zeros are left out.</summary>
    internal async Task<Dictionary<DateOnly, List<PeriodTotal>>> ReadLevelsAsync(
        string measure,
        IEnumerable<DateOnly> days,
        CancellationToken cancellationToken
    )
    {
        // Each step starts where the previous one ended, so that every change is read only once.
        var ends = days.Distinct().Order().ToList();
        var steps = ends.Select(
                (end, index) => new ReportPeriod(index == 0 ? default : ends[index - 1].AddDays(1), end)
            )
            .ToList();
        var changes = await reader.SumAsync([measure], steps, cancellationToken);
        var current = new Dictionary<string, long>(StringComparer.Ordinal);
        var levels = new Dictionary<DateOnly, List<PeriodTotal>>();
        foreach (var step in steps)
        {
            foreach (var change in changes[step])
            {
                current[change.Dimension] = current.GetValueOrDefault(change.Dimension) + change.Amount;
            }

            levels[step.To] =
            [
                .. current
                    .Where(item => item.Value != 0)
                    .Select(item => new PeriodTotal(measure, item.Key, item.Value)),
            ];
        }

        return levels;
    }

    internal async Task AddAsync(IEnumerable<DayTotal> changes, CancellationToken cancellationToken) =>
        await tables.WriteAsync([totals.Add(changes)], cancellationToken);

    /// <summary>
    /// Returns whether one of the periods has only a part of a month whose removed records have no day.
    /// </summary>
    /// <param name="group">A department's ID, or null for the whole office.</param>
    internal async Task<bool> SplitsUndatedMonthAsync(
        IEnumerable<ReportPeriod> periods,
        string? group,
        CancellationToken cancellationToken
    )
    {
        var months =
            from part in periods.SelectMany(period => period.SplitByMonth())
            let month = FigurePeriod.OfMonth(part.From)
            where part.From != month.From || part.To != month.To
            select new ReportPeriod(month.From, month.To);
        var marks = await reader.SumAsync([PermitMeasures.ByMonthOnly], months, cancellationToken);
        return marks.SelectMany(month => month).Any(mark => group is null || mark.Dimension == group);
    }

    /// <summary>Returns when a real dossier last arrived or changed, or null if there is none.</summary>
    internal async Task<DateTimeOffset?> FindLastChangeAsync(CancellationToken cancellationToken)
    {
        var departments = await tables.ListAsync<LastChangeRow>(
            $"SELECT group_id, max(saved_at) AS saved_at FROM permit_case WHERE {IsDossierSql} GROUP BY group_id",
            parameters: null,
            cancellationToken
        );
        return departments.Where(row => !SampleIds.IsSample(row.GroupId)).Max(row => (DateTimeOffset?)row.SavedAt);
    }

    private async Task<List<Fact>> ListSampleFactsAsync(IEnumerable<string> groups, CancellationToken cancellationToken)
    {
        var rules = new FigureRules(totals.GetDay);
        var facts = new List<Fact>();
        foreach (var group in groups)
        {
            var dossiers = await tables.ListAsync(
                "SELECT record FROM permit_case WHERE group_id = @group",
                new { group },
                (byte[] record) => DossierCodec.Decode<DossierStore.Document>(record).Case,
                cancellationToken
            );
            facts.AddRange(dossiers.SelectMany(dossier => rules.ListDossierFacts(dossier)));
        }

        return facts;
    }

    private sealed record LastChangeRow(string GroupId, DateTimeOffset SavedAt);
}
