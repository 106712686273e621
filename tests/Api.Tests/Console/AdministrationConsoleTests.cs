namespace Actors.Api.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class AdministrationConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Token_CanBeCreatedUsedToSignInAndRevoked_AndIsAudited()
    {
        await using var page = await host.OpenAsync("/console/tokens");
        await page.ClickAsync("New token");
        await page.FillAsync("Name", "Zoé Auditor");
        await page.FillAsync("Expires on", "2999-01-31");
        await page.SubmitInvalidAsync("Tick at least one role.");
        await page.CheckAsync("Reads the security log");
        await page.CheckAsync("admin");
        await page.CheckAsync("Administers everything", isChecked: false);
        await page.SubmitAsync();
        page.ShouldHaveRow("Zoé Auditor", "audit.read", "31 Jan 2999 00:00");
        Assert.Contains("Zoé Auditor", await ListTokensAsync());

        var auditor = await host.SignInAsync(Assert.Single(page.GetTexts(".copyable code")));
        await using var log = await host.OpenAsync("/console/audit", user: auditor);
        Assert.Equal(["Start", "Security log"], log.GetTexts("#menu a"));
        await log.FillAsync("Search", "create Zoé");
        log.ShouldHaveRow("admin", "Create /console/tokens");

        await page.ConfirmAsync("Revoke", "Revoke the token of Zoé Auditor?", within: "Zoé Auditor");
        page.ShouldHaveNoRow("Zoé Auditor");
        Assert.Empty(page.GetTexts(".copyable"));
        Assert.DoesNotContain("Zoé Auditor", await ListTokensAsync());
    }

    [Fact]
    public async Task Webhook_RegisteredAndTested_SignsWithTheSecretThatWasShown()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var page = await host.OpenAsync("/console/webhooks");
        await page.ClickAsync("New webhook");
        await page.FillAsync("Name", "Case management");
        await page.FillAsync("Address", "https://192.168.1.1/in");
        await page.CheckAsync("First entry");
        await page.FillAsync("Contact mail", "it@example.org");
        await page.SubmitInvalidAsync("Webhooks:InternalHosts");
        await page.FillAsync("Address", receiver.Url);
        await page.SubmitAsync();
        var secret = Assert.Single(page.GetTexts(".copyable code"));

        await page.ClickAsync("Case management");
        await page.ClickAsync("Send a test");
        Assert.True((await receiver.NextAsync()).IsSignedWith(secret));
        await page.RefreshUntilAsync(() => page.Shows("HTTP 204"));

        await using var list = await host.OpenAsync("/console/webhooks");
        await list.ConfirmAsync("Delete", "Delete Case management?", within: "Case management");
        Assert.DoesNotContain(await host.ListAsync("/api/webhooks"), hook =>
            (string?)hook["name"] == "Case management"
        );
    }

    [Fact]
    public async Task Settings_WithAPassword_HideItFromTheListAndTheSearch()
    {
        await using var page = await host.OpenAsync("/console/settings");

        await page.FillAsync("Search", "mail:password");
        page.ShouldHaveRow("Mail:Password", EffectiveSettings.Mask);
        await page.FillAsync("Search", ConsoleHost.MailPassword);
        page.ShouldShow("Nothing matches.");
    }

    [Fact]
    public async Task Status_WhenABackupIsRecorded_ShowsWhoRecordedIt()
    {
        await using var page = await host.OpenAsync("/console/status");

        await page.ConfirmAsync("Record a backup", "Have you just made a backup?");

        Assert.Equal("admin", page.GetDefinitionValue("By"));
    }

    private async Task<List<string?>> ListTokensAsync() =>
        [.. (await host.GetAsync("/api/tokens"))["tokens"]!.AsArray().Select(token => (string?)token!["name"])];
}
