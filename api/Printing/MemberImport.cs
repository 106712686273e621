using Actors.Api.Importing;

namespace Actors.Api.Printing;

/// <summary>Takes members from the rows of a file.</summary>
internal sealed class MemberImport(PrintService print, MemberDirectory directory)
{
    private static readonly ImportField s_surname = new(
        "surname",
        "Surname",
        "Nom de famille",
        "surname, last name, family name, nom de famille, nom adhérent, фамилия, username, nom, name",
        Russian: "Фамилия"
    );

    private static readonly ImportField s_union = new(
        "unionNumber",
        "Union number",
        "Numéro d’adhérent",
        "union_number, union #, member #, membership #, card #, n° adhérent, n° membre, n° carte, номер профсоюзного билета, профсоюзный билет, профбилет, номер",
        Russian: "Номер профсоюзного билета"
    );

    private static readonly ImportField s_student = new(
        "studentNumber",
        "Student number",
        "Numéro d’étudiant",
        "student_number, student #, student id, n° étudiant, matricule, номер студенческого билета, студенческий билет",
        Russian: "Номер студенческого билета"
    );

    /// <summary>The first one is required.</summary>
    public static IReadOnlyList<ImportField> Fields { get; } = [s_surname, s_union, s_student];

    /// <summary>Checks the rows by themselves; nothing stored is read.</summary>
    public static ImportResult Preview(ImportTable table)
    {
        var lines = new Dictionary<(ImportField, string), int>();
        return new(
            table,
            [
                .. table.Rows.Select(row =>
                {
                    var (surname, union, student) = MemberOf(table, row);
                    var numbers = new (ImportField Field, string Text)[]
                    {
                        (s_union, union ?? ""),
                        (s_student, student ?? ""),
                    }
                        .Where(one => one.Text.Length > 0)
                        .ToList();
                    var problem = table.ProblemOf(row, s_union, s_student)
                        ?? (
                            surname.Length == 0
                                ? new(
                                    "name_missing",
                                    "The surname is missing.",
                                    "Le nom de famille manque.",
                                    "Не указана фамилия."
                                )
                            : numbers.Count == 0
                                ? new(
                                    "number_missing",
                                    "A union or student number is needed.",
                                    "Il faut un numéro d’adhérent ou d’étudiant.",
                                    "Нужен номер профсоюзного или студенческого билета."
                                )
                            : Fields.Any(field => table.Cell(row, field).Length > ColumnText.MaxLength)
                                ? new(
                                    "too_long",
                                    "A value has more than 200 characters.",
                                    "Une valeur dépasse 200 caractères.",
                                    "Значение длиннее 200 символов."
                                )
                            : numbers.Max(number => lines.GetValueOrDefault(number)) is > 0 and var first
                                ? new ImportProblem(
                                    "duplicate",
                                    $"Same number as in line {first}.",
                                    $"Même numéro qu’à la ligne {first}.",
                                    $"Тот же номер, что в строке {first}."
                                )
                            : null
                        );
                    if (problem is null)
                    {
                        numbers.ForEach(number => lines.Add(number, row.Line));
                    }

                    return new ImportRow(row, surname, ImportRow.Join(union, student), ImportOutcome.Accepted).Refuse(
                        problem
                    );
                }),
            ]
        );
    }

    /// <summary>Stores the rows that are not refused, all or none, even if the caller leaves.</summary>
    public async Task<ImportResult> ImportAsync(Caller caller, ImportTable table)
    {
        var result = Preview(table);
        ImmutableArray<NewMember> members =
        [
            .. result.Rows.Where(row => row.Problem is null).Select(row => MemberOf(table, row.Source)),
        ];
        var hasUnion = table.Columns[s_union] > 0;
        await print.PutMembersAsync(
            caller,
            hasUnion && table.Columns[s_student] > 0 ? members : await CompleteAsync(members, hasUnion),
            CancellationToken.None
        );
        return result;
    }

    /// <summary>A known member keeps the number that the file has no column for.</summary>
    private async Task<ImmutableArray<NewMember>> CompleteAsync(ImmutableArray<NewMember> members, bool hasUnion)
    {
        var known = (
            await directory.SimilarAsync(
                [.. members.Select(member => member.UnionNumber ?? member.StudentNumber!)],
                CancellationToken.None
            )
        )
            .GroupBy(old => KeyOf(old.Surname, hasUnion ? old.UnionNumber : old.StudentNumber))
            .ToDictionary(same => same.Key, same => same.First());
        return
        [
            .. members.Select(member =>
                known.Remove(KeyOf(member.Surname, member.UnionNumber ?? member.StudentNumber), out var old)
                    ? new NewMember(
                        member.Surname,
                        member.UnionNumber ?? old.UnionNumber,
                        member.StudentNumber ?? old.StudentNumber
                    )
                    : member
            ),
        ];

        static string KeyOf(string surname, string? number) => $"{NameKey.Of(surname)} {MemberDirectory.KeyOf(number)}";
    }

    private static NewMember MemberOf(ImportTable table, SheetRow row)
    {
        return new(MemberEndpoints.Normalize(table.Cell(row, s_surname)), NumberOf(s_union), NumberOf(s_student));

        string? NumberOf(ImportField field) =>
            table.Cell(row, field) is [_, ..] text ? MemberEndpoints.NumberOf(text) : null;
    }
}
