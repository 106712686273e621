namespace Actors.Silo.Tests.Storage;

public abstract class MailCodeStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Address = "ann@example.org";

    private MailCodeStore Codes => Storage.Service<MailCodeStore>();

    [Fact]
    public async Task Redeem_TheNewestCodeOfItsPrinter_WorksOnce()
    {
        await AddAsync(code: "1");
        await AddAsync(code: "2");
        await AddAsync(code: "3", printer: "stranger's");

        Assert.Equal(Address, await Codes.FindPendingAsync("own", Cancel));
        Assert.Null(await Codes.RedeemAsync("own", "1", Cancel));
        Assert.Null(await Codes.RedeemAsync("stranger's", "2", Cancel));
        Assert.Equal(Address, await Codes.RedeemAsync("own", "2", Cancel));
        Assert.Null(await Codes.RedeemAsync("own", "2", Cancel));
        Assert.Null(await Codes.FindPendingAsync("own", Cancel));
    }

    [Fact]
    public async Task Redeem_AfterTheLifetime_Fails()
    {
        await AddAsync();

        Storage.Clock.Advance(MailCodeStore.Lifetime);

        Assert.Null(await Codes.RedeemAsync("own", "1", Cancel));
    }

    [Theory]
    [InlineData("recipient", MailCodeStore.MaxPerRecipient)]
    [InlineData("member", MailCodeStore.MaxPerMember)]
    [InlineData("caller", MailCodeStore.MaxPerIpAddress)]
    public async Task Add_Concurrently_StopsAtTheLimitUntilTheNextDay(string shared, int limit)
    {
        var added = await Task.WhenAll(Enumerable.Range(0, limit + 5).Select(AddNumberAsync));
        Storage.Clock.Advance(MailCodeStore.RateLimitWindow);

        Assert.Equal(limit, added.Count(isAdded => isAdded));
        Assert.True(await AddNumberAsync(0));

        Task<bool> AddNumberAsync(int number) =>
            AddAsync(
                address: shared is "recipient" ? $"ann+{number}@example.org" : $"ann{number}@example.org",
                member: shared is "member" ? 0 : number,
                caller: shared is "caller" ? "one" : $"{number}"
            );
    }

    private Task<bool> AddAsync(
        string code = "1",
        string printer = "own",
        string address = Address,
        long member = 7,
        string caller = "one"
    ) => Codes.AddAsync(new(printer, member, "MARTIN", "fr", Mail: null), address, code, caller, Cancel);
}
