using Actors.Importing;

namespace Actors.Printing;

/// <summary>Asks about the rows that may correct a member's number, and about emptied numbers that no import set.</summary>
internal sealed class NumberReview(KnownMembers known, QuestionList questions)
{
    private const string Keep = "keep";

    /// <summary>Bounds the comparisons in a list in which thousands share a surname.</summary>
    private const int MaxNamesakes = 100;

    private readonly Dictionary<int, ImportProblem> _warnings = [];

    /// <summary>Returns, by line, the members to whom rows give another number.</summary>
    /// <param name="unmatched">The rows whose numbers no member has, by line.</param>
    /// <param name="absent">The members whose numbers no row has.</param>
    /// <param name="getWholeName">Returns a line's name cell, which an earlier import may have stored whole.</param>
    public Dictionary<int, PrintOwner> FindRenumbered(
        Dictionary<int, NewMember> unmatched,
        IReadOnlyList<PrintOwner> absent,
        Func<int, string> getWholeName
    )
    {
        if (absent.Count == 0 || unmatched.Count == 0)
        {
            return [];
        }

        var bySurname = absent.ToLookup(member => NameKey.From(member.Surname), StringComparer.Ordinal);
        var slips = new SurnameSlips(absent);
        var paired = new HashSet<long>();
        var pairedLines = new HashSet<int>();
        var similar = Pair(HasSimilarNumbers);

        // In a file of newcomers, a namesake with the next number is more likely a relative.
        var listedCount = known.Members.Count - absent.Count + similar.Count;
        var isWholeList = listedCount * 2 > known.Members.Count + known.Unloaded.Count;
        var unlike = isWholeList ? Pair((_, _) => true) : [];

        var renumbered = new Dictionary<int, PrintOwner>();
        Ask(similar, example =>
            SamePersonQuestion.Create(
                "number",
                Translatable("Rows that may correct a member’s number, such as {example}", example),
                similar.Count
            ) with
            {
                Suggestion = isWholeList ? SamePersonQuestion.Same : SamePersonQuestion.Other,
            }
        );
        Ask(unlike, example =>
            SamePersonQuestion.Create(
                "namesake",
                Translatable(
                    "New numbers with a name like that of a member who is not in the file, such as {example}",
                    example
                ),
                unlike.Count
            ) with
            {
                Answer = SamePersonQuestion.Other,
            }
        );
        return renumbered;

        // A row with a similar surname must not take the member whose surname another row has exactly.
        List<Candidate> Pair(Func<PrintOwner, NewMember, bool> fits)
        {
            var exact = PairWith(ListNamesakes, fits);
            var mistyped = PairWith(
                (_, row) => slips.List(row.Surname),
                (member, row) => Likeness.IsMistypedSurname(member.Surname, row.Surname) && fits(member, row)
            );
            return [.. exact.Concat(mistyped).OrderBy(candidate => candidate.Line)];
        }

        IEnumerable<PrintOwner> ListNamesakes(int line, NewMember row) =>
            bySurname[NameKey.From(row.Surname)].Concat(bySurname[NameKey.From(getWholeName(line))]);

        List<Candidate> PairWith(
            Func<int, NewMember, IEnumerable<PrintOwner>> listMembers,
            Func<PrintOwner, NewMember, bool> fits
        )
        {
            var candidates = new List<Candidate>();
            foreach (var (line, row) in unmatched.Where(pair => !pairedLines.Contains(pair.Key)))
            {
                var member = listMembers(line, row)
                    .Take(MaxNamesakes)
                    .FirstOrDefault(namesake => !paired.Contains(namesake.Id) && fits(namesake, row));
                if (member is not null)
                {
                    paired.Add(member.Id);
                    pairedLines.Add(line);
                    candidates.Add(new(line, member, row));
                }
            }

            return candidates;
        }

        void Ask(List<Candidate> candidates, Func<string, ImportQuestion> createQuestion)
        {
            foreach (var (candidate, answer) in AskForEach(candidates, createQuestion))
            {
                if (answer == SamePersonQuestion.Same)
                {
                    renumbered[candidate.Line] = candidate.Member;
                    continue;
                }

                var text = Translatable(
                    "Added as another person than the member {member}, who is not in the file.",
                    Show(candidate.Member)
                );
                _warnings[candidate.Line] = new("namesake_added", text);
            }
        }
    }

