using Actors.Importing;

namespace Actors.Permits.Tests.Rules;

public sealed class PermitCellTests
{
    private const string Header = "Permit number;Last name;Valid from;Valid until;Date of birth;Contact";
    private const string Term = "2027-02-03;2028-01-02";
    private const string List =
        $"{Header}\n700101;Birchwood;{Term};1980-04-03;alma@example.org\n"
        + "700108;Quennell;2027-02-14;2028-01-15;1975-11-23;boris@example.org";

    public static TheoryData<string> Forms => [.. FileForms.Names];

    [Theory]
    [MemberData(nameof(Forms))]
    public void Plan_ListInAnotherForm_ReadsTheSamePermits(string form)
    {
        var plan = Plan(FileForms.Read(List, PermitColumns.All, form));

        var added = plan.Permits.Where(permit => permit.Row.Outcome is not ImportOutcome.Skipped);
        string[] expected =
        [
            "New 700101 Birchwood 1980-04-03 2027-02-03 2028-01-02 alma@example.org",
            "New 700108 Quennell 1975-11-23 2027-02-14 2028-01-15 boris@example.org",
        ];
        Assert.Equal(expected, added.Select(Describe));
        Assert.DoesNotContain(plan.Questions, question => question.Answer is null);
    }

    [Theory]
    [InlineData("3 Jan 27", "2027-01-03")]
    [InlineData("3 Jun 27", "1927-06-03")]
    public void Plan_BirthYearOfTwoDigits_IsNeverInTheFuture(string cell, string day) =>
        Assert.Equal(day, $"{Assert.Single(Plan(Read($"700101;Roux;{Term};{cell}")).Permits).Entry.BirthDate:O}");

    [Theory]
    [InlineData("03/04/1980", "date_order_unknown")]
    [InlineData("31 Apr 1980", "invalid")]
    [InlineData("1980", "invalid")]
    public void Plan_UnreadableBirthDate_IsRefusedAndNotTakenForEmpty(string cell, string code) =>
        Assert.Equal(code, Assert.Single(Plan(Read($"700101;Roux;{Term};{cell}")).Permits).Row.Problem?.Code);

    [Theory]
    [InlineData("700101.0", "700101.0")]
    [InlineData("700101.0", "700101")]
    [InlineData("1,234", "1234")]
    [InlineData("1234", "1234.0")]
    public void Plan_NumberThatIsStoredAsAReferenceInAnotherSpelling_AddsNoTwin(string reference, string cell)
    {
        var entry = Assert.Single(Plan(Read($";Roux;{Term}")).Permits).Entry with { Reference = reference };

        var plan = Plan(Read($"{cell};Roux;{Term}"), new KnownPermit(900001, entry, IsWithdrawn: false));

        var permit = Assert.Single(plan.Permits);
        Assert.Equal((ImportOutcome.Unchanged, 900001L), (permit.Row.Outcome, permit.Number.GetValueOrDefault()));
    }

    [Theory]
    [InlineData("700101;700102;7001O3", true)]
    [InlineData("700101;700102;700103.5", true)]
    [InlineData("AT-1;AT-2;#REF!", true)]
    [InlineData("AT-1;AT-2;AT-3", false)]
    public void Plan_DamagedNumber_GetsANewOneOnlyOnRequest(string numbers, bool isAsked)
    {
        string[] holders = ["Roux", "Blanc", "Caron"];
        var table = Read(
            string.Join('\n', numbers.Split(';').Zip(holders, (number, name) => $"{number};{name};{Term}"))
        );

        var suggested = Plan(table).Permits[^1].Row;
        var assigned = Plan(table with { Answers = table.Answers.Add("numbers", "assign") }).Permits[^1].Row;

        Assert.Equal(isAsked ? "number_invalid" : null, suggested.Problem?.Code);
        Assert.Equal(ImportOutcome.New, assigned.Outcome);
    }

    private static ImportTable Read(string rows) => FileForms.Read($"{Header}\n{rows}", PermitColumns.All);

    private static PermitImportPlan Plan(ImportTable table, params KnownPermit[] stored) =>
        PermitImportPlanner.Plan(table, stored, new HashSet<long>(), new HashSet<int>(), new DateOnly(2027, 1, 4));

    private static string Describe(PlannedPermit permit)
    {
        var entry = permit.Entry;
        var dates = $"{entry.BirthDate:O} {entry.Starts:O} {entry.Ends:O}";
        return $"{permit.Row.Outcome} {permit.Number} {entry.LastName} {dates} {entry.Email}";
    }
}
