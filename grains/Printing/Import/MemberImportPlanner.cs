using Actors.Importing;

namespace Actors.Printing;

/// <summary>Decides what an import does with each row and each stored member. It is a pure function.</summary>
public static class MemberImportPlanner
{
    public static MemberImportPlan Plan(ImportTable table, KnownMembers known)
    {
        var questions = new QuestionList(table);
        var matcher = new MemberMatcher(known.Members);
        var rows = ValidateRows(table, questions, matcher);
        var members = rows.Where(row => row.Outcome is ImportOutcome.New)
            .ToDictionary(row => row.Source.Line, row => matcher.Respell(ReadMember(table, row.Source)));
        var conflicts = matcher.FindConflicts(members, questions);
        members = members.Where(member => !conflicts.ContainsKey(member.Key)).ToDictionary();
        var replaced = matcher.FindReplaced(members);
        foreach (var (line, old) in replaced)
        {
            members[line] = FillMissingNumber(table, members[line], old);
        }

        var matches = rows.ConvertAll(Match);
        var blocked = known.Limits.Where(limit => limit.Value == 0).Select(limit => limit.Key);
        var review = new MembershipReview(questions, [.. blocked], known.Unused);
        review.Ask(known.Members, matches);

        var listed = replaced.ToDictionary(match => match.Value.Id, match => members[match.Key]);
        var added = members.Where(row => !replaced.ContainsKey(row.Key)).Select(row => row.Value).ToList();
        var changes = ListChanges(known, listed, added, review);
        return new MemberImportPlan(
            matches.ConvertAll(match => review.Describe(match.Row, match.Member)),
            questions.Questions,
            MemberChangeUnits.Assign(changes),
            [.. listed.Keys],
            changes.Count(change => change is { Member: { } id, NewLimit: 0 } && review.Absent.Contains(id))
        );

        (ImportRow Row, PrintOwner? Member) Match(ImportRow row)
        {
            if (replaced.TryGetValue(row.Source.Line, out var stored))
            {
                return (Compare(row, stored, members[row.Source.Line]), stored);
            }

            var problem = conflicts.GetValueOrDefault(row.Source.Line);
            var values = ReadMember(table, row.Source);
            var holder = matcher.Find(values);

            // A row that gives a member's number to another person does not keep that member on the list.
            var isOtherPerson =
                problem is not null && holder is not null && !NameKey.AreSame(holder.Surname, values.Surname);
            return (row.RejectIfProblem(problem), isOtherPerson ? null : holder);
        }
    }

    /// <param name="listed">The file's values for stored members, by member ID.</param>
    private static List<MemberChange> ListChanges(
        KnownMembers known,
        Dictionary<long, NewMember> listed,
        List<NewMember> added,
        MembershipReview review
    )
    {
        var takenNumbers = listed
            .Values.Concat(added)
            .Select(row => row.StudentNumber)
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. added.Select(row => new MemberChange(Member: null, Old: null, OldLimit: null, row, NewLimit: null)),
            .. known
                .Members.Select(GetChange)
                .Where(change => change.Old != change.New || change.OldLimit != change.NewLimit),
        ];

