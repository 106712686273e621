namespace Actors.Permits;

/// <summary>The totals of one period, from which the <see cref="Figures"/> of any departments are derived.</summary>
internal sealed record PeriodCount
{
    /// <param name="days">The days of the period that have begun.</param>
    /// <param name="totals">
    /// The sums of those days and, for <see cref="PermitMeasures.Backlog"/>, its last level.
    /// </param>
    public PeriodCount(ReportPeriod days, IEnumerable<PeriodTotal> totals)
    {
        Days = days;
        Totals = totals.ToLookup(GetGroup, StringComparer.Ordinal);
    }

    public ReportPeriod Days { get; }

    /// <summary>The totals of each department.</summary>
    public ILookup<string, PeriodTotal> Totals { get; }

    /// <summary>The open alerts of each department at the end of the period, or null if not observed.</summary>
    public IReadOnlyDictionary<string, long>? OpenAlerts { get; init; }

    public long? Expiring { get; init; }

    /// <summary>Whether the period begins before renewals and checks were counted.</summary>
    public bool HasUncountedDays { get; init; }

    /// <summary>
    /// Returns the figures of some departments together. Their percentiles are over all their dossiers.
    /// </summary>
    public Figures Sum(IReadOnlyCollection<string> groups, bool includesRegister)
    {
        var totals = groups.SelectMany(group => Totals[group]).ToLookup(total => total.Measure, StringComparer.Ordinal);
        var backlog = totals[PermitMeasures.Backlog]
            .ToLookup(total => GetBucket(total.Dimension), total => total.Amount);
        var delays = totals[PermitMeasures.Delay]
            .Select(total => (GetBucket(total.Dimension), total.Amount))
            .Order()
            .ToList();
        var decided = totals[PermitMeasures.Delay].Sum(total => total.Amount);
        var figures = new Figures(Days.From, Days.To)
        {
            Submitted = Get(PermitMeasures.Submitted),
            Accepted = Get(PermitMeasures.Accepted),
            Refused = Get(PermitMeasures.Refused),
            Dismissed = Get(PermitMeasures.Dismissed),
            BacklogByAge = [.. AgeBand.All.Select((_, band) => backlog[band].Sum())],
            MedianDays = FindMedianDays(delays),
            NinetiethDays = FindDelay(delays, rank: ((decided * 90) + 99) / 100) / 10.0,
            OpenAlerts = OpenAlerts is { } open ? groups.Sum(group => open.GetValueOrDefault(group)) : null,
            LacksRemovedDossiers = Get(PermitMeasures.DecisionOnly) > 0,
            EstimatedDates = Get(PermitMeasures.Estimated),
        };
        return includesRegister ? WithRegister(figures) : figures;

        long Get(string measure) => totals[measure].Sum(total => total.Amount);
    }

    /// <summary>Returns the median of some delays in days, or null if there are none.</summary>
    public static double? FindMedianDays(List<(int Tenths, long Amount)> ascending)
    {
        var count = ascending.Sum(delay => delay.Amount);
        var middle = (FindDelay(ascending, rank: (count + 1) / 2) + FindDelay(ascending, rank: (count / 2) + 1)) / 2.0;
        return middle is { } tenths ? Math.Round(tenths, MidpointRounding.AwayFromZero) / 10 : null;
    }

    public static int GetBucket(string dimension) =>
        int.Parse(dimension.Split(PermitMeasures.Separator)[1], CultureInfo.InvariantCulture);

    private static string GetGroup(PeriodTotal total) => total.Dimension.Split(PermitMeasures.Separator)[0];

    /// <summary>Returns a delay in tenths of a day. The shortest has rank 1.</summary>
    private static int? FindDelay(List<(int Tenths, long Amount)> ascending, long rank)
    {
        foreach (var (tenths, amount) in ascending)
        {
            rank -= amount;
            if (rank <= 0)
            {
                return tenths;
            }
        }

        return null;
    }

    private Figures WithRegister(Figures figures)
    {
        var register = Totals[ManualPermits.Group.Id].ToLookup(total => total.Measure, StringComparer.Ordinal);
        return figures with
        {
            Issued = register[PermitMeasures.Issued].Sum(total => total.Amount),
            Renewed = register[PermitMeasures.Renewed].Sum(total => total.Amount),
            Expiring = Expiring,
            Checked = register[PermitMeasures.Checked].Sum(total => total.Amount),
            HasUncountedDays = HasUncountedDays,
        };
    }
}
