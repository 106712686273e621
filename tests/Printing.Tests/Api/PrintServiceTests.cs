using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>
/// Tests that a rejected or failed print request leaves earlier jobs intact and releases the quota that it reserved.
/// </summary>
[Collection(PrintCollection.Name)]
public sealed class PrintServiceTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => api.Server.Services.GetRequiredService<IGrainFactory>();

    private PrintingOptions Settings => api.Server.Services.GetRequiredService<IOptions<PrintingOptions>>().Value;

    [Fact]
    public async Task Print_SubmittedTwice_KeepsTheFirstJobVisibleAndCancellable()
    {
        var (terminal, secret) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync(number: await api.NewMemberAsync());
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, secret);
        var link = (string)(await kiosk.WaitForMessageAsync("Token"))["qrToken"]!;
        var token = link[^Settings.QrTokenLength..];

        var first = await PrintAsync(terminal, token, pin);
        var second = await PrintAsync(terminal, token, pin);

        Assert.Equal(PrintProblems.UnknownQrToken, second.Problem);
        await AssertVisibleAndCancellableAsync(pin, first.Job!.Id);
    }

    [Fact]
    public async Task Print_WhenTheTerminalsQueueIsFull_KeepsTheEarlierJobVisibleAndCancellable()
    {
        var (terminal, _) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync(number: await api.NewMemberAsync());
        var first = await PrintAsync(terminal, token: null, pin);
        var (full, _) = await api.NewTerminalAsync();
        for (var waiting = 0; waiting < Settings.MaxWaiting; waiting++)
        {
            await Grains.GetTerminalGrain(full).QueueCommandAsync(Guid.NewGuid(), TerminalCommand.Reboot);
        }

        var second = await PrintAsync(full, token: null, pin);

        Assert.Equal(PrintProblems.TerminalQueueFull, second.Problem);
        await AssertVisibleAndCancellableAsync(pin, first.Job!.Id);
    }

    [Fact]
    public async Task Print_WhenTheTerminalGrainThrows_FreesTheReservedQuota()
    {
        var (terminal, _) = await api.NewTerminalAsync();
        var pin = await api.NewFileAsync(number: await api.NewMemberAsync());
        var file = await Grains.GetPrintFileGrain(pin).GetAsync();
        var quota = Grains.GetPrintQuotaGrain(file!.Owner!.Id);
        await quota.SetLimitAsync(5);
        api.GrainFaults.FailNextCall(Grains.GetTerminalGrain(terminal), nameof(ITerminalGrain.QueueJobAsync));

        await Assert.ThrowsAsync<InvalidOperationException>(() => PrintAsync(terminal, token: null, pin));

        Assert.Equal(0, await quota.GetReservedSheetsAsync());
    }

    private Task<PrintResult> PrintAsync(string terminal, string? token, string pin) =>
        api
            .Server.Services.GetRequiredService<PrintService>()
            .PrintAsync(terminal, token, [pin], surname: null, Cancellation);

    private async Task AssertVisibleAndCancellableAsync(string pin, Guid job)
    {
        var (file, _) = await api.DownloadFileAsync(pin);
        Assert.Equal(job.ToString(), (string?)file["job"]?["id"]);
        using var cancelled = await api.AnonymousClient.DeleteAsync(
            $"/api/print/files/{pin}/job".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NoContent, cancelled.StatusCode);
    }
}