        MemberChange GetChange(PrintOwner member)
        {
            var id = member.Id;
            var old = new NewMember(member.Surname, member.UnionNumber, member.StudentNumber);
            int? limit = known.Limits.TryGetValue(id, out var sheets) ? sheets : null;

            // The matcher lets a row take the number of an unlisted member only if both are the same person.
            var isMerge = !listed.ContainsKey(id) && old.StudentNumber is { } number && takenNumbers.Contains(number);
            return isMerge || review.Removals.Contains(id)
                ? new(id, old, limit, New: null, NewLimit: null) { IsMerge = isMerge }
                : new(id, old, limit, listed.GetValueOrDefault(id, old), review.Limits.GetValueOrDefault(id, limit));
        }
    }

    private static ImportRow Compare(ImportRow row, PrintOwner old, NewMember member)
    {
        ImmutableArray<ImportChange> values =
        [
            new(MemberColumns.Surname.Label, old.Surname, member.Surname),
            new(MemberColumns.UnionNumber.Label, old.UnionNumber ?? "", member.UnionNumber ?? ""),
            new(MemberColumns.StudentNumber.Label, old.StudentNumber ?? "", member.StudentNumber ?? ""),
        ];
        var changes = values.RemoveAll(value => value.Old == value.New);
        return row with
        {
            Outcome = changes.IsEmpty ? ImportOutcome.Unchanged : ImportOutcome.Updated,
            Changes = changes,
        };
    }

    private static List<ImportRow> ValidateRows(ImportTable table, QuestionList questions, MemberMatcher matcher)
    {
        var linesByNumber = new Dictionary<(ImportField, string?), int>();
        var screening = new RowScreening(table, questions, StatusChoices.ForMembers, (_, text) => text);
        var rows = new List<ImportRow>();
        foreach (var row in table.Rows)
        {
            var (surname, union, student) = ReadMember(table, row);
            var result = new ImportRow(row, surname, ImportRow.JoinDetails(union, student), ImportOutcome.New);
            var status = screening.GetStatus(row);
            if (status is not RowStatus.Valid)
            {
                var outcome = status is RowStatus.Undecided ? ImportOutcome.Undecided : ImportOutcome.Skipped;
                rows.Add(result.WarnIfProblem(screening.FindReasonOrStatus(row)) with { Outcome = outcome });
                continue;
            }

            var keys = matcher.GetNumberKeys(new(surname, union, student));
            List<(ImportField Field, string? Key)> numbers =
            [
                (MemberColumns.UnionNumber, keys.Union),
                (MemberColumns.StudentNumber, keys.Student),
            ];
            numbers.RemoveAll(number => number.Key is null);
            var problem = table.Validate(row, MemberColumns.UnionNumber, MemberColumns.StudentNumber)
                ?? ValidateRow(table, row, surname, numbers, linesByNumber);
            if (problem is null)
            {
                numbers.ForEach(number => linesByNumber.Add(number, row.Line));
            }

            rows.Add(result.WarnIfProblem(screening.FindWarning(row)).RejectIfProblem(problem));
        }

        return rows;
    }

    private static ImportProblem? ValidateRow(
        ImportTable table,
        SheetRow row,
        string surname,
        List<(ImportField Field, string? Key)> numbers,
        Dictionary<(ImportField, string?), int> linesByNumber
    )
    {
        if (surname.Length == 0)
        {
            return new("name_missing", Translatable("The last name is missing."));
        }

        if (numbers.Count == 0)
        {
            return new("number_missing", Translatable("The number is missing."));
        }

        if (MemberColumns.All.Any(field => table.GetCell(row, field).Length > ColumnText.MaxLength))
        {
            return new("too_long", Translatable("A value is longer than {max} characters.", ColumnText.MaxLength));
        }

        var earlierLine = numbers.Max(number => linesByNumber.GetValueOrDefault(number));
        if (earlierLine > 0)
        {
            return new("duplicate", Translatable("Same number as on line {line}.", earlierLine));
        }

        return null;
    }

    /// <summary>Keeps the member's union or student number if the spreadsheet has no column for it.</summary>
    private static NewMember FillMissingNumber(ImportTable table, NewMember member, PrintOwner old) =>
        new(
            member.Surname,
            table.Columns[MemberColumns.UnionNumber] > 0 ? member.UnionNumber : old.UnionNumber,
            table.Columns[MemberColumns.StudentNumber] > 0 ? member.StudentNumber : old.StudentNumber
        );

    private static NewMember ReadMember(ImportTable table, SheetRow row)
    {
        return new(
            MemberRules.Normalize(table.GetCell(row, MemberColumns.Surname)),
            ReadNumber(MemberColumns.UnionNumber),
            ReadNumber(MemberColumns.StudentNumber)
        );

        string? ReadNumber(ImportField field) =>
            table.GetCell(row, field) is [_, ..] text ? MemberRules.NormalizeNumber(text) : null;
    }
}
