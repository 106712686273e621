using Actors.Api.Tests.Printing;

namespace Actors.SystemTests.Printing;

/// <summary>
/// Tests that uploads, jobs and quotas survive when the API process is killed. Also tests that a malformed PDF does not
/// flood the API's log.
/// </summary>
public sealed class PrintProcessTests(KilledApi api) : IClassFixture<KilledApi>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Upload_JustBeforeTheKill_IsStored()
    {
        using var response = await api.AnonymousClient.GetAsync($"/print/file/{api.UploadedPin}".ToUri(), Cancel);

        var name = (string)(await response.ReadJsonAsync())["filename"]!;
        Assert.Equal(
            PdfBuilder.Pages(2),
            await api.AnonymousClient.GetByteArrayAsync($"/print/static/{name}".ToUri(), Cancel)
        );
    }

    [Fact]
    public async Task Job_NotFetchedBeforeTheKill_IsRedelivered()
    {
        await using var terminal = await WindowsTerminal.ConnectAsync(
            api.BaseAddress,
            api.UnfetchedJobTerminalToken,
            Cancel
        );

        var job = await terminal.ReadUntilAsync("files", Cancel).WaitAsync(Poll.Timeout, Cancel);

        Assert.Single(job["files"]!.AsArray());
    }

    [Fact]
    public async Task Kiosk_AfterTheKill_ReceivesOnlyUnacknowledgedJobs()
    {
        var (token, taken, left) = api.Kiosk;

        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);

        Assert.Equal(left, (string)(await kiosk.WaitForMessageAsync("Job"))["id"]!);
        await kiosk.ReportProgressAsync(taken, "failed", reason: "reloaded");
        Assert.False(await kiosk.AcknowledgeAsync(taken));
        Assert.True(await kiosk.AcknowledgeAsync(left));
    }

    [Fact]
    public async Task Sheets_PrintedBeforeTheKill_StayCharged()
    {
        var (token, number, pin) = api.PrintedFile;

        using var again = await api.TypePinAsync(token, pin);
        using var one = await api.TypePinAsync(token, await api.NewFileAsync(pages: 1, number: number));
        using var more = await api.TypePinAsync(token, await api.NewFileAsync(pages: 1, number: number));

        await PrintApi.AssertErrorAsync(again, HttpStatusCode.Forbidden, "5 sheets a month are allowed");
        Assert.Equal(HttpStatusCode.OK, one.StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, more.StatusCode);
    }

    [Fact]
    public async Task Upload_RetriedWhileTheKilledAttemptStillHoldsTheQuota_IsAccepted()
    {
        var (number, pin) = api.UnfinishedUpload;
        var rest = StalledUploads.CreatePaddedPdf(KilledApi.MemberBytes - KilledApi.UnfinishedBytes);

        using var retried = await api.PutDocumentAsync(
            pin,
            StalledUploads.CreatePaddedPdf(KilledApi.UnfinishedBytes),
            Cancel
        );
        using var filled = await api.PutDocumentAsync(await api.RegisterAsync(number: number), rest, Cancel);
        using var excess = await api.PutDocumentAsync(
            await api.RegisterAsync(number: number),
            PdfBuilder.Pages(1),
            Cancel
        );

        Assert.Equal(HttpStatusCode.NoContent, retried.StatusCode);
        Assert.Equal(HttpStatusCode.NoContent, filled.StatusCode);
        await excess.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "files_too_many");
    }

    [Fact]
    public async Task Upload_WithSelfReferencingContent_SucceedsWithoutFloodingTheLog()
    {
        var before = api.Process.Output.Length;

        using var taken = await api.UploadAsync(await api.RegisterAsync(), PdfBuilder.SelfReferencingContent());

        Assert.Equal(HttpStatusCode.OK, taken.StatusCode);
        Assert.InRange(api.Process.Output.Length - before, 0, 10_000);
    }
}
