using Actors.Importing;
using ClosedXML.Excel;
using static Actors.ApiKit.ImportReports;

namespace Actors.Tallying.Tests.Api;

// Barcodes of other ticket shops in imported files.
public sealed partial class ImportTests
{
    private const string FirstBarcode = "zzndgffgyw4tdgcacx6bb3bgemq69cxj";
    private const string SecondBarcode = "yyt6w9ykuea4n5zaapy648y2dcfg8weq";
    private const string ThirdBarcode = "xx8a3p67jepqtbt9evz766bfggzhfaqh";

    [Theory]
    [InlineData("Secret")]
    [InlineData("Ticket secret")]
    [InlineData("Secret du billet")]
    [InlineData("Ticket-Secret")]
    [InlineData("Barcode #")]
    [InlineData("Barcode number")]
    [InlineData("Code-barres")]
    [InlineData("Numéro de code-barres")]
    [InlineData("Code barre")]
    [InlineData("Strichcode")]
    [InlineData("Public ID")]
    [InlineData("QR-Code")]
    [InlineData("Code QR")]
    public void Header_OfABarcodeColumn_IsNotMappedToTheTicketNumber(string header)
    {
        var sheet = new Sheet("CSV", [new SheetRow(1, ["Name", header]), new SheetRow(2, ["Ada", FirstBarcode])]);

        var table = ImportTable.FromBestSheet([sheet], AttendeeFields.All);

        var columns = table.Columns.ToDictionary(column => column.Key.Name, column => column.Value);
        Assert.Equal((2, 0), (columns["barcode"], columns["reference"]));
    }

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
    [InlineData("aBc-d/E+f=", "ABC-D/E+F=")]
    [InlineData("AB  12\u001d34", "AB 12 34")]
    [InlineData("00012345", "12345")]
    public async Task Import_Barcode_IsKeptExactly(string barcode, string similar)
    {
        Assert.Equal("1 new", await ImportAsync($"Name;Barcode\nAda; {barcode} "));

        Assert.NotNull(await FindBarcodeOwnerAsync(barcode));
        Assert.Null(await FindBarcodeOwnerAsync(similar));
    }

    [Fact]
    public async Task Preview_WithBadBarcodes_ReportsEachRow()
    {
        await ImportAsync($"Name;Ticket #;Barcode\nAda;1;{FirstBarcode}");

        var summary = await ImportAsync(
            $"""
            Name;Ticket #;Barcode
            Bob;2;{FirstBarcode}
            Cy;3;{SecondBarcode}
            Di;4;{SecondBarcode}
            Ed;5;1.23E+12
            Flo;6;#NAME?
            Gus;7;123
            ;8;
            Hal;9;AC1:1234
            """,
            "preview=true"
        );

        Assert.Equal(
            "1 new, 7 refused, line 2 barcode_taken, line 4 duplicate, line 5 number_rounded, "
                + "line 6 barcode_invalid, line 7 barcode_invalid, line 8 name_missing, line 9 barcode_invalid",
            summary
        );
    }

    [Theory]
    [InlineData(FirstBarcode, "1 new, 1 cancelled, line 2 barcode_status_conflict")]
    [InlineData(SecondBarcode, "1 new, 1 cancelled")]
    public async Task Import_CancelledAndValidRow_WarnsOnlyIfTheBarcodeIsTheSame(string reissued, string summary)
    {
        var file = $"Name;Secret;Status\nAda;{FirstBarcode};canceled\nAda;{reissued};paid";

        Assert.Equal(summary, await ImportAsync(file));
    }

    [Fact]
    public async Task Import_WorkbookWithANumberOfMoreThan15Digits_RefusesTheBarcode()
    {
        using var book = new XLWorkbook();
        var sheet = book.AddWorksheet("Tickets");
        sheet.Cell("A1").Value = "Barcode";
        sheet.Cell("A2").Value = 91000001234500001d;
        sheet.Cell("A3").Value = 123456789012345d;
        using var file = new MemoryStream();
        book.SaveAs(file);

        using var response = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "");

