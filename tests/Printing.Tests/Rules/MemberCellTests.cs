using Actors.Importing;

namespace Actors.Printing.Tests.Rules;

public sealed class MemberCellTests
{
    private const string List =
        "Last name;Member number;Student number;Expiry date;Monthly limit\n"
        + "Birchwood;204511;310042;2027-06-03;50\n"
        + "Quennell;204587;310977;2027-07-15;20";

    public static TheoryData<string> Forms => [.. FileForms.Names];

    [Theory]
    [MemberData(nameof(Forms))]
    public void Plan_ListInAnotherForm_ReadsTheSameMembers(string form)
    {
        var plan = Plan(FileForms.Read(List, MemberColumns.All, form));

        string[] expected =
        [
            "New BIRCHWOOD: 204511 · 310042 · 2027-06-03 · 50",
            "New QUENNELL: 204587 · 310977 · 2027-07-15 · 20",
        ];
        Assert.Equal(expected, FileForms.Describe(plan.Rows));
        Assert.DoesNotContain(plan.Questions, question => question.Answer is null);
    }

    [Theory]
    [InlineData("204511.0", "204511.0")]
    [InlineData("204,511", "204511")]
    [InlineData("'204511", "204,511")]
    public void Plan_MemberWhoIsStoredWithAFormat_GetsThePlainNumber(string stored, string cell)
    {
        var plan = Plan(Read(cell), new PrintOwner(1, "BIRCHWOOD", stored, StudentNumber: null));

        var change = Assert.Single(plan.Changes);
        Assert.Equal(1L, change.Member);
        Assert.Equal("204511", change.New?.UnionNumber);
    }

    [Theory]
    [InlineData("204.511", "keep")]
    [InlineData("204511", null)]
    public void Plan_NumberWithAPoint_FollowsTheStoredSpellingWithoutAnOpenQuestion(string stored, string? answer)
    {
        var table = Read("204.511") with { AcceptsSuggestions = false };

        var plan = Plan(table, new PrintOwner(1, "BIRCHWOOD", stored, StudentNumber: null));

        Assert.Empty(plan.Changes);
        Assert.Equal(answer, plan.Questions.Select(question => question.Answer ?? "open").SingleOrDefault());
    }

    private static ImportTable Read(string number) =>
        FileForms.Read($"Last name;Member number\nBirchwood;{number}", MemberColumns.All);

    private static MemberImportPlan Plan(ImportTable table, params PrintOwner[] stored) =>
        MemberImportPlanner.Plan(
            table,
            new KnownMembers(stored, new Dictionary<long, StoredTerms>(), new HashSet<long>(), []),
            today: new(2027, 1, 15)
        );
}
