namespace Actors.Printing.Tests.Stores;

public abstract class PrintTotalsConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private static readonly DateOnly s_day = new(2026, 3, 1);

    /// <summary>The start of that day in Paris, which is the default time zone.</summary>
    protected DateTimeOffset Midnight { get; } = new(s_day, TimeOnly.MinValue, TimeSpan.FromHours(1));

    protected PrintLog Log => Storage.GetService<PrintLog>();

    protected PrintLedger Ledger => Storage.GetService<PrintLedger>();

    [Fact]
    public async Task Sum_ByDayMemberOrTerminal_CountsPrintsInThePeriod()
    {
        await Ledger.AddPrintedAsync(member: 7, "b", Midnight.AddTicks(-1), sheets: 1);
        await Ledger.AddPrintedAsync(member: 7, "b", Midnight, sheets: 2);
        await Ledger.AddPrintedAsync(member: 12, "B", Midnight.AddHours(12), sheets: 4);
        await Ledger.AddPrintedAsync(member: null, "a", Midnight.AddHours(12), sheets: 8);
        await Ledger.AddPrintedAsync(member: 7, "a", Midnight.AddDays(2).AddTicks(-1), sheets: 16);
        await Ledger.AddPrintedAsync(member: 7, "a", Midnight.AddDays(2), sheets: 32);

        Assert.Equal([new("2026-03-01", 3, 14), new("2026-03-02", 1, 16)], await SumAsync(PrintSumBy.Day, limit: 10));
        Assert.Equal([new(null, 1, 8), new("7", 2, 18), new("12", 1, 4)], await SumAsync(PrintSumBy.Member, limit: 10));
        Assert.Equal([new("B", 1, 4), new("a", 2, 24)], await SumAsync(PrintSumBy.Terminal, limit: 2));

        Task<ImmutableArray<PrintTotals>> SumAsync(PrintSumBy by, int limit) =>
            Log.GetTotalsAsync(by, new(s_day, s_day.AddDays(1)), limit, Cancellation);
    }

    [Fact]
    public async Task CorrectionAndRefund_RepeatedInANewTimeZone_ChangeOnlyTheDayOfThePrint()
    {
        var print = await Ledger.AddPrintedAsync(member: 7, "hall", Midnight, sheets: 5);
        var tables = Storage.GetService<Tables>();
        var inCayenne = new Totals(tables.JsonRowsSql, new PublicOptions { TimeZone = "America/Cayenne" });
        var later = new PrintLedger(tables, inCayenne, Storage.Clock);

        for (var attempt = 0; attempt < 2; attempt++)
        {
            await later.SaveAsync([(print, print with { Sheets = 3 })], Cancellation);
            await later.RefundAsync(print.Id, Cancellation);
        }

        Assert.Equal([new("2026-03-01", 1, 3, Refunded: 3)], await Log.ListAllAsync(PrintSumBy.Day));
        Assert.Equal(
            [new("7", 1, 3, Refunded: 3)],
            await Log.GetTotalsAsync(PrintSumBy.Member, new(s_day, s_day), limit: 10, Cancellation)
        );
    }

    [Fact]
    public async Task Correction_ToNoSheet_TakesThePrintOutOfAllTotals()
    {
        var print = await Ledger.AddPrintedAsync(member: 7, "hall", Midnight, sheets: 5);

        await Ledger.SaveAsync([(print, print with { Sheets = 0 })], Cancellation);

        Assert.Empty(await Log.ListAllAsync(PrintSumBy.Terminal));
        Assert.Empty(await Log.ListAllAsync(PrintSumBy.Group));
    }

    [Fact]
    public async Task Refunds_OfTheSamePrintAtOnce_CountOnce()
    {
        var print = await Ledger.AddPrintedAsync(member: 7, "hall", Midnight, sheets: 5);

        await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Ledger.RefundAsync(print.Id, Cancellation)));

        Assert.Equal([new("hall", 1, 5, Refunded: 5)], await Log.ListAllAsync(PrintSumBy.Terminal));
    }

    [Fact]
    public async Task RetentionAndErasure_KeepTheTotals_AndSayFromWhenTheMembersAreComplete()
    {
        await Ledger.AddPrintedAsync(member: 7, "hall", Midnight, sheets: 1);
        await Ledger.AddPrintedAsync(member: 8, "hall", Midnight.AddDays(5), sheets: 2);
        await Ledger.AnonymiseOldAsync(Midnight, Cancellation);
        Assert.Null(await Log.FindMembersCompleteFromAsync(Cancellation));

        await Ledger.AnonymiseOldAsync(Midnight.AddDays(3), Cancellation);
        Assert.Equal(s_day.AddDays(1), await Log.FindMembersCompleteFromAsync(Cancellation));

        await Storage.GetService<MemberDataStore>().EraseAsync([8], Cancellation);
        Assert.Equal(s_day.AddDays(6), await Log.FindMembersCompleteFromAsync(Cancellation));
        Assert.Equal([new("hall", 2, 3)], await Log.ListAllAsync(PrintSumBy.Terminal));
    }

    [Fact]
    public async Task Group_RenamedAndRemovedAfterAPrint_KeepsItsLastName()
    {
        var groups = Storage.GetService<MemberGroupStore>();
        var group = (await groups.AddAsync("Pupils", new(Monthly: null), Cancellation))!.Value;
        var member = await Storage
            .GetService<MemberDirectory>()
            .AddAsync(new("ROY", "1", null), new(group, LastDay: null), Cancellation);
        await Ledger.AddPrintedAsync(member, "hall", Midnight, sheets: 1);
        Assert.Equal("Pupils", await ReadNameAsync());

        await groups.UpdateAsync(group, "Students", new(Monthly: null), Cancellation);
        await groups.RemoveAsync(group, Cancellation);

        Assert.Equal("Students", await ReadNameAsync());

        async Task<string> ReadNameAsync() =>
            (await Storage.GetService<TotalReader>().ListNamesAsync("group", Cancellation))[$"{group}"];
    }
}
