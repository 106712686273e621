using Actors.Importing;

namespace Actors.Permits;

/// <summary>Decides whether the dates of a row correct a term of its permit, or add one.</summary>
internal static class PermitTermRows
{
    private const string Correct = "correct";
    private const string Renew = "renew";

    /// <summary>A later term that shares at most a third of its days looks like an early renewal.</summary>
    private const int RenewalOverlapDivisor = 3;

    /// <summary>An earlier term that shares at most a tenth of its days looks like the one before.</summary>
    private const int PredecessorOverlapDivisor = 10;

    /// <summary>A term of at most a month that ends on the day before another may have the wrong month.</summary>
    private const int MaxDaysOfShortTerm = 31;

    /// <summary>Dates from longer before probably come from an old list, which must not replace a current term.</summary>
    private const int MaxMonthsMovedBack = 2;

    private static readonly ImportChoice s_correct = new(
        Correct,
        Translatable("A correction: replace the stored term")
    );
    private static readonly ImportChoice[] s_choices =
    [
        s_correct,
        new(Renew, Translatable("A renewal: keep the stored term, and add the new days")),
    ];

    /// <summary>How the dates of a row relate to the stored term that they may correct.</summary>
    private enum Doubt
    {
        /// <summary>They lengthen or shorten one term that an import has set.</summary>
        Resized,
        LikelyCorrection,
        LikelyRenewal,

        /// <summary>They end before a term that an import has set, and probably correct it.</summary>
        Earlier,
    }

    /// <param name="permits">The rows of each permit.</param>
    public static void Ask(List<List<MatchedRow>> permits, DateOnly today, QuestionList questions)
    {
        var doubts = permits.SelectMany(rows => Compare(rows, today)).OrderBy(item => item.Row.Line).ToList();
        foreach (var group in doubts.GroupBy(item => item.Doubt, item => item.Row).OrderBy(group => group.Key))
        {
            var rows = group.ToList();
            var texts = rows.ConvertAll(row =>
                (Key: $"{row.Permit.Number}/{row.Term.Starts:O}", row.Line, Text: DescribeDoubt(row, group.Key))
            );
            var text = texts is [var only] ? only.Text : DescribeDoubts(group.Key);
            var answers = questions.AskForEach(CreateQuestion(group.Key, text, rows.Count), texts);
            foreach (var row in rows.Where((_, index) => answers[index] is Renew))
            {
                row.CorrectedTerm = null;
                row.Action = row.Permit.Terms.Any(row.Term.IsVersionOf) ? TermAction.Extend : TermAction.Put;
            }
        }
    }

    /// <summary>Returns the terms that a row puts among those of its permit.</summary>
    public static IEnumerable<PermitTerm> ListAdded(MatchedRow row)
    {
        var term = row.Term;
        if (row.Action is TermAction.Put)
        {
            yield return term;
        }

        if (row.Action is not TermAction.Extend)
        {
            yield break;
        }

        var overlapped = row.Permit.Terms.Where(term.Overlaps).ToList();
        if (term.Starts < overlapped[0].Starts)
        {
            yield return term with
            {
                Ends = overlapped[0].Starts.AddDays(-1),
            };
        }

        if (term.Ends > overlapped[^1].Ends)
        {
            yield return term with
            {
                Starts = overlapped[^1].Ends.AddDays(1),
            };
        }
    }

    public static IEnumerable<ImportChange> ListChanges(MatchedRow row) =>
        ListAdded(row).Except(row.Permit.Terms).Select(term => DescribeChange(ListReplaced(row, term), term));

    public static ImportChange DescribeChange(List<PermitTerm> replaced, PermitTerm term)
    {
        var label = replaced.Count == 0 ? Translatable("New term") : Translatable("Corrected term");
        return new(label, Describe(replaced), Describe(term));
    }

    private static List<PermitTerm> ListReplaced(MatchedRow row, PermitTerm term) =>
        [.. row.Permit.Terms.Where(stored => stored == row.CorrectedTerm || stored.IsVersionOf(term))];

    /// <summary>Notes the stored term that each row may correct, and returns the rows that need an answer.</summary>
    private static List<(MatchedRow Row, Doubt Doubt)> Compare(List<MatchedRow> rows, DateOnly today)
    {
        var terms = rows[0].Permit.Terms;
        var changed = rows.FindAll(row => !terms.Contains(row.Term));
        if (changed.Count == 0)
        {
            return [];
        }

        // A term that the file lists too is right as it is.
        Pair(changed, [.. terms.Except(rows.Select(row => row.Term))], today);
        var doubts = new List<(MatchedRow Row, Doubt Doubt)>();
        foreach (var row in changed)
        {
            if (Classify(row, today) is { } doubt)
            {
                doubts.Add((row, doubt));
            }
        }

        return doubts;
    }

    /// <summary>Gives each stored term to the row that shares most of its days, or else to an earlier one.</summary>
    private static void Pair(List<MatchedRow> rows, List<PermitTerm> unlisted, DateOnly today)
    {
        var pairs = rows.SelectMany(row => unlisted.Where(row.Term.Overlaps), (row, term) => (Row: row, Term: term))
            .OrderByDescending(pair => CountCommonDays(pair.Row.Term, pair.Term))
            .ToList();
        foreach (var (row, term) in pairs)
        {
            if (row.CorrectedTerm is null && unlisted.Remove(term))
            {
                row.CorrectedTerm = term;
            }
        }

        // Dates that have passed cannot correct a term that no import has set. They complete the permit's past.
        foreach (var row in rows.Where(row => row.CorrectedTerm is null).Reverse())
        {
            var imported = row.Permit.Baseline?.Terms ?? [];
            if (
                unlisted.Find(term => term.Starts > row.Term.Ends) is { } next
                && (row.Term.Ends >= today || imported.Contains(next))
            )
            {
                unlisted.Remove(next);
                row.CorrectedTerm = next;
            }
        }
    }

