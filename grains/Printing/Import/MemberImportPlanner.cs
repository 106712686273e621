using Actors.Importing;

namespace Actors.Printing;

/// <summary>Decides what an import does with each row and each stored member. It is a pure function.</summary>
/// <remarks>
/// Its lists and dictionaries change in place, because copies of 100,000 rows would fill a small heap.
/// </remarks>
public static class MemberImportPlanner
{
    public static MemberImportPlan Plan(ImportTable table, KnownMembers known, DateOnly today)
    {
        var questions = new QuestionList(table);
        var matcher = new MemberMatcher(known.Members);
        table = new CellFormats(table, questions, matcher.ListNumbers) { RepairsStored = true }.Resolve();
        var groups = new ImportedGroups(known.Groups);
        var reader = new MemberTermsReader(table, groups, today);
        var screening = new RowScreening(table, questions, StatusChoices.ForMembers, (_, text) => text);
        var surnames = new SurnameReader(
            table,
            table.Rows.Where(row => screening.GetStatus(row) is RowStatus.Valid),
            questions,
            row => matcher.Find(ReadMember(table, row))
        );
        var rows = ValidateRows(table, screening, matcher, surnames, reader);
        var sources = rows.ToDictionary(row => row.Source.Line, row => row.Source);
        var members = rows.FindAll(row => row.Outcome is ImportOutcome.New)
            .ToDictionary(row => row.Source.Line, row => matcher.Respell(Read(row)));
        var conflicts = matcher.FindConflicts(
            members,
            (line, old) => HasNameOf(sources[line], members[line], old),
            questions
        );
        foreach (var line in members.Keys.Where(line => !conflicts.ContainsKey(line)))
        {
            if (reader.ClaimGroup(sources[line]) is { } tooMany)
            {
                conflicts[line] = tooMany;
            }
        }

        foreach (var line in conflicts.Keys)
        {
            members.Remove(line);
        }

        var replaced = matcher.FindReplaced(members);
        var numbers = new NumberReview(known, questions);
        var renumbered = numbers.FindRenumbered(
            members.Where(member => matcher.Find(member.Value) is null).ToDictionary(),
            matcher.ListAbsent(rows.Select(Read)),
            line => table.GetCell(sources[line], MemberColumns.Surname)
        );
        foreach (var (line, old) in renumbered)
        {
            replaced.Add(line, old);
        }

        foreach (var (line, old) in replaced)
        {
            members[line] = FillMissingNumber(table, members[line], old);
        }

        numbers.KeepEnteredNumbers(members, replaced);
        var sharedTerms = new SharedValues<StoredTerms>();
        var termsByLine = members.Keys.ToDictionary(
            line => line,
            line => sharedTerms.Get(reader.Apply(sources[line], GetOldTerms(line)))
        );
        var listed = replaced.ToDictionary(
            match => match.Value.Id,
            match => new PlannedMember(members[match.Key], termsByLine[match.Key])
        );
        var holders = new PrintOwner?[rows.Count];
        for (var index = 0; index < rows.Count; index++)
        {
            (rows[index], holders[index]) = Match(rows[index]);
        }

        var review = new MembershipReview(questions, [.. known.Terms.Keys.Where(IsBlocked)], known);
        review.Ask(rows.Zip(holders));
        for (var index = 0; index < rows.Count; index++)
        {
            rows[index] = Describe(rows[index], holders[index]);
        }

        var added = members
            .Where(row => !replaced.ContainsKey(row.Key))
            .Select(row => new PlannedMember(row.Value, termsByLine[row.Key]))
            .ToList();
        var changes = ListChanges(known, listed, added, review);
        return new MemberImportPlan(
            AnnounceNewGroups(surnames.Describe(rows), groups),
            questions.Questions,
            MemberChangeUnits.Assign(changes),
            [.. listed.Keys],
            changes.Count(change =>
                change is { Member: { } id, NewTerms.Values.Monthly: 0 } && review.Absent.Contains(id)
            ),
            groups.Named,
            reader.HasColumns
        );

        NewMember Read(ImportRow row) => ReadMember(table, row.Source) with { Surname = row.Name };

        bool HasNameOf(SheetRow source, NewMember row, PrintOwner old) =>
            NameKey.AreSame(old.Surname, row.Surname) || surnames.IsEarlierReading(source, old.Surname);

        StoredTerms GetOldTerms(int line) =>
            replaced.TryGetValue(line, out var old) ? known.GetTerms(old.Id) : StoredTerms.None;

        bool IsBlocked(long id) =>
            listed.TryGetValue(id, out var planned)
                ? reader.IsBlocked(planned.Terms)
                : known.GetTerms(id).Values.Monthly == 0;

        ImportRow Describe(ImportRow row, PrintOwner? member)
        {
            if (termsByLine.TryGetValue(row.Source.Line, out var terms))
            {
                var reviewed = member is null ? terms : review.Apply(member.Id, terms);
                row = reader.Describe(row, GetOldTerms(row.Source.Line), reviewed);
            }

            return review.Describe(numbers.Describe(row), member);
        }

        (ImportRow Row, PrintOwner? Member) Match(ImportRow row)
        {
            if (replaced.TryGetValue(row.Source.Line, out var stored))
            {
                return (Compare(row, stored, members[row.Source.Line]), stored);
            }

            var problem = conflicts.GetValueOrDefault(row.Source.Line);
            var values = Read(row);
            var holder = matcher.Find(values);

            // A row that gives a member's number to another person does not keep that member on the list.
            var isOtherPerson = problem is not null && holder is not null && !HasNameOf(row.Source, values, holder);
            return (row.RejectIfProblem(problem), isOtherPerson ? null : holder);
        }
    }

