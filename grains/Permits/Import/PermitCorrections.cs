using Actors.Importing;

namespace Actors.Permits;

/// <summary>Asks whether a row corrects a permit or gives it a new holder, which no rule can decide.</summary>
internal static class PermitCorrections
{
    private const string Correct = "correct";
    private const string Separate = "separate";
    private const string Skip = "skip";
    private const string Transfer = "transfer";

    /// <summary>A file repeats the register if at least one row in this many is a stored permit.</summary>
    private const int MaxRowsPerStoredPermit = 10;

    private static readonly ImportChoice[] s_choices =
    [
        new(Separate, Translatable("No, it is another permit")),
        new(Correct, Translatable("Yes, update the stored permit")),
        new(Transfer, Translatable("No, give the stored permit to this new holder")),
    ];

    /// <summary>The questions, in the order in which they are asked.</summary>
    private enum Doubt
    {
        LikelyCorrection,
        FormerHolder,
        Similar,
    }

    /// <summary>Returns what the user chose for the rows that add no permit, by line.</summary>
    public static Dictionary<int, RowDecision> Ask(
        PlannedPermit[] plan,
        IReadOnlyList<KnownPermit> stored,
        ImportedKinds kinds,
        QuestionList questions
    )
    {
        var chosen = new Dictionary<int, RowDecision>();
        var candidates = FindCandidates(plan, stored).OrderBy(candidate => candidate.Row.Source.Line);
        foreach (var group in candidates.GroupBy(candidate => candidate.Doubt).OrderBy(group => group.Key))
        {
            var asked = group.ToList();
            var rows = asked.ConvertAll(candidate =>
                (Key: $"{candidate.Permit.Number}", candidate.Row.Source.Line, Text: Describe(candidate, kinds))
            );
            var text = rows is [var only]
                ? only.Text
                : Translatable("Do these rows belong to permits that are already in the list?");
            var answers = questions.AskForEach(CreateQuestion(asked, text), rows);
            foreach (
                var (candidate, answer) in asked.Zip(answers).Where(pair => pair.Second is Correct or Transfer or Skip)
            )
            {
                foreach (var planned in candidate.Series)
                {
                    chosen[planned.Row.Source.Line] = new(candidate.Permit.Number, answer is Transfer, answer is Skip);
                }
            }
        }

        return chosen;
    }

    private static ImportQuestion CreateQuestion(List<Candidate> candidates, LocalizableText text)
    {
        var count = candidates.Count;
        if (candidates[0].IsLikely)
        {
            return new("likely-corrections", Translatable("Probably the same permits"), text, count, s_choices)
            {
                Suggestion = Correct,
            };
        }

        if (candidates[0].Doubt is Doubt.FormerHolder)
        {
            ImportChoice leaveOut = new(Skip, Translatable("It names a former holder, so leave the row out"));
            return new(
                "former-holders",
                Translatable("Permits that have a new holder"),
                text,
                count,
                [leaveOut, .. s_choices]
            )
            {
                Suggestion = Skip,
            };
        }

        // Without an answer, a row with another holder's number is refused, which does no harm.
        var addsPermit = candidates.Exists(candidate => candidate.Row.Outcome is ImportOutcome.New);
        return new("corrections", Translatable("Similar permits"), text, count, s_choices)
        {
            Answer = addsPermit ? null : Separate,
            Suggestion = Separate,
        };
    }

    /// <summary>Pairs the unmatched rows with similar permits that no other row describes, the closest first.</summary>
    private static List<Candidate> FindCandidates(PlannedPermit[] plan, IReadOnlyList<KnownPermit> stored)
    {
        var unmatched = plan.Where(IsUnmatched).ToList();
        var listed = plan.Where(planned => !IsUnmatched(planned)).ToLookup(planned => planned.Number);
        var unlisted = stored
            .Select(permit => FindUnlisted(permit, listed[permit.Number]))
            .OfType<KnownPermit>()
            .ToList();
        if (unmatched.Count == 0 || unlisted.Count == 0)
        {
            return [];
        }

        var allSeries = PermitSeries.Group(unmatched).SelectMany(SplitByHolder).ToList();
        var listedCount = stored.Count(permit => listed.Contains(permit.Number));
        var isListedAgain = listedCount > 0 && listedCount * MaxRowsPerStoredPermit >= plan.Length;
        var similar = new SimilarPermits(stored, unlisted, allSeries.Select(series => series[^1].Entry), isListedAgain);
        var ranked = allSeries
            .SelectMany(series => ListCandidates(series, similar))
            .Where(candidate => !listed.Contains(candidate.Permit.Number) || MayCorrectOneTerm(candidate))
            .OrderBy(candidate =>
                (candidate.Row.Outcome is ImportOutcome.New, !candidate.IsLikely, candidate.Likeness.DifferenceCount)
            )
            .ThenBy(candidate => (!candidate.Likeness.IsConfirmed, candidate.Row.Source.Line, candidate.Permit.Number));

        var pairs = new List<Candidate>();
        var numbers = new HashSet<long>();
        var lines = new HashSet<int>();
        foreach (var candidate in ranked)
        {
            if (!lines.Contains(candidate.Row.Source.Line) && numbers.Add(candidate.Permit.Number))
            {
                lines.Add(candidate.Row.Source.Line);
                pairs.Add(candidate);
            }
        }

        return pairs;
    }