    /// <summary>Puts back the emptied numbers that staff or a program may have set, unless the user clears them.</summary>
    /// <param name="rows">The rows to import, by line. They are changed in place.</param>
    /// <param name="replaced">The stored members whom the rows are about, by line.</param>
    public void KeepEnteredNumbers(Dictionary<int, NewMember> rows, Dictionary<int, PrintOwner> replaced)
    {
        var emptied = replaced
            .Where(match => known.WithEnteredNumbers.Contains(match.Value.Id))
            .Select(match => new Candidate(match.Key, match.Value, rows[match.Key]))
            .Where(candidate => candidate.Row.UnionNumber is null || candidate.Row.StudentNumber is null)
            .OrderBy(candidate => candidate.Line)
            .ToList();
        if (emptied.Count == 0)
        {
            return;
        }

        // A student number that another row takes cannot be kept.
        var taken = rows.Values.Select(row => row.StudentNumber).ToHashSet(StringComparer.Ordinal);
        emptied.RemoveAll(candidate =>
            candidate.Row.StudentNumber is null && taken.Contains(candidate.Member.StudentNumber)
        );
        foreach (var ((line, member, row), answer) in AskForEach(emptied, CreateQuestion))
        {
            if (answer == Keep)
            {
                rows[line] = new(
                    row.Surname,
                    row.UnionNumber ?? member.UnionNumber,
                    row.StudentNumber ?? member.StudentNumber
                );
                _warnings[line] = new("number_kept", Translatable("The number that the file leaves empty is kept."));
            }
        }

        ImportQuestion CreateQuestion(string example) =>
            new(
                "emptiedNumber",
                Translatable("Empty cells"),
                Translatable(
                    "Numbers that the file leaves empty and staff may have entered, such as {example}",
                    example
                ),
                emptied.Count,
                [new(Keep, Translatable("Keep the number")), new("clear", Translatable("Remove the number"))]
            )
            {
                Answer = Keep,
            };
    }

    public ImportRow Describe(ImportRow row) => row.WarnIfProblem(_warnings.GetValueOrDefault(row.Source.Line));

    private static bool HasSimilarNumbers(PrintOwner member, NewMember row)
    {
        var union = Compare(member.UnionNumber, row.UnionNumber);
        var student = Compare(member.StudentNumber, row.StudentNumber);
        if (union is null && student is null)
        {
            // The number may have moved to the other column.
            return Compare(member.UnionNumber ?? member.StudentNumber, row.UnionNumber ?? row.StudentNumber) is true;
        }

        return union is not false && student is not false;

        static bool? Compare(string? stored, string? listed) =>
            stored is null || listed is null ? null : Likeness.AreSimilarNumbers(stored, listed);
    }

    private static string Show(PrintOwner member) =>
        ImportRow.JoinDetails(member.Surname, member.UnionNumber, member.StudentNumber);

    private List<(Candidate Candidate, string? Answer)> AskForEach(
        List<Candidate> candidates,
        Func<string, ImportQuestion> createQuestion
    )
    {
        if (candidates.Count == 0)
        {
            return [];
        }

        var answers = questions.AskForEach(
            createQuestion(candidates[0].Text),
            candidates.ConvertAll(candidate => ($"{candidate.Member.Id}", candidate.Line, Verbatim(candidate.Text)))
        );
        return [.. candidates.Zip(answers)];
    }

    private sealed record Candidate(int Line, PrintOwner Member, NewMember Row)
    {
        public string Text =>
            $"{Show(Member)} → {ImportRow.JoinDetails(NewSurname, Row.UnionNumber, Row.StudentNumber)}";

        private string? NewSurname => NameKey.AreSame(Member.Surname, Row.Surname) ? null : Row.Surname;
    }
}
