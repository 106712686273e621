using Microsoft.AspNetCore.SignalR;
using static System.Net.HttpStatusCode;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests the routes that the console's file, member and terminal pages use.</summary>
[Collection(PrintCollection.Name)]
public sealed class HelpDeskTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Release_CoversOnlyWhatStaffSaw_AndReturnsWithARefund()
    {
        var (member, file, pin) = await NewMemberWithFileAsync("Released");
        await SendExpectingStatusAsync(NoContent, "PUT", $"{member}/limit", new { monthlySheets = 9, dailySheets = 1 });
        await PrintAsync(Forbidden);
        var listed = await GetSingleItemAsync("desk/files?stage=over-limit&search=released");
        Assert.Equal(1, (int)listed["release"]!["excess"]!);

        await SetCopiesAsync(2);
        await SendExpectingStatusAsync(Conflict, "PUT", $"{file}/release", new { released = 1 });
        await SetCopiesAsync(1);
        await SendExpectingStatusAsync(NoContent, "PUT", $"{file}/release", new { released = 1 });
        await SetCopiesAsync(2);
        await PrintAsync(Forbidden);
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var refused = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync(pin));
        Assert.EndsWith("2 are left", refused.Message, StringComparison.Ordinal);
        await SetCopiesAsync(1);
        await PrintAsync(OK);
        await PrintAsync(Forbidden);

        var print = (await GetSingleItemAsync("desk/files?search=released"))["charges"]![0]!["id"];
        await SendExpectingStatusAsync(NoContent, "PUT", $"{file}/refunds/{print}");
        Assert.Equal(1, (int)(await SendExpectingStatusAsync(OK, "GET", member))["left"]!);
        Assert.Equal(1, (int)(await SendExpectingStatusAsync(OK, "GET", $"{file}/release"))["unused"]!);
        await SendExpectingStatusAsync(NoContent, "DELETE", $"{file}/release");
        await PrintAsync(Forbidden);

        Task SetCopiesAsync(int copies) =>
            SendExpectingStatusAsync(OK, "PATCH", $"/print/file/{pin}", new { options = new { copies } });

        // Each attempt has its own terminal, because a second fetch at the same one counts as a retry.
        async Task PrintAsync(HttpStatusCode expected)
        {
            using var response = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, pin);
            Assert.Equal(expected, response.StatusCode);
        }
    }

    [Fact]
    public async Task Limit_WithoutDailySheets_KeepsThemUntilTheyAreNull()
    {
        var (member, _, _) = await NewMemberWithFileAsync("Scripted");
        await SendExpectingStatusAsync(
            NoContent,
            "PUT",
            $"{member}/limit",
            new { monthlySheets = 50, dailySheets = 3 }
        );

        await SendExpectingStatusAsync(NoContent, "PUT", $"{member}/limit", new { monthlySheets = 20 });
        Assert.Equal(3, (int?)(await SendExpectingStatusAsync(OK, "GET", member))["dailySheets"]);

        await SendExpectingStatusAsync(
            NoContent,
            "PUT",
            $"{member}/limit",
            new { monthlySheets = 50, dailySheets = (int?)null }
        );
        Assert.Null((await SendExpectingStatusAsync(OK, "GET", member))["dailySheets"]);
    }

    [Fact]
    public async Task Release_OfTwoFiles_CountsTheFreeSheetsOnce_AndBothPrint()
    {
        var (member, first, firstPin) = await NewMemberWithFileAsync("Twofold");
        var secondPin = await api.RegisterFileAsync(surname: "Twofold", number: "Twofold-1");
        using var uploaded = await api.UploadAsync(secondPin, PdfBuilder.WithPageCount(3));
        var files = (await SendExpectingStatusAsync(OK, "GET", "desk/files?search=twofold"))["items"]!.AsArray();
        var second = files.Select(file => $"desk/files/{file!["id"]}").Single(path => path != first);
        await SendExpectingStatusAsync(
            NoContent,
            "PUT",
            $"{member}/limit",
            new { monthlySheets = 50, dailySheets = 1 }
        );

        await SendExpectingStatusAsync(NoContent, "PUT", $"{first}/release", new { released = 1 });
        Assert.Equal(3, (int)(await SendExpectingStatusAsync(OK, "GET", $"{second}/release"))["excess"]!);
        await SendExpectingStatusAsync(NoContent, "PUT", $"{second}/release", new { released = 3 });

        foreach (var pin in (string[])[secondPin, firstPin])
        {
            using var printed = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, pin);
            Assert.Equal(OK, printed.StatusCode);
        }
    }

    [Fact]
    public async Task Reports_EvenForAnAdministrator_MaskMemberNumbers()
    {
        var (_, _, pin) = await NewMemberWithFileAsync("Reported");
        using var printed = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, pin);

        var statistics = await DownloadAsync("statistics.xlsx?by=member");
        var report = await DownloadAsync("report.xlsx");
        var csv = Encoding.UTF8.GetString(await DownloadAsync("statistics.csv?by=member"));

        Assert.Contains("REPORTED …-1|1|2|0|0", PrintReport.ReadRows(statistics));
        Assert.Contains("REPORTED …-1|1|2|0|0", PrintReport.ReadRows(report, sheetNumber: 3));
        Assert.Contains("\"REPORTED …-1\",1,2", csv, StringComparison.Ordinal);

        Task<byte[]> DownloadAsync(string path) =>
            api.AdminClient.GetByteArrayAsync($"/api/print/{path}".ToUri(), Cancellation);
    }

    [Fact]
    public async Task Reports_UpToTheDayOfAPrint_IncludeIt()
    {
        var (_, _, pin) = await NewMemberWithFileAsync("Lastday");
        var (terminal, token) = await api.NewTerminalAsync();
        using var printed = await api.EnterPinAtTerminalAsync(token, pin);
        var days = (await SendExpectingStatusAsync(OK, "GET", "statistics?from=2026-01-01"))["rows"]!.AsArray();
        var day = DateOnly.Parse((string)days[^1]!["key"]!, CultureInfo.InvariantCulture);
        var period = $"from={day:O}&to={day:O}";

        var statistics = await SendExpectingStatusAsync(OK, "GET", $"statistics?by=terminal&{period}");
        var report = await SendExpectingStatusAsync(OK, "GET", $"report?{period}");
        var before = await SendExpectingStatusAsync(OK, "GET", $"report?from=2026-01-01&to={day.AddDays(-1):O}");

        Assert.Equal(($"{day:O}", $"{day:O}"), ((string)statistics["to"]!, (string)report["to"]!));
        Assert.Contains(terminal, ListKeys(statistics["rows"]));
        Assert.Contains(terminal, ListKeys(report["total"]!["terminals"]));
        Assert.DoesNotContain(terminal, ListKeys(before["total"]!["terminals"]));
        foreach (var file in (string[])["statistics.xlsx", "report.xlsx"])
        {
            using var workbook = await api.AdminClient.GetAsync($"/api/print/{file}?{period}".ToUri(), Cancellation);
            var name = workbook.Content.Headers.ContentDisposition!.FileNameStar;
            Assert.EndsWith($"{day:O}-{day:O}.xlsx", name, StringComparison.Ordinal);
        }

        static List<string> ListKeys(JsonNode? rows) => [.. rows!.AsArray().Select(row => (string)row!["key"]!)];
    }

    [Fact]
    public async Task Upload_OfAKnownNumberWithAnotherSurname_ShowsNoEarlierPrint_AndKeepsTheSheetsLeft()
    {
        var (former, _, pin) = await NewMemberWithFileAsync("Former");
        await SendExpectingStatusAsync(NoContent, "PUT", $"{former}/limit", new { monthlySheets = 5 });
        using var printed = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, pin);

        var users = new[] { new { username = "Successor", union_number = "Former-1" } };
        await SendExpectingStatusAsync(OK, "POST", "/print/is_union_member", new { users });

        var successor = await GetSingleItemAsync("members?search=successor");
        var prints = await SendExpectingStatusAsync(OK, "GET", $"members/by-id/{successor["id"]}/prints");
        Assert.Equal((5, 3), ((int)successor["monthlySheets"]!, (int)successor["left"]!));
        Assert.Empty(prints["items"]!.AsArray());
        await SendExpectingStatusAsync(NotFound, "GET", former);
    }

    [Fact]
    public async Task Reports_AfterATerminalAndAMemberWereRemoved_NameTheTerminal_AndSayWhatTheMembersLack()
    {
        var (member, _, pin) = await NewMemberWithFileAsync("Leaver");
        var (terminal, token) = await api.NewTerminalAsync();
        using var printed = await api.EnterPinAtTerminalAsync(token, pin);
        await SendExpectingStatusAsync(NoContent, "PATCH", $"terminals/{terminal}", new { name = "Annexe" });

        await SendExpectingStatusAsync(NoContent, "DELETE", $"terminals/{terminal}");
        await SendExpectingStatusAsync(NoContent, "DELETE", member);

        await api.AdminClient.GetUntilAsync("/api/print/statistics?by=member", page =>
            page["completeFrom"] is not null
        );
        var report = await api.AdminClient.GetByteArrayAsync(
            "/api/print/report.xlsx?language=en".ToUri(),
            Cancellation
        );
        var modules = (await SendExpectingStatusAsync(OK, "GET", "/api/reports"))["modules"]!.AsArray();
        var byTerminal = modules.Single(module => (string?)module!["name"] == "printing")!["breakdowns"]![0]!;
        var row = byTerminal["rows"]!.AsArray().Single(candidate => (string?)candidate!["key"] == terminal)!;
        Assert.Equal(("Annexe", 2), ((string?)row["label"], (int)row["values"]![0]!));
        Assert.Contains("Total|Annexe (removed)|1|2|0|0", PrintReport.ReadRows(report));
        Assert.StartsWith(
            "The figures by member are complete from",
            PrintReport.ReadRows(report, sheetNumber: 3)[2],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task QuotaRefundsAndGrants_AreIdempotent_AndSurviveAMemberImport()
    {
        var (member, file, pin) = await NewMemberWithFileAsync("Refunded");
        await SendExpectingStatusAsync(Conflict, "POST", $"{member}/grants", new { sheets = 1 });
        await SendExpectingStatusAsync(NoContent, "PUT", $"{member}/limit", new { monthlySheets = 3 });
        await using var terminal = await WindowsTerminal.ConnectAsync(
            api.BaseAddress,
            (await api.NewTerminalAsync()).Token,
            Cancellation
        );
        using var taken = await terminal.SubmitPinAsync(pin, Cancellation);
        var print = (await GetSingleItemAsync("desk/files?stage=printed&search=refunded"))["charges"]![0]!["id"];
        var grant = new { sheets = -2, requestId = Guid.NewGuid() };
        await SendExpectingStatusAsync(Conflict, "POST", $"{member}/grants", grant);

        for (var i = 0; i < 2; i++)
        {
            await SendExpectingStatusAsync(NoContent, "PUT", $"{file}/refunds/{print}");
            await SendExpectingStatusAsync(NoContent, "POST", $"{member}/grants", grant);
        }

        await SendExpectingStatusAsync(
            OK,
            "POST",
            "/print/is_union_member",
            new { users = new[] { new { username = "Réfun-ded", union_number = "Refunded-1" } } }
        );
        Assert.Equal(1, (int)(await SendExpectingStatusAsync(OK, "GET", member))["left"]!);
        await using var other = await WindowsTerminal.ConnectAsync(
            api.BaseAddress,
            (await api.NewTerminalAsync()).Token,
            Cancellation
        );
        using var refused = await other.SubmitPinAsync(pin, Cancellation);
        await PrintApi.AssertErrorAsync(refused, Forbidden, "3 sheets a month are allowed");
        await SendExpectingStatusAsync(NoContent, "PUT", $"{member}/limit", new { monthlySheets = (int?)null });
        using var allowed = await other.SubmitPinAsync(pin, Cancellation);
        Assert.Equal(OK, allowed.StatusCode);
    }

    [Fact]
    public async Task CancellingAStuckJobOrRemovingItsTerminal_FreesTheReservedQuota()
    {
        var (member, file, pin) = await NewMemberWithFileAsync("Stuck");
        await SendExpectingStatusAsync(NoContent, "PUT", $"{member}/limit", new { monthlySheets = 2 });
        var (id, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await kiosk.AcknowledgeAsync(job);
        await kiosk.ReportProgressAsync(job, "stopped", reason: "paper-out");
        Assert.Equal(0, (int)(await GetSingleItemAsync("members?search=stuck"))["left"]!);

        await SendExpectingStatusAsync(NoContent, "DELETE", $"{file}/job");
        Assert.Equal("paper-out", (string?)(await api.GetTerminalAsync(id))["printer"]!["problem"]);
        await kiosk.ReportProgressAsync(job, "printing", sheet: 0);
        Assert.Null((await api.GetTerminalAsync(id))["printer"]!["problem"]);
        await kiosk.PrintAsync(pin);
        Assert.Equal(0, (int)(await GetSingleItemAsync("members?search=stuck"))["left"]!);
        await SendExpectingStatusAsync(NoContent, "DELETE", $"terminals/{id}");

        Assert.Equal(2, (int)(await GetSingleItemAsync("members?search=stuck"))["left"]!);
        Assert.Equal("cancelled", (string?)(await GetSingleItemAsync("desk/files?search=stuck"))["state"]);
    }

    [Fact]
    public async Task Staff_CanCancelAJammedJob_AfterItsFileWasPrintedAtAnotherTerminal()
    {
        var (member, _, pin) = await NewMemberWithFileAsync("Moved");
        await SendExpectingStatusAsync(NoContent, "PUT", $"{member}/limit", new { monthlySheets = 4 });
        var (id, token) = await api.NewTerminalAsync();
        await using var jammed = await KioskPage.OpenAsync(api.BaseAddress, token);
        var job = (string)(await jammed.PrintAsync(pin))["id"]!;
        await jammed.AcknowledgeAsync(job);
        await using var other = await WindowsTerminal.ConnectAsync(
            api.BaseAddress,
            (await api.NewTerminalAsync()).Token,
            Cancellation
        );
        using var taken = await other.SubmitPinAsync(pin, Cancellation);
        Assert.True((bool)(await SendExpectingStatusAsync(OK, "GET", $"terminals/{id}"))["jobs"]![0]!["isOpen"]!);

        await SendExpectingStatusAsync(NoContent, "DELETE", $"terminals/{id}/jobs/{job}");
        await jammed.ReportFailureAsync(job, "cancelled", printed: 1);

        Assert.Equal(1, (int)(await GetSingleItemAsync("members?search=moved"))["left"]!);
        await SendExpectingStatusAsync(NotFound, "DELETE", $"terminals/{id}/jobs/{Guid.NewGuid()}");
        await SendExpectingStatusAsync(NotFound, "DELETE", $"terminals/unknown/jobs/{job}");
    }

    [Fact]
    public async Task Cancel_OfAFileWithSeveralJobs_EndsTheWaitingOnesAndShowsTheOneThatPrints()
    {
        var (_, _, pin) = await NewMemberWithFileAsync("Impatient");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        await using var other = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var running = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await kiosk.AcknowledgeAsync(running);
        var second = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await kiosk.ReportProgressAsync(running, "printing", sheet: 1);
        var third = (string)(await other.PrintAsync(pin))["id"]!;

        using var response = await api.AnonymousClient.DeleteAsync($"/api/print/files/{pin}/job".ToUri(), Cancellation);

        Assert.Equal(Conflict, response.StatusCode);
        Assert.False(await kiosk.AcknowledgeAsync(second));
        Assert.False(await other.AcknowledgeAsync(third));
        await AssertStateAsync("printing");
        await kiosk.ReportProgressAsync(running, "done");
        await AssertStateAsync("done");

        async Task AssertStateAsync(string state)
        {
            var (file, _) = await api.DownloadFileAsync(pin);
            Assert.Equal(state, (string?)file["job"]!["state"]);
            Assert.Equal(state, (string?)(await GetSingleItemAsync("desk/files?search=impatient"))["state"]);
        }
    }

    [Fact]
    public async Task Cancel_ByStaff_EndsTheJobsOfTheFileAtAllTerminals()
    {
        var (_, file, pin) = await NewMemberWithFileAsync("Wanderer");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        await using var other = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var taken = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await kiosk.AcknowledgeAsync(taken);
        var waiting = (string)(await other.PrintAsync(pin))["id"]!;

        await SendExpectingStatusAsync(NoContent, "DELETE", $"{file}/job");

        Assert.False(await kiosk.AcknowledgeAsync(taken));
        Assert.False(await other.AcknowledgeAsync(waiting));
    }

    [Fact]
    public async Task Cancel_FileWasPrintedElsewhere_FindsTheEarlierJobAlreadyCancelled()
    {
        var (_, file, pin) = await NewMemberWithFileAsync("Hurried");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var waiting = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await PrintAtAnotherKioskAsync(pin);

        await SendExpectingStatusAsync(NotFound, "DELETE", $"{file}/job");

        Assert.False(await kiosk.AcknowledgeAsync(waiting));
    }

    [Fact]
    public async Task Cancel_EarlierJobRemainsAndTheLatestIsDone_ShowsTheOneInProgress()
    {
        var (_, _, pin) = await NewMemberWithFileAsync("Persistent");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        await kiosk.AcknowledgeAsync((string)(await kiosk.PrintAsync(pin))["id"]!);
        await PrintAtAnotherKioskAsync(pin);

        await SendExpectingStatusAsync(Conflict, "DELETE", $"files/{pin}/job", client: api.AnonymousClient);

        Assert.Equal("taken", (string?)(await api.DownloadFileAsync(pin)).File["job"]!["state"]);
        Assert.Equal("taken", (string?)(await GetSingleItemAsync("desk/files?search=persistent"))["state"]);
    }

    [Fact]
    public async Task File_OptionsChangedWhileAJobWaits_KeepsTheNewSheets()
    {
        var (_, _, pin) = await NewMemberWithFileAsync("Undecided");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await SendExpectingStatusAsync(OK, "PATCH", $"/print/file/{pin}", new { options = new { copies = 2 } });

        await kiosk.AcknowledgeAsync(job);
        await kiosk.ReportProgressAsync(job, "done");

        var listed = await GetSingleItemAsync("desk/files?search=undecided");
        Assert.Equal(("done", 4), ((string)listed["state"]!, (int)listed["sheets"]!));
    }

    [Fact]
    public async Task Pin_IsShownOnRequest_AndIsNeitherListedNorLogged()
    {
        var (_, file, pin) = await NewMemberWithFileAsync("Forgetful");

        Assert.Equal(pin, (string?)(await SendExpectingStatusAsync(OK, "POST", $"{file}/pin"))["pin"]);

        var audit = await api.AdminClient.WaitForAuditRecordAsync("forgetful+/pin");
        var listed = await GetSingleItemAsync("desk/files?search=forgetful");
        Assert.DoesNotMatch($"{pin}|FORGETFUL-1", $"{audit} {listed}");
        await SendExpectingStatusAsync(NoContent, "DELETE", file);
        await SendExpectingStatusAsync(NotFound, "POST", $"{file}/pin");
    }

    [Fact]
    public async Task DeleteTerminal_WhoseTokenHasOtherScopes_IsForbiddenForTerminalStaff()
    {
        var staff = await SendExpectingStatusAsync(
            Created,
            "POST",
            "/api/tokens",
            new { name = "staff", scopes = new[] { "print.terminal.service" } }
        );
        var mixed = await SendExpectingStatusAsync(
            Created,
            "POST",
            "/api/tokens",
            new { name = "mixed", scopes = new[] { "print.qr_task.get", "tally.read" } }
        );
        using var client = api.Server.CreateClient(admin: false);
        client.DefaultRequestHeaders.Authorization = new("Bearer", (string)staff["token"]!);

        await SendExpectingStatusAsync(Forbidden, "DELETE", $"terminals/{mixed["id"]}", client: client);
        await SendExpectingStatusAsync(NotFound, "DELETE", $"terminals/{staff["id"]}", client: client);
    }

    [Fact]
    public async Task ListTerminals_WithAQuery_SearchesSortsAndPages()
    {
        foreach (var name in (string[])["Annex C", "Annex A", "Annex B", "Basement"])
        {
            await SendExpectingStatusAsync(Created, "POST", "terminals", new { name });
        }

        var page = await SendExpectingStatusAsync(OK, "GET", "terminals?search=annex&sort=name&offset=1&limit=1");

        Assert.Equal(3, (int)page["total"]!);
        Assert.Equal("Annex B", (string?)Assert.Single(page["items"]!.AsArray())!["name"]);
    }

    [Theory]
    [InlineData("claims", """{"qrToken":"NOSUCH"}""", "qrToken")]
    [InlineData("members", """{"surname":"Numberless"}""", "unionNumber")]
    [InlineData("printers", """{"surname":"A","number":"1","language":"xx"}""", "language")]
    public async Task Post_WithAWrongValue_NamesTheField(string path, string body, string field)
    {
        var problem = await SendExpectingStatusAsync(BadRequest, "POST", path, JsonNode.Parse(body));

        Assert.Equal(field, Assert.Single(problem["errors"]!.AsObject()).Key);
    }

    [Fact]
    public async Task BadInput_IsRefused()
    {
        var (member, file, _) = await NewMemberWithFileAsync("Careless");

        await SendExpectingStatusAsync(BadRequest, "GET", "desk/files?stage=lost");
        await SendExpectingStatusAsync(BadRequest, "GET", "desk/files?sort=pin");
        await SendExpectingStatusAsync(NotFound, "DELETE", $"{file}/job");
        await SendExpectingStatusAsync(NotFound, "PUT", $"{file}/refunds/{Guid.NewGuid()}");
        await SendExpectingStatusAsync(BadRequest, "POST", "members", new { surname = "Nobody", unionNumber = " " });
        await SendExpectingStatusAsync(
            BadRequest,
            "POST",
            "members",
            new { surname = new string('a', 251), unionNumber = "1" }
        );
        await SendExpectingStatusAsync(
            Conflict,
            "POST",
            "members",
            new { surname = "Other", unionNumber = "careless-1" }
        );
        await SendExpectingStatusAsync(BadRequest, "PUT", $"{member}/limit", new { monthlySheets = -1 });
        await SendExpectingStatusAsync(BadRequest, "POST", $"{member}/grants", new { sheets = int.MinValue });
        await SendExpectingStatusAsync(NotFound, "DELETE", "members/by-id/0");
        await SendExpectingStatusAsync(
            BadRequest,
            "POST",
            "members",
            new { surname = (string?)null, unionNumber = "1" }
        );
        await SendExpectingStatusAsync(BadRequest, "PATCH", "terminals/unknown", new { name = (string?)null });
        await SendExpectingStatusAsync(
            BadRequest,
            "PATCH",
            $"terminals/{(await api.NewTerminalAsync()).Id}",
            new { name = "two\nlines" }
        );
    }

    /// <summary>
    /// Creates a member with a two-sheet file. Returns the member's URL path, the file's URL path and its PIN.
    /// </summary>
    private async Task<(string Member, string File, string Pin)> NewMemberWithFileAsync(string surname)
    {
        var member = await SendExpectingStatusAsync(
            Created,
            "POST",
            "members",
            new { surname, unionNumber = $"{surname}-1" }
        );
        var pin = await api.RegisterFileAsync(surname: surname, number: $"{surname}-1");
        using var uploaded = await api.UploadAsync(pin, PdfBuilder.WithPageCount(2));
        return (
            $"members/by-id/{member["id"]}",
            $"desk/files/{(await GetSingleItemAsync($"desk/files?search={surname}"))["id"]}",
            pin
        );
    }

    private async Task PrintAtAnotherKioskAsync(string pin)
    {
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        Assert.True(await kiosk.AcknowledgeAsync(job));
        await kiosk.ReportProgressAsync(job, "done");
    }

    private async Task<JsonNode> GetSingleItemAsync(string path) =>
        Assert.Single((await SendExpectingStatusAsync(OK, "GET", path))["items"]!.AsArray())!;

    private async Task<JsonNode> SendExpectingStatusAsync(
        HttpStatusCode status,
        string method,
        string path,
        object? body = null,
        HttpClient? client = null
    )
    {
        using var request = new HttpRequestMessage(
            new HttpMethod(method),
            path.StartsWith('/') ? path : $"/api/print/{path}"
        );
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await (client ?? api.AdminClient).SendAsync(request, Cancellation);
        Assert.Equal(status, response.StatusCode);
        return status is NoContent ? new JsonObject() : await response.ReadJsonAsync();
    }
}
