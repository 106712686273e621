using Microsoft.AspNetCore.SignalR;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that what is offered, charged and shown follows what a terminal says about its printer.</summary>
[Collection(PrintCollection.Name)]
public sealed class TerminalPrinterTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true, true, null, """{"pages":"1-4","copies":1,"twoSided":true,"colour":true}""", 2)]
    [InlineData(true, true, false, """{"pages":"1-4","copies":1,"twoSided":true,"colour":false}""", 2)]
    [InlineData(false, false, true, """{"pages":"1-4","copies":1,"twoSided":false,"colour":false}""", 4)]
    [InlineData(false, null, true, """{"pages":"1-4","copies":1,"twoSided":false}""", 4)]
    public async Task Print_TwoSidedByQrToken_SendsAndChargesWhatThePrinterCanDo(
        bool hasTwoSided,
        bool? hasColour,
        bool? colour,
        string options,
        int sheets
    )
    {
        var (id, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        await kiosk.ReportPrinterAsync(hasTwoSided, hasColour);
        var pin = await api.NewFileAsync(new { two_sided = true, colour }, 4, await api.NewMemberAsync());

        using var printed = await api.PrintAsync((string)(await kiosk.WaitForMessageAsync("Token"))["qrToken"]!, pin);

        var job = await kiosk.WaitForMessageAsync("Job");
        Assert.Equal(options, job["files"]![0]!["options"]!.ToJsonString());
        Assert.True(await kiosk.AcknowledgeAsync((string)job["id"]!));
        await kiosk.ReportProgressAsync((string)job["id"]!, "done");
        Assert.Equal(sheets, await GetChargedSheetsAsync(id));
        using var shown = await api.AnonymousClient.GetAsync($"/api/print/files/{pin}".ToUri(), Cancellation);
        Assert.Equal(!hasTwoSided, (bool)(await shown.ReadJsonAsync())["job"]!["isSingleSidedInstead"]!);
    }

    [Fact]
    public async Task Print_TwoSidedByPinAtAOneSidedPrinter_ChargesEveryPageWithinTheSheetLimit()
    {
        var (id, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        await kiosk.ReportPrinterAsync(twoSided: false);
        var member = await api.NewMemberAsync();
        var pin = await api.NewFileAsync(new { two_sided = true }, pages: 4, number: member);
        var longPin = await api.NewFileAsync(new { two_sided = true }, pages: 60, number: member);

        using var fetched = await api.EnterPinAtTerminalAsync(token, pin);
        using var longFetched = await api.EnterPinAtTerminalAsync(token, longPin);
        var job = await kiosk.PrintAsync(pin);
        var refused = await Assert.ThrowsAsync<HubException>(() => kiosk.PrintAsync(longPin));

        Assert.False((bool)(await fetched.ReadJsonAsync())["options"]!["two_sided"]!);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, longFetched.StatusCode);
        Assert.Equal(4, await GetChargedSheetsAsync(id));
        Assert.Equal((4, true), ((int)job["sheets"]!, (bool)job["isSingleSidedInstead"]!));
        Assert.StartsWith("file_too_long: ", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Job_AbortedByThePrinter_ChargesOnlyTheSheetsThatCameOut()
    {
        var (id, token) = await api.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);
        var pin = await api.NewFileAsync(pages: 5, number: await api.NewMemberAsync());
        var job = (string)(await kiosk.PrintAsync(pin))["id"]!;
        Assert.True(await kiosk.AcknowledgeAsync(job));

        await kiosk.ReportFailureAsync(job, "aborted", printed: 2);
        await kiosk.ReportFailureAsync(job, "aborted", printed: 2);

        var shown = (await GetAsync($"/api/print/files/{pin}"))["job"]!;
        Assert.Equal(("failed", 2, 3), ((string)shown["state"]!, (int)shown["printed"]!, (int)shown["refunded"]!));
        Assert.Equal(2, await GetChargedSheetsAsync(id));
        Assert.Equal(2, (int)(await api.GetTerminalAsync(id))["jobs"]![0]!["printed"]!);
    }

    [Fact]
    public async Task Fault_WhileNoJobRuns_IsShownToUsersAndStaffUntilItIsFixed()
    {
        await using var own = await PrintApi.StartAsync();
        var (id, token) = await own.NewTerminalAsync();
        await using var kiosk = await KioskPage.OpenAsync(own.BaseAddress, token);
        var qrToken = (string)(await kiosk.WaitForMessageAsync("Token"))["qrToken"]!;

        await kiosk.ReportPrinterAsync(problem: "paper-jam");

        using var read = await own.AnonymousClient.PostAsJsonAsync(
            "/api/print/terminal-printer".ToUri(),
            new { qrToken },
            Cancellation
        );
        Assert.Equal("paper-jam", (string?)(await read.ReadJsonAsync())["problem"]);
        var pin = await own.NewFileAsync();
        using var printed = await own.PrintAsync(qrToken, pin);
        var file = await own.AnonymousClient.GetFromJsonAsync<JsonNode>($"/api/print/files/{pin}", Cancellation);
        Assert.Equal("paper-jam", (string?)file!["job"]!["reason"]);
        Assert.Equal("paper-jam", (string?)(await own.GetTerminalAsync(id))["printer"]!["problem"]);
        Assert.Equal(["The print terminal “Corridor” reports a fault: paper jam."], await ListFindingsAsync());

        await kiosk.ReportPrinterAsync(problem: null);

        Assert.Null((await own.GetTerminalAsync(id))["printer"]!["problem"]);
        Assert.Empty(await ListFindingsAsync());

        async Task<List<string>> ListFindingsAsync()
        {
            var service = own.Server.Services.GetRequiredService<Actors.Api.Operations.StatusService>();
            var status = await service.ReadStatusAsync(Cancellation);
            return [.. status.Findings.Where(item => item.Subject == "terminals").Select(item => item.Message.En)];
        }
    }

    [Fact]
    public async Task Configuration_AsTerminalsComeAndGo_OffersWhatAnyOfThemCanDo()
    {
        await using var own = await PrintApi.StartAsync();
        Assert.Equal(("all", "none"), await GetOfferedAsync());

        await using var simple = await KioskPage.OpenAsync(own.BaseAddress, (await own.NewTerminalAsync()).Token);
        await simple.ReportPrinterAsync(twoSided: false, colour: false);
        Assert.Equal(("none", "none"), await GetOfferedAsync());

        var (id, token) = await own.NewTerminalAsync();
        await using var capable = await KioskPage.OpenAsync(own.BaseAddress, token);
        await capable.ReportPrinterAsync(twoSided: true, colour: true);
        Assert.Equal(("some", "some"), await GetOfferedAsync());

        using var removed = await own.AdminClient.DeleteAsync($"/api/print/terminals/{id}".ToUri(), Cancellation);
        Assert.Equal(("none", "none"), await GetOfferedAsync());

        async Task<(string TwoSided, string Colour)> GetOfferedAsync()
        {
            var all = await own.AnonymousClient.GetFromJsonAsync<JsonNode>("/api/print/configuration", Cancellation);
            return ((string)all!["options"]!["twoSided"]!, (string)all["options"]!["colour"]!);
        }
    }

    [Fact]
    public async Task Configuration_WithATerminalThatReportsNoPrinter_DoesNotPromiseAnnotations()
    {
        await using var own = await PrintApi.StartAsync();
        Assert.Equal("none", await GetSupportAsync());

        await using var ours = await KioskPage.OpenAsync(own.BaseAddress, (await own.NewTerminalAsync()).Token);
        await ours.ReportPrinterAsync(twoSided: true, colour: false);
        Assert.Equal("all", await GetSupportAsync());

        await using var other = await KioskPage.OpenAsync(own.BaseAddress, (await own.NewTerminalAsync()).Token);
        await other.WaitForMessageAsync("Token");
        Assert.Equal("some", await GetSupportAsync());

        async Task<string?> GetSupportAsync()
        {
            var all = await own.AnonymousClient.GetFromJsonAsync<JsonNode>("/api/print/configuration", Cancellation);
            return (string?)all!["options"]!["annotations"];
        }
    }

    private async Task<JsonNode> GetAsync(string path) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>(path.ToUri(), Cancellation))!;

    private async Task<int> GetChargedSheetsAsync(string terminal)
    {
        var rows = (await GetAsync("/api/print/statistics?by=terminal"))["rows"]!.AsArray();
        return (int)rows.Single(row => (string)row!["key"]! == terminal)!["sheets"]!;
    }
}
