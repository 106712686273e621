using Actors.Privacy;

namespace Actors.Tallying.Tests.Stores;

// Tests the links between a shop's tickets and certificates.
public abstract partial class CertificateStoreConformance<THarness>
{
    private readonly ShopLink _shopLink = new(
        "expo",
        new("https://shop.example", "town", "token", "1", "Doors"),
        "gala",
        "1",
        ["1"]
    );

    private ShopTicketStore ShopTickets => Storage.GetService<ShopTicketStore>();

    private ShopOverviewStore ShopOverview => Storage.GetService<ShopOverviewStore>();

    [Fact]
    public async Task ShopTickets_Saved_AreFoundCountedErasedAndRemoved()
    {
        var booking = (await RecordImportAsync()).Ticket.Booking!.Id;
        var adopted = new ShopTicketRow("1", _certificateId, IsAdopted: true, "Type:", "Name:x");
        var added = new ShopTicketRow("2", Guid.NewGuid(), IsAdopted: false);
        await ShopTickets.SubscribeAsync("expo", _shopLink.Source, Cancellation);
        await ShopTickets.SaveAsync(_shopLink, [adopted with { Baseline = "" }], Cancellation);
        await ShopTickets.SaveAsync(_shopLink, [adopted, added], Cancellation);

        Assert.Equal([adopted], await ShopTickets.ListAsync(_shopLink, ["1"], Cancellation));
        Assert.Equal([added], await ShopTickets.ListAddedAsync("expo", _shopLink.Source, Cancellation));
        Assert.Single(await ShopTickets.ListLinkedAsync(_shopLink.Source, [_certificateId], Cancellation));
        Assert.Equal([adopted], (await ShopTickets.ListByBookingAsync(_shopLink, [booking], Cancellation))[booking]);
        Assert.Equal(new(Total: 2, Added: 1), await ShopOverview.CountAsync("expo", Cancellation));
        Assert.True((await ReadUsageAsync()).FollowsShop);
        Assert.True(await ShopOverview.IsLinkedAsync(_certificateId, Cancellation));
        Assert.Equal("expo", Assert.Single(await ShopOverview.ListConnectedAsync(Cancellation)));

        await Storage.GetService<CertificateCopyStore>().EraseAsync("expo", _certificateId, Cancellation);
        await ShopTickets.DeleteAsync("expo", _shopLink.Source, ["2"], Cancellation);
        await ShopTickets.UnsubscribeAsync("expo", Cancellation);

        Assert.Equal(
            [adopted with { Person = null }],
            await ShopTickets.ListAsync(_shopLink, ["1", "2"], Cancellation)
        );
        Assert.False((await ReadUsageAsync()).FollowsShop);
        Assert.False(await ShopOverview.IsLinkedAsync(_certificateId, Cancellation));
    }

    [Fact]
    public async Task ShopProblems_OrderAppliedAgain_LosesOnlyItsOwn()
    {
        ShopOrderProblem[] problems = [new("A", ShopProblemKind.Invalid), new("B", ShopProblemKind.EditKept)];
        await ShopTickets.ReplaceProblemsAsync("expo", ["A", "B"], problems, Cancellation);
        Assert.Equal(1, await ShopOverview.CountSkippedOrdersAsync("expo", Cancellation));

        await ShopTickets.ReplaceProblemsAsync("expo", ["A"], [], Cancellation);

        Assert.Equal([problems[1]], (await ShopOverview.ListProblemsAsync("expo", new(), Cancellation)).Items);
    }

    [Fact]
    public async Task ListRequested_SomeErased_ReturnsThose()
    {
        var erasures = Storage.GetService<ErasureStore>();
        await erasures.RequestAsync("attendee", "a", Cancellation);
        await erasures.RequestAsync("buyer", "b", Cancellation);

        Assert.Equal("a", Assert.Single(await erasures.ListRequestedAsync("attendee", ["a", "b"], Cancellation)));
    }
}