    /// <param name="listed">The file's values for stored members, by member ID.</param>
    private static List<MemberChange> ListChanges(
        KnownMembers known,
        Dictionary<long, PlannedMember> listed,
        List<PlannedMember> added,
        MembershipReview review
    )
    {
        var takenNumbers = known
            .Members.Where(member => !listed.ContainsKey(member.Id))
            .Select(member => member.StudentNumber)
            .ToHashSet(StringComparer.Ordinal);
        takenNumbers.IntersectWith(listed.Values.Concat(added).Select(row => row.Identity.StudentNumber));
        return
        [
            .. added.Select(row => new MemberChange(
                Member: null,
                Old: null,
                StoredTerms.None,
                row.Identity,
                row.Terms
            )),
            .. known
                .Members.Select(GetChange)
                .Where(change => change.Old != change.New || change.OldTerms != change.NewTerms),
        ];

        MemberChange GetChange(PrintOwner member)
        {
            var id = member.Id;
            var old = new NewMember(member.Surname, member.UnionNumber, member.StudentNumber);
            var terms = known.GetTerms(id);
            var planned = listed.GetValueOrDefault(id, new(old, terms));

            // The matcher lets a row take the number of an unlisted member only if both are the same person.
            var isMerge = !listed.ContainsKey(id) && old.StudentNumber is { } number && takenNumbers.Contains(number);
            return isMerge || review.Removals.Contains(id)
                ? new(id, old, terms, New: null, StoredTerms.None) { IsMerge = isMerge }
                : new(id, old, terms, planned.Identity, review.Apply(id, planned.Terms));
        }
    }

    /// <summary>Says on the first imported row which groups are created, because they have no limits yet.</summary>
    private static List<ImportRow> AnnounceNewGroups(List<ImportRow> rows, ImportedGroups groups)
    {
        const int MaxNames = 20;
        var names = groups.Named.Where(group => group.Id < 0).Select(group => group.Name).ToList();
        var first = rows.FindIndex(row => row.Outcome is ImportOutcome.New or ImportOutcome.Updated);
        if (names.Count > 0 && first >= 0)
        {
            var text = Translatable(
                "New groups, which have the general limit until you set theirs: {names}",
                string.Join(", ", names.Count > MaxNames ? names.Take(MaxNames).Append("…") : names)
            );
            rows[first] = rows[first].WarnIfProblem(new("groups_new", text) { IsAboutFile = true });
        }

        return rows;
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

    private static List<ImportRow> ValidateRows(
        ImportTable table,
        RowScreening screening,
        MemberMatcher matcher,
        SurnameReader surnames,
        MemberTermsReader reader
    )
    {
        var linesByNumber = new Dictionary<(ImportField, string?), int>();
        var rows = new List<ImportRow>();
        foreach (var row in table.Rows)
        {
            var (_, union, student) = ReadMember(table, row);
            var surname = surnames.Read(row);
            if (matcher.Find(new(surname, union, student)) is { } stored && stored.Surname == surname)
            {
                // One instance of the name is enough.
                surname = stored.Surname;
            }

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
                ?? CellErrors.Find(table, row)
                ?? ValidateRow(table, row, surname, numbers, linesByNumber)
                ?? reader.Validate(row);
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
            table.GetCell(row, field) is var text && !ImportTable.IsBlank(text)
                ? MemberRules.NormalizeNumber(text)
                : null;
    }

    private readonly record struct PlannedMember(NewMember Identity, StoredTerms Terms);
}
