namespace Actors.Tallying.Tests.Api;

// Tests the tickets that go to another person in the shop.
public sealed partial class ShopSyncTests
{
    /// <param name="polls">The changes that each poll brings. Commas separate the polls.</param>
    [Theory]
    [InlineData("Ada Veld", "Bo Kern", "secret name address")]
    [InlineData("Ada Veld", "Bo Kern", "secret,name address")]
    [InlineData("Ada Veld", "Bo Kern", "name,address,secret")]
    [InlineData("Ada Veld", "Bo Kern", "name")]
    [InlineData("Paul Veld", "Paul Kern", "secret name")]
    [InlineData("Paul Veld", "Paul Kern", "name,secret")]
    [InlineData("Paul Veld", "Paul Kern", "secret,name")]
    [InlineData(null, "Bo Kern", "secret name address")]
    [InlineData(null, "Bo Kern", "buyer")]
    public async Task Resale_InAnyOrderOfChanges_IsATransfer(string? seller, string buyer, string polls)
    {
        var sold = Gala.Sell(seller);
        await ConnectAsync();
        var former = await TestTicket.LoadAsync(_campaign, (await FindAsync(sold.Secret))!);

        foreach (var changes in polls.Split(','))
        {
            await ChangeAsync(sold, ticket => Resell(ticket, buyer, changes));
        }

        using var page = await _campaign.AnonymousClient.GetAsync(former.Page, Cancellation);
        Assert.Equal(HttpStatusCode.Gone, page.StatusCode);
        Assert.DoesNotContain("Kern", await page.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        var byCode = await _campaign.GetAsync($"/certificates?search={former.Code}");
        Assert.Equal("revoked", (string?)Assert.Single(byCode["items"]!.AsArray())!["status"]);
        Assert.Equal("revoked", await _door.AskAsync(former.Uuid));
        Assert.Equal("admitted", await ScanAsync(sold.Secret));
        Assert.Contains(buyer, Assert.Single(await ListNamesAsync()), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Ada Veld", "secret")]
    [InlineData("Ada Vedl", "name secret")]
    [InlineData("Ada Kern", "name")]
    [InlineData("Ada Veld", "address")]
    [InlineData("Ada Veld", "buyer")]
    public async Task Correction_OrReissue_KeepsTheTicket(string name, string changes)
    {
        var sold = Gala.Sell("Ada Veld");
        await ConnectAsync();
        var certificate = await FindAsync(sold.Secret);

        await ChangeAsync(sold, ticket => Resell(ticket, name, changes));

        Assert.Equal(certificate, await FindAsync(sold.Secret));
        Assert.Equal([name], await ListNamesAsync());
    }

    [Fact]
    public async Task Correction_OfTheOrdersAddress_KeepsANamelessTicket()
    {
        var sold = Gala.Sell(name: null, ticket => ticket.Order.InvoiceName = "Ada Veld");
        await ConnectAsync();
        var certificate = await FindAsync(sold.Secret);

        await ChangeAsync(sold, ticket => Resell(ticket, "Ada Veld", "buyer"));

        Assert.Equal(certificate, await FindAsync(sold.Secret));
    }

    [Fact]
    public async Task Resale_OfTheBuyersOwnTicket_FollowsTheOrderToItsNewBuyer()
    {
        var sold = Gala.Sell("Ada Veld", ticket => ticket.Order.InvoiceName = "Ada Veld");
        await ConnectAsync();

        await ChangeAsync(sold, ticket => Resell(ticket, "Bo Kern", "secret name"));
        await ChangeAsync(sold, ticket => Resell(ticket, "Bo Kern", "buyer"));

        var current = await _campaign.GetAsync($"/certificates/{await FindAsync(sold.Secret)}");
        Assert.Equal("Bo.Kern@example.net", (string?)current["booking"]?["buyerEmail"]);
    }

    [Theory]
    [InlineData("", "address")]
    [InlineData("", "secret")]
    [InlineData("bo@example.org", "address secret")]
    public async Task TransferByStaff_WhileTheShopNamesTheFormerHolder_FollowsOnlyACancellation(
        string email,
        string changes
    )
    {
        var sold = Gala.Sell("Ada Veld", ticket => ticket.Order.InvoiceName = "Ada Veld");
        await ConnectAsync();
        var holder = new { data = new { name = "Bo Kern" }, metadata = new { email } };
        using var transferred = await PostAsync($"certificates/{await FindAsync(sold.Secret)}/transfer", holder);
        var current = (string)(await transferred.ReadJsonAsync())["id"]!;

        await ChangeAsync(sold, ticket => Resell(ticket, "Ada Veld", changes));

        Assert.NotEqual("admitted", await ScanAsync(sold.Secret));
        var stored = await _campaign.GetAsync($"/certificates/{current}");
        Assert.DoesNotContain("Ada.Veld@", stored.ToJsonString(), StringComparison.Ordinal);
        await ChangeAsync(sold, position => position.Order.Corrupt = order => order["positions"] = new JsonArray());
        Assert.Equal("blocked", await _door.AskAsync(current));
    }

    [Fact]
    public async Task Resale_OfAUsedTicketAndBackToItsFirstSecret_KeepsItUsed()
    {
        var sold = Gala.Sell("Ada Veld");
        var firstSecret = sold.Secret;
        Gala.Scan(sold);
        await ConnectAsync();
        var first = (await FindAsync(firstSecret))!;
        await ChangeAsync(sold, ticket => Resell(ticket, "Bo Kern"));
        var second = (await FindAsync(sold.Secret))!;

        await ChangeAsync(sold, ticket =>
        {
            ticket.Name = "Ada Veld";
            ticket.Secret = firstSecret;
        });

        Assert.Equal("revoked", await _door.AskAsync(first));
        Assert.Equal("revoked", await _door.AskAsync(second));
        Assert.Equal("duplicate", await ScanAsync(firstSecret));
        Assert.Single(sold.Checkins);
    }

    [Fact]
    public async Task Resale_OfACancelledTicketThatStaffEdited_PassesOnOnlyTheShopsValues()
    {
        var sold = Gala.Sell("Ada Veld");
        await ConnectAsync();
        var former = (await FindAsync(sold.Secret))!;
        await _campaign.PutAsync(
            $"/certificates/{former}",
            new { data = new { name = "Ada Veld-King" }, metadata = new { diet = "vegan" } }
        );

        await ChangeAsync(sold, ticket =>
        {
            Resell(ticket, "Bo Kern");
            ticket.IsCanceled = true;
        });
        Assert.Equal("blocked", await ScanAsync(sold.Secret));
        await ChangeAsync(sold, ticket => ticket.IsCanceled = false);

        Assert.Equal("revoked", await _door.AskAsync(former));
        Assert.Equal("admitted", await ScanAsync(sold.Secret));
        var current = await _campaign.GetAsync($"/certificates/{await FindAsync(sold.Secret)}");
        Assert.DoesNotMatch("Veld|vegan", current.ToJsonString());
    }

    [Fact]
    public async Task Resale_AfterTheFormerSellerWasErased_IsStillATransfer()
    {
        var sold = Gala.Sell("Ada Veld");
        await ConnectAsync();
        var first = (await FindAsync(sold.Secret))!;
        await ChangeAsync(sold, ticket => Resell(ticket, "Bo Kern"));
        var second = (await FindAsync(sold.Secret))!;
        await EraseAsync(first);

        await ChangeAsync(sold, ticket => Resell(ticket, "Cy Dorn"));

        Assert.Equal("revoked", await _door.AskAsync(second));
        Assert.Equal(["Cy Dorn"], await ListNamesAsync());
    }

    [Fact]
    public async Task Resale_BuyerErasedAndTicketsLoadedAgain_DoesNotBringTheBuyerBack()
    {
        var sold = Gala.Sell("Ada Veld");
        await ConnectAsync();
        await ChangeAsync(sold, ticket => Resell(ticket, "Bo Kern"));
        await EraseAsync((await FindAsync(sold.Secret))!);

        await Shop.DisconnectAsync(removesTickets: true, keepsDevice: true);
        await WaitForStageAsync(ShopStage.Choosing);
        Gala.Change(sold, ticket => ticket.Secret = FakePretixTicket.NewSecret());
        await ConnectAsync();

        Assert.DoesNotContain("Bo Kern", await ListNamesAsync());
    }

    private static void Resell(FakePretixTicket ticket, string buyer, string changes = "secret name address")
    {
        var address = $"{buyer.Replace(' ', '.')}@example.net";
        foreach (var change in changes.Split(' '))
        {
            switch (change)
            {
                case "secret":
                    ticket.Secret = FakePretixTicket.NewSecret();
                    break;
                case "name":
                    ticket.Name = buyer;
                    break;
                case "address":
                    ticket.Email = address;
                    break;
                default:
                    ticket.Order.Email = address;
                    ticket.Order.InvoiceName = buyer;
                    break;
            }
        }
    }

    private async Task EraseAsync(string certificate)
    {
        using var response = await PostAsync($"certificates/{certificate}/erasure", new { });
        await _campaign.StaffClient.GetUntilAsync($"{response.Headers.Location}", erasure =>
            erasure["completedAt"] is not null
        );
    }
}
