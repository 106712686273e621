using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Api.Printing;

/// <summary>Imports members from the rows of a spreadsheet.</summary>
internal sealed class MemberImport(
    MemberService memberService,
    MemberLimitService limits,
    MemberDirectory directory,
    MemberNameCopies nameCopies,
    QuotaStore quotas,
    UnusedMembers unused,
    StaffActions actions
)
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
    public async Task<ImportResult> PreviewAsync(Caller caller, ImportTable table, CancellationToken cancellationToken)
    {
        // The preview shows the stored names and numbers of the members that the file changes or omits.
        await actions.Authorize(caller, PrintScopes.UserUpdate).RecordReadAsync();
        return (await PlanAsync(table, new QuestionList(table), cancellationToken)).Result;
    }

    /// <summary>Stores the valid rows atomically. The import continues if the caller disconnects.</summary>
    public async Task<ImportResult> ImportAsync(Caller caller, ImportTable table)
    {
        var questions = new QuestionList(table);
        var plan = await PlanAsync(table, questions, CancellationToken.None);
        questions.Questions.ThrowIfOpen();
        await memberService.PutMembersAsync(caller, plan.Members, CancellationToken.None);
        await nameCopies.UpdateAsync(plan.Updates, CancellationToken.None);
        if (plan.Limits.Count > 0)
        {
            await limits.SetMemberLimitsAsync(caller, plan.Limits, CancellationToken.None);
        }

        return plan.Removals.Count > 0 ? await RemoveUnusedMembersAsync(caller, plan) : plan.Result;
    }

    /// <summary>Returns the result with the number really removed. A member who has just sent a file stays.</summary>
    private async Task<ImportResult> RemoveUnusedMembersAsync(Caller caller, Plan plan)
    {
        var removed = await actions.RunAsync(
            caller,
            PrintScopes.UserDelete,
            about: "",
            () => unused.DeleteAsync(plan.Removals, CancellationToken.None),
            static count => $"{count} members"
        );
        var questions = plan.Result.Questions.Select(question =>
            MembershipReview.IsRemoval(question) ? question with { Count = removed } : question
        );
        return plan.Result with { Questions = [.. questions] };
    }

    private async Task<Plan> PlanAsync(ImportTable table, QuestionList questions, CancellationToken cancellationToken)
    {
        var known = await directory.ListAllAsync(cancellationToken);
        var matcher = new MemberMatcher(known);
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
        var review = new MembershipReview(
            questions,
            [.. await quotas.ListBlockedAsync(cancellationToken)],
            [.. await unused.ListAsync(cancellationToken)]
        );
        review.Ask(known, matches);
        rows = matches.ConvertAll(match => review.Describe(match.Row, match.Member));
        var changedLines = rows.Where(row => !row.Changes.IsEmpty).Select(row => row.Source.Line);
        return new Plan(
            new ImportResult(table, rows) { Questions = questions.Questions },
            [.. members.Values],
            [.. changedLines.Select(line => (replaced[line], members[line]))],
            review.Limits,
            review.Removals
        );

        (ImportRow Row, PrintOwner? Member) Match(ImportRow row)
        {
            if (replaced.TryGetValue(row.Source.Line, out var stored))
            {
                return (Compare(row, stored, members[row.Source.Line]), stored);
            }

            var problem = conflicts.TryGetValue(row.Source.Line, out var holder) ? NumberTaken(holder) : null;
            return (row.RejectIfProblem(problem), matcher.Find(ReadMember(table, row.Source)));
        }
    }

    private static ImportRow Compare(ImportRow row, PrintOwner old, NewMember member)
    {
        ImmutableArray<ImportChange> values =
        [
            new(s_surnameField.Label, old.Surname, member.Surname),
            new(UnionNumberField.Label, old.UnionNumber ?? "", member.UnionNumber ?? ""),
            new(s_studentNumberField.Label, old.StudentNumber ?? "", member.StudentNumber ?? ""),
        ];
        var changes = values.RemoveAll(value => value.Old == value.New);
        return row with
        {
            Outcome = changes.IsEmpty ? ImportOutcome.Unchanged : ImportOutcome.Updated,
            Changes = changes,
        };
    }

    private static ImportProblem NumberTaken(PrintOwner holder) =>
        new(
            "number_taken",
            Translatable(
                "A number in this row belongs to {name}. Correct it, or remove that member first.",
                holder.Surname
            )
        );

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
                rows.Add(result.WarnIfProblem(screening.FindReason(row)) with { Outcome = outcome });
                continue;
            }

            var keys = matcher.GetNumberKeys(new(surname, union, student));
            List<(ImportField Field, string? Key)> numbers =
            [
                (UnionNumberField, keys.Union),
                (s_studentNumberField, keys.Student),
            ];
            numbers.RemoveAll(number => number.Key is null);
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
        List<(ImportField Field, string? Key)> numbers,
        Dictionary<(ImportField, string?), int> linesByNumber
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

    /// <summary>Keeps the member's union or student number if the spreadsheet has no column for it.</summary>
    private static NewMember FillMissingNumber(ImportTable table, NewMember member, PrintOwner old) =>
        new(
            member.Surname,
            table.Columns[UnionNumberField] > 0 ? member.UnionNumber : old.UnionNumber,
            table.Columns[s_studentNumberField] > 0 ? member.StudentNumber : old.StudentNumber
        );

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

    private sealed record Plan(
        ImportResult Result,
        ImmutableArray<NewMember> Members,
        List<(PrintOwner Old, NewMember New)> Updates,
        Dictionary<long, int?> Limits,
        HashSet<long> Removals
    );
}