    private static bool IsUnmatched(PlannedPermit planned) =>
        planned.Row.Outcome is ImportOutcome.New || planned.Row.Problem?.Code == PermitRefusals.NumberTaken.Code;

    /// <summary>
    /// Returns the permit with only the terms that none of its rows overlaps, or null if there is none.
    /// </summary>
    private static KnownPermit? FindUnlisted(KnownPermit permit, IEnumerable<PlannedPermit> rows)
    {
        var listed = rows.Select(planned => planned.Entry.GetTerm()).ToList();
        if (listed.Count == 0)
        {
            return permit;
        }

        return
            !permit.EarlierTerms.IsEmpty
            && permit.Terms.RemoveAll(term => listed.Exists(term.Overlaps)) is [.. var earlier, var last]
            ? permit with
            {
                Entry = permit.Entry.WithTerm(last),
                EarlierTerms = earlier,
            }
            : null;
    }

    /// <summary>Other rows list this permit, so it keeps its holder and gets no further term from a guess.</summary>
    private static bool MayCorrectOneTerm(Candidate candidate) =>
        candidate.IsLikely && candidate.Permit.Overlaps(candidate.Series[^1].Entry);

    /// <summary>Rows that were refused for their number can name several people, or repeat a term.</summary>
    private static IEnumerable<List<PlannedPermit>> SplitByHolder(List<PlannedPermit> series)
    {
        if (series.Count == 1)
        {
            return [series];
        }

        return series
            .GroupBy(planned => RelatedPermits.GetNameKey(planned.Entry), StringComparer.Ordinal)
            .Select(rows => rows.DistinctBy(planned => planned.Entry.Starts).ToList());
    }

    private static IEnumerable<Candidate> ListCandidates(List<PlannedPermit> series, SimilarPermits similar)
    {
        if (series[^1] is { Number: { } number, Row.Outcome: ImportOutcome.Refused })
        {
            return similar.Find(number, series[^1].Entry) is { } found
                ? [new(series, found.Permit, found.Likeness)]
                : [];
        }

        // A number of its own speaks for another permit, unless nearly everything else is the same.
        return series.SelectMany(
            planned =>
                similar
                    .List(planned.Entry)
                    .Where(match => planned.Number is null || match.Likeness is { IsLikely: true, HasTerm: true }),
            (_, match) => new Candidate(series, match.Permit, match.Likeness)
        );
    }

    private static LocalizableText Describe(Candidate candidate, ImportedKinds kinds) =>
        Translatable(
            "Is the row “{row}” permit {number} ({details})?",
            Describe(candidate.Series[^1].Entry, candidate.Permit.Entry, kinds),
            $"{candidate.Permit.Number}",
            Describe(candidate.Permit.Entry, candidate.Series[^1].Entry, kinds)
        );

    /// <summary>Returns the name and the values that the other side does not have.</summary>
    private static string Describe(PermitEntry entry, PermitEntry other, ImportedKinds kinds)
    {
        string[] unlisted = [PermitColumns.FirstName.Name, PermitColumns.LastName.Name, KindColumn.Field.Name];
        var values = entry
            .ListFilled()
            .Except(unlisted, StringComparer.Ordinal)
            .Where(name => entry.GetValue(name) != other.GetValue(name))
            .Select(entry.GetValue);
        var kind = entry.Kind == other.Kind ? null : kinds.FindName(entry.Kind);
        var term = entry.GetTerm() == other.GetTerm() ? null : PermitTermRows.Describe(entry.GetTerm());
        return ImportRow.JoinDetails([$"{entry.FirstName} {entry.LastName}".Trim(), kind, .. values, term]);
    }

    /// <param name="Series">
    /// The rows that would be the terms of one new permit, or are refused for their number.
    /// </param>
    private sealed record Candidate(List<PlannedPermit> Series, KnownPermit Permit, PermitLikeness Likeness)
    {
        public ImportRow Row => Series[^1].Row;

        public Doubt Doubt =>
            IsLikely switch
            {
                true => Doubt.LikelyCorrection,
                false when MayNameFormerHolder => Doubt.FormerHolder,
                false => Doubt.Similar,
            };

        /// <summary>Nothing is kept of a former holder, so any other name on the permit's days may be theirs.</summary>
        private bool MayNameFormerHolder =>
            Permit.HasFormerHolder
            && Row.Outcome is ImportOutcome.New
            && Permit.Overlaps(Series[^1].Entry)
            && !PermitMatcher.HasSameHolder(Permit.Entry, Series[^1].Entry);

        /// <summary>Two numbers that the office has given speak for two permits.</summary>
        public bool IsLikely =>
            Likeness.IsLikely
            && (
                (Series[^1].Number ?? Permit.Number) == Permit.Number
                || (Row.Outcome is ImportOutcome.New && PermitNumbers.LooksAssigned(Permit.Number))
            );
    }
}

/// <summary>What the user chose for a row that resembles the permit with this number.</summary>
internal readonly record struct RowDecision(long Number, bool IsNewHolder, bool IsSkipped);
