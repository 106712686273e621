using static System.Net.HttpStatusCode;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that the visitor and staff see all prints of a file, and can cancel and refund each by itself.</summary>
[Collection(PrintCollection.Name)]
public sealed class PrintRecordTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task JamAndReprint_ShowBothPrintsAndTheFault_AndTheSpoiledOneCanBeRefunded()
    {
        var (member, pin) = await AddMemberWithFileAsync("Reprinter", limit: 20);
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        var job = await JamAsync(kiosk, pin);

        using var reprinted = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, pin);

        Assert.Equal(job, (string?)await kiosk.WaitForMessageAsync("Cancelled"));
        var prints = (await GetAsync($"/api/print/files/{pin}"))["prints"]!.AsArray();
        Assert.Equal(["taken 8/8 ", "cancelled 3/8 paper-jam"], prints.Select(Describe));
        var listed = (await GetAsync("/api/print/desk/files?search=reprinter"))["items"]![0]!["prints"]!.AsArray();
        Assert.Equal(prints.Select(Describe), listed.Select(Describe));
        Assert.Equal(9, (int)(await GetAsync(member))["left"]!);

        await kiosk.ReportPrinterAsync();
        var owner = new { surname = "Reprinter", number = "Reprinter" };
        await SendAsync(OK, HttpMethod.Put, $"/api/print/files/{pin}/missing-prints/{prints[1]!["id"]}", owner);
        var request = (await GetAsync("/api/print/desk/refund-requests?search=reprinter"))["items"]![0]!;
        Assert.Equal("paper-jam", (string?)request["observed"]!["printerProblem"]);

        await SendAsync(OK, HttpMethod.Delete, $"/print/file/{pin}");
        await SendAsync(NoContent, HttpMethod.Put, $"/api/print/desk/prints/{prints[1]!["id"]}/refund");
        await SendAsync(NoContent, HttpMethod.Put, $"/api/print/desk/prints/{prints[1]!["id"]}/refund");
        Assert.Equal(12, (int)(await GetAsync(member))["left"]!);
    }

    [Fact]
    public async Task CancelPrint_WhileItPrints_IsOnlyForStaff()
    {
        var (member, pin) = await AddMemberWithFileAsync("Canceller", limit: 20);
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        await JamAsync(kiosk, pin);
        var paused = (await GetAsync($"/api/print/files/{pin}"))["prints"]![0]!["id"];
        await SendAsync(NoContent, HttpMethod.Delete, $"/api/print/files/{pin}/prints/{paused}");
        await kiosk.ReportProgressAsync(await JamAsync(kiosk, pin), "printing", sheet: 4);
        var running = (await GetAsync($"/api/print/files/{pin}"))["prints"]![0]!["id"];

        await SendAsync(Conflict, HttpMethod.Delete, $"/api/print/files/{pin}/prints/{running}");
        await SendAsync(NotFound, HttpMethod.Delete, $"/api/print/files/{await api.NewFileAsync()}/prints/{running}");
        await SendAsync(NoContent, HttpMethod.Delete, $"/api/print/desk/prints/{running}");

        Assert.Equal(20 - 3 - 4, (int)(await GetAsync(member))["left"]!);
    }

    [Fact]
    public async Task Lookup_OverTheLimit_TellsTheVisitorsPageWhy_Once()
    {
        var (_, pin) = await AddMemberWithFileAsync("Overdrawn", limit: 5);
        var (_, token) = await api.NewTerminalAsync();

        using var first = await api.EnterPinAtTerminalAsync(token, pin);
        using var second = await api.EnterPinAtTerminalAsync(token, pin);

        Assert.Equal(Forbidden, second.StatusCode);
        var file = await GetAsync($"/api/print/files/{pin}");
        Assert.Equal(("failed", "over-limit"), ((string?)file["job"]!["state"], (string?)file["job"]!["reason"]));
        Assert.Empty(file["prints"]!.AsArray());
        Assert.Single(file["uncountedPrints"]!.AsArray());
    }

    private static string Describe(JsonNode? print) =>
        $"{print!["state"]} {print["printed"]}/{print["ordered"]} {print["fault"]}";

    private static async Task<string> JamAsync(KioskPage kiosk, string pin)
    {
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        await kiosk.AcknowledgeAsync(job);
        await kiosk.ReportProgressAsync(job, "stopped", sheet: 3, of: 8, "paper-jam");
        return job;
    }

    /// <returns>The member's path, and the PIN of a file of eight sheets.</returns>
    private async Task<(string Member, string Pin)> AddMemberWithFileAsync(string surname, int limit)
    {
        using var added = await api.AdminClient.PostAsJsonAsync(
            "/api/print/members",
            new { surname, unionNumber = surname },
            Cancellation
        );
        var path = $"/api/print/members/by-id/{(await added.ReadJsonAsync())["id"]}";
        await SendAsync(NoContent, HttpMethod.Put, $"{path}/limit", new { monthlySheets = limit });
        var pin = await api.RegisterFileAsync(surname: surname, number: surname);
        using var uploaded = await api.UploadAsync(pin, PdfBuilder.WithPageCount(8));
        return (path, pin);
    }

    private async Task<JsonNode> GetAsync(string path) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!;

    private async Task SendAsync(HttpStatusCode expected, HttpMethod method, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        using var response = await api.AdminClient.SendAsync(request, Cancellation);
        Assert.Equal(expected, response.StatusCode);
    }
}
