namespace Actors.Permits;

/// <summary>Proposes and checks the term that staff add to a permit.</summary>
public static class RenewalRules
{
    private const double DaysPerMonth = 365.25 / 12;

    /// <summary>
    /// Proposes a term of the kind's usual length, or else as long as the last one, which must have an end. A late
    /// renewal starts today, which leaves a gap.
    /// </summary>
    public static PermitTerm Propose(PermitTerm last, DateOnly today, PermitKind? kind = null)
    {
        var dayAfter = last.Ends.AddDays(1);
        var starts = dayAfter > today ? dayAfter : today;
        if (kind?.FindEnd(starts) is { } usualEnd)
        {
            return new(starts, usualEnd);
        }

        var days = dayAfter.DayNumber - last.Starts.DayNumber;
        var months = (int)Math.Round(days / DaysPerMonth, MidpointRounding.AwayFromZero);
        var next = last.Starts.AddMonths(months) == dayAfter ? starts.AddMonths(months) : starts.AddDays(days);
        return new(starts, next.AddDays(-1));
    }

    /// <summary>Refuses an overlap, so that two clerks who renew the same permit do not add two terms.</summary>
    public static RenewalOutcome Check(Dossier record, bool isWithdrawn, PermitTerm term)
    {
        if (!ManualPermits.IsKey(record.Key))
        {
            return RenewalOutcome.FromSource;
        }

        if (isWithdrawn)
        {
            return RenewalOutcome.Withdrawn;
        }

        var terms = record.ListTerms();
        return terms.Contains(term) || !terms.Any(term.Overlaps) ? RenewalOutcome.Renewed : RenewalOutcome.Overlaps;
    }
}
