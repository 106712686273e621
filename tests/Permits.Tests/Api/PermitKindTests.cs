using ClosedXML.Excel;
using UglyToad.PdfPig;

namespace Actors.Permits.Tests.Api;

/// <summary>Kinds change every list and import, so each test has its own installation.</summary>
public sealed class PermitKindTests
{
    private const string Register = "/api/permits";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("2026-03-01", 12, null, "2027-02-28")]
    [InlineData("2026-01-31", 1, null, "2026-02-28")]
    [InlineData("2026-03-01", null, 14, "2026-03-14")]
    [InlineData("2026-03-01", null, null, "")]
    public void FindEnd_ByUsualLength_IncludesTheFirstDay(string starts, int? months, int? days, string expected)
    {
        var kind = new PermitKind("skip", "Skip") { Months = months, Days = days };

        Assert.Equal(expected, $"{kind.FindEnd(DateOnly.Parse(starts, CultureInfo.InvariantCulture)):O}");
    }

    [Fact]
    public async Task Permits_OfOneHolderAndTwoKinds_AreSeparateInListsRenewalsAndReports()
    {
        await using var office = await ConnectedOffice.StartAsync();
        Assert.Null((await office.GetAsync(Register))["items"]![0]!["kind"]);
        Assert.Null(await FindKindRowsAsync(office));
        await PutKindAsync(office, "terrace", new { name = "Terrace", months = 6 });
        await PutKindAsync(office, "skip", new { name = "Skip", days = 14 });

        var terrace = await EnterAsync(office, "terrace", "2026-06-01");
        var skip = await EnterAsync(office, "skip", "2026-06-01");
        var nextSkip = await EnterAsync(office, "skip", "2026-12-01");

        Assert.Equal("2026-11-30 2026-06-14", $"{terrace["ends"]} {skip["ends"]}");
        Assert.NotEqual($"{terrace["id"]}", $"{skip["id"]}");
        Assert.Equal($"{skip["id"]}", $"{nextSkip["id"]}");
        var renewed = await office.PostAsync($"{Register}/{terrace["id"]}/renew", new { starts = "2026-12-01" });
        Assert.Equal("2027-05-31", $"{renewed["terms"]![1]!["ends"]}");

        await PutKindAsync(office, "terrace", new { name = "Pavement café", months = 6 });
        Assert.Equal("Pavement café", await ListKindNamesAsync(office, "terrace"));
        Assert.Equal("Dossiers Dossiers", await ListKindNamesAsync(office, "dossiers"));
        Assert.Equal("", await ListKindNamesAsync(office, "none"));
        var rows = await FindKindRowsAsync(office);
        Assert.Contains("Pavement café [1,1,0]", rows!);
        Assert.Contains("Skip [1,1,0]", rows!);
        var narrowed = await office.GetAsync("/api/reports?filter=kinds:skip");
        Assert.Equal(1, (int)Assert.Single(narrowed["modules"]!.AsArray())!["figures"]![0]!["value"]!);
        Assert.DoesNotContain("manual/", $"{await office.GetAsync("/api/permits/overview")}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Permit_WithoutAnEnd_IsValidUntilWithdrawn_EvenAfterItsKindIsRemoved()
    {
        await using var office = await ConnectedOffice.StartAsync();
        await PutKindAsync(office, "shop", new { name = "Shop", hasNoEnd = true });
        var permit = await EnterAsync(office, "shop", "2026-06-01");
        var path = $"{Register}/{permit["id"]}";
        var (number, code) = ($"{permit["number"]}", $"{permit["checkCode"]}");

        await office.SendAsync(HttpMethod.Delete, $"{Register}/kinds/shop", body: null);
        var corrected = await office.SendAsync(
            HttpMethod.Put,
            path,
            new { lastName = "Blue Door", starts = "2026-05-01" }
        );

        Assert.Equal("Shop valid", $"{corrected["kindName"]} {corrected["status"]}");
        Assert.Null(corrected["ends"]);
        Assert.Null(Assert.Single(corrected["terms"]!.AsArray())!["ends"]);
        Assert.Equal("", $"{(await office.CheckAsync(number, code))["data"]![0]!["date_de_fin_apt"]}");
        Assert.DoesNotContain("9999-", $"{await office.GetAsync($"{path}/history")}", StringComparison.Ordinal);
        var preview = await office.PostAsync($"{Register}/renew/preview", new { ids = new[] { $"{permit["id"]}" } });
        Assert.Null(preview["permits"]![0]!["term"]);

        using var client = office.Api.CreateClient();
        var another = new
        {
            lastName = "Red Door",
            starts = "2026-06-01",
            kind = "shop",
        };
        using var refused = await client.PostAsJsonAsync(Register, another, Cancellation);
        Assert.NotNull((await refused.ReadJsonAsync())["errors"]!["kind"]);

        await office.PostAsync($"{path}/withdraw");
        Assert.Equal("invalid", $"{(await office.CheckAsync(number, code))["status"]}");
    }

    [Theory]
    [InlineData("Classification_Description")]
    [InlineData("Druh")]
    public async Task Import_WithTwoKindsOfOneHolder_CreatesBoth_AndCanBeRepeated(string header)
    {
        await using var office = await ConnectedOffice.StartAsync();
        var file = $"""
            Business_Name,Street_Address,{header},License_Expir_Date,Issue_Date
            BLUE DOOR,4 ELM ST,RESTAURANT,2027-03-31T04:00:00.000Z,2026-03-02T04:00:00.000Z
            BLUE DOOR,4 ELM ST,SIDEWALK CAFE,2027-03-31T04:00:00.000Z,2026-03-02T04:00:00.000Z
            SWIFT CARS,7 QUAY RD,TAXI COMPANY,2027-03-31T04:00:00.000Z,2026-03-02T04:00:00.000Z
            """;

        Assert.Equal("""{"new":3}""", await ImportAsync(office, file, "suggestions=true"));

        Assert.Equal("RESTAURANT", await ListKindNamesAsync(office, "restaurant"));
        Assert.Equal("SIDEWALK CAFE", await ListKindNamesAsync(office, "sidewalkcafe"));
        Assert.Equal("""{"unchanged":3}""", await ImportAsync(office, file));
    }

    [Fact]
    public async Task Import_WithoutLastDays_HasNoEndOnlyIfTheFileSaysSo_AndItsExportChangesNothing()
    {
        await using var office = await ConnectedOffice.StartAsync();
        const string Row = "RETAIL STORE,B50-1000000,OAK TEA,10-MAY-2026,OAK FOODS INC";
        const string Header = "Category,Licence No.,Operating Name,Issued,Client Name";

        Assert.Equal("""{"refused":1}""", await ImportAsync(office, $"{Header}\n{Row}", "suggestions=true"));
        Assert.Equal(
            """{"refused":1}""",
            await ImportAsync(office, $"{Header},Expiry date,Cancel Date\n{Row},,", "suggestions=true")
        );
        Assert.Empty((await office.GetAsync($"{Register}/kinds"))["items"]!.AsArray());
        Assert.Equal("""{"new":1}""", await ImportAsync(office, $"{Header},Cancel Date\n{Row},", "suggestions=true"));
        Assert.True((bool)(await office.GetAsync($"{Register}/kinds/retailstore"))["hasNoEnd"]!);

        using var client = office.Api.CreateClient();
        var export = await client.GetByteArrayAsync(
            $"{Register}.xlsx?language=en&kind=retailstore".ToUri(),
            Cancellation
        );
        using var stream = new MemoryStream(export);
        using var book = new XLWorkbook(stream);
        var row = Assert.Single(book.Worksheet(1).RowsUsed().Skip(1));
        Assert.Equal(("", "RETAIL STORE"), (row.Cell("G").GetString(), row.LastCellUsed()!.GetString()));
        using var content = new ByteArrayContent(export);
        content.Headers.ContentType = new("application/octet-stream");
        Assert.Equal("""{"unchanged":1}""", await ImportAsync(office, content, query: ""));
    }

    [Fact]
    public async Task Import_OfTheSameRowsWithKinds_UpdatesThePermits_AndRenewsNoneAcrossKinds()
    {
        await using var office = await ConnectedOffice.StartAsync();
        const string Header = "Permit number,Name,Start date,Expiry date";
        const string Ada = "820001,Ada King,2026-01-01,2026-12-31";
        const string Bo = ",Bo Li,2026-01-01,2026-12-31";
        const string Cy = ",Cy Roy,2026-01-01,2026-12-31";
        await ImportAsync(office, $"{Header}\n{Ada}\n{Bo}\n{Cy}");

        Assert.Equal(
            """{"updated":2}""",
            await ImportAsync(office, $"{Header},Kind\n{Ada},Stall\n{Bo},Skip", "suggestions=true")
        );
        Assert.Equal("""{"updated":1}""", await ImportAsync(office, $"{Header}\n{Cy}", "answers=kind:skip"));

        Assert.Equal("Skip Skip", await ListKindNamesAsync(office, "skip"));
        var history = await office.GetAsync($"{Register}/manual_820001/history");
        Assert.Equal("""["kind"]""", history["items"]![0]!["details"]!["fields"]!.ToJsonString());
        Assert.Equal(
            """{"refused":1}""",
            await ImportAsync(office, $"{Header},Kind\n820001,Ada King,2027-01-01,2027-12-31,Skip")
        );
    }

    [Fact]
    public async Task Import_WithAnEmptyAndAnUnreadableLastDay_FillsOnlyTheEmptyOne()
    {
        await using var office = await ConnectedOffice.StartAsync();
        await PutKindAsync(office, "mooring", new { name = "Mooring", months = 120 });
        const string Rows = """
            Permit number,Name,Start date,Expiry date,Catégorie
            820011,Ada King,2026-01-01,,mooring
            820012,Bo Li,2026-01-01,2026-02-31,Mooring
            820013,Cy Roy,2026-01-01,2026-12-31,Mooring
            """;

        await ImportAsync(office, Rows);

        Assert.Equal("Mooring Mooring", await ListKindNamesAsync(office, "mooring"));
        Assert.Equal("2035-12-31", $"{(await office.GetAsync($"{Register}/manual_820011"))["ends"]}");
    }

    [Theory]
    [InlineData("Shop", "", null)]
    [InlineData("Shop", "n/a", null)]
    [InlineData("Terrace", "", "2027-05-31")]
    [InlineData("Terrace", "never", null)]
    public async Task Import_WhoseOnlyLastDayIsTakenOut_GivesTheUsualOneOrNone(string kind, string cell, string? ends)
    {
        await using var office = await ConnectedOffice.StartAsync();
        await PutKindAsync(office, "shop", new { name = "Shop", hasNoEnd = true });
        await PutKindAsync(office, "terrace", new { name = "Terrace", months = 12 });
        var start = $"Permit number,Name,Kind,Start date,Expiry date\n820021,Ada King,{kind},2026-06-01,";
        await ImportAsync(office, start + "2026-12-31");

        Assert.Equal("""{"updated":1}""", await ImportAsync(office, start + cell));

        Assert.Equal(ends, (string?)(await office.GetAsync($"{Register}/manual_820021"))["ends"]);
        Assert.Equal("""{"unchanged":1}""", await ImportAsync(office, start + cell));
    }

    [Fact]
    public async Task Import_OfAnotherOfficesExport_KeepsAPermitWithoutAnEndBesideOneWithAnEnd()
    {
        await using var office = await ConnectedOffice.StartAsync();
        const string Rows = """
            Permit number,Surname,First day of the permit,Last day of the permit,Link to the public check,Kind of permit
            820031,Ada King,2026-01-01,,https://example.org/permit#820031/1,Shop
            820032,Bo Li,2026-01-01,2026-12-31,https://example.org/permit#820032/2,Shop
            """;

        Assert.Equal("""{"new":2}""", await ImportAsync(office, Rows, "suggestions=true"));

        Assert.Null((await office.GetAsync($"{Register}/manual_820031"))["ends"]);
        Assert.True((bool)(await office.GetAsync($"{Register}/kinds/shop"))["hasNoEnd"]!);
    }

    [Fact]
    public async Task SheetAndQrCode_OfAPermitWithoutAnEnd_HaveNoLastDay()
    {
        await using var office = await ConnectedOffice.StartAsync();
        await PutKindAsync(office, "shop", new { name = "Shop", hasNoEnd = true });
        var permit = await EnterAsync(office, "shop", "2026-06-01");
        await office.SendAsync(HttpMethod.Put, "/api/campaigns/gate", new { name = "Gate" });

        var code = await office.PostAsync($"/api/dossiers/{permit["id"]}/certificate", new { campaignId = "gate" });
        using var client = office.Api.CreateClient();
        var sheet = await client.GetByteArrayAsync(
            $"{Register}/{permit["id"]}/handout.pdf?language=en".ToUri(),
            Cancellation
        );

        var ticket = office.Api.Services.GetRequiredService<IGrainFactory>().GetCertificateGrain((Guid)code["id"]!);
        Assert.Null((await ticket.GetAsync())!.ValidityEnd);
        using var pdf = PdfDocument.Open(sheet);
        Assert.Contains("Shop", pdf.GetPage(1).Text, StringComparison.Ordinal);
        Assert.Contains("No end", pdf.GetPage(1).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restore_OfABackup_BringsBackTheKindsWithTheirPermits()
    {
        await using var api = await ApiServer.StartAsync();
        using var client = api.CreateClient();
        using var saved = await client.PutAsJsonAsync(
            $"{Register}/kinds/shop",
            new { name = "Shop", hasNoEnd = true },
            Cancellation
        );
        using var entered = await client.PostAsJsonAsync(
            Register,
            new
            {
                lastName = "Blue Door",
                kind = "shop",
                starts = "2020-01-01",
            },
            Cancellation
        );
        var data = new BackupSource(
            [.. api.Services.GetServices<ModuleSchema>()],
            api.DataPath,
            connectionString: null,
            uploadFolder: null
        );
        using var backup = new MemoryStream();
        await new BackupWriter(data, passphrase: null, new(), TimeProvider.System).WriteAsync(backup, Cancellation);
        using var renamed = await client.PutAsJsonAsync($"{Register}/kinds/shop", new { name = "Store" }, Cancellation);

        await api.StopAsync();
        backup.Position = 0;
        await new BackupRestorer(data, passphrase: null, new(), TimeProvider.System).RestoreAsync(
            backup,
            replace: true,
            Cancellation
        );
        await api.RestartAsync();

        using var listed = await client.GetAsync($"{Register}?kind=shop".ToUri(), Cancellation);
        var permit = Assert.Single((await listed.ReadJsonAsync())["items"]!.AsArray())!;
        Assert.Equal("Shop valid", $"{permit["kindName"]} {permit["status"]}");
    }

    private static Task<JsonNode> PutKindAsync(ConnectedOffice office, string id, object kind) =>
        office.SendAsync(HttpMethod.Put, $"{Register}/kinds/{id}", kind);

    private static Task<JsonNode> EnterAsync(ConnectedOffice office, string kind, string starts) =>
        office.PostAsync(
            Register,
            new
            {
                lastName = "Blue Door",
                reference = "AT-26-042",
                kind,
                starts,
            }
        );

    private static async Task<string> ListKindNamesAsync(ConnectedOffice office, string kind)
    {
        var page = await office.GetAsync($"{Register}?kind={kind}");
        return string.Join(' ', page["items"]!.AsArray().Select(permit => $"{permit!["kindName"]}"));
    }

    private static async Task<List<string>?> FindKindRowsAsync(ConnectedOffice office)
    {
        var report = await office.GetAsync("/api/reports");
        var table = report["modules"]!
            .AsArray()
            .SelectMany(module => module!["breakdowns"]!.AsArray())
            .FirstOrDefault(breakdown => $"{breakdown!["name"]}" is "kinds");
        return table?["rows"]!.AsArray().Select(row => $"{row!["label"]} {row["values"]!.ToJsonString()}").ToList();
    }

    private static async Task<string> ImportAsync(ConnectedOffice office, string file, string query = "")
    {
        using var content = new StringContent(file, Encoding.UTF8, "text/csv");
        return await ImportAsync(office, content, query);
    }

    /// <summary>Returns the counts of the outcomes.</summary>
    private static async Task<string> ImportAsync(ConnectedOffice office, HttpContent content, string query)
    {
        using var client = office.Api.CreateClient();
        using var response = await client.PostAsync($"{Register}/import?{query}".ToUri(), content, Cancellation);
        var answer = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, $"{answer}");
        return answer["counts"]!.ToJsonString();
    }
}
