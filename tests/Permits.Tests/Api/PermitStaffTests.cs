using System.IO.Compression;
using Actors.Privacy;

namespace Actors.Permits.Tests.Api;

/// <summary>Tests the staff routes for dossiers, alerts, reports and schedules.</summary>
[Collection(PermitCollection.Name)]
public sealed class PermitStaffTests(PermitApi api)
{
    private static readonly DateOnly s_permitStart = new(2026, 1, 15);
    private static readonly DateTimeOffset s_decisionTime = new(2026, 1, 6, 10, 0, 0, TimeSpan.Zero);

    [Fact]
    public async Task PutDossier_Twice_CreatesAndThenReplaces()
    {
        var dossier = new SampleDossier().WithNumber(400_010);
        var path = $"/api/dossiers/{dossier.Key}";

        using var created = await api.SendAsync(HttpMethod.Put, path, dossier.ToString());
        using var replaced = await api.SendAsync(
            HttpMethod.Put,
            path,
            dossier.WithState("refused", api.Now).ToString()
        );

        Assert.Equal((HttpStatusCode.Created, HttpStatusCode.OK), (created.StatusCode, replaced.StatusCode));
        var stored = await api.GetJsonAsync(created.Headers.Location!.ToString());
        Assert.Equal((dossier.Key, "refused"), ((string?)stored["id"], (string?)stored["record"]!["state"]));
    }

    [Fact]
    public async Task IssuePermit_InAnArchivedCampaign_IsRefused()
    {
        var dossier = new SampleDossier().WithNumber(400_911).WithDates(api.Today, api.Today.AddDays(30));
        var path = $"/api/dossiers/{dossier.Key}";
        await api.PutDossierAsync(dossier);
        using var campaign = await api.SendAsync(HttpMethod.Put, "/api/campaigns/past", """{"name":"Past"}""");
        using var archived = await api.SendAsync(
            HttpMethod.Put,
            "/api/campaigns/past/archive",
            """{"isArchived":true}"""
        );

        using var issued = await api.SendAsync(HttpMethod.Post, $"{path}/certificate", """{"campaignId":"past"}""");

        await issued.ShouldBeProblemAsync(HttpStatusCode.Conflict, "campaign_archived");
        Assert.Null((await api.GetJsonAsync(path))["certificateId"]);
    }

