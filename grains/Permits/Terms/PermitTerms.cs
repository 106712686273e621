namespace Actors.Permits;

/// <summary>The rules for the terms of one permit.</summary>
/// <remarks>
/// Terms are in order of time. They may overlap, but none contains another. They are kept as they were entered, so
/// removing a term never shortens its neighbour.
/// </remarks>
public static class PermitTerms
{
    /// <summary>Bounds the stored record, which drops its oldest terms. A weekly permit takes 19 years.</summary>
    private const int MaxCount = 1_000;

    public static PermitTerm GetTerm(this PermitEntry entry) => new(entry.Starts, entry.Ends);

    public static PermitEntry WithTerm(this PermitEntry entry, PermitTerm term) =>
        entry.Starts == term.Starts && entry.Ends == term.Ends
            ? entry
            : entry with
            {
                Starts = term.Starts,
                Ends = term.Ends,
            };

    /// <summary>Returns all terms, or none for a permit without dates.</summary>
    public static ImmutableArray<PermitTerm> ListTerms(this Dossier dossier) =>
        dossier is { Starts: { } starts, Ends: { } ends } ? dossier.EarlierTerms.Add(new(starts, ends)) : [];

    /// <summary>Returns all terms, or none for a permit without dates.</summary>
    public static ImmutableArray<PermitTerm> ListTerms(this Permit permit) =>
        permit is { Starts: { } starts, Ends: { } ends } ? permit.EarlierTerms.Add(new(starts, ends)) : [];

    /// <summary>Returns the latest term that covers a day, or else the next term, or else the last one.</summary>
    public static PermitTerm? FindCurrent(this ImmutableArray<PermitTerm> terms, DateOnly day) =>
        terms.LastOrDefault(term => term.Covers(day))
        ?? terms.FirstOrDefault(term => term.Starts > day)
        ?? terms.LastOrDefault();

    /// <summary>Returns the last day of the renewals that follow a term's last day without a gap, or null.</summary>
    public static DateOnly? FindRenewedEnd(this IEnumerable<PermitTerm> terms, DateOnly? ends) =>
        JoinAdjacent([.. terms]).FirstOrDefault(period => period.Starts <= ends && ends < period.Ends)?.Ends;

    public static PermitStatus GetStatus(this PermitTerm term, DateOnly today)
    {
        if (term.Ends < today)
        {
            return PermitStatus.Expired;
        }

        return term.Starts > today ? PermitStatus.Upcoming : PermitStatus.Valid;
    }

    public static string FormatTerm(this Language language, PermitTerm term) =>
        $"{language.FormatDate(term.Starts)} – {language.FormatLastDay(term.Ends)}";

    public static string FormatLastDay(this Language language, DateOnly? ends) =>
        ends switch
        {
            null => "",
            _ when ends == PermitTerm.NoEnd => language.L("No end"),
            { } day => language.FormatDate(day),
        };

    /// <summary>Joins the terms that have no gap between them.</summary>
    internal static ImmutableArray<PermitTerm> JoinAdjacent(this ImmutableArray<PermitTerm> terms)
    {
        var periods = new List<PermitTerm>();
        foreach (var term in terms)
        {
            if (periods is [.., var last] && term.Starts <= last.Ends.AddDays(1))
            {
                periods[^1] = last with { Ends = term.Ends };
            }
            else
            {
                periods.Add(term);
            }
        }

        return [.. periods];
    }

    /// <summary>Returns whether one term, or several without a gap, have exactly the days of a period.</summary>
    internal static bool HaveDaysOf(this IEnumerable<PermitTerm> terms, PermitTerm period) =>
        JoinAdjacent([.. terms.Where(period.Contains)]).Contains(period);

    /// <summary>Returns the parts of the terms that other terms cover too.</summary>
    internal static ImmutableArray<PermitTerm> Clip(
        this ImmutableArray<PermitTerm> terms,
        ImmutableArray<PermitTerm> others
    )
    {
        var periods = others.JoinAdjacent();
        var parts = terms
            .SelectMany(term => periods.Where(term.Overlaps).Select(period => Intersect(term, period)))
            .Distinct()
            .ToList();
        return [.. parts.Where(part => !parts.Exists(other => other != part && Intersect(part, other) == part))];

        static PermitTerm Intersect(PermitTerm one, PermitTerm other) =>
            new(one.Starts > other.Starts ? one.Starts : other.Starts, one.Ends < other.Ends ? one.Ends : other.Ends);
    }

    /// <summary>Replaces the terms that a term lengthens or shortens. If there are none, adds it.</summary>
    internal static ImmutableArray<PermitTerm> Put(this ImmutableArray<PermitTerm> terms, PermitTerm term) =>
        [.. terms.RemoveAll(term.IsVersionOf).Add(term).OrderBy(other => other.Starts).TakeLast(MaxCount)];

    internal static ImmutableArray<PermitTerm> Apply(this ImmutableArray<PermitTerm> terms, EnterPermit command)
    {
        var term = command.Entry.GetTerm();
        var kept = command.CorrectedTerm is { } old && !terms.Any(term.IsVersionOf) ? terms.Remove(old) : terms;
        return command.OtherTerms.Add(term).Aggregate(kept.RemoveAll(command.ReplacedTerms.Contains), Put);
    }

    internal static Dossier WithTerms(this Dossier dossier, ImmutableArray<PermitTerm> terms) =>
        dossier with
        {
            Starts = terms[^1].Starts,
            Ends = terms[^1].Ends,
            EarlierTerms = terms[..^1],
        };
}
