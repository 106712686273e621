namespace Actors.Printing.Tests.Api;

/// <summary>
/// Tests that unfinished uploads count against the storage quotas, and that their processing stops when the client
/// disconnects.
/// </summary>
public sealed class UnfinishedUploadTests(UnfinishedUploadTests.MemberQuotaApi api)
    : IClassFixture<UnfinishedUploadTests.MemberQuotaApi>
{
    private const int QuotaBytes = 912_000;
    private const int SentBytes = 608_000;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("one PIN")]
    [InlineData("many PINs")]
    [InlineData("deleted PINs")]
    [InlineData("printers")]
    public Task Uploads_ThatNeverEnd_StayWithinTheMembersQuota(string target) =>
        AssertStaysWithinQuotaAsync(api, target);

    [Theory]
    [InlineData("AddressBytes", "many PINs")]
    [InlineData("SpoolBytes", "a program")]
    public async Task Uploads_ThatNeverEnd_StayWithinEachStorageLimit(string setting, string target)
    {
        await using var limited = await PrintApi.StartAsync($"--Print:{setting}={QuotaBytes}");

        await AssertStaysWithinQuotaAsync(limited, target);
    }

    [Fact]
    public async Task UnfinishedUploads_FromOneIpAddress_CannotFillTheSpoolFolder()
    {
        await using var limited = await PrintApi.StartAsync($"--Print:SpoolBytes={4 * QuotaBytes}");
        using var uploads = CreateStalledUploads(limited);
        for (var i = 0; i < 7; i++)
        {
            await uploads.BeginDocumentUploadAsync(await limited.RegisterFileAsync());
        }

        using var other = limited.Server.CreateClientFromIpAddress("192.0.2.2");
        using var document = new ByteArrayContent(StalledUploads.CreatePaddedPdf(SentBytes));
        using var response = await other.PutAsync(
            $"/api/print/files/{await limited.RegisterFileAsync()}/document",
            document,
            Cancellation
        );

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    [Fact]
    public async Task Upload_RetriedWhileTheFirstAttemptStillHoldsTheQuota_IsAccepted()
    {
        var number = await api.NewMemberAsync();
        var pin = await api.RegisterFileAsync(number: number);
        using var uploads = CreateStalledUploads(api);
        await uploads.BeginMultipartUploadAsync(pin);

        using var retried = await api.PutDocumentAsync(pin, StalledUploads.CreatePaddedPdf(SentBytes), Cancellation);
        using var filled = await api.PutDocumentAsync(
            await api.RegisterFileAsync(number: number),
            StalledUploads.CreatePaddedPdf(QuotaBytes - SentBytes),
            Cancellation
        );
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
    public async Task Printer_WhileAnotherPrinterOfTheMemberIsStalled_AcceptsJobs()
    {
        var ipp = new IppClient(api);
        var strangers = await ipp.NewPrinterAsync();
        using var uploads = CreateStalledUploads(api, QuotaBytes / 4);
        await uploads.BeginPrintJobAsync(strangers);
        await uploads.BeginPrintJobAsync(strangers);
        Assert.Equal(2, uploads.GetSpoolFileSizes().Count);
        var own = await ipp.NewPrinterAsync(member: strangers.Member);

        var response = await ipp.PrintAsync(own, PdfBuilder.WithPageCount(1));

        Assert.Equal((int)PrinterJobState.Completed, response.GetNumber("job-state"));
        await uploads.AbortAsync();
    }

    [Fact]
    public async Task Conversion_WhenTheClientDisconnects_IsCancelledAndItsFileRemoved()
    {
        using var leaving = new CancellationTokenSource();
        var upload = api.PutDocumentAsync(await api.RegisterFileAsync(), SampleFiles.Read("photo.gif"), leaving.Token);
        using var conversion = await api.Converter.AcceptConversionAsync();

        await leaving.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => upload);
        // Wait until the API closes its connection to the converter.
        await conversion.GetStream().CopyToAsync(Stream.Null, Cancellation).WaitAsync(Poll.Timeout, Cancellation);
        await Eventually.TrueAsync(() => Directory.GetFiles(api.SpoolFolderPath).Length == 0);
    }

    [Fact]
    public async Task Conversion_IsRejectedAsSoonAsItsOutputExceedsTheQuota()
    {
        const int ReadBufferBytes = 64 << 10;
        var pin = await api.RegisterFileAsync(number: await api.NewMemberAsync());
        var upload = api.PutDocumentAsync(pin, [.. "GIF89a"u8], Cancellation);
        using var conversion = await api.Converter.AcceptConversionAsync();

        // Exceed the quota by less than one read buffer, so that the API reads all this data before it rejects it. With
        // unread data left, the API would reset the connection, and this write could fail.
        byte[] unfinished = [.. "9000000\n"u8, .. new byte[((QuotaBytes / ReadBufferBytes) + 1) * ReadBufferBytes]];
        await conversion.GetStream().WriteAsync(unfinished, Cancellation);

        using var refused = await upload.WaitAsync(Poll.Timeout, Cancellation);
        await refused.ShouldBeProblemAsync(HttpStatusCode.RequestEntityTooLarge, "files_too_many");
    }

    private static StalledUploads CreateStalledUploads(PrintApi server, int sentBytes = SentBytes) =>
        new(server.BaseAddress, server.Server.DataPath, sentBytes);

    private static async Task AssertStaysWithinQuotaAsync(PrintApi server, string target)
    {
        var ipp = new IppClient(server);
        var member = (await ipp.NewPrinterAsync()).Member;
        var firstPin = await server.RegisterFileAsync(surname: IppClient.Surname, number: member.Number);
        using var uploads = CreateStalledUploads(server);

        for (var i = 0; i < 6; i++)
        {
            var pin = await server.RegisterFileAsync(surname: IppClient.Surname, number: member.Number);
            var stalled = target switch
            {
                "one PIN" => uploads.BeginMultipartUploadAsync(firstPin),
                "printers" => uploads.BeginPrintJobAsync(await ipp.NewPrinterAsync(member: member)),
                "a program" => uploads.BeginDocumentUploadAsync(pin, ApiFactory.AdminToken),
                _ => uploads.BeginDocumentUploadAsync(pin),
            };
            await stalled;

            Assert.InRange(uploads.GetSpoolFileSizes().Sum(), uploads.MinBytesOnDisk, QuotaBytes);
            if (target is "deleted PINs")
            {
                using var deleted = await server.AnonymousClient.DeleteAsync(
                    $"/print/file/{pin}?surname={IppClient.Surname}&number={member.Number}",
                    Cancellation
                );
                deleted.EnsureSuccessStatusCode();
            }
        }

        await uploads.AbortAsync();
    }

    /// <summary>
    /// An API fixture with a small storage quota per print member. Each test creates its own member, so tests do not
    /// share a quota.
    /// </summary>
    public sealed class MemberQuotaApi() : PrintApi([$"--Print:MemberBytes={QuotaBytes}"]);
}
