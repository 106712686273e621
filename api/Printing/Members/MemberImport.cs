using Actors.Api.Importing;

namespace Actors.Api.Printing;

/// <summary>Imports members from the rows of a spreadsheet.</summary>
internal sealed class MemberImport(MemberService memberService, MemberDirectory directory)
{
    private static readonly ImportField s_surnameField = new(
        "surname",
        Translatable("Surname"),
        "surname, last name, family name, nom de famille, nom adhérent, nachname, familienname, achternaam, "
            + "apellidos, apellido, cognome, nazwisko, фамилия, username, nom, name"
    );

    public static readonly ImportField UnionNumberField = new(
        "unionNumber",
        Translatable("Member number"),
        "union_number, union number, union #, member #, membership #, card #, "
            + "numéro de membre, numéro d’adhérent, n° adhérent, n° membre, n° carte, mitgliedsnummer, "
            + "номер профсоюзного билета, профсоюзный билет, профбилет, номер"
    );

    private static readonly ImportField s_studentNumberField = new(
        "studentNumber",
        Translatable("Student number"),
        "student_number, student #, student id, n° étudiant, matricule, "
            + "номер студенческого билета, студенческий билет"
    );

    /// <summary>The fields that can be imported. Only the surname column is required.</summary>
    public static IReadOnlyList<ImportField> Fields { get; } = [s_surnameField, UnionNumberField, s_studentNumberField];

    /// <summary>Returns what an import would do. Nothing is stored.</summary>
    public async Task<ImportResult> PreviewAsync(ImportTable table, CancellationToken cancellationToken) =>
        (await PlanAsync(table, new QuestionList(table), cancellationToken)).Result;

    /// <summary>Stores the valid rows atomically. The import continues if the caller disconnects.</summary>
    public async Task<ImportResult> ImportAsync(Caller caller, ImportTable table)
    {
        var questions = new QuestionList(table);
        var (result, matcher) = await PlanAsync(table, questions, CancellationToken.None);
        questions.ThrowIfOpen();
        IEnumerable<NewMember> members = ReadAcceptedByLine(table, result.Rows).Values;
        if (!(table.Columns[UnionNumberField] > 0 && table.Columns[s_studentNumberField] > 0))
        {
            members = FillMissingNumbers(members, matcher);
        }

        await memberService.PutMembersAsync(caller, [.. members], CancellationToken.None);
        return result;
    }

    private async Task<(ImportResult Result, MemberMatcher Matcher)> PlanAsync(
        ImportTable table,
        QuestionList questions,
        CancellationToken cancellationToken
    )
    {
        var rows = ValidateRows(table, questions);
        var members = ReadAcceptedByLine(table, rows);
        var numbers = members.Values.SelectMany(member => (string?[])[member.UnionNumber, member.StudentNumber]);
        var known = await directory.FindByNumberAsync([.. numbers.OfType<string>()], cancellationToken);
        var matcher = new MemberMatcher(known);
        var conflicts = matcher.FindConflicts(members, questions);
        rows = rows.ConvertAll(row =>
            conflicts.TryGetValue(row.Source.Line, out var holder) ? row.RejectIfProblem(NumberTaken(holder)) : row
        );
        return (new ImportResult(table, rows) { Questions = questions.Questions }, matcher);
    }

    private static ImportProblem NumberTaken(PrintOwner holder) =>
        new(
            "number_taken",
            Translatable(
                "A number in this row belongs to {name}. Correct it, or remove that member first.",
                holder.Surname
            )
        );

    private static Dictionary<int, NewMember> ReadAcceptedByLine(ImportTable table, IEnumerable<ImportRow> rows) =>
        rows.Where(row => row.Outcome is ImportOutcome.Accepted)
            .ToDictionary(row => row.Source.Line, row => ReadMember(table, row.Source));

    private static List<ImportRow> ValidateRows(ImportTable table, QuestionList questions)
    {
        var linesByNumber = new Dictionary<(ImportField, string), int>();
        var screening = new RowScreening(table, questions, StatusChoices.ForMembers, (_, text) => text);
        var rows = new List<ImportRow>();
        foreach (var row in table.Rows)
        {
            var (surname, union, student) = ReadMember(table, row);
            var result = new ImportRow(row, surname, ImportRow.JoinDetails(union, student), ImportOutcome.Accepted);
            var status = screening.GetStatus(row);
            if (status is not RowStatus.Valid)
            {
                var outcome = status is RowStatus.Undecided ? ImportOutcome.Undecided : ImportOutcome.Skipped;
                rows.Add(result.WarnIfProblem(screening.FindReason(row)) with { Outcome = outcome });
                continue;
            }

            (ImportField Field, string Text)[] cells =
            [
                (UnionNumberField, union ?? ""),
                (s_studentNumberField, student ?? ""),
            ];
            var numbers = cells.Where(cell => cell.Text.Length > 0).ToList();
            var problem = table.Validate(row, UnionNumberField, s_studentNumberField)
                ?? ValidateRow(table, row, surname, numbers, linesByNumber);
            if (problem is null)
            {
                numbers.ForEach(number => linesByNumber.Add(number, row.Line));
            }

            rows.Add(result.RejectIfProblem(problem));
        }

        return rows;
    }

    private static ImportProblem? ValidateRow(
        ImportTable table,
        SheetRow row,
        string surname,
        List<(ImportField Field, string Text)> numbers,
        Dictionary<(ImportField, string), int> linesByNumber
    )
    {
        if (surname.Length == 0)
        {
            return new("name_missing", Translatable("The surname is missing."));
        }

        if (numbers.Count == 0)
        {
            return new("number_missing", Translatable("The number is missing."));
        }

        if (Fields.Any(field => table.GetCell(row, field).Length > ColumnText.MaxLength))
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

    /// <summary>
    /// If the spreadsheet has no column for union numbers or for student numbers, copies the missing numbers from the
    /// existing members, so that the import does not erase them.
    /// </summary>
    private static IEnumerable<NewMember> FillMissingNumbers(IEnumerable<NewMember> members, MemberMatcher matcher)
    {
        var copied = new HashSet<long>();
        foreach (var member in members)
        {
            yield return matcher.Find(member) is { } old && copied.Add(old.Id)
                ? new(member.Surname, member.UnionNumber ?? old.UnionNumber, member.StudentNumber ?? old.StudentNumber)
                : member;
        }
    }

    private static NewMember ReadMember(ImportTable table, SheetRow row)
    {
        return new(
            MemberRules.Normalize(table.GetCell(row, s_surnameField)),
            ReadNumber(UnionNumberField),
            ReadNumber(s_studentNumberField)
        );

        string? ReadNumber(ImportField field) =>
            table.GetCell(row, field) is [_, ..] text ? MemberRules.NormalizeNumber(text) : null;
    }
}
