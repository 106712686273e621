using Actors.Api.Auth;
using Actors.Api.Problems;

namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class ShopConsoleTests(ConsoleHost host) : IAsyncLifetime
{
    private const string CodeField = "Token or set-up code";

    private readonly string _slug = $"shop-{Guid.NewGuid():N}"[..16];
    private FakePretix _pretix = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Route => $"/api/campaigns/{_slug}";

    private string PagePath => $"/console/campaigns/{_slug}/shop";

    public async ValueTask InitializeAsync()
    {
        _pretix = await FakePretix.StartAsync();
        _pretix.Event.Sell("Jo Falk");
        await host.PutAsync(Route, new { name = "Gala", startDate = "2037-01-05" });
    }

    public async ValueTask DisposeAsync()
    {
        using var response = await host.AdminClient.DeleteAsync($"{Route}/shop".ToUri(), Cancellation);
        await _pretix.DisposeAsync();
        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
    }

    [Fact]
    public async Task Connect_WithSeveralEvents_PreviewsTheChosenOneFirst()
    {
        _pretix.AddEvent("fair", "Spring fair");
        _pretix.Event.List.AllowEntryAfterExit = false;
        var device = _pretix.AddDevice(FakePretixDevice.ScanProfile);
        await using var page = await host.OpenPageAsync(PagePath);
        await page.FillAsync(CodeField, device.SetupToken);
        await page.SubmitExpectingErrorAsync("Enter both the system URL and the token");
        await page.FillAsync("System URL", _pretix.Url);
        await page.SubmitAsync();
        await page.WaitUntilAsync(() => page.ShowsText("Spring fair"));

        await page.SelectAsync("Event in pretix", "Winter gala (gala)");

        await page.WaitUntilAsync(() => page.ShowsText("Regular · 1 ticket"));
        page.ShouldShow("5 January 2037 here");
        page.ShouldShow("This replaces your rule");
        page.ShouldShow("A check-in that is undone here stays in pretix.");
        Assert.Empty(await host.ListItemsAsync($"{Route}/ticket-types"));
        await page.SubmitAsync();
        await page.RefreshUntilAsync(() => page.GetDefinitionValue("Tickets from pretix") == "1");
        var audit = (await host.GetAsync($"/api/audit?descending=true&search={_slug}")).ToJsonString();
        Assert.Contains("SetShopDevice", audit, StringComparison.Ordinal);
        Assert.DoesNotContain(device.SetupToken, audit, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RevokedDevice_IsReportedUntilANewCodeIsEntered()
    {
        await ConnectAsync();
        await using var page = await host.OpenPageAsync(PagePath);
        _pretix.Devices[0].IsRevoked = true;

        await page.ClickAsync("Sync now");

        await page.RefreshUntilAsync(() => page.ShowsText("pretix no longer accepts this device."));
        Assert.Contains("shop_revoked", await ListFindingsAsync());
        Assert.Contains(PagePath, (await host.GetAsync("/api/status")).ToJsonString(), StringComparison.Ordinal);

        await page.ClickAsync("New set-up code");
        await page.FillAsync(CodeField, _pretix.AddDevice().SetupCode);
        await page.SubmitAsync();
        Assert.DoesNotContain("shop_revoked", await ListFindingsAsync());
    }

    [Fact]
    public async Task Readiness_NamesRulesAndSkippedOrders_ButNoUnsentTickets()
    {
        _pretix.Event.List.Rules = """{"<": [{"var": "entries_number"}, 2]}""";
        var skipped = _pretix.Event.Sell("Ali Dane", ticket => ticket.Secret = "1");
        await ConnectAsync();

        var findings = await ListFindingsAsync();

        Assert.Contains("shop_custom_rules", findings);
        Assert.Contains("shop_orders_skipped", findings);
        Assert.DoesNotContain("tickets_unsent", findings);
        var order = Assert.Single(await host.ListItemsAsync($"{Route}/shop/order-problems"));
        Assert.Equal(skipped.Order.Code, (string?)order["orderCode"]);
    }

    [Fact]
    public async Task Undo_ThatTheDeviceMayNotSend_IsListedForAViewer()
    {
        await ConnectAsync(FakePretixDevice.ScanProfile);
        var listed = await host.AdminClient.GetUntilAsync($"{Route}/certificates", list => (int)list["total"]! == 1);
        var ticket = $"{Route}/certificates/{listed["items"]![0]!["id"]}";
        var scan = await host.PostAsync($"{ticket}/check-in", new { });
        await SynchroniseAsync();

        await host.PostAsync($"{ticket}/scans/{scan["eventId"]}/undo", new { });
        await SynchroniseAsync();

        await using var page = await host.OpenPageAsync(PagePath, user: await host.SignInWithScopesAsync("tally.read"));
        await page.RefreshUntilAsync(() => page.ShowsText("The scan was undone here, but pretix did not allow that."));
        Assert.False(page.ShowsText("Disconnect"));
        Assert.Single(await host.ListItemsAsync($"{Route}/shop/scan-problems"));
    }

    [Fact]
    public async Task Disconnect_FromTheWrongEvent_DeletesItsTicketsAndOffersTheChoiceAgain()
    {
        await ConnectAsync();
        await using var page = await host.OpenPageAsync(PagePath);
        await page.ClickAsync("Disconnect or change the list");
        await page.SetCheckboxAsync("Keep the device, to choose another event or list");
        await page.SetCheckboxAsync("Delete the tickets that the connection added");
        page.ShouldShow("1 ticket will be deleted");

        await page.SubmitAsync();

        await page.RefreshUntilAsync(() => page.ShowsText("Connect and load the tickets"));
        Assert.Equal("0", page.GetDefinitionValue("Tickets already here"));
    }

    [Fact]
    public async Task UnpaidTicket_InTheAttendeePanel_PointsToPretix()
    {
        _pretix.Event.Sell("Ned Late").Order.Status = FakePretixOrder.Pending;
        await ConnectAsync();
        var found = await host.AdminClient.GetUntilAsync($"{Route}/certificates?search=Ned", list =>
            (int)list["total"]! == 1
        );
        var id = found["items"]![0]!["id"];

        await using var page = await host.OpenPageAsync($"/console/campaigns/{_slug}/people/{id}");

        await page.WaitUntilAsync(() => page.ShowsText("in pretix, change that there"));
    }

    [Fact]
    public async Task Preview_OfAnUndatedEvent_NamesTheDateInPretix()
    {
        var undated = $"{Route}-undated";
        await host.PutAsync(undated, new { name = "Gala" });
        await host.PutAsync($"{undated}/shop/device", new { setUpCode = _pretix.AddDevice().SetupCode });
        var choice = new { eventId = _pretix.Event.Slug, listId = $"{_pretix.Event.List.Id}" };

        var preview = await host.PostAsync($"{undated}/shop/preview", choice);

        using var disconnected = await host.AdminClient.DeleteAsync($"{undated}/shop".ToUri(), Cancellation);
        Assert.Contains(preview["warnings"]!.AsArray(), warning => (string?)warning!["code"] == "shop_date_missing");
    }

    [Fact]
    public async Task Connect_ListOfAnotherDateOfASeries_WarnsBeforeAndAfter()
    {
        const string Warning = "12 January 2037 in pretix, but on";
        _pretix.Event.List.Date = _pretix.Event.AddDate("Second evening", new(2037, 1, 12, 12, 0, 0, TimeSpan.Zero));
        await host.PutAsync($"{Route}/shop/device", new { setUpCode = _pretix.AddDevice().SetupCode });
        await using var page = await host.OpenPageAsync(PagePath);
        await page.WaitUntilAsync(() => page.ShowsText("Connect and load the tickets"));
        page.ShouldShow(Warning);

        await page.SubmitAsync();

        await page.RefreshUntilAsync(() => page.ShowsText("Last sync"));
        page.ShouldShow(Warning);
        Assert.Contains("shop_dates_differ", await ListFindingsAsync());
    }

    [Fact]
    public async Task SetDevice_RoleForThisEventExpires_IsForbiddenDespiteAnotherRole()
    {
        var other = $"{_slug}-other";
        await host.PutAsync($"/api/campaigns/{other}", new { name = "Fair" });
        var expiresAt = TimeProvider.System.GetUtcNow().AddHours(1);
        var invitation = new InviteStaffRequest(
            $"{_slug}@example.org",
            "Mallory",
            [new("tallying", [other]), new("admin", [], expiresAt)]
        );
        var invited = await host.PostAsync("/api/staff", invitation);
        var caller = new Caller((string)invited["accountId"]!, "Mallory", [Scopes.Admin]);
        var shops = host.Factory.Services.GetRequiredService<ShopSetupService>();
        var request = new ShopDeviceRequest(_pretix.AddDevice().SetupCode);

        var error = await Assert.ThrowsAsync<ProblemException>(() => shops.SetShopDeviceAsync(caller, _slug, request));
        await shops.SetShopDeviceAsync(caller, other, request);

        Assert.Equal(Problem.Forbidden, error.Problem);
    }

    private async Task ConnectAsync(string profile = FakePretixDevice.FullProfile)
    {
        await host.PutAsync($"{Route}/shop/device", new { setUpCode = _pretix.AddDevice(profile).SetupCode });
        var eventId = (string?)Assert.Single(await host.ListItemsAsync($"{Route}/shop/events"))["id"];
        var listId = (string?)Assert.Single(await host.ListItemsAsync($"{Route}/shop/events/{eventId}/lists"))["id"];
        Assert.Single((await host.PostAsync($"{Route}/shop/preview", new { eventId, listId }))["types"]!.AsArray());
        await host.PutAsync($"{Route}/shop", new { eventId, listId });
        await host.AdminClient.GetUntilAsync($"{Route}/shop", shop => (string?)shop["stage"] == "live");
    }

    private async Task SynchroniseAsync()
    {
        await host.PostAsync($"{Route}/shop/sync", new { });
        await host.AdminClient.GetUntilAsync($"{Route}/shop", shop => (int)shop["waitingScans"]! == 0);
    }

    private async Task<List<string?>> ListFindingsAsync() =>
        (await host.ListItemsAsync($"{Route}/readiness")).ConvertAll(finding => (string?)finding["code"]);
}
