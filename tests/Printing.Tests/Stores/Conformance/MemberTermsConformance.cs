using Actors.Importing;

namespace Actors.Printing.Tests.Stores;

/// <summary>Tests members' groups, limits and last days, and what imports do to them.</summary>
public abstract class MemberTermsConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Header = "surname;union_number;Category;Expiry_date;Monthly_limit;Daily_limit";
    private const string Aubry = $"{Header} AUBRY;1;Child;2027-06-30;50;5";

    private MemberImportStore Imports => Storage.GetService<MemberImportStore>();

    private MemberDirectory Members => Storage.GetService<MemberDirectory>();

    private MemberGroupStore Groups => Storage.GetService<MemberGroupStore>();

    private QuotaStore Quotas => Storage.GetService<QuotaStore>();

    [Fact]
    public async Task Import_WithSpellingsOfAGroup_CreatesItOnce()
    {
        const string Rows = $"{Header} AUBRY;1;Élève;;; BLANC;2;ELEVE;;; CARON;3;-18;;; DURAND;4;+18;;; EVEN;5;n/a;;;";
        var plan = await Imports.PlanAsync(Rows);
        Assert.Empty(await Groups.ListAsync(Cancellation));

        await Imports.ImportAsync(Rows);

        Assert.EndsWith(": Élève, -18, +18", $"{Assert.Single(plan.Rows[0].Warnings).Text}", StringComparison.Ordinal);
        Assert.Equal("Élève;;; Élève;;; -18;;; +18;;; ;;;", await DescribeAsync());
        Assert.Equal([1L, 1L, 2L], (await Groups.ListAsync(Cancellation)).Select(group => group.MemberCount));
        Assert.Empty((await Imports.PlanAsync(Rows)).Changes);
    }

    [Theory]
    [InlineData("AUBRY;1;", "Child;2027-06-30;50;5")]
    [InlineData("surname;union_number;Category AUBRY;1;Adult", "Adult;2027-06-30;50;5")]
    [InlineData($"{Header} AUBRY;1;;;;", ";;;")]
    [InlineData($"{Header} AUBRY;1;Child;;0;5", "Child;;0;5")]
    [InlineData($"{Header} AUBRY;1;Child;9999-12-31;1\u00a0000;-", "Child;;1000;")]
    [InlineData($"{Header} AUBRY;1;CHILD.;46752;1.200;5", "Child;2027-12-31;1200;5")]
    [InlineData(
        $"{Header} AUBRY;1;Child;20271231;1,000;5 BLANC;2;;01/01/28;20;",
        "Child;2027-12-31;1000;5 ;2028-01-01;20;"
    )]
    public async Task Import_OfACorrectedFile_ChangesOnlyItsColumnsAndCanBeUndone(string rows, string expected)
    {
        await Imports.ImportAsync(Aubry);

        var correction = await Imports.ImportAsync(rows);
        Assert.Equal(expected, await DescribeAsync());

        await UndoAsync(correction);
        Assert.Equal("Child;2027-06-30;50;5", await DescribeAsync());
        Assert.Equal("Child", Assert.Single(await Groups.ListAsync(Cancellation)).Name);
        Assert.Empty((await Imports.PlanAsync(Aubry)).Changes);
    }

    [Theory]
    [InlineData("2027-06-30;50", "Child;2027-09-30;80;5", 2)]
    [InlineData(";", "Child;2027-09-30;80;5", 2)]
    [InlineData("2028-06-30;60", "Child;2028-06-30;60;5", 0)]
    public async Task Import_AfterAnEditByStaff_KeepsItUnlessTheFileHasANewValue(
        string cells,
        string expected,
        int warnings
    )
    {
        await Imports.ImportAsync(Aubry);
        var member = Assert.Single(await Members.ListAllAsync(Cancellation));
        var group = Assert.Single(await Groups.ListAsync(Cancellation));
        await Members.UpdateAsync(member, new("AUBRY", "1", null), new(group.Id, new(2027, 9, 30)), Cancellation);
        await Quotas.SetLimitAsync(member.Id, new(Monthly: 80, Daily: 5), Cancellation);
        var rows = $"{Header} AUBRY;1;Child;{cells};5";

        var plan = await Imports.PlanAsync(rows);
        await Imports.ImportAsync(rows);

        Assert.Equal(expected, await DescribeAsync());
        Assert.Equal(warnings, plan.Rows[0].Warnings.Count(warning => warning.Code == "edit_kept"));
        Assert.Equal(2 - warnings, plan.Rows[0].Changes.Length);
    }

    [Fact]
    public async Task Import_WithALimitForABlockedMember_UnblocksOnlyOnRequest()
    {
        const string Raised = $"{Header} AUBRY;1;Child;2027-06-30;70;5";
        await Imports.ImportAsync(Aubry);
        var member = Assert.Single(await Members.ListAllAsync(Cancellation));
        await Quotas.SetLimitAsync(member.Id, new(Monthly: 0, Daily: 5), Cancellation);

        await Imports.ImportAsync(Raised);
        Assert.Equal("Child;2027-06-30;0;5", await DescribeAsync());

        await Imports.ImportAsync(Raised, "blocked:unblock");
        Assert.Equal("Child;2027-06-30;70;5", await DescribeAsync());
    }

    [Fact]
    public async Task Import_AfterTheFileStatedALimitOfZero_LiftsItWithoutAQuestion()
    {
        await Imports.ImportAsync($"{Header} AUBRY;1;Child;2027-06-30;0;5");

        Assert.Empty((await Imports.PlanAsync(Aubry)).Questions);
        await Imports.ImportAsync(Aubry);

        Assert.Equal("Child;2027-06-30;50;5", await DescribeAsync());
    }

    [Theory]
    [InlineData("03/04/2027;", "date_order_unknown")]
    [InlineData("2027-02-30;", "date_invalid")]
    [InlineData("soon;", "date_invalid")]
    [InlineData(";-5", "limit_invalid")]
    [InlineData(";1.000", "limit_invalid")]
    [InlineData(";unlimited", "limit_invalid")]
    public async Task Plan_WithAnUnreadableCell_RefusesTheRowAndClearsNothing(string cells, string code)
    {
        await Imports.ImportAsync(Aubry);

        var plan = await Imports.PlanAsync($"{Header} AUBRY;1;Adult;{cells};5");

        Assert.Equal((ImportOutcome.Refused, code), (plan.Rows[0].Outcome, plan.Rows[0].Problem!.Code));
        Assert.Empty(plan.Changes);
        Assert.Empty(plan.Groups);
    }

    [Fact]
    public async Task Import_AfterAGroupWasRenamed_FindsItByTheFilesName()
    {
        await Imports.ImportAsync(Aubry);
        var group = Assert.Single(await Groups.ListAsync(Cancellation));
        Assert.True(await Groups.UpdateAsync(group.Id, "Juniors", new(Monthly: 20), Cancellation));

        await Imports.ImportAsync($"{Aubry} BLANC;2;CHILD;;;");

        Assert.Equal("Juniors;2027-06-30;50;5 Juniors;;;", await DescribeAsync());
    }

    [Fact]
    public async Task Undo_AfterTheEarlierGroupWasRemoved_LeavesTheMemberWithoutOne()
    {
        await Imports.ImportAsync(Aubry);
        var child = Assert.Single(await Groups.ListAsync(Cancellation));
        var move = await Imports.ImportAsync("surname;union_number;Category AUBRY;1;Adult");
        Assert.True(await Groups.RemoveAsync(child.Id, Cancellation));

        await UndoAsync(move);
        Assert.Equal(";2027-06-30;50;5", await DescribeAsync());

        await Imports.ImportAsync(Aubry);
        Assert.Equal("Child;2027-06-30;50;5", await DescribeAsync());
    }

    [Fact]
    public async Task Undo_OfARemoval_BringsTheTermsBack()
    {
        await Imports.ImportAsync(Aubry);
        var member = Assert.Single(await Members.ListAllAsync(Cancellation));
        var removal = await Imports.ImportAsync("ZOLA;9;", "unused:remove");
        var kept = await Storage.GetService<MemberDataStore>().ListImportedValuesAsync(member.Id, Cancellation);
        Assert.All(kept, row => Assert.Equal("Child 2027-06-30", $"{row.GroupName} {row.LastDay:O}"));

        await UndoAsync(removal);

        Assert.Equal("Child;2027-06-30;50;5", await DescribeAsync());
        var exported = await Storage.GetService<MemberDataStore>().FindMembershipAsync(member.Id, Cancellation);
        Assert.Equal(new("Child", new DateOnly(2027, 6, 30)), exported);
    }

    [Fact]
    public async Task AddOrReplace_OfAKnownMember_KeepsTheTerms()
    {
        await Imports.ImportAsync(Aubry);

        await Members.AddOrReplaceAsync([new("AUBRY", "001", "7")], TimeZoneInfo.Utc, Cancellation);

        Assert.Equal("Child;2027-06-30;50;5", await DescribeAsync());
    }

    [Fact]
    public async Task Update_WithATakenNumber_KeepsTheMembership()
    {
        var group = await Groups.AddAsync("Child", new(Monthly: null), Cancellation);
        var id = await Members.AddAsync(new("AUBRY", "1", null), new(group, new(2027, 6, 30)), Cancellation);
        await Members.AddAsync(new("BLANC", "2", null), new(Group: null, LastDay: null), Cancellation);
        var member = (await Members.FindAsync(id!.Value, Cancellation))!;

        Assert.False(await Members.UpdateAsync(member.Owner, new("AUBRY", "2", null), new(null, null), Cancellation));

        Assert.Equal("Child;2027-06-30;; ;;;", await DescribeAsync());
        Assert.Equal("AUBRY", Assert.Single((await Members.SearchAsync(new(), group, Cancellation)).Items).Surname);
        var others = await Members.SearchAsync(new(), PrintGroups.None, Cancellation);
        Assert.Equal("BLANC", Assert.Single(others.Items).Surname);
    }

    [Theory]
    [InlineData("Pacific/Kiritimati")]
    [InlineData("Pacific/Pago_Pago")]
    public async Task LastDay_EndsAtTheOrganisationsMidnight(string zoneId)
    {
        var zone = TimeZoneInfo.FindSystemTimeZoneById(zoneId);
        var today = zone.ToLocalTime(Storage.Clock.GetUtcNow()).Date;
        var membership = new Membership(Group: null, DateOnly.FromDateTime(today));
        var id = (await Members.AddAsync(new("AUBRY", "1", null), membership, Cancellation))!.Value;

        Storage.Clock.Advance(zone.ToInstant(today.AddDays(1)) - Storage.Clock.GetUtcNow() - TimeSpan.FromTicks(1));
        Assert.Equal((false, false), await HasEndedAsync());

        Storage.Clock.Advance(TimeSpan.FromTicks(1));
        Assert.Equal((true, true), await HasEndedAsync());

        async Task<(bool AtRegistration, bool AtTerminal)> HasEndedAsync()
        {
            var found = await Members.FindAsync("AUBRY", "1", includeStudents: false, Cancellation);
            var usage = await Quotas.ListUsageAsync([id], zone, Cancellation);
            return (found!.HasEnded(Storage.Clock.GetUtcNow(), zone), usage[0].HasEnded);
        }
    }

    [Fact]
    public async Task Totals_ByGroup_SurviveTheAnonymisationOfTheirPrints()
    {
        await Imports.ImportAsync($"{Aubry} BLANC;2;;;;");
        var members = await Members.ListAllAsync(Cancellation);
        var group = Assert.Single(await Groups.ListAsync(Cancellation));
        var log = Storage.GetService<PrintLog>();
        var ledger = Storage.GetService<PrintLedger>();
        var now = Storage.Clock.GetUtcNow();
        foreach (var (index, member) in ((long?[])[members[0].Id, members[1].Id, GuestAccount.Id, null]).Index())
        {
            await ledger.AddPrintedAsync(member, "hall", now, sheets: index + 1);
        }

        await ledger.AnonymiseOldAsync(now.AddDays(1), Cancellation);

        var totals = await log.ListAllAsync(PrintSumBy.Group);
        var day = DateOnly.FromDateTime(now.UtcDateTime);
        var months = await log.GetTotalsByMonthAsync(PrintMeasures.ByGroup, new(day, day), Cancellation);
        Assert.Equal([":4", "-1:3", "0:2", $"{group.Id}:1"], totals.Select(sum => $"{sum.Key}:{sum.Sheets}"));
        Assert.Equivalent(totals, Assert.Single(months));
    }

    private async Task UndoAsync(Guid import) =>
        Assert.True(await Imports.UndoAsync(import, first: 0, last: int.MaxValue, Cancellation));

    /// <summary>Lists each member's group, last day and own limits, like the cells of a file.</summary>
    private async Task<string> DescribeAsync()
    {
        var known = await Imports.LoadKnownAsync(Cancellation);
        var rows = known
            .Members.OrderBy(member => member.Surname, StringComparer.Ordinal)
            .Select(member =>
            {
                var terms = known.GetTerms(member.Id).Values;
                var group = known.Groups.SingleOrDefault(candidate => candidate.Id == terms.Group);
                return $"{group?.Name};{terms.LastDay:O};{terms.Monthly};{terms.Daily}";
            });
        return string.Join(' ', rows);
    }
}
