using ClosedXML.Excel;
using static Actors.ApiKit.ImportReports;
using static Actors.Tallying.Tests.Rules.ImportedFields;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the import routes and what they store. Cases of planning are in ImportPlannerTests.</summary>
public sealed partial class ImportTests(TallyApi api) : IClassFixture<TallyApi>, IAsyncLifetime
{
    private const string PretixCsv = """
        "Order code","Position ID","Status","Email","Product","Attendee name","Attendee name: Given name","Attendee email","Ticket secret"
        "AB3CD","1","paid","zoe@example.org","Plein","Zoé Müller","Zoé","","rs8a3p67jepqtbt9evz766bfggzhfaqh"
        "AB3CD","2","paid","other@example.org","Plein","Léo Müller","Léo","zoe@example.org","ss8a3p67jepqtbt9evz766bfggzhfaqh"
        "XY7ZW","1","canceled","max@example.org","Plein","Max Roy","Max","","ts8a3p67jepqtbt9evz766bfggzhfaqh"
        """;

    private const string FrenchPretixCsv = """
        Statut,Courriel,Produit,Nom du participant,Adresse courriel du participant,État,Secret du billet
        payé,zoe@example.org,Plein,Zoé Müller,,QC,rs8a3p67jepqtbt9evz766bfggzhfaqh
        payé,other@example.org,Plein,Léo Müller,zoe@example.org,QC,ss8a3p67jepqtbt9evz766bfggzhfaqh
        annulé,max@example.org,Plein,Max Roy,,QC,ts8a3p67jepqtbt9evz766bfggzhfaqh
        """;

    private const string EventbriteCsv = """
        Order #,Order Date,First Name,Last Name,Email,Ticket Type,Attendee #,Attendee Status
        1,2026-11-02 10:00:00+01:00,Zoé,Müller,zoe@example.org,Plein,11,Attending
        1,2026-11-02 10:00:00+01:00,Léo,Müller,zoe@example.org,Plein,12,Checked In
        2,2026-11-02 11:00:00+01:00,Max,Roy,max@example.org,Plein,13,Not Attending
        """;

    private const string HelloAssoCsv = """
        Participants, gala 2027

        Référence commande;Statut de la commande;Nom participant;Prénom participant;Nom payeur;Email payeur;Numéro de billet;Tarif;Montant tarif
        1;Validé;Müller;Zoé;Dupont;zoe@example.org;11;Plein;12,50
        1;Remboursé partiellement;Müller;Léo;Dupont;zoe@example.org;12;Plein;12,50
        2;Annulé;Roy;Max;Roy;max@example.org;13;Plein;12,50
        ;;;;;;;;
        """;

    private const string WeezeventCsv =
        "N° billet\tTarif\tE-mail acheteur\tNom participant\tPrénom participant\tE-mail participant\tSupprimé\r\n"
        + "11\tPlein\tzoe@example.org\tMüller\tZoé\t\tNon\r\n"
        + "12\tPlein\tzoe@example.org\t\"Müller\n\"\tLéo\t\tNon\r\n"
        + "13\tPlein\tmax@example.org\tRoy\tMax\t\tOui\r\n";