    [Fact]
    public async Task IssuePermit_Twice_CreatesOneCertificate()
    {
        const string Body = """{"campaignId":"permits"}""";
        var dossier = new SampleDossier().WithNumber(400_011).WithDates(api.Today, api.Today.AddDays(30));
        var path = $"/api/dossiers/{dossier.Key}";
        await api.PutDossierAsync(dossier);
        using var campaign = await api.SendAsync(HttpMethod.Put, "/api/campaigns/permits", """{"name":"Permits"}""");

        using var issued = await api.SendAsync(HttpMethod.Post, $"{path}/certificate", Body);
        using var repeated = await api.SendAsync(HttpMethod.Post, $"{path}/certificate", Body);

        Assert.Equal((HttpStatusCode.Created, HttpStatusCode.OK), (issued.StatusCode, repeated.StatusCode));
        var id = (string)(await repeated.ReadJsonAsync())["id"]!;
        Assert.Equal(id, (string?)(await api.GetJsonAsync(path))["certificateId"]);
        var certificate = await api.GetJsonAsync(issued.Headers.Location!.ToString());
        Assert.Contains(id, certificate.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Dossier_WithInvalidFields_IsStoredAndListed()
    {
        var dossier = new SampleDossier().WithNumber(400_001).WithState("closed", s_decisionTime);
        dossier.Json["ds_data"]!["champs_private"]![0]!["value"] = "2026-02-31";

        var saved = await api.PutDossierAsync(dossier);

        Assert.True((bool)saved["changed"]!);
        Assert.Contains(
            "n’est pas une date",
            (string?)Assert.Single(saved["faults"]!.AsArray()),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "123-400001",
            (await api.GetJsonAsync("/api/dossiers/problems?limit=1000"))["items"]!
                .AsArray()
                .Select(item => (string?)item!["id"])
        );
        Assert.Equal(1, (int)(await api.GetJsonAsync("/api/dossiers/problems?search=400001"))["total"]!);
        var english = await api.GetJsonAsync("/api/dossiers/123-400001?language=en");
        Assert.Equal(100, (int)english["alerts"]![0]!["code"]!);
        Assert.Equal("accepted, permit start date missing", (string?)english["alerts"]![0]!["message"]);
        Assert.EndsWith("is not a date", (string?)english["record"]!["faults"]![0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task ListDossiers_OverTheWholeCalendar_FindsARefusedOneByName()
    {
        var dossier = new SampleDossier().WithNumber(400_002).WithName("Zoé", "Ybert");
        await api.PutDossierAsync(dossier.WithState("refused", s_decisionTime));

        var page = await api.GetJsonAsync("/api/dossiers?search=ybert&show=refused&from=0001-01-01&to=9999-12-31");

        Assert.Equal("Zoé Ybert", (string?)Assert.Single(page["items"]!.AsArray())!["applicantName"]);
    }

    [Fact]
    public async Task PutAndImport_ErasedDossier_SayThatItWasErased()
    {
        var dossier = new SampleDossier().WithNumber(400_090);
        await api
            .Services.GetRequiredService<ErasureStore>()
            .RequestAsync(DossierErasureKinds.Dossier, dossier.Key, TestContext.Current.CancellationToken);

        using var put = await api.SendAsync(HttpMethod.Put, $"/api/dossiers/{dossier.Key}", dossier.ToString());
        using var import = await api.SendAsync(
            HttpMethod.Post,
            "/api/dossiers/import",
            dossier.ToString(),
            "application/x-ndjson"
        );

        Assert.Equal(HttpStatusCode.Conflict, put.StatusCode);
        Assert.Equal("dossier_erased", (string?)(await put.ReadJsonAsync())["code"]);
        Assert.Equal(1, (int)(await import.ReadJsonAsync())["erased"]!);
    }

    [Fact]
    public async Task Erasure_RightAfterRepeatedReads_RemovesTheKeyFromTheAuditSummary()
    {
        var dossier = new SampleDossier().WithNumber(400_091);
        await api.PutDossierAsync(dossier);
        await api.GetJsonAsync($"/api/dossiers/{dossier.Key}");
        await api.GetJsonAsync($"/api/dossiers/{dossier.Key}");

        var selection = $$"""{"records":[{"kind":"dossier","id":"{{dossier.Key}}"}]}""";
        using var response = await api.SendAsync(HttpMethod.Post, "/api/privacy/erasures", selection);

        // Only a summary row has a colon before its subject.
        await api.StaffClient.GetUntilAsync("/api/audit?descending=true&search=erased", page =>
            page.ToJsonString().Contains(": [erased]", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Alerts_ArePaged_AndCanBeMarkedHandled()
    {
        foreach (var number in Enumerable.Range(400_100, 5))
        {
            var dossier = new SampleDossier()
                .WithNumber(number)
                .WithState("closed", s_decisionTime)
                .WithDates(s_permitStart, s_permitStart.AddDays(-1));
            dossier.Json["metadata"]!["group"]!["id"] = "13";
            await api.PutDossierAsync(dossier);
        }

        var found = new List<string?>();
        for (var offset = 0; offset < 5; offset += 2)
        {
            var page = await api.GetJsonAsync($"/api/alerts?group=13&code=102&open=true&limit=2&offset={offset}");
            found.AddRange(page["items"]!.AsArray().Select(item => (string?)item!["dossierId"]));
            Assert.Equal(5, (int)page["total"]!);
        }

        Assert.Equal(
            ["123-400100", "123-400101", "123-400102", "123-400103", "123-400104"],
            found.Order(StringComparer.Ordinal)
        );
        using var tooLong = await api.SendAsync(
            HttpMethod.Patch,
            "/api/alerts/123-400100/102",
            $$"""{"comment":"{{new string('x', 2_001)}}"}"""
        );
        Assert.Equal(HttpStatusCode.BadRequest, tooLong.StatusCode);
        using var handled = await api.SendAsync(
            HttpMethod.Patch,
            "/api/alerts/123-400100/102",
            """{"handled":true,"comment":"Relancé"}"""
        );
        Assert.Equal(
            ("Relancé", true),
            (
                (string?)(await handled.ReadJsonAsync())["comment"],
                (await api.GetJsonAsync("/api/dossiers/123-400100"))["alerts"]![0]!["handledAt"] is not null
            )
        );
        var left = await api.GetJsonAsync(
            "/api/alerts?group=13&code=102&open=true&handled=false&snoozed=false&sort=dossierId&limit=1"
        );
        Assert.Equal((4, "123-400101"), ((int)left["total"]!, (string?)left["items"]![0]!["dossierId"]));
    }

    [Theory]
    [InlineData("/api/alerts?code=7", "code")]
    [InlineData("/api/alerts?sort=record", "sort")]
    [InlineData("/api/dossiers/problems?limit=0", "limit")]
    [InlineData("/api/dossiers?show=closed", "show")]
    [InlineData("/api/dossiers?show=decided&on=2026-01-01", "on")]
    [InlineData("/api/permits/checks?limit=0", "limit")]
    [InlineData("/api/permits/reports?from=9999-12", "from")]
    [InlineData("/api/permits/reports?to=May", "to")]
    [InlineData("/api/permits/overview?period=May", "period")]
    [InlineData("/api/permits/overview?period=2999-01", "period")]
    public async Task List_WithAnInvalidParameter_NamesIt(string path, string parameter)
    {
        using var response = await api.SendAsync(HttpMethod.Get, path);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]?[parameter]);
    }

    [Fact]
    public async Task DeleteAlerts_RemovesThemButKeepsTheDossier()
    {
        var dossier = new SampleDossier().WithNumber(400_110).WithDates(s_permitStart, ends: null);
        await api.PutDossierAsync(dossier);
        Assert.Equal(1, (int)(await api.GetJsonAsync($"/api/alerts?search={dossier.Key}"))["total"]!);

        using var response = await api.SendAsync(HttpMethod.Delete, "/api/alerts");

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.Empty((await api.GetJsonAsync($"/api/dossiers/{dossier.Key}"))["alerts"]!.AsArray());
    }

    [Fact]
    public async Task DeleteAlerts_WithAFilter_DeletesNothing()
    {
        var dossier = new SampleDossier().WithNumber(400_119).WithDates(s_permitStart, ends: null);
        await api.PutDossierAsync(dossier);

        using var response = await api.SendAsync(HttpMethod.Delete, "/api/alerts?handled=true");

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Single((await api.GetJsonAsync($"/api/dossiers/{dossier.Key}"))["alerts"]!.AsArray());
    }

    [Fact]
    public async Task Import_ReportsTheOutcomeOfEachLine()
    {
        var lines = string.Join(
            '\n',
            new SampleDossier().WithNumber(400_201),
            "",
            "{",
            """{"ds_key":7}""",
            new SampleDossier().WithNumber(400_202),
            new SampleDossier().WithNumber(400_201)
        );

        using var response = await api.SendAsync(
            HttpMethod.Post,
            "/api/dossiers/import",
            lines,
            "application/x-ndjson"
        );

        var report = await response.ReadJsonAsync();
        Assert.Equal((2, 1, 2), ((int)report["saved"]!, (int)report["unchanged"]!, (int)report["refusedCount"]!));
        Assert.Equal("""[{"line":6,"dossierId":"123-400201","firstLine":1}]""", report["repeated"]!.ToJsonString());
        Assert.Equal([3, 4], report["refused"]!.AsArray().Select(line => (int)line!["line"]!).Order());
    }

    [Theory]
    [InlineData(400_211, "POST", "import", "windows-1252")]
    [InlineData(400_212, "POST", "import", "utf-16")]
    [InlineData(400_213, "PUT", "123-400213", "windows-1252")]
    public async Task Dossier_InAnotherCharset_KeepsItsAccentedFields(
        int number,
        string method,
        string path,
        string charset
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Parse(method), $"/api/dossiers/{path}");
        request.Content = HttpTestExtensions.CreateEncodedContent(
            System.Text.RegularExpressions.Regex.Unescape(new SampleDossier().WithNumber(number).ToString()),
            $"application/json; charset={charset}",
            charset
        );

        using var response = await api.StaffClient.SendAsync(request, TestContext.Current.CancellationToken);

        Assert.Equal("Ada", (string?)(await api.GetJsonAsync($"/api/dossiers/123-{number}"))["record"]!["firstName"]);
    }

    [Theory]
    [InlineData("/api/alerts.xlsx")]
    [InlineData(PermitApi.WorkInFrancePrefix + "/alerts/download")]
    public async Task Download_RequiresAToken_AndAcceptsItAsABasicPassword(string path)
    {
        using var browser = api.CreateClient();
        using var challenged = await browser.GetAsync(path.ToUri(), TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Unauthorized, challenged.StatusCode);
        Assert.Contains(challenged.Headers.WwwAuthenticate, challenge => challenge.Scheme == "Basic");

        browser.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Basic",
            Convert.ToBase64String(Encoding.UTF8.GetBytes($"anybody:{ApiFactory.AdminToken}"))
        );
        using var workbook = await browser.GetAsync(path.ToUri(), TestContext.Current.CancellationToken);

        Assert.Equal(HttpStatusCode.OK, workbook.StatusCode);
        Assert.Equal(
            "WIF_dossiers-en-souffrance.xlsx",
            workbook.Content.Headers.ContentDisposition?.FileNameStar
                ?? workbook.Content.Headers.ContentDisposition?.FileName
        );
        Assert.Equal(
            "PK"u8.ToArray(),
            (await workbook.Content.ReadAsByteArrayAsync(TestContext.Current.CancellationToken))[..2]
        );
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("?language=en", true)]
    public async Task Download_FollowsTheQuery_ButNotTheBrowsersLanguage(string query, bool isEnglish)
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var browser = api.CreateClientWithToken();
        browser.DefaultRequestHeaders.AcceptLanguage.ParseAdd("en");

        var file = await browser.GetByteArrayAsync(
            $"{PermitApi.WorkInFrancePrefix}/alerts/download{query}".ToUri(),
            cancellation
        );

        await using var archive = new ZipArchive(new MemoryStream(file));
        using var reader = new StreamReader(await archive.GetEntry("xl/workbook.xml")!.OpenAsync(cancellation));
        var sheetList = await reader.ReadToEndAsync(cancellation);
        Assert.Equal(isEnglish, sheetList.Contains("Open alerts", StringComparison.Ordinal));
    }

    [Fact]
    public async Task MonthlyReport_CanBeDownloadedWhenEmpty_ButNotForAnInvalidMonthOrGroup()
    {
        await api.PutDossierAsync(new SampleDossier().WithNumber(400_301).WithState("closed", s_decisionTime));

        using var empty = await api.SendAsync(
            HttpMethod.Get,
            $"{PermitApi.WorkInFrancePrefix}/monthly-reports/2020/2/75/download"
        );
        Assert.Equal("WIF_2020-02_ud75.xlsx", empty.Content.Headers.ContentDisposition?.FileNameStar);
        foreach (
            var path in (string[])["2020/13/75", "2020/0/75", "x/1/75", "2020/1/999", "2199/1/75", "2020/1/%2e%2e"]
        )
        {
            using var none = await api.SendAsync(
                HttpMethod.Get,
                $"{PermitApi.WorkInFrancePrefix}/monthly-reports/{path}/download"
            );
            Assert.Equal(HttpStatusCode.NotFound, none.StatusCode);
        }
    }

    [Fact]
    public async Task MonthlyReports_AreFilteredAndPaged_AndLinkToTheirWorkbooks()
    {
        const string Quarter = "/api/permits/reports?from=2019-01&to=2019-03";
        await api.PutDossierAsync(new SampleDossier().WithNumber(400_302));
        foreach (var month in (string[])["2019-01", "2019-03", "2019-04"])
        {
            using var computed = await api.SendAsync(HttpMethod.Get, $"/api/permits/reports/75/{month}/report.xlsx");
            computed.EnsureSuccessStatusCode();
        }

        var page = await api.GetJsonAsync($"{Quarter}&group=75&offset=1&limit=1");

        Assert.Equal(2, (int)page["total"]!);
        using var workbook = await api.SendAsync(HttpMethod.Get, (string)page["items"]![0]!["url"]!);
        Assert.Equal("WIF_2019-03_ud75.xlsx", workbook.Content.Headers.ContentDisposition?.FileNameStar);
        Assert.Equal(0, (int)(await api.GetJsonAsync($"{Quarter}&group=13"))["total"]!);
    }

    [Fact]
    public async Task ReportOfAYear_WithADossierThatWasSentBack_HasTheFiguresOfTheOverview()
    {
        var sentBackAt = new DateTimeOffset(2018, 1, 9, 9, 0, 0, TimeSpan.Zero);
        var dossier = new SampleDossier().WithNumber(400_304);
        await api.PutDossierAsync(dossier.WithState("initiated", sentBackAt.AddDays(-67)));
        await api.PutDossierAsync(dossier.WithState("initiated", sentBackAt));
        await api.PutDossierAsync(dossier.WithState("closed", sentBackAt.AddDays(1)));

        var report = await api.GetJsonAsync("/api/reports?from=2018-01-01&to=2018-12-31");
        var overview = await api.GetJsonAsync("/api/permits/overview?period=2018-01-01..2018-12-31");

        var permits = report["modules"]!.AsArray().Single(module => (string?)module!["name"] == "permits")!;
        var figures = permits["figures"]!
            .AsArray()
            .Select(figure => $"{figure!["name"]} {figure["yearBefore"]}>{figure["value"]}");
        Assert.Equal(
            "issued 0>0, renewed 0>0, checked 0>0, dossiers-submitted 1>0, decisions 0>1, accepted 0>1, refused 0>0, "
                + "dismissed 0>0, backlog 1>0, median-delay >68",
            string.Join(", ", figures)
        );
        Assert.Equal((68, 1), ((int)overview["current"]!["medianDays"]!, (int)overview["previous"]!["backlog"]!));
        Assert.Equal("Paris", (string?)permits["breakdowns"]![0]!["rows"]![0]!["label"]);
    }

    [Fact]
    public async Task Overview_ListsTheDepartments()
    {
        await api.PutDossierAsync(new SampleDossier().WithNumber(400_303));

        var overview = await api.GetJsonAsync("/api/permits/overview");

        Assert.Contains("75", overview["groups"]!.AsArray().Select(row => (string?)row!["group"]!["id"]));
    }

    [Fact]
    public async Task TotalReport_OfAPastMonth_CanBeDownloaded()
    {
        using var past = await api.SendAsync(HttpMethod.Get, "/api/permits/total-reports/2026-01/report.xlsx");
        using var running = await api.SendAsync(
            HttpMethod.Get,
            $"/api/permits/total-reports/{api.Today:yyyy-MM}/report.xlsx"
        );

        Assert.Equal("WIF_2026-01.xlsx", past.Content.Headers.ContentDisposition?.FileNameStar);
        await running.ShouldBeProblemAsync(HttpStatusCode.NotFound, "report_unknown");
    }

    [Fact]
    public async Task Schedule_CanBeRunOnDemand()
    {
        using var unknown = await api.SendAsync(HttpMethod.Post, "/api/schedules/nothing/run");
        await unknown.ShouldBeProblemAsync(HttpStatusCode.NotFound, "schedule_unknown");

        using var started = await api.SendAsync(HttpMethod.Post, "/api/schedules/validity-cleaning/run");

        Assert.Equal(HttpStatusCode.Accepted, started.StatusCode);
        var runId = (string?)(await started.ReadJsonAsync())["id"];
        var status = started.Headers.Location!.ToString();
        Assert.Equal(runId, (string?)(await api.GetJsonAsync(status))["id"]);
        await api.StaffClient.GetUntilAsync(status, run => run["ended"] is not null);
        var schedules = (await api.GetJsonAsync("/api/schedules"))["items"]!.AsArray();
        var cleaning = schedules.Single(schedule => (string?)schedule!["id"] == "validity-cleaning")!;
        Assert.Contains(runId, cleaning["runs"]!.AsArray().Select(run => (string?)run!["id"]));
        using var elsewhere = await api.SendAsync(HttpMethod.Get, $"/api/schedules/alerts/runs/{runId}");
        await elsewhere.ShouldBeProblemAsync(HttpStatusCode.NotFound, "run_unknown");

        using var synced = await api.SendAsync(HttpMethod.Post, "/api/20190501/monthly-reports/sync-all");
        Assert.Equal(HttpStatusCode.OK, synced.StatusCode);
        await api.StaffClient.GetUntilAsync("/api/schedules", HasRecomputedReports);

        static bool HasRecomputedReports(JsonNode list) =>
            list["items"]!
                .AsArray()
                .Any(job => (string?)job!["id"] == PermitJobs.RecomputeReportsJob && job["lastSuccess"] is not null);
    }

    [Theory]
    [InlineData("PUT", "/api/dossiers/123-1", "{", HttpStatusCode.BadRequest, "malformed")]
    [InlineData("PUT", "/api/dossiers/123-1", "{}", HttpStatusCode.BadRequest, "invalid")]
    [InlineData("PUT", "/api/dossiers/123-1", """{"ds_key":"123-2"}""", HttpStatusCode.BadRequest, "invalid")]
    [InlineData("GET", "/api/dossiers/123-999999", null, HttpStatusCode.NotFound, "dossier_unknown")]
    [InlineData("GET", "/api/dossiers/%2e%2e%2fx", null, HttpStatusCode.NotFound, "dossier_unknown")]
    [InlineData("DELETE", "/api/dossiers/123-999999", null, HttpStatusCode.NotFound, "dossier_unknown")]
    [InlineData(
        "POST",
        "/api/dossiers/123-999999/certificate",
        """{"campaignId":"x"}""",
        HttpStatusCode.NotFound,
        "dossier_unknown"
    )]
    [InlineData("GET", "/api/alerts?code=7", null, HttpStatusCode.BadRequest, "invalid")]
    [InlineData("GET", "/api/permits/checks?cursor=%00", null, HttpStatusCode.BadRequest, "invalid")]
    [InlineData("GET", "/api/permits/checks?cursor=AAAA", null, HttpStatusCode.BadRequest, "invalid")]
    [InlineData(
        "PATCH",
        "/api/alerts/123-999999/100",
        """{"handled":true}""",
        HttpStatusCode.NotFound,
        "alert_unknown"
    )]
    [InlineData("PATCH", "/api/alerts/123-999999/7", """{"handled":true}""", HttpStatusCode.NotFound, "alert_unknown")]
    [InlineData("GET", "/api/permits/reports?from=2026-13", null, HttpStatusCode.BadRequest, "invalid")]
    [InlineData("GET", "/api/permits/reports?from=2000-01&to=2026-01", null, HttpStatusCode.BadRequest, "invalid")]
    [InlineData("GET", "/api/permits/reports/75/2020-13/report.xlsx", null, HttpStatusCode.NotFound, "report_unknown")]
    public async Task InvalidRequest_ReturnsAProblemCode(
        string method,
        string path,
        string? body,
        HttpStatusCode status,
        string code
    )
    {
        using var response = await api.SendAsync(new HttpMethod(method), path, body);

        await response.ShouldBeProblemAsync(status, code);
    }
}
