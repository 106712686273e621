using Actors.Importing;

namespace Actors.Printing;

/// <summary>
/// Finds the existing members whom the rows of an import replace. A row inherits that member's files and history, so it
/// must be about the same person.
/// </summary>
internal sealed class MemberMatcher(IReadOnlyList<PrintOwner> known)
{
    private readonly MemberNumbers _unionNumbers = new(known, old => old.UnionNumber);
    private readonly MemberNumbers _studentNumbers = new(known, old => old.StudentNumber);

    public PrintOwner? Find(NewMember row) => FindByUnionNumber(row) ?? FindByStudentNumber(row);

    /// <summary>Returns the members whose numbers none of the rows has.</summary>
    public List<PrintOwner> ListAbsent(IEnumerable<NewMember> rows)
    {
        if (known.Count == 0)
        {
            return [];
        }

        var mentioned = rows.SelectMany(row => (PrintOwner?[])[FindByUnionNumber(row), FindByStudentNumber(row)]);
        return [.. known.Except(mentioned.OfType<PrintOwner>()).Where(old => !SampleIds.IsSample(old.UnionNumber))];
    }

    /// <summary>Spells a row's numbers as they are stored, because spreadsheets drop leading zeros.</summary>
    public NewMember Respell(NewMember row) =>
        new(
            row.Surname,
            _unionNumbers.Respell(row.UnionNumber, row.Surname),
            _studentNumbers.Respell(row.StudentNumber, row.Surname)
        );

    public IEnumerable<string> ListNumbers(ImportField field) =>
        (field == MemberColumns.UnionNumber ? _unionNumbers : _studentNumbers).All;

    /// <summary>Returns a row's numbers in a form that is the same for all their spellings.</summary>
    public (string? Union, string? Student) GetNumberKeys(NewMember row) =>
        (
            FindByUnionNumber(row)?.UnionNumber ?? MemberDirectory.NormalizeNumber(row.UnionNumber),
            FindByStudentNumber(row)?.StudentNumber ?? MemberDirectory.NormalizeNumber(row.StudentNumber)
        );

    /// <summary>Returns the member whom each line replaces. Union numbers come first, as they do in storage.</summary>
    public Dictionary<int, PrintOwner> FindReplaced(Dictionary<int, NewMember> rowsByLine) =>
        rowsByLine
            .OrderBy(row => FindByUnionNumber(row.Value) is null)
            .Select(row => (Line: row.Key, Member: Find(row.Value)))
            .Where(match => match.Member is not null)
            .DistinctBy(match => match.Member)
            .ToDictionary(match => match.Line, match => match.Member!);

    /// <summary>Returns the lines that would take another person's number, each with its refusal.</summary>
    /// <param name="hasNameOf">Returns whether a line has the name of a member.</param>
    public Dictionary<int, ImportProblem> FindConflicts(
        Dictionary<int, NewMember> rowsByLine,
        Func<int, PrintOwner, bool> hasNameOf,
        QuestionList questions
    )
    {
        var listed = rowsByLine.Values.Select(FindByUnionNumber).ToHashSet();
        var conflicts = new Dictionary<int, ImportProblem>();
        var renamed = new List<Rename>();
        var handovers = new Dictionary<PrintOwner, int>();
        foreach (var (line, row) in rowsByLine)
        {
            var member = FindByUnionNumber(row);
            if (FindByStudentNumber(row) is { } student && student != member)
            {
                if (listed.Contains(student))
                {
                    // That member's own row gives up the student number.
                    handovers[student] = line;
                }
                else if (member is null)
                {
                    member = student;
                }
                else if (student.UnionNumber is not null || !hasNameOf(line, student))
                {
                    conflicts[line] = NumberTaken(student);
                    continue;
                }
            }

            if (member is not null && !hasNameOf(line, member))
            {
                renamed.Add(new Rename(line, member, row.Surname));
            }
        }

        foreach (var rename in AskWhichAreOtherPeople(renamed, questions))
        {
            conflicts[rename.Line] = SurnameDiffers(rename.Member);
        }

        // A member whose row is refused keeps the student number, so the row that wanted it is refused too.
        var refused = new Queue<int>(conflicts.Keys);
        while (refused.TryDequeue(out var refusedLine))
        {
            if (FindByUnionNumber(rowsByLine[refusedLine]) is { } kept && handovers.Remove(kept, out var next))
            {
                conflicts[next] = NumberTaken(kept);
                refused.Enqueue(next);
            }
        }

        return conflicts;
    }

    private static ImportProblem NumberTaken(PrintOwner holder) =>
        new(
            "number_taken",
            Translatable(
                "A number in this row belongs to {name}. Correct it, or remove that member first.",
                holder.Surname
            )
        );

    private static ImportProblem SurnameDiffers(PrintOwner holder) =>
        new(
            "number_taken",
            Translatable(
                "A number in this row belongs to {name}. Correct it, or answer “The same person” "
                    + "if the last name has changed.",
                holder.Surname
            )
        );

    private static IEnumerable<Rename> AskWhichAreOtherPeople(List<Rename> renamed, QuestionList questions)
    {
        if (renamed.Count == 0)
        {
            return [];
        }

        var suggestions = renamed.ConvertAll(rename =>
            Likeness.AreSimilarSurnames(rename.Member.Surname, rename.Surname)
                ? SamePersonQuestion.Same
                : SamePersonQuestion.Other
        );
        var question = SamePersonQuestion.Create(
            "surname",
            Translatable("Rows that change a member’s last name, such as {example}", renamed[0].Text),
            renamed.Count
        );
        var hasOthers = suggestions.Contains(SamePersonQuestion.Other, StringComparer.Ordinal);
        var answers = questions.AskForEach(
            question with
            {
                Suggestion = hasOthers ? SamePersonQuestion.Other : SamePersonQuestion.Same,
            },
            renamed.ConvertAll(rename => ($"{rename.Member.Id}", rename.Line, Verbatim(rename.Text))),
            suggestions
        );
        return renamed.Where((_, index) => answers[index] != SamePersonQuestion.Same);
    }

    private PrintOwner? FindByUnionNumber(NewMember row) => _unionNumbers.Find(row.UnionNumber, row.Surname);

    private PrintOwner? FindByStudentNumber(NewMember row) => _studentNumbers.Find(row.StudentNumber, row.Surname);

    private sealed record Rename(int Line, PrintOwner Member, string Surname)
    {
        public string Text => $"{Member.Surname} → {Surname}";
    }
}
