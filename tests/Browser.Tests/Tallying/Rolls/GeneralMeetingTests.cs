using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>An association needs a list to sign, and the number of voters who are in the room for its quorum.</summary>
public sealed class GeneralMeetingTests
{
    private const string Slug = "general-meeting";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private static string MembersPath => Repository.PathOf("tests/samples/import/general-meeting.csv");

    [Fact]
    public async Task Meeting_AfterThreeVotersHaveLeft_ShowsAndPrintsWhoIsPresent()
    {
        await using var api = await TestApi.StartAsync();
        await using var secretary = await ConsoleBrowser.OpenAsync(api.BaseAddress);
        await ImportMembersAsync(secretary);
        await PrintListToSignAsync(secretary);

        using var meeting = new CampaignClient(api.CreateClient(), Slug);
        await ScanArrivalsAndDeparturesAsync(meeting);

        await secretary.ClickAsync("Live");
        await Expect(secretary.DetailValue("Arrived")).ToContainTextAsync("30 of 60");
        await Expect(secretary.DetailValue("Present now")).ToHaveTextAsync("27");
        await Expect(GetVoterFigures(secretary)).ToHaveTextAsync(["23 present", "27 missing"]);
        await secretary.Page.AssertAccessibleAndResponsiveAsync("meeting-live", savesWholePage: true);
        await ExpectNamesBehindAsync(secretary, "Arrived 30", total: 30, "Louis Arvel");
        await ExpectNamesBehindAsync(secretary, "Not arrived 30", total: 30, "Adam Arvel");
        await ExpectNamesBehindAsync(secretary, "Present now 27", total: 27, "Louis Arvel");
        await ExpectNamesBehindAsync(secretary, "23 present", total: 23, "Zoé Brisot");

        await secretary.ClickAsync("27 missing");
        await Expect(secretary.Row("Tom Hervin")).ToContainTextAsync("Checked out");
        await secretary.Page.AssertAccessibleAndResponsiveAsync("meeting-missing");
        await secretary.ClickAsync("Present 23");
        await Expect(secretary.Row().First).ToContainTextAsync("Zoé Brisot");

        await PrintEvacuationListInFrenchAsync(api.BaseAddress);
    }

    private static async Task ImportMembersAsync(ConsoleBrowser secretary)
    {
        await secretary.CreateEventAsync("General meeting");
        await secretary.ChooseStepAsync("Import attendees");
        await secretary.ChooseFileAsync("members.csv", await File.ReadAllBytesAsync(MembersPath, Cancellation));
        await secretary.Field("D – Collège").SelectOptionAsync("Ticket type");
        await secretary.Field("Keep F – Pouvoir donné à").CheckAsync();
        await Expect(secretary.Field("F – Pouvoir donné à").Locator("option:checked")).ToHaveTextAsync("Extra detail");
        await secretary.ClickAsync("Import", secretary.MainContent.Locator("form"));
        await Expect(secretary.MainContent).ToContainTextAsync("The import is finished.");
    }

    private static async Task PrintListToSignAsync(ConsoleBrowser secretary)
    {
        await secretary.ClickAsync("Live");
        await secretary.ClickAsync("View or print");
        await secretary.ClickAsync("Print list");
        await secretary.Field("Pouvoir donné à").CheckAsync();
        await Expect(secretary.Dialog.Locator("a[href*='details=']")).ToBeVisibleAsync();
        await Expect(secretary.Dialog).ToContainTextAsync("60 names");
        await secretary.Page.AssertAccessibleAndResponsiveAsync("meeting-print");

        var pages = await ReadAsync(await secretary.DownloadAsync("Download PDF"), "meeting-list");

        Assert.Equal(3, pages.Length);
        Assert.Contains(
            "Signature Arvel, Adam Votant Arvel, Ilan Votant Tom Hervin",
            pages[0],
            StringComparison.Ordinal
        );
        Assert.Matches("Zanet, Zoé Votant As of .+ Page 3 of 3", pages[2]);
        await secretary.ClickAsync("Close");
    }

    /// <summary>26 voters and 4 other members arrive. The first three voters then leave.</summary>
    private static async Task ScanArrivalsAndDeparturesAsync(CampaignClient meeting)
    {
        var door = await meeting.AddReaderAsync("Door", Cancellation, direction: "both");
        var rows = await File.ReadAllLinesAsync(MembersPath, Cancellation);
        var tickets = new List<string>();
        foreach (var cells in rows[1..27].Concat(rows[51..55]).Select(row => row.Split(';')))
        {
            tickets.Add(await meeting.FindIdByNameAsync($"{cells[2]} {cells[1]}", Cancellation));
            await meeting.ScanAsync(door, tickets[^1], Cancellation);
        }

        foreach (var ticket in tickets.Take(3))
        {
            await meeting.ScanAsync(door, ticket, Cancellation, type: "exit");
        }
    }

    private static async Task PrintEvacuationListInFrenchAsync(Uri site)
    {
        await using var chair = await ConsoleBrowser.OpenAsync(site, $"/console/campaigns/{Slug}", locale: "fr-FR");
        await Expect(GetVoterFigures(chair)).ToHaveTextAsync(["23 présents", "27 absents"]);
        await chair.Page.AssertAccessibleAndResponsiveAsync("meeting-live-fr", savesWholePage: true);
        await chair.ClickAsync("27 présents");
        await chair.ClickAsync("Imprimer la liste");

        var text = string.Concat(await ReadAsync(await chair.DownloadAsync("Télécharger le PDF"), "meeting-present"));

        Assert.Contains("Votant (23 présents)", text, StringComparison.Ordinal);
        Assert.Contains("Ybert, Tom", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Hervin, Tom", text, StringComparison.Ordinal);
    }

    private static async Task ExpectNamesBehindAsync(ConsoleBrowser browser, string figure, int total, string firstName)
    {
        await browser.ClickAsync(figure);
        await Expect(browser.MainContent.Locator(".pager")).ToContainTextAsync($"of {total}");
        await Expect(browser.Row().First).ToContainTextAsync(firstName);
        await browser.Page.GoBackAsync();
        await Expect(GetVoterFigures(browser)).ToHaveCountAsync(2);
    }

    private static ILocator GetVoterFigures(ConsoleBrowser browser) =>
        browser.MainContent.Locator(".roll li:has(:text-is('Votant')) a");

    private static async Task<string[]> ReadAsync(byte[] pdf, string name)
    {
        var printout = new Printout(pdf);
        await printout.SaveAsync(name);
        return await printout.ReadPageTextsAsync();
    }
}