    private readonly GoldenImports _imports = new(api);
    private TallyCampaign _campaign = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync() => _campaign = await api.NewCampaignAsync();

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(PretixCsv, "utf-8", false)]
    [InlineData(FrenchPretixCsv, "utf-8", false)]
    [InlineData(EventbriteCsv, "utf-8", true)]
    [InlineData(HelloAssoCsv, "windows-1252", true)]
    [InlineData(WeezeventCsv, "utf-16", true)]
    public async Task Import_OfATicketShopExport_NeedsNoColumnMapping(string file, string charset, bool hasNumbers)
    {
        Assert.Equal("2 new, 1 cancelled", await ImportAsync(file, "preview=true", charset));
        Assert.Empty(await ListAttendeesAsync());
        Assert.Equal("2 new, 1 cancelled", await ImportAsync(file, charset: charset));
        Assert.Equal("2 unchanged, 1 cancelled", await ImportAsync(file, charset: charset));
        string[] expected = hasNumbers
            ? ["Léo Müller|Plein|zoe@example.org|12", "Zoé Müller|Plein|zoe@example.org|11"]
            : ["Léo Müller|Plein|zoe@example.org", "Zoé Müller|Plein|zoe@example.org"];
        Assert.Equal(expected, (await ListAttendeesAsync()).Select(JoinFieldValues));
    }

    [Fact]
    public async Task Import_Workbook_FindsTheSheetAndReadsNumbersAndDates()
    {
        using var book = new XLWorkbook();
        book.AddWorksheet("Orders")
            .Cell("A1")
            .InsertData(
                (string[][])
                    [
                        ["Name", "Total"],
                        ["A buyer", "25"],
                    ]
            );
        var sheet = book.AddWorksheet("Tickets");
        sheet.Cell("A1").Value = "Gala";
        sheet
            .Cell("B3")
            .InsertData(
                (object[][])
                    [
                        ["Nom", "N° de billet", "Valid until", "Place"],
                        ["Ada", 123456789012345d, new DateTime(2036, 4, 3), 7],
                        ["", 2, "", "=1+1"],
                    ]
            );
        sheet.Cell("E4").Style.NumberFormat.Format = "000";
        using var file = new MemoryStream();
        book.SaveAs(file);

        using var response = await _campaign.StaffClient.PostAsync(
            GetCampaignUri("import/refused.xlsx?sheet=Tickets&keep=5"),
            new ByteArrayContent(file.ToArray()),
            Cancellation
        );
        Assert.Empty(await ListAttendeesAsync());
        using var imported = await PostImportFileAsync(new ByteArrayContent(file.ToArray()), "sheet=Tickets&keep=5");

        var ada = Assert.Single(await ListAttendeesAsync());
        Assert.Equal(
            ("Ada|123456789012345|007", "2036-04-04 00:00"),
            (JoinFieldValues(ada), FormatLocalTime(ada.ValidityEnd))
        );
        using var refused = new XLWorkbook(await response.Content.ReadAsStreamAsync(Cancellation));
        Assert.Equal(
            "5|The name is missing.|||2||=1+1",
            string.Join('|', refused.Worksheet(1).Row(2).Cells(1, 7).Select(cell => cell.GetString()))
        );
    }

    [Fact]
    public async Task Reimport_WithOtherColumns_UpdatesTheSameCertificateAndKeepsItsOtherFields()
    {
        const string Query = "suggestions=true&columns=name:1&keep=2";
        var responses = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => PostWithoutGoldenPlanAsync(new StringContent("Zoé Roy;12"), Query))
        );
        await Task.WhenAll(responses.Select(ReadImportSummaryAsync));
        var id = Assert.Single(await ListAttendeesAsync()).Id;

        Assert.Equal("1 updated, line 2 found_by_name", await ImportAsync("Name;Email\nZOE ROY;ZOE@example.org"));
        Assert.Equal(
            "1 new, 1 updated",
            await ImportAsync("Name;Email;Ticket #\nZoé Roy;zoe@example.org;007\nZoé Roy;zoe@example.org;008")
        );
        Assert.Equal(
            "1 updated, line 2 renamed",
            await ImportAsync("Name;Ticket #\nAda Roy;7", "answers=likely-transfers:same")
        );
        Assert.Equal("1 new, line 2 namesake", await ImportAsync("Name;Email\nAda Roy;namesake@example.org"));

        Assert.Equal(
            "Ada Roy|12|zoe@example.org|7",
            JoinFieldValues((await ListAttendeesAsync()).Single(person => person.Id == id))
        );
    }

    [Theory]
    [InlineData("", "", "file_unreadable")]
    [InlineData("PK\u0003\u0004 no archive", "", "file_unreadable")]
    [InlineData("Name\n\"Ada\nBob\nCy", "", "file_unreadable")]
    [InlineData("Name\nAda", "columns=name:2", "invalid")]
    [InlineData("Name\nAda", "columns=age:1", "invalid")]
    [InlineData("Name\nAda", "keep=0", "invalid")]
    [InlineData("Name\nAda", "sheet=Other", "invalid")]
    [InlineData("Name\nAda", "dates=7", "invalid")]
    [InlineData("Name\nAda", "answers=hidden", "invalid")]
    [InlineData("<html><table>\n<tr><td>Ada</td></tr>", "", "file_unreadable")]
    public async Task Import_BadFileOrQuery_IsRefused(string file, string query, string code)
    {
        using var response = await PostImportFileAsync(
            HttpTestExtensions.CreateEncodedContent(file, "text/csv", "windows-1251"),
            query
        );
        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, code);
    }

    private string? FormatLocalTime(DateTimeOffset? time) =>
        time is { } known
            ? $"{api.Services.GetRequiredService<PublicOptions>().Zone.ToLocalTime(known):yyyy-MM-dd HH:mm}"
            : null;

    private Uri GetCampaignUri(string path) => $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();

    private Task<HttpResponseMessage> PostImportFileAsync(HttpContent file, string query) =>
        _imports.PostAsync(_campaign, file, query);

    /// <summary>For tests of reading, and for concurrent imports, whose plans depend on their order.</summary>
    private Task<HttpResponseMessage> PostWithoutGoldenPlanAsync(HttpContent file, string query = "") =>
        _campaign.StaffClient.PostAsync(GetCampaignUri($"import?{query}"), file, Cancellation);

    /// <summary>Imports a file with the suggested answers, as a user of the console does by default.</summary>
    private async Task<string> ImportAsync(string file, string query = "", string charset = "utf-8")
    {
        using var response = await PostImportFileAsync(
            HttpTestExtensions.CreateEncodedContent(file, "text/csv", charset),
            $"suggestions=true&{query}"
        );
        return await ReadImportSummaryAsync(response);
    }

    private async Task<CertificateInfo[]> ListAttendeesAsync() =>
        [
            .. (
                await api
                    .Services.GetRequiredService<TicketStore>()
                    .ListAsync(_campaign.Slug, since: null, Cancellation)
            )
                .Where(person => !person.Revoked)
                .OrderBy(person => person.Name, StringComparer.Ordinal),
        ];
}
