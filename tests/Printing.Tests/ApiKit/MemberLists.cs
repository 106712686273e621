using Actors.Importing;

namespace Actors.ApiKit;

/// <summary>Plans imports of members from rows of the form <c>surname;union number;student number</c>.</summary>
internal static class MemberLists
{
    /// <param name="rows">The rows, separated by spaces. The first may be another header.</param>
    /// <param name="answers">Answers of the form <c>question:choice</c>.</param>
    public static async Task<MemberImportPlan> PlanAsync(
        this MemberImportStore imports,
        string rows,
        params string[] answers
    )
    {
        var table = CreateTable(rows, answers);
        return Plan(table, await imports.LoadKnownAsync(table, TestContext.Current.CancellationToken));
    }

    public static MemberImportPlan Plan(ImportTable table, KnownMembers known) =>
        MemberImportPlanner.Plan(table, known, today: new(2027, 1, 15));

    /// <inheritdoc cref="PlanAsync" path="/param"/>
    public static ImportTable CreateTable(string rows, params string[] answers)
    {
        var hasHeader = rows.StartsWith("surname;", StringComparison.Ordinal);
        var lines = (hasHeader ? rows : $"surname;union_number;student_number {rows}").Split(' ');
        var sheet = new Sheet(
            "Members",
            [.. lines.Select((line, index) => new SheetRow(index + 1, [.. line.Split(';')]))]
        );
        return ImportTable.FromBestSheet([sheet], MemberColumns.All, headerLine: 1) with
        {
            Answers = answers
                .Select(answer => answer.Split(':'))
                .ToImmutableDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal),
        };
    }

    public static async Task<Guid> ImportAsync(this MemberImportStore imports, string rows, params string[] answers)
    {
        var id = Guid.NewGuid();
        var plan = await imports.PlanAsync(rows, answers);
        Assert.True(await imports.SaveAsync(id, plan, _ => { }, TestContext.Current.CancellationToken));
        return id;
    }

    /// <summary>Returns rows with the union numbers from 1 to <paramref name="count"/>.</summary>
    public static string CreateRows(int count, Func<int, int> getStudentNumber) =>
        string.Join(' ', Enumerable.Range(1, count).Select(number => $"VELD;{number};{getStudentNumber(number)}"));
}
