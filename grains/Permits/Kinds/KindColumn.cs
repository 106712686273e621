using Actors.Importing;

namespace Actors.Permits;

/// <summary>Finds the column of a list of permits that names their kinds, if its header does not say so.</summary>
/// <remarks>
/// Many lists have a type or a category that is only a purpose. An office without kinds is therefore asked only if its
/// rows would otherwise be refused: as duplicates, or for lack of a last day.
/// </remarks>
public static class KindColumn
{
    private const string QuestionPrefix = "kind-column-";
    private const string Yes = "yes";
    private const string No = "no";
    private const int MinLetters = 3;

    private static readonly string[] s_headerStems = ["KIND", "TYPE", "CATEG", "CLASS", "NATURE"];

    private static readonly ImportChoice[] s_choices =
    [
        new(Yes, Translatable("Yes, these are kinds of permit")),
        new(No, Translatable("No, they are something else")),
    ];

    /// <summary>It is matched after the office's own details, one of which may be named "Kind".</summary>
    public static ImportField Field { get; } =
        new("kind", Translatable("Kind of permit"), "kind, permit kind") { CanBeEmptied = true };

    /// <summary>Returns whether a question's answer makes a column that of the kinds.</summary>
    public static bool IsChosenBy(ImportQuestion question, int column) =>
        question.Id == $"{QuestionPrefix}{column}" && (question.Answer ?? question.Suggestion) is Yes;

    /// <summary>Returns the column that the user accepts, or 0. It can be the purpose's, which stays as it is.</summary>
    internal static int Ask(ImportTable table, ImmutableArray<PermitKind> kinds, QuestionList questions)
    {
        var candidates = ListCandidates(table, kinds);
        var named = candidates.Find(candidate => candidate.KnownCount * 2 > candidate.Values.Count);
        var hinted = candidates.Find(candidate => candidate.HasHint);
        var lacksEnds = table.Columns[PermitColumns.Ends] == 0;
        var likely = candidates.Find(candidate => candidate is { HasHint: true, KnownCount: > 0 })
            ?? FindTellingApart(table, candidates)
            ?? (lacksEnds ? hinted : null);
        if ((named ?? likely ?? (kinds.IsEmpty ? null : hinted)) is not { } chosen)
        {
            return 0;
        }

        var question = new ImportQuestion(
            $"{QuestionPrefix}{chosen.Column}",
            Field.Label,
            Translatable(
                "Does the column “{column}” name the kinds of permit? It begins with “{text}”.",
                table.Headers[chosen.Column - 1],
                ColumnText.Truncate(chosen.Values[0])
            ),
            table.Rows.Count,
            s_choices
        )
        {
            Column = chosen.Column,
        };
        question = (named, likely) switch
        {
            (not null, _) => question with { Answer = Yes },
            (_, not null) => question with { Suggestion = Yes },
            _ => question with { Answer = No },
        };
        return questions.Ask(question) is Yes ? chosen.Column : 0;
    }

    /// <summary>Lists the columns that have few different values, most of which are words.</summary>
    private static List<Candidate> ListCandidates(ImportTable table, ImmutableArray<PermitKind> kinds)
    {
        var names = kinds.Select(kind => NameKey.From(kind.Name)).ToHashSet(StringComparer.Ordinal);
        var taken = table.Columns.Where(pair => pair.Key != PermitColumns.Purpose).Select(pair => pair.Value);
        var candidates = new List<Candidate>();
        foreach (var column in Enumerable.Range(1, table.Headers.Length).Except(taken))
        {
            var values = table
                .Rows.Select(row => row[column])
                .Where(cell => cell.Length > 0)
                .Distinct(StringComparer.OrdinalIgnoreCase)
                .Take(PermitKinds.MaxCount + 1)
                .ToList();
            var header = NameKey.From(table.Headers[column - 1]);
            var hasHint = Array.Exists(s_headerStems, stem => header.Contains(stem, StringComparison.Ordinal));
            var knownCount = values.Count(value => names.Contains(NameKey.From(value)));
            var labelCount = Math.Max(knownCount, values.Count(value => IsLabel(value, hasHint)));
            if (values.Count <= PermitKinds.MaxCount && labelCount * 2 > values.Count)
            {
                candidates.Add(new(column, values, hasHint, knownCount));
            }
        }

        return candidates;
    }

    /// <summary>Without a telling header, a digit is the sign of an address, a plate or a date.</summary>
    private static bool IsLabel(string value, bool hasHint) =>
        !StatusWords.IsEvidence(value)
        && !StatusWords.IsYesOrNo(value)
        && !value.Contains('@', StringComparison.Ordinal)
        && (hasHint ? value.Any(char.IsLetter) : value.Count(char.IsLetter) >= MinLetters && !value.Any(char.IsDigit));

    /// <summary>Returns the column that best tells rows apart which are the same in all that is imported.</summary>
    private static Candidate? FindTellingApart(ImportTable table, List<Candidate> candidates)
    {
        var imported = table.Columns.Values.Where(column => column > 0).ToList();
        var free = candidates.FindAll(candidate => candidate.Values.Count > 1 && !imported.Contains(candidate.Column));
        if (free.Count == 0)
        {
            return null;
        }

        var twins = table
            .Rows.GroupBy(row => string.Join('\n', imported.Select(column => row[column])), StringComparer.Ordinal)
            .Where(rows => rows.Skip(1).Any())
            .ToList();
        return free.Where(candidate => CountSplits(candidate) > 0)
            .MaxBy(candidate => (candidate.HasHint, CountSplits(candidate)));

        int CountSplits(Candidate candidate) =>
            twins.Count(rows =>
                rows.Select(row => row[candidate.Column])
                    .Where(cell => cell.Length > 0)
                    .Distinct(StringComparer.OrdinalIgnoreCase)
                    .Skip(1)
                    .Any()
            );
    }

    /// <param name="HasHint">Whether the header speaks of a type or a category.</param>
    /// <param name="KnownCount">The number of values that are names of the office's kinds.</param>
    private sealed record Candidate(int Column, List<string> Values, bool HasHint, int KnownCount);
}