        Assert.Equal("1 new, 1 refused, line 2 number_rounded", await ReadImportSummaryAsync(response));
        Assert.NotNull(await FindBarcodeOwnerAsync("123456789012345"));
    }

    [Fact]
    public async Task Import_SeveralBarcodesOfOneBuyer_AreDifferentTickets()
    {
        const string Two = $"Name;Email;Secret\nAda;a@example.org;{FirstBarcode}\nAda;a@example.org;{SecondBarcode}";

        Assert.Equal("2 new", await ImportAsync(Two));
        Assert.Equal("1 new, 2 unchanged", await ImportAsync($"{Two}\nAda;a@example.org;{ThirdBarcode}"));
    }

    [Fact]
    public async Task Import_OnlyABuyersSecondPurchase_KeepsTheFirstBarcode()
    {
        await ImportAsync($"Name;Email;Secret\nAda;a@example.org;{FirstBarcode}");

        var summary = await ImportAsync($"Name;Email;Secret\nAda;a@example.org;{SecondBarcode}");

        Assert.StartsWith("1 new", summary, StringComparison.Ordinal);
        Assert.NotNull(await FindBarcodeOwnerAsync(FirstBarcode));
    }

    [Fact]
    public async Task Import_AShortBarcodeThatEqualsAnotherAttendeesNumber_IsANewTicket()
    {
        await ImportAsync("Name;Ticket #\nAlice;1001");

        Assert.StartsWith("1 new", await ImportAsync("Name;Barcode\nBob;1001"), StringComparison.Ordinal);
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

    [Theory]
    [InlineData("Ada;17", "00012345", "12345", "1 unchanged, line 2 barcode_zeros_lost")]
    [InlineData(";", "0001234567890", "1234567890", "1 unchanged, line 2 barcode_zeros_lost")]
    [InlineData("Ada;17", "1234567890123", "1.23457E+12", "1 refused, line 2 number_rounded")]
    [InlineData("Ada;17", "1234567890123", "1,23457E12", "1 refused, line 2 number_rounded")]
    [InlineData("Ada;17", "1234567890123", "1234570000000", "1 refused, line 2 number_rounded")]
    [InlineData("Ada;17", "123456789012345678", "123456789012345000", "1 refused, line 2 number_rounded")]
    public async Task Reimport_WithABarcodeDamagedByASpreadsheet_KeepsTheWorkingOne(
        string attendee,
        string barcode,
        string damaged,
        string summary
    )
    {
        await ImportAsync($"Name;Ticket #;Barcode\n{attendee};{barcode}");

        Assert.Equal(summary, await ImportAsync($"Name;Ticket #;Barcode\n{attendee};{damaged}"));

        Assert.Equal(Assert.Single(await ListAttendeesAsync()).Id, await FindBarcodeOwnerAsync(barcode));
        Assert.Null(await FindBarcodeOwnerAsync(damaged));
    }

    [Theory]
    [InlineData("Bob;12345", "1 new")]
    [InlineData("Ada;12345\nAda;0012345", "1 new, 1 unchanged")]
    public async Task Import_AnotherTicketsBarcodeWithoutLeadingZeros_IsANewTicket(string rows, string summary)
    {
        await ImportAsync("Name;Barcode\nAda;0012345");

        Assert.Equal(summary, await ImportAsync($"Name;Barcode\n{rows}"));
    }

    [Theory]
    [InlineData("Attendee name;Secret;Paid;Blocked", "Yes", "No")]
    [InlineData("Nom du participant;Secret;Payé;Bloqué", "Oui", "Non")]
    [InlineData("Name Teilnehmer*in;Secret;Bezahlt;Gesperrt", "Ja", "Nein")]
    public async Task Import_UnpaidAndBlockedTickets_AreLeftOutUntilTheyAreValid(string header, string yes, string no)
    {
        var summary = await ImportAsync($"{header}\nAda;{FirstBarcode};{no};\nBob;{SecondBarcode};{yes};{yes}");

        Assert.Equal("2 cancelled, line 2 on_hold, line 3 on_hold", summary);
        Assert.Empty(await ListAttendeesAsync());
        Assert.Equal("1 new", await ImportAsync($"{header}\nAda;{FirstBarcode};{yes};"));
    }

    [Fact]
    public async Task Reimport_OfATicketThatIsNowOnHold_BlocksItWithoutRevokingIt()
    {
        const string Row = $"Name;Secret;Blocked\nAda;{FirstBarcode};";
        await ImportAsync(Row);

        Assert.Equal("1 blocked, line 2 on_hold_blocked", await ImportAsync($"{Row}Yes", "revoke=true"));
        Assert.Equal("1 unchanged, line 2 on_hold_blocked", await ImportAsync($"{Row}Yes"));
        Assert.Equal("1 unchanged, line 2 still_blocked", await ImportAsync(Row));
        Assert.True(Assert.Single(await ListAttendeesAsync()).Blocked);
    }

    [Fact]
    public async Task Reimport_WithTheBuyersBarcodeInARefusedOrCancelledRow_LeavesTheOtherTicketAlone()
    {
        const string Header = "Name;Secret;Status;Valid until";
        await ImportAsync($"{Header}\nAda;{FirstBarcode}");

        Assert.Equal("1 cancelled", await ImportAsync($"{Header}\nAda;{SecondBarcode};refunded", "revoke=true"));
        Assert.Equal(
            "1 new, 1 refused, line 2 date_invalid, line 3 namesake",
            await ImportAsync($"{Header}\nAda;{FirstBarcode};;soon\nAda;{ThirdBarcode}")
        );
        Assert.Equal(2, (await ListAttendeesAsync()).Length);
    }

    [Theory]
    [InlineData("", "1 unchanged, line 2 barcode_lost")]
    [InlineData("columns=barcode:0,reference:2", "1 updated, line 2 barcode_lost")]
    public async Task Reimport_OfATicketReplacedAsLost_DoesNotReviveItsBarcode(string firstQuery, string summary)
    {
        const string Original = $"Name;Secret\nAda;{FirstBarcode}";
        await ImportAsync(Original, firstQuery);
        var lost = Assert.Single(await ListAttendeesAsync()).Id;
        using var replaced = await _campaign.StaffClient.PostAsync(
            GetCampaignUri($"certificates/{lost}/replace"),
            content: null,
            Cancellation
        );

        Assert.Equal(summary, await ImportAsync(Original));
        Assert.Equal("1 unchanged, line 2 barcode_lost", await ImportAsync(Original));
        var replacement = Assert.Single(await ListAttendeesAsync());
        Assert.Null(replacement.Barcodes);

        // A barcode that the shop issues later is valid.
        await ImportAsync($"Name;Secret\nAda;{SecondBarcode}");
        Assert.Equal(replacement.Id, await FindBarcodeOwnerAsync(SecondBarcode));
    }

    [Fact]
    public async Task Reimport_OfTicketsWithTheBarcodeAsTicketNumber_MovesItToTheBarcode()
    {
        const string Export = $"""
            Name;Secret;Link
            Ada;{FirstBarcode};https://shop.example/t/{FirstBarcode}
            Ada;{SecondBarcode};https://shop.example/t/{SecondBarcode}
            """;
        await ImportAsync(Export, "columns=barcode:0,reference:2&keep=3");
        var before = (await ListAttendeesAsync()).Single(holder => holder.Reference == FirstBarcode);

        Assert.Equal("2 updated", await ImportAsync(Export));

        Assert.Equal(["Ada", "Ada"], (await ListAttendeesAsync()).Select(JoinFieldValues));
        Assert.Equal(before.Id, await FindBarcodeOwnerAsync(FirstBarcode));
        Assert.Equal("2 unchanged", await ImportAsync(Export));
    }

    [Fact]
    public async Task Import_ShortBarcode_IsRemovedFromCodesButNotFromPhrases()
    {
        var summary = await ImportAsync("Name;Barcode;Ticket #;Category\nAda;2027;T-002027;Pass 2027");

        Assert.Equal("1 new, line 2 barcode_in_cell", summary);
        Assert.Equal("Ada|Pass 2027", JoinFieldValues(Assert.Single(await ListAttendeesAsync())));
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
