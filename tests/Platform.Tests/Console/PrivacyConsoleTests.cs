using Actors.Api.Auth;

namespace Actors.Platform.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class PrivacyConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task PersonalDataPage_KeepsTheSelectionAcrossSearches_AndErasesAfterConfirmation()
    {
        await host.PostAsync("/api/print/members", new { surname = "VASSEUR", unionNumber = "privacy-2" });
        var officer = await host.SignInWithScopesAsync(Scopes.PrivacyManage);
        await using var page = await host.OpenPageAsync("/console/personal-data", user: officer);

        await page.FillAsync("Name or identifier", "vasseur");
        await page.SubmitAsync();
        await page.SetCheckboxAsync("VASSEUR");
        await page.FillAsync("Name or identifier", "no-such-person");
        await page.SubmitAsync();
        page.ShouldShow("Nothing was found.");
        await page.ClickAsync("Export as HTML");
        Assert.Empty(page.GetTexts("[role=alert]"));

        await page.ClickAndConfirmAsync("Erase these records", "Erase 1 record (VASSEUR)?");

        await page.RefreshUntilAsync(() => page.GetTexts("td .tag").Contains("Completed"));
        Assert.False(page.ShowsText("VASSEUR"));
        Assert.Empty(await host.ListItemsAsync("/api/print/members?search=vasseur"));
    }

    [Fact]
    public async Task PersonalDataPage_WithAValidTicket_WarnsInTheListAndInTheDialog()
    {
        await SampleCampaign.CreateAsync(host, "warned");
        var ticket = new { data = new { name = "Moussa Warned" }, note = "comes with Hélène Quillard" };
        await host.PostAsync($"/qrcode/warned/save-certificate/{Guid.NewGuid()}", ticket);
        await using var page = await host.OpenPageAsync("/console/personal-data");

        await page.FillAsync("Name or identifier", "helene quillard");
        await page.SubmitAsync();
        var warnings = page.GetTexts("fieldset .note.warn");
        await page.SetCheckboxAsync("Moussa Warned");
        await page.ClickAsync("Erase these records");

        Assert.EndsWith("it contains “comes with Hélène Quillard”.", warnings[0], StringComparison.Ordinal);
        Assert.StartsWith("Erasing revokes the ticket for", warnings[^1], StringComparison.Ordinal);
        Assert.Equal(warnings.Select(warning => $"Moussa Warned · {warning}"), page.GetTexts("dialog .note.warn"));
    }

    [Fact]
    public async Task PeoplePage_OfAnArchivedEvent_OffersNeitherAddingNorImporting()
    {
        await SampleCampaign.CreateAsync(host, "archived-people");
        await using var page = await host.OpenPageAsync("/console/campaigns/archived-people/people");
        page.ShouldShow("Add attendee");

        await host.PutAsync("/api/campaigns/archived-people/archive", new { isArchived = true });

        await page.RefreshUntilAsync(() => !page.ShowsText("Add attendee"));
        Assert.Equal(["List", "Sign-up page", "pretix"], page.GetTexts(".subtabs a"));
    }

    [Fact]
    public async Task RetentionPage_WarnsAboutAShorterPeriod_AndSavesAPeriod()
    {
        var rules = (await host.GetAsync("/api/privacy/retention"))["items"]!.AsArray();
        await using var page = await host.OpenPageAsync("/console/retention");
        Assert.Equal(rules.Count, page.GetTexts("section.card h2").Length);

        // Take the text from the English page, because the API answers in the installation's language.
        var description = page.GetTexts("section.card header + p")[0];
        await page.ClickAsync("Change period", within: description);
        await page.FillAsync("Period in days", "0");
        page.ShouldShow("This is shorter than before.");
        await page.SubmitExpectingErrorAsync("must be between");
        await page.FillAsync("Period in days", "4000");
        await page.SubmitAsync();

        page.ShouldShow("4,000 days");
        var days = new Dictionary<string, int?> { [(string)rules[0]!["name"]!] = null };
        await host.PutAsync("/api/privacy/retention", new { days });
        await page.RefreshAsync();
        Assert.False(page.ShowsText("4,000 days"));
    }
}
