namespace Actors.Printing.Tests.Stores;

public abstract class MailCodeStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string EmailAddress = "ann@example.org";

    private MailCodeStore ConfirmationCodes => Storage.GetService<MailCodeStore>();

    [Fact]
    public async Task Redeem_AcceptsOnlyThePrintersNewestCode_AndOnlyOnce()
    {
        await AddAsync(code: "1");
        await AddAsync(code: "2");
        await AddAsync(code: "3", printer: "stranger's");

        Assert.Equal(EmailAddress, await ConfirmationCodes.FindPendingAddressAsync("own", Cancellation));
        Assert.Null(await ConfirmationCodes.RedeemAsync("own", "1", Cancellation));
        Assert.Null(await ConfirmationCodes.RedeemAsync("stranger's", "2", Cancellation));
        Assert.Equal(EmailAddress, await ConfirmationCodes.RedeemAsync("own", "2", Cancellation));
        Assert.Null(await ConfirmationCodes.RedeemAsync("own", "2", Cancellation));
        Assert.Null(await ConfirmationCodes.FindPendingAddressAsync("own", Cancellation));
    }

    [Fact]
    public async Task Redeem_ExpiredCode_Fails()
    {
        await AddAsync();

        Storage.Clock.Advance(MailCodeStore.CodeLifetime);

        Assert.Null(await ConfirmationCodes.RedeemAsync("own", "1", Cancellation));
    }

    [Fact]
    public async Task Erase_OneAddress_KeepsTheCodesOfOthers()
    {
        await AddAsync();
        await AddAsync(address: "bo@example.org");
        var history = new UnconfirmedAddresses(Storage.GetService<Tables>());

        await history.EraseAsync(ImmutableHashSet.Create(EmailAddress), Cancellation);

        Assert.Equal(
            "bo@example.org",
            Assert.Single(await history.ReadAsync(TextFilter.None, Cancellation).ToListAsync(Cancellation)).Address
        );
    }

    [Theory]
    [InlineData("recipient", MailCodeStore.MaxCodesPerRecipient)]
    [InlineData("member", MailCodeStore.MaxCodesPerMember)]
    [InlineData("caller", MailCodeStore.MaxCodesPerIpAddress)]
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
        string address = EmailAddress,
        long member = 7,
        string caller = "one"
    ) =>
        ConfirmationCodes.AddAsync(
            new(printer, member, "MARTIN", "fr", Mail: null),
            address,
            code,
            caller,
            Cancellation
        );
}
