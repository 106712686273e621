using System.IO.Compression;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class CampaignConsoleTests : IAsyncLifetime
{
    private readonly string _slug = TestApi.NewCampaignSlug();
    private ApiServer _api = null!;
    private CampaignClient _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        // Do not use the shared API. One of these tests opens a reader link that is no longer valid, and the failed
        // requests could trigger the rate limit for other tests.
        _api = await TestApi.StartAsync();
        _campaign = await _api.CreateCampaignAsync(_slug);
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return _api.DisposeAsync();
    }

    [Fact]
    public async Task FiltersAndDismissedWarnings_SurviveBackAndAReload()
    {
        await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var desk = await OpenCampaignPageAsync("/people");
        await Expect(desk.Row("Ada Lovelace")).ToBeVisibleAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-attendees-plain");
        var list = desk.Page.Url.Split('?')[0];
        var checkedIn = desk.MainContent.Locator(".segments button", new() { HasText = "Present" });
        await checkedIn.ClickAsync();
        await Expect(desk.Page).ToHaveURLAsync($"{list}?status=inside");
        await Expect(checkedIn).ToBeFocusedAsync();

        await desk.ClickAsync("Live");
        var finding = desk.MainContent.Locator(".readiness li").First;
        await Expect(finding).ToBeVisibleAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-warning");
        await desk.ClickAsync("Dismiss warning", finding);
        var dismissed = desk.MainContent.GetByText("1 dismissed warning");
        await Expect(dismissed).ToBeFocusedAsync();

        await desk.Page.GoBackAsync();
        await Expect(checkedIn).ToHaveAttributeAsync("aria-pressed", "true");
        await desk.Page.ReloadAsync();
        await Expect(desk.MainContent).ToContainTextAsync("No attendees match these filters.");
        await desk.ClickAsync("Attendees");
        await Expect(desk.Row("Ada Lovelace")).ToBeVisibleAsync();

        await desk.ClickAsync("Live");
        await dismissed.ClickAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-warning-dismissed");
        await desk.ClickAsync("Show again");
        await Expect(desk.MainContent.Locator(".readiness ul")).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Campaign_WithCapacityGatesAndVisibleFields_AppliesThemToItsReaders()
    {
        await using var desk = await ConsoleBrowser.OpenAsync(_api.BaseAddress, "/console/campaigns");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-campaigns");
        await desk.CreateEventAsync("Fête d’été");
        await Expect(desk.MainContent).ToContainTextAsync("Next steps");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-campaign-empty");

        await desk.ClickAsync("Settings");
        await desk.Field("Capacity").FillAsync("800");
        await desk.Field("Gates").FillAsync("North\nSouth\n");
        await desk.ClickAsync("Save");
        await Expect(desk.StatusNotice).ToContainTextAsync("saved");
        await desk.Field("Ticket number").CheckAsync();
        await desk.ClickAsync("Apply to the desk and scanners");
        await Expect(desk.StatusNotice).ToContainTextAsync("applies to the desk and all scanners");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-campaign-settings");

        await desk.ClickAsync("Attendees");
        await desk.ClickAsync("Add attendee");
        await desk.Field("First name").FillAsync("Ada");
        await desk.Field("Last name").FillAsync("Lovelace");
        await desk.Field("Email").FillAsync("ada@example.org");
        await desk.Field("Ticket number").FillAsync("T-1");
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Email")).ToHaveTextAsync("ada@example.org");
        using var client = _api.CreateClient();
        var attendees = await client.GetFromJsonAsync<JsonNode>("/api/campaigns/fete-d-ete/certificates", Cancellation);
        var ada = (string)attendees!["items"]![0]!["id"]!;
        await desk.ClickAsync("Scanners");
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync("Marie");
        await desk.Field("Gate").SelectOptionAsync("South");
        await desk.SubmitDialogAsync();
        var reader = await ReadReaderLinkAndCloseDialogAsync(desk);

        var shown = await client.GetFromJsonAsync<JsonNode>(
            $"/qrcode/fete-d-ete/read-metadata/{reader.Segments[^1]}?certificate={ada}",
            Cancellation
        );
        Assert.Equal("""{"reference":"T-1"}""", shown!["data"]!.ToJsonString());
        await _campaign.ScanAsync(reader, ada, Cancellation);
        await desk.ClickAsync("Live");
        await Expect(desk.DetailValue("Present now")).ToHaveTextAsync("1 of 800");
        await desk.ClickAsync("Reports");
        await Expect(desk.Row("South").Locator("td")).ToHaveTextAsync(["South", "1", "0"]);
    }

    [Fact]
    public async Task Reader_CanBeOpenedOnAPhone_ThenRenamedReplacedAndRevoked()
    {
        var (ada, _) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var desk = await OpenCampaignPageAsync("/readers");
        await desk.ClickAsync("Add scanner");
        await desk.Field("Name").FillAsync("Marie");
        await desk.SubmitDialogAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-reader-link");
        var link = await ReadReaderLinkAndCloseDialogAsync(desk);
        await Expect(desk.Row("Marie")).ToContainTextAsync("Not opened yet");

        await using var browser = await desk.Page.Context.Browser!.NewContextAsync();
        var phone = await browser.NewPageAsync();
        await phone.GotoAsync(link.ToString());
        await _campaign.ScanAsync(
            await _campaign.AddReaderAsync("Paul", Cancellation, gate: "North"),
            ada,
            Cancellation,
            unsent: 7
        );
        await Expect(desk.Row("Online").Locator("[data-title='Scans to sync']")).ToHaveTextAsync(["0", "7"]);

        await desk.ClickAsync("Marie", desk.Row("Marie"));
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-reader-panel");
        await desk.ClickAsync("Edit");
        await desk.Field("Name").FillAsync("Marie Curie");
        await desk.SubmitDialogAsync();
        await Expect(phone.Locator("#app")).ToContainTextAsync("Marie Curie");

        await desk.ClickMoreAsync("Replace");
        await desk.SubmitDialogAsync();
        Assert.Equal(
            "duplicate",
            await _campaign.ScanAsync(await ReadReaderLinkAndCloseDialogAsync(desk), ada, Cancellation)
        );
        await Expect(phone.Locator("#opening")).ToBeVisibleAsync();
        await desk.ClickAsync("Paul", desk.Row("Paul"));
        await desk.ClickMoreAsync("Close scanner");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row("Closed")).ToContainTextAsync(["Marie Curie", "7 at the last sync"]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-readers");
    }

    [Fact]
    public async Task Campaign_IsMonitoredLive_AndAConflictIsResolved_InFrench()
    {
        await _campaign.SetCapacityAsync(1, Cancellation);
        var north = await _campaign.AddReaderAsync("Marie", Cancellation, gate: "Nord");
        var south = await _campaign.AddReaderAsync("Paul", Cancellation, gate: "Sud", direction: "both");
        var (ada, _) = await _campaign.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (grace, _) = await _campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        await using var desk = await ConsoleBrowser.OpenAsync(
            _api.BaseAddress,
            $"/console/campaigns/{_slug}",
            locale: "fr-FR"
        );
        await Expect(desk.DetailValue("Arrivés")).ToContainTextAsync("0 sur 2");

        await _campaign.ScanAsync(north, ada, Cancellation);
        await _campaign.ScanAsync(south, ada, Cancellation, offline: true);
        await _campaign.ScanAsync(north, grace, Cancellation);
        await _campaign.ScanAsync(south, grace, Cancellation, type: "exit");

        await Expect(desk.DetailValue("Arrivés")).ToContainTextAsync("2 sur 2");
        await Expect(desk.DetailValue("Présents")).ToHaveTextAsync("1 sur 1");
        await Expect(desk.MainContent).ToContainTextAsync("La capacité est atteinte");
        await Expect(desk.MainContent.Locator(".chart rect").First).ToBeVisibleAsync();
        await Expect(desk.MainContent.Locator(".scan-feed li").First).ToContainTextAsync("Grace Hopper");
        await Expect(desk.MainContent.Locator(".conflicts li")).ToContainTextAsync("Paul");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-campaign");

        await desk.ClickAsync("Rapports");
        await Expect(desk.Row("Sud").Locator("td")).ToHaveTextAsync(["Sud", "1", "1"]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-campaign-reports");
        Assert.StartsWith(
            "\uFEFFDébut (Europe/Paris);Scans à l’entrée;Entrées",
            Encoding.UTF8.GetString(await desk.DownloadAsync("Scans par quart d’heure, CSV")),
            StringComparison.Ordinal
        );

        await desk.ClickAsync("En direct");
        await desk.ClickAsync("Résoudre");
        await Expect(desk.MainContent).ToContainTextAsync("Aucun conflit à traiter");
        Assert.Equal("resolved", (await _campaign.ReadEventsAsync(Cancellation))[^1].GetOutcome());
    }

    [Fact]
    public async Task Staff_CanFindAPerson_UndoAScan_AndReplaceAndRevokeTheCode()
    {
        var reader = await _campaign.AddReaderAsync("Marie", Cancellation, gate: "North");
        var (zoe, _) = await _campaign.AddCertificateAsync("Zoé Müler", Cancellation);
        var (grace, _) = await _campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        await _campaign.ScanAsync(reader, zoe, Cancellation);
        await using var desk = await OpenCampaignPageAsync("/people");
        await desk.Field("Search").FillAsync(await _campaign.ReadShortCodeAsync(grace, Cancellation));
        await Expect(desk.Row().Locator(".row-link")).ToHaveTextAsync(["Grace Hopper"]);
        await desk.Field("Search").FillAsync("muler zoe");
        await desk.ClickAsync("Zoé Müler");
        await desk.ClickAsync("Edit");
        await desk.Field("Name").FillAsync("Zoé Müller");
        await desk.SubmitDialogAsync();

        await desk.ClickAsync("Undo");
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Status")).ToHaveTextAsync("Not arrived");
        Assert.Equal("first", await _campaign.ScanAsync(reader, zoe, Cancellation));

        await desk.ClickMoreAsync("Replace ticket");
        await desk.SubmitDialogAsync();
        await Expect(desk.StatusNotice).ToContainTextAsync("The new ticket is ready");
        using var client = _api.CreateClient();
        var code = await desk.MainContent.Locator("code").InnerTextAsync();
        var typed = (
            await client.GetFromJsonAsync<JsonNode>($"/pointage/code/{code}?uuid={reader.Segments[^1]}", Cancellation)
        )!["data"]!;
        Assert.Equal("Zoé Müller", (string?)typed["data"]!["name"]);
        Assert.Equal("revoked", await _campaign.ScanAsync(reader, zoe, Cancellation));
        Assert.Equal("duplicate", await _campaign.ScanAsync(reader, (string)typed["certificate"]!, Cancellation));
        await Expect(desk.DetailValue("seat")).ToHaveTextAsync("A 12");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-person");

        await desk.ClickMoreAsync("Revoke ticket");
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Status").Locator(".tag")).ToHaveTextAsync(["Present", "Ticket revoked"]);
        Assert.Equal("revoked", await _campaign.ScanAsync(reader, (string)typed["certificate"]!, Cancellation));
    }

    [Fact]
    public async Task Attendance_IsExportedAsCsvAndExcel()
    {
        await _campaign.AddCertificateAsync("Grace Hopper", Cancellation);
        await _campaign.ScanAsync(
            await _campaign.AddReaderAsync("Marie", Cancellation, gate: "North"),
            (await _campaign.AddCertificateAsync("Zoé Müller", Cancellation)).Id,
            Cancellation
        );
        await using var desk = await OpenCampaignPageAsync("/people");
        await Expect(desk.Row()).ToHaveCountAsync(2);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-people");
        await desk.ClickAsync("Present 1");
        await Expect(desk.Row().Locator(".row-link")).ToHaveTextAsync(["Zoé Müller"]);

        await desk.ClickAsync("Export");
        var csv = Encoding.UTF8.GetString(await desk.DownloadAsync("Download CSV"));
        await using var book = new ZipArchive(new MemoryStream(await desk.DownloadAsync("Download Excel file")));
        using var sheet = new StreamReader(await book.GetEntry("xl/worksheets/sheet1.xml")!.OpenAsync(Cancellation));
        foreach (var file in new[] { csv, WebUtility.HtmlDecode(await sheet.ReadToEndAsync(Cancellation)) })
        {
            Assert.Matches("Zoé Müller.+North.+Inside.+A 12", file);
            Assert.DoesNotContain("Grace", file, StringComparison.Ordinal);
        }
    }

    private static async Task<Uri> ReadReaderLinkAndCloseDialogAsync(ConsoleBrowser desk)
    {
        var link = new Uri(await desk.Dialog.Locator("code").InnerTextAsync());
        await desk.ClickAsync("Close");
        return link;
    }

    private Task<ConsoleBrowser> OpenCampaignPageAsync(string page) =>
        ConsoleBrowser.OpenAsync(_api.BaseAddress, $"/console/campaigns/{_slug}{page}");
}