    /// <summary>Returns null if the dates add a term, or if <see cref="PermitStaffEdits"/> decides.</summary>
    private static Doubt? Classify(MatchedRow row, DateOnly today)
    {
        var terms = row.Permit.Terms;
        var listed = row.Permit.Baseline?.Terms ?? [];
        var isCorrection = row.CorrectedTerm is { } paired && LooksLikeCorrection(row.Term, paired, today);
        if (listed.Contains(row.Term))
        {
            // An earlier answer has split these dates into a term and its renewal.
            if (terms.HaveDaysOf(row.Term))
            {
                row.Action = TermAction.Keep;
                row.CorrectedTerm = null;
                return null;
            }

            row.CorrectedTerm = isCorrection && row.Term.Overlaps(row.CorrectedTerm!) ? row.CorrectedTerm : null;
            AddDifference(row, DifferenceOrigin.Here);
            return null;
        }

        if (row.CorrectedTerm is not { } stored)
        {
            return null;
        }

        if (!isCorrection)
        {
            return Doubt.LikelyRenewal;
        }

        if (listed.Contains(stored))
        {
            if (row.Term.Ends < stored.Starts)
            {
                return Doubt.Earlier;
            }

            return terms.Count(row.Term.IsVersionOf) == 1 ? Doubt.Resized : Doubt.LikelyCorrection;
        }

        if (listed.Any(term => term.Overlaps(stored) && !terms.HaveDaysOf(term)))
        {
            AddDifference(row, DifferenceOrigin.Both);
            return null;
        }

        return Doubt.LikelyCorrection;
    }

    private static bool LooksLikeCorrection(PermitTerm term, PermitTerm stored, DateOnly today)
    {
        if (!term.Overlaps(stored))
        {
            return term.Starts.AddMonths(MaxMonthsMovedBack) >= stored.Starts
                && (term.Ends.AddDays(1) < stored.Starts || CountCommonDays(term, term) <= MaxDaysOfShortTerm);
        }

        var common = CountCommonDays(term, stored);
        var shorter = Math.Min(CountCommonDays(term, term), CountCommonDays(stored, stored));
        return term.Starts > stored.Starts
            ? stored.Starts > today || common * RenewalOverlapDivisor > shorter
            : common * PredecessorOverlapDivisor > shorter;
    }

    private static int CountCommonDays(PermitTerm one, PermitTerm other) =>
        Math.Min(one.Ends.DayNumber, other.Ends.DayNumber) - Math.Max(one.Starts.DayNumber, other.Starts.DayNumber) + 1;

    private static void AddDifference(MatchedRow row, DifferenceOrigin origin)
    {
        var change = new ImportChange(
            Translatable("Dates of the term"),
            Describe(ListReplaced(row, row.Term)),
            Describe(row.Term)
        );
        row.Differences = row.Differences.Add(new(Field: null, origin, change));
    }

    private static ImportQuestion CreateQuestion(Doubt doubt, LocalizableText text, int count) =>
        doubt switch
        {
            Doubt.Resized => new("term-resized", Translatable("Longer or shorter terms"), text, count, s_choices)
            {
                Answer = Correct,
                Suggestion = Correct,
            },
            Doubt.LikelyCorrection => new("term-changed", Translatable("Changed dates"), text, count, s_choices)
            {
                Suggestion = Correct,
            },
            Doubt.Earlier => new(
                "term-earlier",
                Translatable("Dates before a term"),
                text,
                count,
                [s_correct, new(Renew, Translatable("An earlier term: keep the stored term, and add this one"))]
            )
            {
                Suggestion = Correct,
            },
            _ => new("term-added", Translatable("Dates that look like another term"), text, count, s_choices)
            {
                Suggestion = Renew,
            },
        };

    private static LocalizableText DescribeDoubts(Doubt doubt) =>
        doubt is Doubt.Earlier
            ? Translatable("Do the new dates of these rows correct a term, or add an earlier one?")
            : Translatable("Do the new dates of these rows correct a term, or renew the permit?");

    private static LocalizableText DescribeDoubt(MatchedRow row, Doubt doubt)
    {
        var name = row.Planned.Row.Name;
        var stored = Describe(ListReplaced(row, row.Term));
        var imported = Describe(row.Term);
        return doubt is Doubt.Earlier
            ? Translatable(
                "{name} has the term {stored} here, and {imported} in the file. Is that a correction or another term?",
                name,
                stored,
                imported
            )
            : Translatable(
                "{name} has the term {stored} here, and {imported} in the file. Is that a correction or a renewal?",
                name,
                stored,
                imported
            );
    }

    private static string Describe(List<PermitTerm> terms) => string.Join(", ", terms.Select(Describe));

    public static string Describe(PermitTerm term) =>
        PermitTerm.HideNoEnd(term.Ends) is { } ends ? $"{term.Starts:O} – {ends:O}" : $"{term.Starts:O} – …";
}
