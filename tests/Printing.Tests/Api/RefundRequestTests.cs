using static System.Net.HttpStatusCode;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests "Nothing came out", from the visitor's report to the staff's answer.</summary>
[Collection(PrintCollection.Name)]
public sealed class RefundRequestTests(PrintApi api)
{
    private const string Desk = "/api/print/desk/refund-requests";
    private const int Limit = 50;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Report_JobHasNotBegun_CancelsItAndLeavesAnEarlierPrintAlone()
    {
        var owner = await NewOwnerAsync("Unbegun");
        await PrintByPinAsync(owner);
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = (string)(await kiosk.PrintAsync(owner.Pin))["id"]!;
        var print = await GetLatestPrintIdAsync(owner);

        Assert.True((bool)(await ReportAsync(owner, print))["isCancelled"]!);
        Assert.True((bool)(await ReportAsync(owner, print))["isCancelled"]!);

        Assert.False(await kiosk.AcknowledgeAsync(job));
        Assert.Empty(await ListRequestsAsync(owner));
        Assert.Null(Assert.Single(await ListPrintsAsync(owner))!["refund"]);
        Assert.Equal(Limit - 2, await GetSheetsLeftAsync(owner));
    }

    [Fact]
    public async Task Grant_RepeatedAndAfterTheFileIsDeleted_RefundsOnce()
    {
        var owner = await NewOwnerAsync("Granted");
        var print = await PrintByPinAsync(owner);
        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => ReportAsync(owner, print)));
        Assert.Single(await ListRequestsAsync(owner));
        Assert.Equal(Limit - 2, await GetSheetsLeftAsync(owner));
        await SendAsync(api.AdminClient, OK, "DELETE", $"/print/file/{owner.Pin}");

        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => AnswerAsync(print, "grant")));

        await AnswerAsync(print, "decline", Conflict);
        Assert.Equal(Limit, await GetSheetsLeftAsync(owner));
        Assert.Empty(await ListRequestsAsync(owner));
        var history = await SendAsync(api.AdminClient, OK, "GET", $"{owner.Path}/prints");
        Assert.Equal("granted", (string?)Assert.Single(history["items"]!.AsArray())!["refund"]);
    }

    [Fact]
    public async Task Decline_IsShownToTheOwner_AndCannotBeAskedAgain()
    {
        var owner = await NewOwnerAsync("Declined");
        var print = await PrintByPinAsync(owner);
        await PrintByPinAsync(owner);
        await ReportAsync(owner, print);

        await AnswerAsync(print, "decline");

        Assert.Equal("declined", (string?)(await ReportAsync(owner, print))["refund"]);
        Assert.Empty(await ListRequestsAsync(owner));
        Assert.Equal([null, "declined"], (await ListPrintsAsync(owner)).Select(listed => (string?)listed!["refund"]));
        Assert.Equal(Limit - 4, await GetSheetsLeftAsync(owner));
    }

    [Fact]
    public async Task Refund_InTheListOfFiles_AnswersTheRequestToo()
    {
        var owner = await NewOwnerAsync("Bypassed");
        var print = await PrintByPinAsync(owner);
        await ReportAsync(owner, print);
        var files = await SendAsync(api.AdminClient, OK, "GET", "/api/print/desk/files?search=bypassed");

        await SendAsync(
            api.AdminClient,
            NoContent,
            "PUT",
            $"/api/print/desk/files/{files["items"]![0]!["id"]}/refunds/{print}"
        );

        Assert.Empty(await ListRequestsAsync(owner));
        await AnswerAsync(print, "grant");
        Assert.Equal(Limit, await GetSheetsLeftAsync(owner));
    }

    [Fact]
    public async Task Grant_JobIsStillJammed_CancelsItAndGivesNoExtraSheets()
    {
        var owner = await NewOwnerAsync("Jammed");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = await JamAsync(kiosk, owner);
        var print = await GetLatestPrintIdAsync(owner);
        Assert.Equal("requested", (string?)(await ReportAsync(owner, print))["refund"]);

        await AnswerAsync(print, "grant");
        await kiosk.ReportProgressAsync(job, "done");

        Assert.Equal(Limit, await GetSheetsLeftAsync(owner));
        Assert.Equal("granted", (string?)Assert.Single(await ListPrintsAsync(owner))!["refund"]);
    }

    [Fact]
    public async Task Grant_OneFileOfAnUnfinishedJob_LeavesTheOthersCharged()
    {
        var owner = await NewOwnerAsync("Bundler");
        var friend = await NewOwnerAsync("Bundled");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var qrToken = (string)(await kiosk.WaitForMessageAsync("Token"))["qrToken"]!;
        using var sent = await api.PrintAsync(qrToken, owner.Pin, friend.Pin);
        var job = (string)(await kiosk.WaitForMessageAsync("Job"))["id"]!;
        await kiosk.AcknowledgeAsync(job);
        await kiosk.ReportProgressAsync(job, "printing", sheet: 3, of: 4);
        var print = await GetLatestPrintIdAsync(owner);
        await ReportAsync(owner, print);

        await AnswerAsync(print, "grant");
        await kiosk.ReportProgressAsync(job, "done");

        Assert.Equal(Limit, await GetSheetsLeftAsync(owner));
        Assert.Equal(Limit - 2, await GetSheetsLeftAsync(friend));
    }

    [Fact]
    public async Task Grant_JobFailedHalfwaySinceTheRequest_RefundsOnlyTheCharge_AndKeepsWhatWasObserved()
    {
        var owner = await NewOwnerAsync("Halfway");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = await JamAsync(kiosk, owner);
        var print = await GetLatestPrintIdAsync(owner);
        await ReportAsync(owner, print);
        await kiosk.ReportFailureAsync(job, "aborted", printed: 1);

        var request = Assert.Single(await ListRequestsAsync(owner))!;
        await AnswerAsync(print, "grant");

        Assert.Equal(1, (int)request["sheets"]!);
        Assert.Equal("paper-jam", (string?)request["observed"]!["printerProblem"]);
        Assert.Equal("stopped", (string?)request["observed"]!["jobState"]);
        Assert.Equal(Limit, await GetSheetsLeftAsync(owner));
    }

    [Fact]
    public async Task Report_NothingWasCharged_AsksNoOne()
    {
        var owner = await NewOwnerAsync("Uncharged");
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = await JamAsync(kiosk, owner);
        var print = await GetLatestPrintIdAsync(owner);
        await kiosk.ReportFailureAsync(job, "aborted", printed: 0);

        await ReportAsync(owner, print, NotFound);

        Assert.Empty(await ListPrintsAsync(owner));
        Assert.Empty(await ListRequestsAsync(owner));
    }

    [Fact]
    public async Task Report_ByAnyoneButTheOwner_IsRefused()
    {
        var owner = await NewOwnerAsync("Robbed");
        var stranger = await NewOwnerAsync("Robber");
        var print = await PrintByPinAsync(owner);
        var path = $"/api/print/files/{owner.Pin}/missing-prints/{print}";

        await SendAsync(api.AnonymousClient, Forbidden, "PUT", path, new { });
        await SendAsync(api.AdminClient, Forbidden, "PUT", path, new { });
        await SendAsync(api.AnonymousClient, Forbidden, "PUT", path, new { owner.Surname, number = "0" });
        await ReportAsync(stranger with { Pin = owner.Pin }, print, Forbidden);
        await ReportAsync(stranger, print, NotFound);
        await AnswerAsync(print, "grant", NotFound);

        Assert.Empty(await ListRequestsAsync(owner));
    }

    [Fact]
    public async Task Report_TenRequestsAreOpen_WaitsForAnAnswer()
    {
        var owner = await NewOwnerAsync("Insistent");
        var first = await PrintByPinAsync(owner);
        await ReportAsync(owner, first);
        for (var open = 1; open < RefundRequestStore.MaxOpenPerMember; open++)
        {
            await ReportAsync(owner, await PrintByPinAsync(owner));
        }

        var last = await PrintByPinAsync(owner);
        await ReportAsync(owner, last, Conflict);
        await AnswerAsync(first, "decline");
        await ReportAsync(owner, last);
    }

    private static async Task<string> JamAsync(KioskPage kiosk, Owner owner)
    {
        var job = (string)(await kiosk.PrintAsync(owner.Pin))["id"]!;
        await kiosk.AcknowledgeAsync(job);
        await kiosk.ReportProgressAsync(job, "stopped", reason: "paper-jam");
        return job;
    }

    private static async Task<JsonNode> SendAsync(
        HttpClient client,
        HttpStatusCode status,
        string method,
        string path,
        object? body = null
    )
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await client.SendAsync(request, Cancellation);
        Assert.Equal(status, response.StatusCode);
        return status is NoContent ? new JsonObject() : await response.ReadJsonAsync();
    }

    /// <summary>Adds a member with a monthly limit and a file of two sheets.</summary>
    private async Task<Owner> NewOwnerAsync(string surname)
    {
        var number = $"{surname}-7";
        var member = await SendAsync(
            api.AdminClient,
            Created,
            "POST",
            "/api/print/members",
            new { surname, unionNumber = number }
        );
        var path = $"/api/print/members/by-id/{member["id"]}";
        await SendAsync(api.AdminClient, NoContent, "PUT", $"{path}/limit", new { monthlySheets = Limit });
        var pin = await api.RegisterFileAsync(surname: surname, number: number);
        using var uploaded = await api.UploadAsync(pin, PdfBuilder.WithPageCount(2));
        return new(surname, number, path, pin);
    }

    private async Task<string> PrintByPinAsync(Owner owner)
    {
        using var printed = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, owner.Pin);
        Assert.Equal(OK, printed.StatusCode);
        return await GetLatestPrintIdAsync(owner);
    }

    private async Task<string> GetLatestPrintIdAsync(Owner owner) => (string)(await ListPrintsAsync(owner))[0]!["id"]!;

    private async Task<JsonArray> ListPrintsAsync(Owner owner) =>
        (await SendAsync(api.AnonymousClient, OK, "GET", $"/api/print/files/{owner.Pin}"))["prints"]!.AsArray();

    private async Task<JsonArray> ListRequestsAsync(Owner owner) =>
        (await SendAsync(api.AdminClient, OK, "GET", $"{Desk}?search={owner.Surname}"))["items"]!.AsArray();

    private async Task<int> GetSheetsLeftAsync(Owner owner) =>
        (int)(await SendAsync(api.AdminClient, OK, "GET", owner.Path))["left"]!;

    private Task<JsonNode> ReportAsync(Owner owner, string print, HttpStatusCode expected = OK) =>
        SendAsync(
            api.AnonymousClient,
            expected,
            "PUT",
            $"/api/print/files/{owner.Pin}/missing-prints/{print}",
            new { owner.Surname, owner.Number }
        );

    private Task<JsonNode> AnswerAsync(string print, string answer, HttpStatusCode expected = NoContent) =>
        SendAsync(api.AdminClient, expected, "POST", $"{Desk}/{print}/{answer}");

    private sealed record Owner(string Surname, string Number, string Path, string Pin);
}
