namespace Actors.SystemTests.Printing;

/// <summary>
/// Tests that uploads, jobs and quotas survive when the API process is killed. Also tests that a malformed PDF does not
/// flood the API's log.
/// </summary>
public sealed class PrintProcessTests(KilledApi api) : IClassFixture<KilledApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Upload_JustBeforeTheKill_IsStored()
    {
        using var response = await api.AnonymousClient.GetAsync($"/print/file/{api.UploadedPin}".ToUri(), Cancellation);

        var name = (string)(await response.ReadJsonAsync())["filename"]!;
        Assert.Equal(
            PdfBuilder.WithPageCount(2),
            await api.AnonymousClient.GetByteArrayAsync($"/print/static/{name}".ToUri(), Cancellation)
        );
    }

    [Fact]
    public async Task Job_NotFetchedBeforeTheKill_IsRedelivered()
    {
        await using var terminal = await WindowsTerminal.ConnectAsync(
            api.BaseAddress,
            api.TokenOfTerminalWithQueuedJob,
            Cancellation
        );

        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation).WaitAsync(Poll.Timeout, Cancellation);

        Assert.Single(job["files"]!.AsArray());
    }

    [Fact]
    public async Task Kiosk_AfterTheKill_ReceivesOnlyUnacknowledgedJobs()
    {
        var (token, taken, left) = api.KioskJobs;

        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, token);

        Assert.Equal(left, (string)(await kiosk.WaitForMessageAsync("Job"))["id"]!);
        await kiosk.ReportProgressAsync(taken, "failed", reason: "reloaded");
        Assert.False(await kiosk.AcknowledgeAsync(taken));
        Assert.True(await kiosk.AcknowledgeAsync(left));
    }

    [Fact]
    public async Task Sheets_PrintedBeforeTheKill_StillCountTowardsTheQuota()
    {
        var (token, number, pin) = api.PrintedFile;

        using var again = await api.EnterPinAtTerminalAsync(token, pin);
        using var one = await api.EnterPinAtTerminalAsync(token, await api.NewFileAsync(pages: 1, number: number));
        using var more = await api.EnterPinAtTerminalAsync(token, await api.NewFileAsync(pages: 1, number: number));

        await PrintApi.AssertErrorAsync(again, HttpStatusCode.Forbidden, "5 sheets a month are allowed");
        Assert.Equal(HttpStatusCode.OK, one.StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, more.StatusCode);
    }

    [Fact]
    public async Task Upload_InterruptedByTheKillAndRetried_CountsOnceTowardsTheQuota()
    {
        var (number, pin) = api.UnfinishedUpload;
        var rest = StalledUploads.CreatePaddedPdf(KilledApi.MemberQuotaBytes - KilledApi.UnfinishedUploadBytes);

        using var retried = await api.PutDocumentAsync(
            pin,
            StalledUploads.CreatePaddedPdf(KilledApi.UnfinishedUploadBytes),
            Cancellation
        );
        using var filled = await api.PutDocumentAsync(await api.RegisterFileAsync(number: number), rest, Cancellation);
        using var excess = await api.PutDocumentAsync(
            await api.RegisterFileAsync(number: number),
            PdfBuilder.WithPageCount(1),
            Cancellation
        );

        Assert.Equal(HttpStatusCode.NoContent, retried.StatusCode);
        Assert.Equal(HttpStatusCode.NoContent, filled.StatusCode);
        await excess.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "files_too_many");
    }

    [Fact]
    public async Task Upload_WithSelfReferencingContent_SucceedsWithoutFloodingTheLog()
    {
        var before = api.Process.Output.Length;

        using var taken = await api.UploadAsync(await api.RegisterFileAsync(), PdfBuilder.SelfReferencingContent());

        Assert.Equal(HttpStatusCode.OK, taken.StatusCode);
        Assert.InRange(api.Process.Output.Length - before, 0, 10_000);
    }
}
