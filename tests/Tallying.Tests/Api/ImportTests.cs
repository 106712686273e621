using ClosedXML.Excel;
using static Actors.ApiKit.ImportReports;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests importing attendees from files, and printing and mailing their codes.</summary>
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

    [Theory]
    [InlineData(
        "Ticket Full Name,Order Email,Void Status,Ticket Reference\nAda Roy,a@example.org,,A-1\nBob,,voided,A-2",
        "Ada Roy|a@example.org|A-1"
    )]
    [InlineData(
        "name,first_name,last_name,approval_status,ticket_name\nAda Roy,Ada,Roy,approved,VIP\nBob Li,Bob,Li,declined,VIP",
        "Ada Roy|VIP"
    )]
    [InlineData("Nom adhérent;Prénom adhérent;Nom payeur;Prénom payeur\nRoy;Ada;Li;Bob", "Ada Roy")]
    [InlineData("Nom participant;Supprimé;Statut du billet\nAda;Non;Payé\nBob;Oui;Payé", "Ada")]
    public async Task Import_OfOtherTicketShopFormats_CreatesTicketsOnlyForValidOrders(string file, string person)
    {
        await ImportAsync(file);
        Assert.Equal([person], (await ListAttendeesAsync()).Select(JoinFieldValues));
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

    [Theory]
    [InlineData("03/04/2036", "dates=dayFirst", "2036-04-04 00:00")]
    [InlineData("3/4/36 6:30 PM", "dates=monthFirst", "2036-03-04 18:30")]
    [InlineData("03.04.2036 à 9h30", "dates=dayFirst", "2036-04-03 09:30")]
    [InlineData("2036-04-03 18:30", "", "2036-04-03 18:30")]
    [InlineData("03/04/2036", "", null)]
    [InlineData("13/04/2036", "dates=monthFirst", null)]
    public async Task Import_Date_UsesTheGivenDayMonthOrderAndNeverGuesses(string date, string query, string? end)
    {
        Assert.Equal(
            end is null ? "1 refused, line 2 date_invalid" : "1 new",
            await ImportAsync($"Name;Valid until\nAda;{date}", query)
        );
        Assert.Equal(end, FormatLocalTime((await ListAttendeesAsync()).SingleOrDefault()?.ValidityEnd));
    }

    [Fact]
    public async Task Import_InvalidRows_AreReportedWithTheirLineNumbers() =>
        Assert.Equal(
            "3 new, 4 refused, line 4 duplicate, line 5 name_missing, line 7 number_rounded, line 8 too_many_cells, "
                + "line 6 email_invalid",
            await ImportAsync(
                "Name;Email;Ticket #\nAda;;1\n\nBob;;01\n;;2\nCy;cy at home;3\nDi;;1,23457E+12\nEd;;4;5\nJo \"Jojo\" Roy"
            )
        );

    [Fact]
    public async Task Reimport_WithOtherColumns_UpdatesTheSameCertificateAndKeepsItsOtherFields()
    {
        const string Query = "suggestions=true&columns=name:1&keep=2";
        var responses = await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => PostConcurrentImportAsync("Zoé Roy;12", Query))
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
    [InlineData("Ada;a@example.org\nAda;b@example.org", "Ada", "1 refused, line 2 ambiguous")]
    [InlineData("Ada", "Ada;a@example.org\nAda;b@example.org", "2 refused, line 2 ambiguous, line 3 ambiguous")]
    [InlineData("Ada;;1\nAda;;2", "Ada;;;refunded", "1 refused, line 2 ambiguous")]
    [InlineData("Ada", "Ada;a@example.org\nAda", "1 new, 1 unchanged")]
    public async Task Import_WithAnAmbiguousMatchByName_RefusesTheRow(string first, string second, string summary)
    {
        await ImportAsync($"Name;Email;Ticket #;Status\n{first}");
        Assert.Equal(summary, await ImportAsync($"Name;Email;Ticket #;Status\n{second}", "revoke=true"));
    }

    [Fact]
    public async Task Reimport_UpdatesReplacementTickets_AndDoesNotRestoreRevokedOnes()
    {
        await ImportAsync("Name;Ticket #\nAda;1\nBob;2\nCy;");
        var people = await ListAttendeesAsync();
        await Task.WhenAll(people[1..].Select(person => _campaign.RevokeAsync($"{person.Id}")));
        using var replaced = await _campaign.StaffClient.PostAsync(
            GetCampaignUri($"certificates/{people[0].Id}/replace"),
            content: null,
            Cancellation
        );
        var replacement = (await replaced.ReadJsonAsync())["id"];

        Assert.Equal(
            "1 updated, 2 refused, line 3 certificate_revoked, line 4 certificate_revoked, line 2 renamed",
            await ImportAsync("Name;Ticket #\nAda King;1\nBob;2\nCy;3")
        );
        Assert.Equal(
            [$"{replacement} Ada King"],
            (await ListAttendeesAsync()).Select(person => $"{person.Id} {person.Name}")
        );
    }

    [Fact]
    public async Task Import_TicketCancelledLater_IsBlockedAndRevokedOnlyOnRequest()
    {
        const string Later = "Name;Status\nAda;refunded\nBob;cancelled\nBob;paid";
        await ImportAsync("Name\nAda\nBob");

        Assert.Equal("1 unchanged, 1 cancelled, 1 blocked, line 2 cancelled_blocked", await ImportAsync(Later));
        Assert.True((await ListAttendeesAsync())[0].Blocked);
        Assert.Equal("1 unchanged, 1 cancelled, 1 revoked", await ImportAsync(Later, "revoke=true"));
        Assert.Equal("Bob", Assert.Single(await ListAttendeesAsync()).Name);
    }

    [Theory]
    [InlineData("", "", "file_unreadable")]
    [InlineData("PK\u0003\u0004 no archive", "", "file_unreadable")]
    [InlineData("Name\n\"Ada\nBob\nCy", "", "file_unreadable")]
    [InlineData("Name\nИванов", "", "charset_unknown")]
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

    private static string JoinFieldValues(Holder person) =>
        string.Join(
            '|',
            person
                .Data.Concat(Holder.SetField([], HolderKeys.Email, person.Email is "" ? person.Recipient : ""))
                .Concat(person.Metadata)
                .Where(entry => entry.Key is not (HolderKeys.GivenName or HolderKeys.Surname))
                .Select(entry => entry.Value)
        );

    private string? FormatLocalTime(DateTimeOffset? time) =>
        time is { } known
            ? $"{api.Services.GetRequiredService<PublicOptions>().Zone.ToLocalTime(known):yyyy-MM-dd HH:mm}"
            : null;

    private Uri GetCampaignUri(string path) => $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();

    private Task<HttpResponseMessage> PostImportFileAsync(HttpContent file, string query) =>
        _imports.PostAsync(_campaign, file, query);

    /// <summary>Skips the golden file, because the plans of concurrent imports depend on their order.</summary>
    private Task<HttpResponseMessage> PostConcurrentImportAsync(string file, string query) =>
        _campaign.StaffClient.PostAsync(GetCampaignUri($"import?{query}"), new StringContent(file), Cancellation);

    [Fact]
    public async Task Import_RowOfAnErasedAttendee_IsRejectedUntilAddedByHand()
    {
        const string Rows = "Name;Email\nZoé Roy;zoe@example.org";
        await ImportAsync(Rows);
        var id = Assert.Single(await ListAttendeesAsync()).Id;
        await api
            .Services.GetRequiredService<CertificateEraser>()
            .EraseAsync(_campaign.Slug, id, revoke: true, TestContext.Current.CancellationToken);

        Assert.Contains("line 2 certificate_erased", await ImportAsync(Rows), StringComparison.Ordinal);

        await _campaign.NewCertificateAsync(
            new { data = new { name = "Zoé Roy" }, metadata = new { email = "zoe@example.org" } }
        );
        Assert.DoesNotContain("certificate_erased", await ImportAsync(Rows), StringComparison.Ordinal);
        Assert.NotEqual(id, Assert.Single(await ListAttendeesAsync(), holder => !holder.Erased).Id);
    }

    [Theory]
    [InlineData("Name;Email\nZoé Roy;zoe@example.org")]
    [InlineData("Name;Barcode\nZoé Roy;qqndgffgyw4tdgcacx6bb3bgemq69cxj")]
    public async Task Import_RowOfALapsedMember_CreatesOneNewTicket(string rows)
    {
        await ImportAsync(rows);
        var lapsed = Assert.Single(await ListAttendeesAsync());
        await api
            .Services.GetRequiredService<CertificateEraser>()
            .EraseAsync(_campaign.Slug, lapsed.Id, revoke: false, TestContext.Current.CancellationToken);

        await ImportAsync(rows);
        await ImportAsync(rows);

        var renewed = Assert.Single(await ListAttendeesAsync(), holder => !holder.Erased);
        Assert.NotEqual(lapsed.Id, renewed.Id);
        Assert.Equal(lapsed.Barcodes?.Length, renewed.Barcodes?.Length);
    }

    /// <summary>Imports a file with the suggested answers, as a user of the console does by default.</summary>
    private async Task<string> ImportAsync(string file, string query = "", string charset = "utf-8")
    {
        using var response = await PostImportFileAsync(
            HttpTestExtensions.CreateEncodedContent(file, "text/csv", charset),
            $"suggestions=true&{query}"
        );
        return await ReadImportSummaryAsync(response);
    }

    private async Task<Holder[]> ListAttendeesAsync() =>
        [
            .. (
                await api
                    .Services.GetRequiredService<HolderStore>()
                    .ListAsync(_campaign.Slug, since: null, Cancellation)
            )
                .Where(person => !person.Revoked)
                .OrderBy(person => person.Name, StringComparer.Ordinal),
        ];
}
