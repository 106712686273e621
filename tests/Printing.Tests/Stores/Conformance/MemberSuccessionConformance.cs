namespace Actors.Printing.Tests.Stores;

/// <summary>Tests what becomes of a member whose number gets another surname.</summary>
public abstract class MemberSuccessionConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MemberDirectory Members => Storage.GetService<MemberDirectory>();

    private QuotaStore Quotas => Storage.GetService<QuotaStore>();

    private PrintLedger Ledger => Storage.GetService<PrintLedger>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Theory]
    [InlineData("1", null)]
    [InlineData(null, "S1")]
    [InlineData("9", "S1")]
    public async Task Upload_WithAnotherSurname_KeepsTheTermsAndTheUsedSheets_ButNoPrint(string? union, string? student)
    {
        var group = await Storage.GetService<MemberGroupStore>().AddAsync("Pupils", new(Monthly: 50), Cancellation);
        var lastDay = new DateOnly(2027, 6, 30);
        var former = (await Members.AddAsync(new("ROY", "1", "S1"), new(group, lastDay), Cancellation))!.Value;
        await Quotas.SetLimitAsync(former, new(Monthly: 20, Daily: 5), Cancellation);
        await Ledger.AddPrintedAsync(former, "hall", Now.AddMonths(-1), sheets: 16);
        await Ledger.AddPrintedAsync(former, "hall", Now.AddDays(-3), sheets: 8);
        await Ledger.AddPrintedAsync(former, "hall", Now, sheets: 2);
        await Ledger.RefundAsync((await Ledger.AddPrintedAsync(former, "hall", Now, sheets: 1)).Id, Cancellation);

        await UploadAsync(new NewMember("MARTIN", union, student));
        await UploadAsync(new NewMember("MARTIN", union, student));

        var usage = await ReadUsageAsync("MARTIN");
        Assert.NotEqual(former, usage.Member);
        Assert.Equal((20, 5, group, lastDay), (usage.OwnLimit, usage.OwnDailyLimit, usage.GroupId, usage.LastDay));
        Assert.Equal((10L, 2L), (usage.UsedThisMonth, usage.UsedToday));
        Assert.Empty(await Storage.GetService<MemberDataStore>().ListPrintsAsync(usage.Member, Cancellation));
        Assert.Null(await Members.FindAsync(former, Cancellation));

        Storage.Clock.Advance(TimeSpan.FromDays(10));
        Assert.Equal(0, (await ReadUsageAsync("MARTIN")).UsedThisMonth);
    }

    [Fact]
    public async Task Upload_OfTwoSurnamesInTurn_LiftsNeitherABlockNorTheUsedSheets()
    {
        var former = await AddAsync(new("ROY", "1", null), monthlyLimit: 0);
        await Ledger.AddPrintedAsync(former, "hall", Now, sheets: 3);

        await UploadAsync(new NewMember("MARTIN", "1", null));
        await UploadAsync(new NewMember("ROY", "1", null));
        await Storage.GetService<MemberDataStore>().EraseAsync([former], Cancellation);

        var usage = await ReadUsageAsync("ROY");
        Assert.Equal((0, 3L), (usage.OwnLimit, usage.UsedThisMonth));
    }

    [Theory]
    [InlineData("LE FÈVRE")]
    [InlineData("LE-FEVRE")]
    [InlineData("LEFE\u0300VRE")]
    public async Task Upload_WithAnotherSpellingOfTheSurname_KeepsTheMember(string surname)
    {
        var id = await AddAsync(new("LEFEVRE", "1", null), monthlyLimit: 5);

        await UploadAsync(new NewMember(surname, "1", null));

        Assert.Equal(id, (await ReadUsageAsync(surname)).Member);
    }

    [Fact]
    public async Task Upload_ThatGivesAwayOneNumberOfAListedMember_LeavesHerHerIdAndHerLimit()
    {
        var id = await AddAsync(new("ROY", "1", "S1"), monthlyLimit: 0);

        await UploadAsync(new("MARTIN", "1", null), new("ROY", "2", "S1"));

        Assert.Equal(id, (await ReadUsageAsync("ROY")).Member);
        Assert.Null((await ReadUsageAsync("MARTIN")).OwnLimit);
    }

    [Fact]
    public async Task Replace_WithAnotherPerson_HandsNothingOver_AndChangesNothingIfANumberIsTaken()
    {
        var former = new PrintOwner(await AddAsync(new("ROY", "1", null), monthlyLimit: 0), "ROY", "1", null);
        await AddAsync(new("THIRD", "2", null), monthlyLimit: 5);
        await Ledger.AddPrintedAsync(former.Id, "hall", Now, sheets: 3);
        Assert.Null(await Members.ReplaceAsync(former, new("MARTIN", "2", null), membership: null, Cancellation));
        Assert.NotNull(await Members.FindAsync(former.Id, Cancellation));

        var id = await Members.ReplaceAsync(former, new("MARTIN", "1", null), membership: null, Cancellation);

        var usage = await ReadUsageAsync("MARTIN");
        Assert.Equal(id, usage.Member);
        Assert.Null(usage.OwnLimit);
        Assert.Equal(0, usage.UsedThisMonth);
        Assert.Null(await Members.FindAsync(former.Id, Cancellation));
    }

    private async Task<long> AddAsync(NewMember member, int monthlyLimit)
    {
        var id = (await Members.AddAsync(member, Cancellation))!.Value;
        await Quotas.SetLimitAsync(id, new(monthlyLimit), Cancellation);
        return id;
    }

    private ValueTask UploadAsync(params ImmutableArray<NewMember> members) =>
        Members.AddOrReplaceAsync(members, TimeZoneInfo.Utc, Cancellation);

    private async Task<MemberUsage> ReadUsageAsync(string surname)
    {
        var member = Assert.Single(await Members.ListAllAsync(Cancellation), listed => listed.Surname == surname);
        return (await Quotas.ListUsageAsync([member.Id], TimeZoneInfo.Utc, Cancellation))[0];
    }
}
