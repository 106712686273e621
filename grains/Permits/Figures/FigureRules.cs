namespace Actors.Permits;

/// <summary>Says in which figures a dossier counts, while it is stored and after it has been removed (ADR 177).</summary>
internal static class FigureRules
{
    /// <summary>The bucket of a decision without a submission before it. The percentiles leave it out.</summary>
    public const int NoDelay = -1;

    /// <summary>Adds a dossier to the figures of a period.</summary>
    public static void Count(DossierTimes dossier, PeriodBounds period, Tally tally)
    {
        var decidedAt = dossier.State >= DossierState.Closed ? dossier.ProcessedAt : null;
        if (period.Contains(dossier.SubmittedAt))
        {
            tally.Add(Measure.Submitted);
        }

        if (period.Contains(decidedAt))
        {
            tally.Add(GetDecision(dossier.State));
            tally.Add(Measure.Delay, GetDelayBucket(decidedAt - dossier.SubmittedAt));
        }

        var isUndecided = dossier.State is DossierState.Initiated or DossierState.Received || decidedAt >= period.End;
        if (isUndecided && dossier.SubmittedAt is { } submittedAt && submittedAt < period.End)
        {
            tally.Add(Measure.Backlog, period.GetAgeBand(submittedAt));
        }
    }

    public static Measure GetDecision(DossierState state) =>
        state switch
        {
            DossierState.Closed => Measure.Accepted,
            DossierState.Refused => Measure.Refused,
            _ => Measure.Dismissed,
        };

    /// <summary>Returns what a dossier must leave in each month's totals, if it is erased or expires today.</summary>
    public static List<FigureTotal> ListRemains(DossierTimes dossier, DateOnly today, WorkCalendar calendar)
    {
        var totals = new List<FigureTotal>();
        if (new[] { dossier.SubmittedAt, dossier.ProcessedAt }.Min() is not { } first)
        {
            return totals;
        }

        for (var month = calendar.GetFirstDayOfMonth(first); month <= today; month = month.AddMonths(1))
        {
            var period = new PeriodBounds(FigurePeriod.OfMonth(month), today, calendar);
            var tally = new Tally();
            Count(dossier, period, tally);

            // An open dossier leaves the backlog today, so it does not count at the end of this month.
            var kept = tally.Entries.Where(entry =>
                entry.Measure is Measure.Submitted or Measure.Delay
                || (entry.Measure is Measure.Backlog && period.IsOver)
            );
            totals.AddRange(
                kept.Select(entry => new FigureTotal(
                    entry.Measure,
                    dossier.GroupId,
                    month.DayNumber,
                    entry.Bucket,
                    entry.Amount
                ))
            );
        }

        return totals;
    }

    /// <summary>Rounding keeps the order of the delays, so their percentiles are exact to a tenth of a day.</summary>
    private static int GetDelayBucket(TimeSpan? delay) =>
        delay >= TimeSpan.Zero ? (int)Math.Round(delay.Value.TotalDays * 10, MidpointRounding.AwayFromZero) : NoDelay;
}
