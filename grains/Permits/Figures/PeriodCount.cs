namespace Actors.Permits;

/// <summary>Counts one period for each department, and for the office's own permits.</summary>
internal sealed class PeriodCount(PeriodBounds bounds)
{
    private readonly Dictionary<string, Tally> _departments = new(StringComparer.Ordinal);
    private readonly Tally _register = new();
    private bool _hasUncountedDays;

    public PeriodBounds Bounds => bounds;

    /// <summary>The open alerts of each department at the end of the period, or null if not observed.</summary>
    public IReadOnlyDictionary<string, long>? OpenAlerts { get; set; }

    public long? Expiring { get; set; }

    /// <summary>The departments with removed records in the months of the period. Only a whole month counts them.</summary>
    public HashSet<string> WithRemoved { get; } = new(StringComparer.Ordinal);

    public void AddDossiers(string group, IEnumerable<DossierTimes> dossiers)
    {
        var tally = GetTally(group);
        foreach (var dossier in dossiers)
        {
            FigureRules.Count(dossier, bounds, tally);
        }
    }

    public void AddToRegister(Measure measure, IEnumerable<DateTimeOffset> times) =>
        _register.Add(measure, amount: times.Count(time => bounds.Contains(time)));

    public void AddTotals(IEnumerable<FigureTotal> totals)
    {
        var from = bounds.Period.From.DayNumber;
        var removed = new List<FigureTotal>();
        foreach (var total in totals)
        {
            if (total.Measure is Measure.UncountedUntil)
            {
                _hasUncountedDays = from <= total.Day;
            }
            else if (total.Measure is Measure.Checked && total.Day >= from && total.Day <= bounds.LastDay.DayNumber)
            {
                _register.Add(Measure.Checked, amount: total.Amount);
            }
            else if (
                total.Measure is not Measure.Checked
                && total.Day >= bounds.Period.Month.DayNumber
                && total.Day <= bounds.LastDay.DayNumber
            )
            {
                removed.Add(total);
            }
        }

        foreach (var department in removed.GroupBy(total => total.GroupId))
        {
            AddRemoved(department.Key, [.. department]);
        }
    }

    /// <summary>Returns the figures of some departments together. Their percentiles are over all their dossiers.</summary>
    public Figures Sum(IReadOnlyCollection<string> groups, bool includesRegister)
    {
        var tallies = groups.Select(GetTally).ToList();
        var sum = new Tally();
        foreach (var (measure, bucket, amount) in tallies.SelectMany(tally => tally.Entries))
        {
            sum.Add(measure, bucket, amount);
        }

        var figures = new Figures(bounds.Period.From, bounds.LastDay)
        {
            Submitted = sum.Get(Measure.Submitted),
            Accepted = sum.Get(Measure.Accepted),
            Refused = sum.Get(Measure.Refused),
            Dismissed = sum.Get(Measure.Dismissed),
            BacklogByAge = [.. AgeBand.All.Select((_, band) => sum.Get(Measure.Backlog, band))],
            MedianDays = sum.GetMedianDelay(),
            NinetiethDays = sum.GetDelayOf(percent: 90),
            OpenAlerts = OpenAlerts is { } open ? groups.Sum(group => open.GetValueOrDefault(group)) : null,
            LacksRemovedDossiers = tallies.Exists(tally => tally.LacksRemovedDossiers),
        };
        return includesRegister ? WithRegister(figures) : figures;
    }

    private Figures WithRegister(Figures figures) =>
        figures with
        {
            Issued = _register.Get(Measure.Issued),
            Renewed = _register.Get(Measure.Renewed),
            Expiring = Expiring,
            Checked = _register.Get(Measure.Checked),
            HasUncountedDays = _hasUncountedDays,
        };

    private void AddRemoved(string group, List<FigureTotal> totals)
    {
        WithRemoved.Add(group);
        if (!bounds.Period.IsMonth)
        {
            return;
        }

        var tally = group == ManualPermits.Group.Id ? _register : GetTally(group);
        totals.ForEach(total => tally.Add(total.Measure, total.Bucket, total.Amount));

        // A dossier that is counted in full leaves a delay with its decision.
        var decisions = totals.Where(total =>
            total.Measure is Measure.Accepted or Measure.Refused or Measure.Dismissed
        );
        var delays = totals.Where(total => total.Measure is Measure.Delay);
        tally.LacksRemovedDossiers = decisions.Sum(total => total.Amount) > delays.Sum(total => total.Amount);
    }

    private Tally GetTally(string group)
    {
        _departments.TryAdd(group, new Tally());
        return _departments[group];
    }
}
