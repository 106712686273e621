using Actors.Api.Importing;

namespace Actors.Api.Printing;

/// <summary>Imports members from the rows of a spreadsheet.</summary>
internal sealed class MemberImport(PrintService print, MemberDirectory directory)
{
    private static readonly ImportField s_surnameField = new(
        "surname",
        Translatable("Surname"),
        "surname, last name, family name, nom de famille, nom adhérent, фамилия, username, nom, name"
    );

    private static readonly ImportField s_unionNumberField = new(
        "unionNumber",
        Translatable("Union number"),
        "union_number, union #, member #, membership #, card #, n° adhérent, n° membre, n° carte, "
            + "номер профсоюзного билета, профсоюзный билет, профбилет, номер"
    );

    private static readonly ImportField s_studentNumberField = new(
        "studentNumber",
        Translatable("Student number"),
        "student_number, student #, student id, n° étudiant, matricule, "
            + "номер студенческого билета, студенческий билет"
    );

    /// <summary>The fields that can be imported. Only the surname column is required.</summary>
    public static IReadOnlyList<ImportField> Fields { get; } =
    [s_surnameField, s_unionNumberField, s_studentNumberField];

    /// <summary>Validates the rows without reading the database.</summary>
    public static ImportResult Preview(ImportTable table)
    {
        var linesByNumber = new Dictionary<(ImportField, string), int>();
        var rows = new List<ImportRow>();
        foreach (var row in table.Rows)
        {
            var (surname, union, student) = ReadMember(table, row);
            (ImportField Field, string Text)[] cells =
            [
                (s_unionNumberField, union ?? ""),
                (s_studentNumberField, student ?? ""),
            ];
            var numbers = cells.Where(cell => cell.Text.Length > 0).ToList();
            var problem = table.Validate(row, s_unionNumberField, s_studentNumberField)
                ?? ValidateRow(table, row, surname, numbers, linesByNumber);
            if (problem is null)
            {
                numbers.ForEach(number => linesByNumber.Add(number, row.Line));
            }

            rows.Add(
                new ImportRow(
                    row,
                    surname,
                    ImportRow.JoinDetails(union, student),
                    ImportOutcome.Accepted
                ).RejectIfProblem(problem)
            );
        }

        return new(table, [.. rows]);
    }

    /// <summary>Stores the valid rows atomically. The import continues if the caller disconnects.</summary>
    public async Task<ImportResult> ImportAsync(Caller caller, ImportTable table)
    {
        var result = Preview(table);
        ImmutableArray<NewMember> members =
        [
            .. result.Rows.Where(row => row.Problem is null).Select(row => ReadMember(table, row.Source)),
        ];
        var hasUnion = table.Columns[s_unionNumberField] > 0;
        var hasStudent = table.Columns[s_studentNumberField] > 0;
        if (!hasUnion || !hasStudent)
        {
            members = await FillMissingNumbersAsync(members, hasUnion);
        }

        await print.PutMembersAsync(caller, members, CancellationToken.None);
        return result;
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
            return new("number_missing", Translatable("A union or student number is required."));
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
    private async Task<ImmutableArray<NewMember>> FillMissingNumbersAsync(
        ImmutableArray<NewMember> members,
        bool hasUnion
    )
    {
        var candidates = await directory.FindByNumberAsync(
            [.. members.Select(member => member.UnionNumber ?? member.StudentNumber!)],
            CancellationToken.None
        );
        var known = candidates
            .GroupBy(old => GetKey(old.Surname, hasUnion ? old.UnionNumber : old.StudentNumber))
            .ToDictionary(same => same.Key, same => same.First());
        return
        [
            .. members.Select(member =>
                known.Remove(GetKey(member.Surname, member.UnionNumber ?? member.StudentNumber), out var old)
                    ? new NewMember(
                        member.Surname,
                        member.UnionNumber ?? old.UnionNumber,
                        member.StudentNumber ?? old.StudentNumber
                    )
                    : member
            ),
        ];

        static string GetKey(string surname, string? number) =>
            $"{NameKey.From(surname)} {MemberDirectory.NormalizeNumber(number)}";
    }

    private static NewMember ReadMember(ImportTable table, SheetRow row)
    {
        return new(
            MemberEndpoints.Normalize(table.GetCell(row, s_surnameField)),
            ReadNumber(s_unionNumberField),
            ReadNumber(s_studentNumberField)
        );

        string? ReadNumber(ImportField field) =>
            table.GetCell(row, field) is [_, ..] text ? MemberEndpoints.NormalizeNumber(text) : null;
    }
}
