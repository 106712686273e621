namespace Actors.Printing.Tests.Grains;

/// <summary>Tests the retention and listing of print files.</summary>
public sealed class PrintFileTimeTests
{
    private const string StoredFileName = "2026-01-01-STORED.pdf";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task File_AfterAWeek_IsDeletedAndItsPinIsFree()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var files = cluster.Services.GetRequiredService<IFileStore>();
        var grain = cluster.Grains.GetPrintFileGrain("AB12CD");
        Assert.NotNull(await grain.ReserveAsync(CreateReservation()));
        await SaveStoredFileAsync(files);
        Assert.Equal(
            PrintFileStatus.Done,
            (await grain.AttachContentAsync(new AttachPrintContent(StoredFileName, Pages: 1, Bytes: 3))).Status
        );
        cluster.Clock.Advance(TimeSpan.FromHours(167));
        Assert.Null(await grain.ReserveAsync(CreateReservation()));
        Assert.NotNull(await grain.GetAsync());

        cluster.Clock.Advance(TimeSpan.FromHours(1.1));

        Assert.Null(await grain.GetAsync());
        await Poll.UntilAsync(async () => !await StoredFileExistsAsync(files), Cancellation);
        Assert.NotNull(await grain.ReserveAsync(CreateReservation()));
    }

    [Fact]
    public async Task CleanUp_OfAPinThatNeverGotAnUpload_RemovesItsStateAndExpiryRow()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var expiries = cluster.Services.GetRequiredService<FileExpiryStore>();
        var grain = cluster.Grains.GetPrintFileGrain("AB12CD");
        var file = await grain.ReserveAsync(CreateReservation());
        Assert.NotNull(file);
        Assert.Equal("AB12CD", Assert.Single(await expiries.ListPinsMissingFromFileListAsync(Cancellation)));

        // Simulate a crash during a reservation: the expiry row was written, but the grain state was not.
        await expiries.AddNewAsync("CRASH1", file.ExpiresAt, member: null, Cancellation);

        cluster.Clock.Advance(TimeSpan.FromHours(169));

        await cluster.AdvanceUntilAsync(
            async () => (await expiries.ListExpiredPinsAsync(Cancellation)).IsEmpty,
            TimeSpan.FromMinutes(1),
            Cancellation
        );
        Assert.False(await cluster.HasStoredStateAsync(grain, PrintFileState.Name));
    }

    [Fact]
    public async Task Files_MissingFromTheFileList_AreAddedWithTheirPrintState()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var list = cluster.Services.GetRequiredService<PrintFileList>();
        var (taken, queued) = (await UploadAsync("TAKEN1"), await UploadAsync("QUEUED"));
        await cluster
            .Services.GetRequiredService<PrintLedger>()
            .AddPrintedAsync(member: null, "hall", cluster.Clock.GetUtcNow(), sheets: 1, taken.Id);
        var job = new QueuePrintJob(
            Guid.NewGuid(),
            Token: null,
            [
                new(
                    queued.Id,
                    queued.Pin,
                    StoredFileName,
                    queued.Options,
                    1,
                    null,
                    Guid.NewGuid(),
                    queued.Name,
                    queued.ExpiresAt
                ),
            ]
        );
        await cluster.Grains.GetTerminalGrain("hall").QueueJobAsync(job);
        var before = await ListAsync();
        Assert.Equal([PrintState.Queued, PrintState.Taken], before.Select(file => file.State).Order());
        await list.DeleteAsync(taken.Id, Cancellation);
        await list.DeleteAsync(queued.Id, Cancellation);

        cluster.Clock.Advance(TimeSpan.FromMinutes(1));

        await cluster.AdvanceUntilAsync(
            async () => (await ListAsync()).Count(file => file.State is not null) >= 2,
            TimeSpan.FromSeconds(1),
            Cancellation
        );
        Assert.Equal(before, await ListAsync());

        async Task<IReadOnlyList<ListedFile>> ListAsync() =>
            (await list.SearchAsync(new(), stage: null, Cancellation)).Items;

        async Task<PrintFileInfo> UploadAsync(string pin)
        {
            await cluster.Grains.GetPrintFileGrain(pin).ReserveAsync(CreateReservation());
            return (
                await cluster.Grains.GetPrintFileGrain(pin).AttachContentAsync(new(StoredFileName, Pages: 1, Bytes: 3))
            ).File!;
        }
    }

    private static ReservePrintFile CreateReservation() =>
        new(Guid.NewGuid(), "a.pdf", Source: "", Member: null, PrintOptions.Default);

    private static async Task<bool> StoredFileExistsAsync(IFileStore files)
    {
        await using var content = await files.OpenAsync(StoredFileName, Cancellation);
        return content is not null;
    }

    private static async Task SaveStoredFileAsync(IFileStore files)
    {
        var path = Path.Combine(files.SpoolFolder, "received");
        await File.WriteAllTextAsync(path, "pdf", Cancellation);
        await files.SaveAsync(StoredFileName, path, Cancellation);
    }
}
