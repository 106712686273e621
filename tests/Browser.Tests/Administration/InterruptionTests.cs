using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

/// <summary>Tests that Back, a reload and a time-out lose no work, and that the next user finds none of it.</summary>
public sealed class InterruptionTests
{
    private const string SignInHeading = "Sign in to the console";
    private const string Draft = "Halftyped";
    private const string Search = "Lovelace";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task List_AfterBackOrAReload_KeepsItsSearchOrderAndPage()
    {
        await using var api = await TestApi.StartAsync();
        await AddPermitsAsync(
            api,
            [.. Enumerable.Range(0, 23).Select(index => $"{Search}{(char)('a' + index)}"), "Hopper"]
        );
        await using var clerk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/permits");
        var pager = clerk.MainContent.Locator(".pager");
        var holderColumn = clerk.MainContent.Locator("th", new() { HasText = "Permit holder" });
        await clerk.Field("Search").FillAsync(Search);
        await Expect(pager).ToContainTextAsync("1–20 of 23");
        await holderColumn.Locator("button").ClickAsync();
        await Expect(clerk.Row().First).ToContainTextAsync("Lovelacea");
        await holderColumn.Locator("button").ClickAsync();
        await Expect(clerk.Row().First).ToContainTextAsync("Lovelacew");
        await clerk.ClickAsync("Next");
        await AssertPositionAsync();

        await OpenPermitAsync();
        await clerk.Page.GoBackAsync();
        await AssertPositionAsync();

        await OpenPermitAsync();
        await clerk.Page.ReloadAsync();
        await Expect(clerk.PageHeading).ToContainTextAsync("Permit ");
        await clerk.Page.GoBackAsync();
        await AssertPositionAsync();

        await clerk.Page.ReloadAsync();
        await AssertPositionAsync();

        await OpenPermitAsync();
        await clerk.ClickAsync("All permits");
        await Expect(pager).ToContainTextAsync("1–20 of 24");
        await Expect(clerk.Field("Search")).ToBeEmptyAsync();

        async Task OpenPermitAsync()
        {
            await clerk.Row("Lovelacea").Locator("a").ClickAsync();
            await Expect(pager).ToHaveCountAsync(0);
            await Expect(clerk.PageHeading).ToContainTextAsync("Permit ");
        }

        async Task AssertPositionAsync()
        {
            await Expect(clerk.Row()).ToContainTextAsync(["Lovelacec", "Lovelaceb", "Lovelacea"]);
            await Expect(pager).ToContainTextAsync("21–23 of 23");
            await Expect(clerk.Field("Search")).ToHaveValueAsync(Search);
            await Expect(holderColumn).ToHaveAttributeAsync("aria-sort", "descending");
            Assert.Equal("/console/permits", new Uri(clerk.Page.Url).PathAndQuery);
        }
    }

    [Fact]
    public async Task DraftAndSearch_AfterATimeOut_ReturnOnlyToTheSameUser()
    {
        var clock = new ServerClock();
        await using var api = await TestApi.StartAsync(clock);
        await AddPermitsAsync(api, [Search, "Hopper"]);
        var colleague = await CreateTokenAsync(api);
        await using var clerk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/permits");
        await StartWorkAsync(clerk);

        await TimeOutAsync();
        await SignInAsync(clerk, "act_mistyped");
        await Expect(clerk.MainContent).ToContainTextAsync("This API key is unknown");
        await SignInAsync(clerk, ApiProcess.AdminToken);
        await Expect(clerk.Field("Last name")).ToHaveValueAsync(Draft);
        await Expect(clerk.MainContent.Locator("[type=search]")).ToHaveValueAsync(Search);

        await TimeOutAsync();
        await SignInAsync(clerk, colleague);
        await Expect(clerk.Row()).ToHaveCountAsync(2);
        await AssertNothingIsKeptAsync(clerk.Page);

        async Task TimeOutAsync()
        {
            clock.Advance(TimeSpan.FromMinutes(31));
            await Expect(clerk.PageHeading).ToHaveTextAsync(SignInHeading);
        }
    }

    [Fact]
    public async Task DraftAndSearch_AfterASignOutInAnotherTab_AreDeleted()
    {
        await using var api = await TestApi.StartAsync();
        await AddPermitsAsync(api, [Search, "Hopper"]);
        await using var clerk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/permits");
        await StartWorkAsync(clerk);

        var otherTab = await clerk.Page.Context.NewPageAsync();
        await otherTab.GotoAsync("/console");
        await clerk.ClickAsync("Sign out", otherTab.Locator("#menu"));

        await Expect(clerk.PageHeading).ToHaveTextAsync(SignInHeading);
        await clerk.Page.WaitForLoadStateAsync();
        await AssertNothingIsKeptAsync(clerk.Page);
    }

    private static async Task StartWorkAsync(ConsoleBrowser clerk)
    {
        await Expect(clerk.Row()).ToHaveCountAsync(2);
        await clerk.Field("Search").FillAsync(Search);
        await Expect(clerk.Row()).ToHaveCountAsync(1);
        await clerk.ClickAsync("New permit");
        await clerk.Field("Last name").FillAsync(Draft);
    }

    private static async Task SignInAsync(ConsoleBrowser browser, string token)
    {
        await browser.Page.WaitForLoadStateAsync();
        await browser.Page.Locator("[name=token]").FillAsync(token);
        await browser.Page.Locator("[name=token]").PressAsync("Enter");
    }

    private static async Task AssertNothingIsKeptAsync(IPage page)
    {
        var stored = await page.EvaluateAsync<string>("JSON.stringify(sessionStorage)");
        Assert.DoesNotContain(Draft, stored, StringComparison.Ordinal);
        Assert.DoesNotContain(Search, stored, StringComparison.Ordinal);
    }

    private static async Task AddPermitsAsync(ApiServer api, string[] lastNames)
    {
        using var admin = api.CreateClient();
        foreach (var lastName in lastNames)
        {
            var permit = new
            {
                lastName,
                starts = "2026-01-01",
                ends = "2099-01-01",
            };
            using var response = await admin.PostAsJsonAsync("/api/permits", permit, Cancellation);
            response.EnsureSuccessStatusCode();
        }
    }

    private static async Task<string> CreateTokenAsync(ApiServer api)
    {
        using var admin = api.CreateClient();
        var request = new { name = "Colleague", scopes = new[] { "permits.read", "permits.write" } };
        using var response = await admin.PostAsJsonAsync("/api/tokens", request, Cancellation);
        return (string)(await response.ReadJsonAsync())["token"]!;
    }
}
