using Actors.Api.Auth;

namespace Actors.Platform.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class AdministrationConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Token_CreatedForAPublikSite_ShowsItsHostName()
    {
        await using var page = await host.OpenPageAsync("/console/tokens");
        await page.ClickAsync("New API key");
        await page.FillAsync("Name", "Town forms");
        await page.SetCheckboxAsync("push.send");
        await page.FillAsync("Publik site", "https://forms.example.org/");
        await page.SubmitExpectingErrorAsync("Enter only the host name of the Publik site, such as forms.example.org.");

        await page.FillAsync("Publik site", " Forms.example.org ");
        await page.SubmitAsync();

        page.ShouldHaveRow("Town forms", "Publik site: forms.example.org");
        page.ShouldShow("This key is stored unencrypted");
    }

    [Fact]
    public async Task MyAccount_KeyCreatedThroughARevokedKeyOfTheAccount_IsListed()
    {
        var invitation = new InviteStaffRequest("robbed@example.org", "Robbed", [new("admin", [], ExpiresAt: null)]);
        var invited = await host.PostAsync("/api/staff", invitation);
        var owner = new Caller((string)invited["accountId"]!, invitation.Name, [Scopes.Admin]);
        var first = await CreateTokenAsync(owner, "Go-between (1)");
        var second = await CreateTokenAsync(new Caller(first.Id, first.Name, first.Scopes), "Back door");
        await host.Tokens.RevokeAsync(first.Id, TestContext.Current.CancellationToken);

        await using var page = await host.OpenPageAsync("/console/account", user: owner.ToPrincipal("Session"));

        page.ShouldHaveRow(second.Name, second.Id);
        Assert.Single(page.GetTexts("[aria-label='API keys'] tbody small"));

        async Task<ApiToken> CreateTokenAsync(Caller caller, string name)
        {
            var request = new CreateTokenRequest(name, [Scopes.Admin]);
            var (token, _) = await host.Tokens.CreateAsync(caller, request, TestContext.Current.CancellationToken);
            return token;
        }
    }

    [Fact]
    public async Task Revoke_AKeyThatCreatedAnother_NamesItBeforeAndMarksItAfterwards()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var (leaked, _) = await host.Tokens.CreateAsync("Leaked key", [Scopes.Admin], new("test"), cancellation);
        await host.Tokens.CreateAsync("Planted key", [Scopes.Admin], new($"({leaked.Id})"), cancellation);
        await using var page = await host.OpenPageAsync("/console/tokens");

        await page.ClickAsync("Leaked key");
        await page.ClickAndConfirmAsync("Revoke", "which keep working: Planted key");

        page.ShouldHaveRow("Planted key", "Created with a key that is now revoked");
    }

    [Fact]
    public async Task Token_CanBeCreatedUsedToSignInAndRevoked_AndIsAudited()
    {
        await using var page = await host.OpenPageAsync("/console/tokens");
        await page.ClickAsync("New API key");
        await page.FillAsync("Name", "Zoé Auditor");
        await page.FillAsync("Expires on", "2999-01-31");
        await page.SubmitExpectingErrorAsync("Tick at least one role.");
        await page.SetCheckboxAsync("Reads the audit log");
        await page.SetCheckboxAsync("admin");
        await page.SetCheckboxAsync("Administers everything", isChecked: false);
        await page.SubmitAsync();
        page.ShouldHaveRow("Zoé Auditor", "audit.read", "31 Jan 2999 00:00");
        Assert.Contains("Zoé Auditor", await ListTokenNamesAsync());

        var auditor = await host.SignInAsync(Assert.Single(page.GetTexts(".copyable code")));
        await using var log = await host.OpenPageAsync("/console/audit", user: auditor);
        Assert.Equal(["Home", "Audit log"], log.GetTexts("#menu a"));
        await log.FillAsync("Search", "created an API key Zoé");
        log.ShouldHaveRow("admin", "Created an API key", "Zoé Auditor");
        await log.ClickAsync("Created an API key");
        Assert.Equal("Done", log.GetDefinitionValue("Outcome"));
        Assert.Equal("Create /console/tokens", log.GetDefinitionValue("Action"));

        await page.ClickAsync("Zoé Auditor");
        await page.ClickAndConfirmAsync("Revoke", "Revoke the API key of Zoé Auditor?");
        page.ShouldHaveNoRow("Zoé Auditor");
        Assert.Empty(page.GetTexts(".copyable"));
        Assert.DoesNotContain("Zoé Auditor", await ListTokenNamesAsync());
    }

    [Fact]
    public async Task Token_CreatedInTheConsoleAndThroughTheApi_IsAuditedAsTheSameAction()
    {
        await using var page = await host.OpenPageAsync("/console/tokens");
        await page.ClickAsync("New API key");
        await page.FillAsync("Name", "Twinkey");
        await page.SetCheckboxAsync("push.send");
        await page.SubmitAsync();
        await host.PostAsync("/api/tokens", new CreateTokenRequest("Twinkey", ["push.send"]));

        var log = await host.ListItemsAsync("/api/audit?search=Twinkey");

        Assert.Equal(
            ["platform.create_token: Create /console/tokens", "platform.create_token: POST /api/tokens"],
            log.Select(entry => $"{entry["action"]}: {entry["what"]}")
        );
    }

    [Fact]
    public async Task NewWebhook_SignsItsTestEventWithTheDisplayedSecret()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var page = await host.OpenPageAsync("/console/webhooks");
        await page.ClickAsync("New webhook");
        await page.FillAsync("Name", "Case management");
        await page.FillAsync("Address", "https://192.168.1.1/in");
        await page.SetCheckboxAsync("First check-in");
        await page.SetCheckboxAsync("event: all events");
        await page.FillAsync("Contact email", "it@example.org");
        await page.SubmitExpectingErrorAsync("Webhooks:InternalHosts");
        await page.FillAsync("Address", receiver.Url);
        await page.SubmitAsync();
        var secret = Assert.Single(page.GetTexts(".copyable code"));

        await page.ClickAsync("Case management");
        await page.ClickAsync("Send a test");
        Assert.True((await receiver.WaitForNextWebhookAsync()).IsSignedWith(secret));
        await page.RefreshUntilAsync(() => page.ShowsText("HTTP 204"));

        await page.ClickAndConfirmAsync("Delete", "Delete Case management?");
        Assert.Equal("/console/webhooks", page.Path);
        Assert.DoesNotContain(await host.ListItemsAsync("/api/webhooks"), hook =>
            (string?)hook["name"] == "Case management"
        );
    }

    [Fact]
    public async Task SettingsPage_HidesPasswordsFromTheListAndTheSearch()
    {
        await using var page = await host.OpenPageAsync("/console/settings/configuration");

        await page.FillAsync("Search", "mail:password");
        page.ShouldHaveRow("Mail:Password", EffectiveSettings.Mask);
        await page.FillAsync("Search", ConsoleHost.MailPassword);
        page.ShouldShow("Nothing matches.");
    }

    [Fact]
    public async Task SettingsPage_InFrench_ShowsLabelsAndDurationsInWords()
    {
        await using var page = await host.OpenPageAsync("/console/settings/configuration", "fr");

        page.ShouldHaveRow("Conservation du journal d’audit", "Audit:Retention", "180", "jours");
    }

    [Fact]
    public async Task OrganisationPage_InvalidThenValidPhoneNumber_SavesOnlyTheValidOne()
    {
        await using var page = await host.OpenPageAsync("/console/settings");

        await page.FillAsync("Phone number", "ask at the desk");
        await page.SubmitExpectingErrorAsync("Enter a phone number");
        await page.FillAsync("Phone number", "01 99 00 12 34");
        await page.SubmitAsync();

        await using var reopened = await host.OpenPageAsync("/console/settings");
        Assert.Equal("01 99 00 12 34", reopened.FindField("Phone number").GetAttribute("value"));
    }

    [Fact]
    public async Task OrganisationPage_AfterAColleagueChangedAnotherField_KeepsBoth()
    {
        await using var page = await host.OpenPageAsync("/console/settings");
        await using var colleague = await host.OpenPageAsync("/console/settings");
        await colleague.FillAsync("Postal address", "1 Market Square");
        await colleague.SubmitAsync();

        await page.FillAsync("Phone number", "01 99 00 56 78");
        await page.SubmitAsync();

        var saved = await host.GetAsync("/api/organisation/profile");
        Assert.Equal(("1 Market Square", "01 99 00 56 78"), ((string?)saved["address"], (string?)saved["phone"]));
    }

    [Fact]
    public async Task OrganisationPage_AnotherDefaultLanguage_SavesIt()
    {
        // Finish with French, which the other tests of this host expect.
        foreach (var language in new[] { Language.English, Languages.Choose(["fr"]) })
        {
            await using var page = await host.OpenPageAsync("/console/settings");

            await page.SelectAsync("Default language", language.Name);
            await page.SubmitAsync();

            await using var reopened = await host.OpenPageAsync("/console/settings");
            Assert.Equal(language.Code, reopened.FindField("Default language").GetAttribute("value"));
        }
    }

    [Fact]
    public async Task Settings_UntickedLanguage_IsNotOfferedUntilItIsTickedAgain()
    {
        Assert.Equal("en ar de fr ru", await SaveAsync(offersSpanish: false));
        Assert.Null(await SaveAsync(offersSpanish: true));

        async Task<string?> SaveAsync(bool offersSpanish)
        {
            await using var page = await host.OpenPageAsync("/console/settings");
            await page.SetCheckboxAsync("Español", offersSpanish);
            await page.SubmitAsync();
            return (string?)(await host.GetAsync("/api/organisation/profile"))["offeredLanguages"];
        }
    }

    [Fact]
    public async Task EmailPage_WithAServerInTheConfiguration_SaysWhyItIsReadOnly()
    {
        await using var page = await host.OpenPageAsync("/console/settings/email");

        page.ShouldShow("set in the configuration (Mail:Host)");
        Assert.False(page.ShowsText(ConsoleHost.MailPassword));
    }

    [Fact]
    public async Task ModulePage_WhileTheModuleIsOff_IsHiddenUntilItIsSwitchedOn()
    {
        using var switched = await host.AdminClient.PutAsJsonAsync(
            "/api/organisation/modules/permits".ToUri(),
            new { enabled = false },
            TestContext.Current.CancellationToken
        );
        await using var hidden = await host.OpenPageAsync("/console/permits");
        var wasHidden = hidden.ShowsText("This service is switched off.");

        await using var modules = await host.OpenPageAsync("/console/settings/modules");
        await modules.ClickAsync("Switch on");

        await using var shown = await host.OpenPageAsync("/console/permits");
        Assert.True(wasHidden);
        Assert.False(shown.ShowsText("This service is switched off."));
    }

    [Fact]
    public async Task Status_WhenABackupIsRecorded_ShowsWhoRecordedIt()
    {
        await using var page = await host.OpenPageAsync("/console/status");

        await page.ClickAndConfirmAsync("Record a backup", "Record that you have just made a backup?");

        Assert.Equal("admin", page.GetDefinitionValue("By"));
    }

    [Fact]
    public async Task Backups_AfterMakingOne_ListsItAndWarnsAboutTheDisk()
    {
        await using var page = await host.OpenPageAsync("/console/backups");

        await page.ClickAsync("Back up now");

        page.ShouldHaveRow("On request");
        page.ShouldShow("These backups are on the same disk as the database.");
        page.ShouldShow("-manual.backup --replace");
        page.ShouldShow("A download is encrypted with a passphrase that you choose.");
    }

    private async Task<List<string?>> ListTokenNamesAsync() =>
        [.. (await host.GetAsync("/api/tokens"))["items"]!.AsArray().Select(token => (string?)token!["name"])];
}
