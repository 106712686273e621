namespace Actors.Api.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class AdministrationConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Token_CanBeCreatedUsedToSignInAndRevoked_AndIsAudited()
    {
        await using var page = await host.OpenPageAsync("/console/tokens");
        await page.ClickAsync("New token");
        await page.FillAsync("Name", "Zoé Auditor");
        await page.FillAsync("Expires on", "2999-01-31");
        await page.SubmitExpectingErrorAsync("Tick at least one role.");
        await page.SetCheckboxAsync("Reads the security log");
        await page.SetCheckboxAsync("admin");
        await page.SetCheckboxAsync("Administers everything", isChecked: false);
        await page.SubmitAsync();
        page.ShouldHaveRow("Zoé Auditor", "audit.read", "31 Jan 2999 00:00");
        Assert.Contains("Zoé Auditor", await ListTokenNamesAsync());

        var auditor = await host.SignInAsync(Assert.Single(page.GetTexts(".copyable code")));
        await using var log = await host.OpenPageAsync("/console/audit", user: auditor);
        Assert.Equal(["Start", "Security log"], log.GetTexts("#menu a"));
        await log.FillAsync("Search", "create Zoé");
        log.ShouldHaveRow("admin", "Create /console/tokens");

        await page.ClickAndConfirmAsync("Revoke", "Revoke the token of Zoé Auditor?", within: "Zoé Auditor");
        page.ShouldHaveNoRow("Zoé Auditor");
        Assert.Empty(page.GetTexts(".copyable"));
        Assert.DoesNotContain("Zoé Auditor", await ListTokenNamesAsync());
    }

    [Fact]
    public async Task NewWebhook_SignsItsTestEventWithTheDisplayedSecret()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var page = await host.OpenPageAsync("/console/webhooks");
        await page.ClickAsync("New webhook");
        await page.FillAsync("Name", "Case management");
        await page.FillAsync("Address", "https://192.168.1.1/in");
        await page.SetCheckboxAsync("First entry");
        await page.SetCheckboxAsync("event: all events");
        await page.FillAsync("Contact mail", "it@example.org");
        await page.SubmitExpectingErrorAsync("Webhooks:InternalHosts");
        await page.FillAsync("Address", receiver.Url);
        await page.SubmitAsync();
        var secret = Assert.Single(page.GetTexts(".copyable code"));

        await page.ClickAsync("Case management");
        await page.ClickAsync("Send a test");
        Assert.True((await receiver.WaitForNextWebhookAsync()).IsSignedWith(secret));
        await page.RefreshUntilAsync(() => page.ShowsText("HTTP 204"));

        await using var list = await host.OpenPageAsync("/console/webhooks");
        await list.ClickAndConfirmAsync("Delete", "Delete Case management?", within: "Case management");
        Assert.DoesNotContain(await host.ListItemsAsync("/api/webhooks"), hook =>
            (string?)hook["name"] == "Case management"
        );
    }

    [Fact]
    public async Task SettingsPage_HidesPasswordsFromTheListAndTheSearch()
    {
        await using var page = await host.OpenPageAsync("/console/settings");

        await page.FillAsync("Search", "mail:password");
        page.ShouldHaveRow("Mail:Password", EffectiveSettings.Mask);
        await page.FillAsync("Search", ConsoleHost.MailPassword);
        page.ShouldShow("Nothing matches.");
    }

    [Fact]
    public async Task Status_WhenABackupIsRecorded_ShowsWhoRecordedIt()
    {
        await using var page = await host.OpenPageAsync("/console/status");

        await page.ClickAndConfirmAsync("Record a backup", "Have you just made a backup?");

        Assert.Equal("admin", page.GetDefinitionValue("By"));
    }

    private async Task<List<string?>> ListTokenNamesAsync() =>
        [.. (await host.GetAsync("/api/tokens"))["tokens"]!.AsArray().Select(token => (string?)token!["name"])];
}
