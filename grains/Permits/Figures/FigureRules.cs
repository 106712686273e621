namespace Actors.Permits;

/// <summary>Turns a dossier or a permit into the facts that the totals count.</summary>
/// <param name="getDay">Returns the day of a time in the organisation's time zone.</param>
internal sealed class FigureRules(Func<DateTimeOffset, DateOnly> getDay)
{
    /// <summary>The source of a record's facts is its key with this prefix.</summary>
    public const string SourcePrefix = "permit:";

    public static bool IsSample(Dossier record) =>
        ManualPermits.IsSampleKey(record.Key) || SampleIds.IsSample(record.Group.Id);

    /// <summary>Returns the facts of a stored record. A sample has none.</summary>
    /// <param name="removedAt">When the dossier leaves the backlog without a decision, or null.</param>
    public RecordFacts GetFacts(StoredDossier stored, DateTimeOffset? removedAt = null)
    {
        var record = stored.Record;
        var facts = record switch
        {
            _ when IsSample(record) => [],
            _ when ManualPermits.IsKey(record.Key) => ListPermitFacts(stored),
            _ => ListDossierFacts(record, removedAt),
        };
        return new(SourcePrefix + record.Key, facts);
    }

    public List<Fact> ListDossierFacts(Dossier dossier, DateTimeOffset? removedAt = null)
    {
        var group = dossier.Group.Id;
        var facts = new List<Fact>();
        if (dossier.GetSubmittedAt() is { } submittedAt)
        {
            facts.Add(new(PermitMeasures.Submitted, submittedAt, Dimension: group));
            foreach (var (from, until) in ListWaits(dossier, submittedAt, removedAt))
            {
                facts.AddRange(ListBacklogChanges(group, submittedAt, from, until));
            }
        }

        if (dossier.GetDecidedAt() is { } decidedAt)
        {
            facts.Add(new(GetDecisionMeasure(dossier.State), decidedAt, Dimension: group));
            if (FindDelay(dossier) is { } tenths)
            {
                facts.Add(new(PermitMeasures.Delay, decidedAt, Dimension: GetDimension(group, tenths)));
            }
        }

        var estimates = new[] { dossier.EstimatedInitiatedAt, dossier.EstimatedProcessedAt }.OfType<DateTimeOffset>();
        facts.AddRange(estimates.Select(at => new Fact(PermitMeasures.Estimated, at, Dimension: group)));
        return facts;
    }

    private static List<Fact> ListPermitFacts(StoredDossier permit)
    {
        var group = permit.Record.Kind is { } kind ? PermitMeasures.KindPrefix + kind : ManualPermits.Group.Id;
        var facts = permit.ListRenewals().Select(at => new Fact(PermitMeasures.Renewed, at, Dimension: group)).ToList();
        if (permit.Record.ProcessedAt is { } issuedAt)
        {
            facts.Add(new(PermitMeasures.Issued, issuedAt, Dimension: group));
        }

        return facts;
    }

    private static string GetDecisionMeasure(DossierState state) =>
        state switch
        {
            DossierState.Closed => PermitMeasures.Accepted,
            DossierState.Refused => PermitMeasures.Refused,
            _ => PermitMeasures.Dismissed,
        };

    private static string GetDimension(string group, int bucket) =>
        string.Create(CultureInfo.InvariantCulture, $"{group}{PermitMeasures.Separator}{bucket}");

    /// <summary>Returns the delay in tenths of a day, or null unless both of its ends are known.</summary>
    /// <remarks>Rounding keeps the order of the delays, so their percentiles are exact to a tenth of a day.</remarks>
    private static int? FindDelay(Dossier dossier) =>
        dossier.EstimatedInitiatedAt is null && dossier.ProcessedAt - dossier.GetSubmittedAt() is { Ticks: >= 0 } delay
            ? (int)Math.Round(delay.TotalDays * 10, MidpointRounding.AwayFromZero)
            : null;

    /// <summary>
    /// Returns the times during which a dossier was undecided. The last has no end while it still is.
    /// </summary>
    private static IEnumerable<(DateTimeOffset From, DateTimeOffset? Until)> ListWaits(
        Dossier dossier,
        DateTimeOffset submittedAt,
        DateTimeOffset? removedAt
    )
    {
        var from = submittedAt;
        var end = dossier.GetDecidedAt() ?? removedAt;
        foreach (var reopening in dossier.Reopenings.Where(item => end is null || item.DecidedAt < end))
        {
            if (reopening.DecidedAt > from)
            {
                yield return (from, reopening.DecidedAt);
            }

            from = reopening.ReopenedAt > from ? reopening.ReopenedAt : from;
        }

        if (dossier.State is not DossierState.Unknown && (end is null || end > from))
        {
            yield return (from, end);
        }
    }

    /// <summary>Returns when a dossier enters the backlog, moves to each older band, and leaves.</summary>
    /// <remarks>The moves of a pending dossier lie in the future, so that no job has to record them.</remarks>
    private IEnumerable<Fact> ListBacklogChanges(
        string group,
        DateTimeOffset submittedAt,
        DateTimeOffset from,
        DateTimeOffset? until
    )
    {
        var age = getDay(from).DayNumber - getDay(submittedAt).DayNumber;
        var band = AgeBand.All.Count(candidate => candidate.MaxDays < age);
        yield return Change(from, 1);

        while (band + 1 < AgeBand.All.Length)
        {
            var movedAt = AddCalendarDays(submittedAt, AgeBand.All[band + 1].MinDays);
            if (until is { } end && getDay(movedAt) >= getDay(end))
            {
                break;
            }

            yield return Change(movedAt, -1);
            band++;
            yield return Change(movedAt, 1);
        }

        if (until is { } leftAt)
        {
            yield return Change(leftAt, -1);
        }

        Fact Change(DateTimeOffset at, int amount) =>
            new(PermitMeasures.Backlog, at, amount, GetDimension(group, band));
    }

    /// <summary>Near midnight, a change of the clocks would put the sum on a neighbouring day.</summary>
    private DateTimeOffset AddCalendarDays(DateTimeOffset time, int days)
    {
        var sum = time.AddDays(days);
        var excess = getDay(sum).DayNumber - getDay(time).DayNumber - days;
        return sum.AddHours(-12 * excess);
    }
}
