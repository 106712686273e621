namespace Actors.Tallying.Tests.Api;

// Barcodes of other ticket shops in imported files.
public sealed partial class ImportTests
{
    private const string FirstBarcode = "zzndgffgyw4tdgcacx6bb3bgemq69cxj";
    private const string SecondBarcode = "yyt6w9ykuea4n5zaapy648y2dcfg8weq";

    [Fact]
    public async Task Import_OfBarcodesWithoutNames_CreatesTicketsThatScan()
    {
        var path = Repository.PathOf("tests/samples/import/pretix-valid-codes.csv");
        var file = await File.ReadAllTextAsync(path, Cancellation);

        Assert.Equal("2 new", await ImportAsync(file));
        Assert.Equal("2 unchanged", await ImportAsync(file));

        var eventId = Guid.NewGuid().ToString();
        var scan = new
        {
            barcode = FirstBarcode,
            @event = eventId,
            timestamp = TallyCampaign.UnixSecondsNow,
        };
        var sync = await _campaign.SyncAsync(await _campaign.NewReaderAsync(), new { events = new[] { scan } });
        Assert.Equal("first", (string?)sync["outcomes"]![eventId]!["outcome"]);

        // The ticket type must not be mistaken for the attendee's name.
        Assert.All(await ListAttendeesAsync(), holder => Assert.Equal("", holder.NameOrEmpty));
        var export = await _campaign.StaffClient.GetStringAsync(GetCampaignUri("attendance.csv"), Cancellation);
        Assert.Matches("\n(\"\")?[,;]", export);
    }

    [Theory]
    [InlineData("Ada;a@example.org;17")]
    [InlineData(";;17")]
    public async Task Reimport_WithAReissuedBarcode_ReplacesTheOldOne(string attendee)
    {
        await ImportAsync($"Name;Email;Ticket #;Secret\n{attendee};{FirstBarcode}");
        var id = Assert.Single(await ListAttendeesAsync()).Id;

        var summary = await ImportAsync($"Name;Email;Ticket #;Secret\n{attendee};{SecondBarcode}");

        Assert.Equal("1 updated, line 2 barcode_changed", summary);
        Assert.Null(await FindBarcodeOwnerAsync(FirstBarcode));
        Assert.Equal(id, await FindBarcodeOwnerAsync(SecondBarcode));

        // The certificate's UUID was derived from the old barcode, but that barcode must not take it over again.
        Assert.Equal("1 new", await ImportAsync($"Secret\n{FirstBarcode}"));
    }

    [Fact]
    public async Task Import_GuessableBarcodes_AreCountedAndGoOfflineOnlyIfAnAdministratorChoosesSo()
    {
        const string Codes = $"Barcode\n123456\n123457\n{FirstBarcode}";
        using var writer = await api.CreateClientWithScopesAsync("tally.write");
        using var content = new StringContent(Codes);

        using var forbidden = await writer.PostAsync(GetCampaignUri("import?guessable=offline"), content, Cancellation);

        Assert.Equal(HttpStatusCode.Forbidden, forbidden.StatusCode);
        Assert.Empty(await ListAttendeesAsync());
        Assert.Equal((2, true), await ReportAsync("preview=true&guessable=offline"));
        Assert.Equal((2, false), await ReportAsync(""));
        Assert.Equal((2, true), await ReportAsync("guessable=offline"));
        Assert.Equal((2, true), await ReportAsync("preview=true"));

        async Task<(int Count, bool Offline)> ReportAsync(string query)
        {
            using var response = await PostImportFileAsync(new StringContent(Codes), query);
            var guessable = (await response.ReadJsonAsync())["guessableBarcodes"]!;
            return ((int)guessable["count"]!, (bool)guessable["offline"]!);
        }
    }

    [Fact]
    public async Task Search_ByAWholeBarcode_FindsTheTicketOnlyForCallersWhoMayWrite()
    {
        await ImportAsync($"Name;Secret\nAda;{FirstBarcode}\nBob;{SecondBarcode}");
        using var reader = await api.CreateClientWithScopesAsync("tally.read");
        var search = GetCampaignUri($"certificates?search={FirstBarcode}");

        var found = await _campaign.StaffClient.GetFromJsonAsync<JsonNode>(search, Cancellation);
        var hidden = await reader.GetFromJsonAsync<JsonNode>(search, Cancellation);

        Assert.Equal("Ada", (string?)Assert.Single(found!["items"]!.AsArray())!["name"]);
        Assert.Empty(hidden!["items"]!.AsArray());
    }

    private async Task<Guid?> FindBarcodeOwnerAsync(string barcode)
    {
        var secret = await api.Services.GetRequiredService<CertificateSecrets>().FindAsync(_campaign.Slug);
        var store = api.Services.GetRequiredService<BarcodeStore>();
        return await store.FindOwnerAsync(_campaign.Slug, secret!.HashBarcode(barcode), Cancellation);
    }
}
