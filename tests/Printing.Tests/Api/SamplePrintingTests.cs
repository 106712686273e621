using Actors.Api.Auth;
using Actors.Api.Printing;
using Actors.Api.StaffConsole.Printing;

namespace Actors.Printing.Tests.Api;

public sealed class SamplePrintingTests(PrintApi api) : IClassFixture<PrintApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Files_AtATerminalOfTheOtherKind_AreRefused_AndRealOnesOutlastTheSample()
    {
        var links = await SampleLinks.AddAsync(api.AdminClient);
        var sampleToken = links["terminal"].Split('=')[1];
        Assert.False((await LoadHomeAsync()).HasRealTerminal);
        var (_, realToken) = await api.NewTerminalAsync();
        Assert.True((await LoadHomeAsync()).HasRealTerminal);
        var realPin = await api.NewFileAsync();
        var file = new
        {
            surname = "SAMPLE",
            number = links["upload"].Split('=')[1],
            filename = "a.pdf",
        };
        using var registered = await api.AnonymousClient.PostAsJsonAsync("/print/file", file, Cancellation);
        var samplePin = (string)(await registered.ReadJsonAsync())["pin"]!;
        using var uploaded = await api.UploadAsync(samplePin, PdfBuilder.WithPageCount(1));
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, sampleToken);

        var refusal = await Assert.ThrowsAnyAsync<Exception>(() => kiosk.PrintAsync(realPin));
        Assert.Contains("sample_mismatch", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, await EnterAsync(sampleToken, realPin));
        Assert.Equal(HttpStatusCode.Forbidden, await EnterAsync(realToken, samplePin));
        Assert.Equal(HttpStatusCode.OK, await EnterAsync(sampleToken, samplePin));
        var log = api.Server.Services.GetRequiredService<PrintLog>();
        Assert.Empty(await log.ListAllAsync(PrintSumBy.Terminal));

        await SampleLinks.RemoveAsync(api.AdminClient);

        Assert.Equal(HttpStatusCode.NotFound, await EnterAsync(realToken, samplePin));
        Assert.Equal(HttpStatusCode.OK, await EnterAsync(realToken, realPin));
    }

    private async Task<PrintingToday> LoadHomeAsync()
    {
        var terminals = api.Server.Services.GetRequiredService<TerminalService>();
        return new(await terminals.ListTerminalsAsync(new Caller("ada", "Ada", [Scopes.Admin]), Cancellation));
    }

    private async Task<HttpStatusCode> EnterAsync(string token, string pin)
    {
        using var response = await api.EnterPinAtTerminalAsync(token, pin);
        return response.StatusCode;
    }
}
