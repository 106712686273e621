using System.IO.Compression;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class CampaignConsoleTests : IAsyncLifetime
{
    private readonly string _slug = TestApi.NewCampaignSlug();
    private ApiServer _api = null!;
    private CampaignClient _door = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        // Do not use the shared API. One of these tests opens a reader link that is no longer valid, and the failed
        // requests could trigger the rate limit for other tests.
        _api = await TestApi.StartAsync();
        _door = await _api.CreateCampaignAsync(_slug);
    }

    public ValueTask DisposeAsync()
    {
        _door.Dispose();
        return _api.DisposeAsync();
    }

    [Fact]
    public async Task Campaign_IsConfiguredWithALimitGatesAndReaderFields()
    {
        await using var desk = await ConsoleBrowser.OpenAsync(_api.BaseAddress, "/console/campaigns");
        await desk.Page.CheckAppearanceAsync("console-campaigns");
        await desk.ClickAsync("New campaign");
        await desk.Field("Name").FillAsync("Fête d’été");
        await desk.SubmitAsync();
        await Expect(desk.Main).ToContainTextAsync("Next steps");
        await desk.Page.CheckAppearanceAsync("console-campaign-empty");

        await desk.ClickAsync("Settings");
        await desk.Field("Limit").FillAsync("800");
        await desk.Field("Gates").FillAsync("North\nSouth\n");
        await desk.ClickAsync("Save");
        await Expect(desk.Notice).ToContainTextAsync("saved");
        await desk.Field("Ticket number").CheckAsync();
        await desk.ClickAsync("Apply to all readers");
        await Expect(desk.Notice).ToContainTextAsync("no reader is given more");
        await desk.Page.CheckAppearanceAsync("console-campaign-settings");

        await desk.ClickAsync("People");
        await desk.ClickAsync("Add a person");
        await desk.Field("Name").FillAsync("Ada Lovelace");
        await desk.Field("Email").FillAsync("ada@example.org");
        await desk.Field("Ticket number").FillAsync("T-1");
        await desk.SubmitAsync();
        await Expect(desk.Value("Email")).ToHaveTextAsync("ada@example.org");
        var ada = desk.Page.Url.Split('/')[^1];
        await desk.ClickAsync("Readers");
        await desk.ClickAsync("New reader");
        await desk.Field("Name").FillAsync("Marie");
        await desk.Field("Gate").SelectOptionAsync("South");
        await desk.SubmitAsync();
        var reader = await ReadLinkAndCloseAsync(desk);

        using var client = _api.CreateClient();
        var shown = await client.GetFromJsonAsync<JsonNode>(
            $"/qrcode/fete-d-ete/read-metadata/{reader.Segments[^1]}?certificate={ada}",
            Cancel
        );
        Assert.Equal("""{"reference":"T-1"}""", shown!["data"]!.ToJsonString());
        await _door.ScanAsync(reader, ada, Cancel);
        await desk.ClickAsync("Live");
        await Expect(desk.Value("Inside")).ToHaveTextAsync("1 of 800");
        await Expect(desk.Row("South").Locator("td")).ToHaveTextAsync(["South", "1", "0"]);
    }

    [Fact]
    public async Task Reader_CanBeOpenedOnAPhone_ThenRenamedReplacedAndRevoked()
    {
        var (ada, _) = await _door.AddCertificateAsync("Ada Lovelace", Cancel);
        await using var desk = await OpenAsync("/readers");
        await desk.ClickAsync("New reader");
        await desk.Field("Name").FillAsync("Marie");
        await desk.SubmitAsync();
        await desk.Page.CheckAppearanceAsync("console-reader-link");
        var link = await ReadLinkAndCloseAsync(desk);
        await Expect(desk.Row("Marie")).ToContainTextAsync("Not opened yet");

        await using var browser = await desk.Page.Context.Browser!.NewContextAsync();
        var phone = await browser.NewPageAsync();
        await phone.GotoAsync(link.ToString());
        await _door.ScanAsync(await _door.AddReaderAsync("Paul", Cancel, gate: "North"), ada, Cancel, unsent: 7);
        await Expect(desk.Row("Online").Locator("[data-title=Unsent]")).ToHaveTextAsync(["0", "7"]);

        await desk.ClickAsync("Edit", desk.Row("Marie"));
        await desk.Field("Name").FillAsync("Marie Curie");
        await desk.SubmitAsync();
        await Expect(phone.Locator("#app")).ToContainTextAsync("Marie Curie");

        await desk.ClickAsync("Replace", desk.Row("Marie"));
        await desk.SubmitAsync();
        Assert.Equal("duplicate", await _door.ScanAsync(await ReadLinkAndCloseAsync(desk), ada, Cancel));
        await Expect(phone.Locator("#opening")).ToBeVisibleAsync();
        await desk.ClickAsync("End", desk.Row("Paul"));
        await desk.SubmitAsync();
        await Expect(desk.Row("Ended")).ToContainTextAsync(["Marie Curie", "7 when last seen"]);
        await desk.Page.CheckAppearanceAsync("console-readers");
    }

    [Fact]
    public async Task Campaign_IsMonitoredLive_AndAConflictIsResolved_InFrench()
    {
        await _door.SetCapacityAsync(1, Cancel);
        var north = await _door.AddReaderAsync("Marie", Cancel, gate: "Nord");
        var south = await _door.AddReaderAsync("Paul", Cancel, gate: "Sud", direction: "both");
        var (ada, _) = await _door.AddCertificateAsync("Ada Lovelace", Cancel);
        var (grace, _) = await _door.AddCertificateAsync("Grace Hopper", Cancel);
        await using var desk = await ConsoleBrowser.OpenAsync(_api.BaseAddress, $"/campaign/{_slug}", locale: "fr-FR");
        await Expect(desk.Value("Déjà venus")).ToHaveTextAsync("0 sur 2");

        await _door.ScanAsync(north, ada, Cancel);
        await _door.ScanAsync(south, ada, Cancel, offline: true);
        await _door.ScanAsync(north, grace, Cancel);
        await _door.ScanAsync(south, grace, Cancel, type: "exit");

        await Expect(desk.Value("Déjà venus")).ToHaveTextAsync("2 sur 2");
        await Expect(desk.Value("À l’intérieur")).ToHaveTextAsync("1 sur 1");
        await Expect(desk.Main).ToContainTextAsync("La capacité est atteinte");
        await Expect(desk.Row("Sud").Locator("td")).ToHaveTextAsync(["Sud", "0", "1"]);
        await Expect(desk.Main.Locator("figure").First.Locator("rect").First).ToBeVisibleAsync();
        await Expect(desk.Row("Ada Lovelace")).ToContainTextAsync("Paul");
        await desk.Page.CheckAppearanceAsync("console-campaign");
        Assert.StartsWith(
            "start,seen",
            Encoding.UTF8.GetString(await desk.DownloadAsync("Chiffres en CSV (7 jours)")),
            StringComparison.Ordinal
        );

        await desk.ClickAsync("Traité");
        await Expect(desk.Main).ToContainTextAsync("Aucun conflit à traiter");
        Assert.Equal("resolved", (await _door.ReadEventsAsync(Cancel))[^1].GetProperty("outcome").GetString());
    }

    [Fact]
    public async Task Staff_CanFindAPerson_UndoAScan_AndReplaceAndRevokeTheCode()
    {
        var reader = await _door.AddReaderAsync("Marie", Cancel, gate: "North");
        var (zoe, _) = await _door.AddCertificateAsync("Zoé Müler", Cancel);
        var (grace, _) = await _door.AddCertificateAsync("Grace Hopper", Cancel);
        await _door.ScanAsync(reader, zoe, Cancel);
        await using var desk = await OpenAsync("/people");
        await desk.Field("Search").FillAsync(await _door.ReadShortCodeAsync(grace, Cancel));
        await Expect(desk.Row().Locator("a")).ToHaveTextAsync(["Grace Hopper"]);
        await desk.Field("Search").FillAsync("muler zoe");
        await desk.ClickAsync("Zoé Müler");
        await desk.ClickAsync("Edit");
        await desk.Field("Name").FillAsync("Zoé Müller");
        await desk.SubmitAsync();

        await desk.ClickAsync("Undo");
        await desk.SubmitAsync();
        await Expect(desk.Value("Status")).ToHaveTextAsync("Expected");
        Assert.Equal("first", await _door.ScanAsync(reader, zoe, Cancel));

        await desk.ClickAsync("Replace the code");
        await desk.SubmitAsync();
        await Expect(desk.Notice).ToContainTextAsync("The new code is ready");
        using var client = _api.CreateClient();
        var code = await desk.Main.Locator("code").InnerTextAsync();
        var typed = (
            await client.GetFromJsonAsync<JsonNode>($"/pointage/code/{code}?uuid={reader.Segments[^1]}", Cancel)
        )!["data"]!;
        Assert.Equal("Zoé Müller", (string?)typed["data"]!["name"]);
        Assert.Equal("revoked", await _door.ScanAsync(reader, zoe, Cancel));
        Assert.Equal("duplicate", await _door.ScanAsync(reader, (string)typed["certificate"]!, Cancel));
        await Expect(desk.Value("seat")).ToHaveTextAsync("A 12");
        await desk.Page.CheckAppearanceAsync("console-person");

        await desk.ClickAsync("Revoke");
        await desk.SubmitAsync();
        await Expect(desk.Value("Status")).ToHaveTextAsync("Ticket revoked");
        Assert.Equal("revoked", await _door.ScanAsync(reader, (string)typed["certificate"]!, Cancel));
    }

    [Fact]
    public async Task Attendance_IsExportedAsCsvAndExcel()
    {
        await _door.AddCertificateAsync("Grace Hopper", Cancel);
        await _door.ScanAsync(
            await _door.AddReaderAsync("Marie", Cancel, gate: "North"),
            (await _door.AddCertificateAsync("Zoé Müller", Cancel)).Id,
            Cancel
        );
        await using var desk = await OpenAsync("/people");
        await Expect(desk.Row()).ToHaveCountAsync(2);
        await desk.Page.CheckAppearanceAsync("console-people");
        await desk.Field("Status").SelectOptionAsync("came");
        await Expect(desk.Row().Locator("a")).ToHaveTextAsync(["Zoé Müller"]);

        var csv = Encoding.UTF8.GetString(await desk.DownloadAsync("Who came (CSV)"));
        await using var book = new ZipArchive(new MemoryStream(await desk.DownloadAsync("Who came (Excel)")));
        using var sheet = new StreamReader(await book.GetEntry("xl/worksheets/sheet1.xml")!.OpenAsync(Cancel));
        foreach (var file in new[] { csv, WebUtility.HtmlDecode(await sheet.ReadToEndAsync(Cancel)) })
        {
            Assert.Matches("Zoé Müller.+North.+Inside.+A 12", file);
            Assert.DoesNotContain("Grace", file, StringComparison.Ordinal);
        }
    }

    private static async Task<Uri> ReadLinkAndCloseAsync(ConsoleBrowser desk)
    {
        var link = new Uri(await desk.Dialog.Locator("code").InnerTextAsync());
        await desk.ClickAsync("Close");
        return link;
    }

    private Task<ConsoleBrowser> OpenAsync(string page) =>
        ConsoleBrowser.OpenAsync(_api.BaseAddress, $"/console/campaigns/{_slug}{page}");
}
