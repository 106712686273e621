using Actors.Importing;

namespace Actors.Permits;

/// <summary>Asks whether a row corrects a permit or gives it a new holder, which no rule can decide.</summary>
internal static class PermitCorrections
{
    private const string Correct = "correct";
    private const string Separate = "separate";
    private const string Transfer = "transfer";

    private static readonly ImportChoice[] s_choices =
    [
        new(Separate, Translatable("No, keep the stored permit as it is")),
        new(Correct, Translatable("Yes, correct the stored permit")),
        new(Transfer, Translatable("No, give the stored permit to this new holder")),
    ];

    /// <summary>Returns the permits that the user chose to correct or to transfer, by line.</summary>
    public static Dictionary<int, (KnownPermit Permit, bool IsNewHolder)> Ask(
        PlannedPermit[] plan,
        IReadOnlyList<KnownPermit> stored,
        QuestionList questions
    )
    {
        var candidates = FindCandidates(plan, stored).ToList();
        if (candidates.Count == 0)
        {
            return [];
        }

        var rows = candidates.ConvertAll(pair =>
            (Key: $"{pair.Permit.Number}", pair.Row.Source.Line, Text: Describe(pair.Row, pair.Permit))
        );
        var text = rows is [var only] ? only.Text : Translatable("Do these rows correct permits in the list?");
        var question = new ImportQuestion("corrections", Translatable("Similar permits"), text, rows.Count, s_choices);
        var answers = questions.AskForEach(question with { Answer = Separate }, rows);
        return candidates
            .Zip(answers, (candidate, answer) => (candidate.Row.Source.Line, candidate.Permit, Answer: answer))
            .Where(row => row.Answer is Correct or Transfer)
            .ToDictionary(row => row.Line, row => (row.Permit, row.Answer is Transfer));
    }

    /// <summary>Pairs unmatched rows with similar permits for the same term that no other row describes.</summary>
    private static IEnumerable<(ImportRow Row, KnownPermit Permit)> FindCandidates(
        PlannedPermit[] plan,
        IReadOnlyList<KnownPermit> stored
    )
    {
        var described = plan.Where(planned => !IsUnmatched(planned)).Select(planned => planned.Number).ToHashSet();
        var free = stored.Where(permit => !described.Contains(permit.Number)).ToDictionary(permit => permit.Number);
        var related = new RelatedPermits([.. free.Values]);
        foreach (var (row, number, entry) in plan.Where(IsUnmatched))
        {
            var permit = number is { } given
                ? free.GetValueOrDefault(given)
                : related
                    .List(entry)
                    .Where(other => free.ContainsKey(other.Number) && other.HasSameTerm(entry))
                    .MaxBy(other => GetLikeness(other.Entry, entry));
            if (permit is not null && permit.HasSameTerm(entry))
            {
                free.Remove(permit.Number);
                yield return (row, permit);
            }
        }
    }

    private static bool IsUnmatched(PlannedPermit planned) =>
        planned.Row.Outcome is ImportOutcome.New || planned.Row.Problem?.Code == PermitRefusals.NumberTaken.Code;

    /// <summary>Lists which values are equal, the most telling first.</summary>
    private static (bool, bool, bool, bool, bool) GetLikeness(PermitEntry one, PermitEntry other) =>
        (
            one.LastName == other.LastName,
            one.FirstName == other.FirstName,
            one.Purpose == other.Purpose,
            one.Starts == other.Starts,
            one.Ends == other.Ends
        );

    private static LocalizableText Describe(ImportRow row, KnownPermit permit)
    {
        var old = permit.Entry;
        var details = ImportRow.JoinDetails($"{old.FirstName} {old.LastName}".Trim(), old.Reference, old.Purpose);
        return Translatable(
            "Does the row “{name}” correct permit {number} ({details})?",
            row.Name,
            $"{permit.Number}",
            details
        );
    }
}
