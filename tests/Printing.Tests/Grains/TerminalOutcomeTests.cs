namespace Actors.Printing.Tests.Grains;

/// <summary>Tests what is charged and delivered after a printer fails, a silo restarts or a file disappears.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class TerminalOutcomeTests(SharedCluster shared)
{
    private static readonly TerminalAbilities s_kiosk = new(Acknowledges: true, Reports: true);

    private readonly Guid _connection = Guid.NewGuid();
    private readonly TerminalScreen _screen = new();

    [Theory]
    [InlineData(null, 2, 6)]
    [InlineData(0, 0, 0)]
    [InlineData(2, 1, 2)]
    [InlineData(3, 1, 3)]
    [InlineData(4, 2, 4)]
    [InlineData(int.MaxValue, 2, 6)]
    public async Task ReportFailure_RepeatedAcrossRestarts_ChargesThePrintedSheetsOnce(
        int? printed,
        long prints,
        long sheets
    )
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        job = job with { Files = [job.Files[0], job.Files[0] with { Print = Guid.NewGuid() }] };
        await SubmitAsync(world, job);
        await ConnectAsync(world, s_kiosk);
        Assert.True(await world.Terminal.AcknowledgeAsync(_connection, job.Id));
        var failure = new PrintProgress(PrintState.Failed, Sheet: 6, Of: 6, "aborted", printed);

        for (var attempt = 0; attempt < 2; attempt++)
        {
            await world.Cluster.DeactivateAllAsync();
            await world.Terminal.ReportProgressAsync(_connection, job.Id, failure);
        }

        var allTotals = await world.Cluster.Services.GetRequiredService<PrintLog>().ListAllAsync(PrintSumBy.Member);
        var totals = allTotals.Where(total => total.Key == $"{world.MemberId}").ToList();
        Assert.Equal((prints, sheets), (totals.Sum(total => total.Prints), totals.Sum(total => total.Sheets)));
        Assert.Equal(PrintState.Failed, await GetStateAsync(world.Terminal, job));
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Connect_AfterTheFileExpired_CancelsItsJob(bool isKiosk)
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        job = job with { Files = [job.Files[0] with { ExpiresAt = world.Cluster.Clock.GetUtcNow().AddSeconds(5) }] };
        await SubmitAsync(world, job);
        world.Cluster.Clock.Advance(TimeSpan.FromSeconds(5));
        await world.Cluster.DeactivateAllAsync();

        await ConnectAsync(world, isKiosk ? s_kiosk : TerminalAbilities.None);

        Assert.Equal(PrintState.Cancelled, await GetStateAsync(world.Terminal, job));
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Acknowledge_AfterTheFileExpired_IsRefused()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        job = job with { Files = [job.Files[0] with { ExpiresAt = world.Cluster.Clock.GetUtcNow().AddSeconds(5) }] };
        await SubmitAsync(world, job);
        await ConnectAsync(world, s_kiosk);

        world.Cluster.Clock.Advance(TimeSpan.FromSeconds(5));

        Assert.False(await world.Terminal.AcknowledgeAsync(_connection, job.Id));
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task TryMarkFileDownloaded_FileDeletedBeforeARestart_IsRefused()
    {
        var world = await shared.CreateWorldAsync();
        await ConnectAsync(world, TerminalAbilities.None);
        var job = world.CreatePrintRequest();
        await SubmitAsync(world, job);
        await world.File.DeleteAsync();

        await world.Cluster.DeactivateAllAsync();

        var terminal = world.Cluster.Grains.GetTerminalGrain(world.TerminalId);
        Assert.False(await terminal.TryMarkFileDownloadedAsync(job.Files[0].StoredName));
    }

    [Fact]
    public async Task DeleteFile_QueuedSeveralTimes_CancelsEveryJob()
    {
        var world = await shared.CreateWorldAsync();
        await ConnectAsync(world, TerminalAbilities.None);
        var first = world.CreatePrintRequest();
        var second = world.CreatePrintRequest();
        var elsewhere = world.CreatePrintRequest();
        await SubmitAsync(world, first);
        await SubmitAsync(world, second);
        await world.SubmitAsync(elsewhere, world.OtherTerminalId);

        await world.File.DeleteAsync();

        Assert.Equal(PrintState.Cancelled, await GetStateAsync(world.Terminal, first));
        Assert.Equal(PrintState.Cancelled, await GetStateAsync(world.Terminal, second));
        var library = world.Cluster.Grains.GetTerminalGrain(world.OtherTerminalId);
        Assert.Equal(PrintState.Cancelled, await GetStateAsync(library, elsewhere));
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task ReportedFault_WhenTheLastJobFinishes_StaysUntilAPrintApiTerminalTakesOver()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        await SubmitAsync(world, job);
        await ConnectAsync(world, s_kiosk);
        await world.Terminal.AcknowledgeAsync(_connection, job.Id);
        var report = new PrinterReport(new PrinterAbilities(TwoSided: false, Colour: true, []), "paper-out");
        var printer = world.Cluster.Grains.GetTerminalGrain(world.TerminalId);
        await printer.ReportPrinterAsync(_connection, report);

        await world.Terminal.ReportProgressAsync(_connection, job.Id, new(PrintState.Done, 3, 3, Reason: null));
        await world.Terminal.DisconnectAsync(_connection);
        await world.Cluster.DeactivateAllAsync();

        var stored = await world.Terminal.GetAsync();
        Assert.Equal("paper-out", stored.Printer?.Problem);
        Assert.True(report.Abilities!.IsSameAs(stored.PrinterAbilities));
        await ConnectAsync(world, TerminalAbilities.None);
        var replaced = await world.Terminal.GetAsync();
        Assert.Null(replaced.Printer);
        Assert.Null(replaced.PrinterAbilities);
    }

    [Fact]
    public async Task ReleasedJob_AfterAFailureAndARestart_PrintsExactlyOnce()
    {
        var world = await shared.CreateWorldAsync();
        var file = (await world.File.GetAsync())!;
        await world.Quota.SetLimitAsync(monthlySheets: null, dailySheets: 1);
        Assert.True(await world.Quota.ReleaseJobAsync(file.Id, file.Sheets, total: 2, file.ExpiresAt));

        foreach (var outcome in (PrintState[])[PrintState.Failed, PrintState.Done])
        {
            await ConnectAsync(world, s_kiosk);
            var job = world.CreatePrintRequest();
            await SubmitAsync(world, job);
            Assert.True(await world.Terminal.AcknowledgeAsync(_connection, job.Id));
            await world.Cluster.DeactivateAllAsync();
            Assert.NotNull((await world.LookUpAsync(world.OtherTerminalId)).ExceededQuota);
            Assert.False(await world.Quota.WithdrawJobReleaseAsync(file.Id));
            await world.Terminal.ReportProgressAsync(
                _connection,
                job.Id,
                new(outcome, Sheet: null, Of: null, Reason: null)
            );
        }

        // A late retry of the release adds nothing.
        Assert.True(await world.Quota.ReleaseJobAsync(file.Id, file.Sheets, total: 2, file.ExpiresAt));
        Assert.Equal(new(1, Left: 0, IsDaily: true, Released: 0), await world.Quota.GetAllowanceAsync(file.Id));
    }

    [Fact]
    public async Task ReleasedJob_ThatOutlastsItsFile_HoldsNoReleasedSheet()
    {
        var world = await shared.CreateWorldAsync();
        var file = (await world.File.GetAsync())!;
        var almostALifetime = file.ExpiresAt - world.Cluster.Clock.GetUtcNow() - TimeSpan.FromMinutes(1);
        await world.Quota.SetLimitAsync(monthlySheets: null, dailySheets: 1);
        await world.Quota.ReleaseJobAsync(file.Id, file.Sheets, total: 2, file.ExpiresAt);
        world.Cluster.Clock.Advance(almostALifetime);
        await world.Quota.ReserveAsync(world.TerminalId, world.CreatePrintRequest());

        world.Cluster.Clock.Advance(almostALifetime);
        await world
            .Cluster.Services.GetRequiredService<JobReleaseStore>()
            .DeleteExpiredAsync(TestContext.Current.CancellationToken);

        Assert.Equal(file.Sheets - 2, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task SetLimit_JobWaitsSinceBefore_CountsItsSheets()
    {
        var world = await shared.CreateWorldAsync();
        await world.Quota.SetLimitAsync(monthlySheets: null);
        var file = (await world.File.GetAsync())!;
        Assert.Null(await world.Quota.GetAllowanceAsync(file.Id));
        await SubmitAsync(world, world.CreatePrintRequest());

        await world.Quota.SetLimitAsync(monthlySheets: null, dailySheets: PrintWorld.SheetsInFile + 1);

        Assert.Equal(1, (await world.Quota.GetAllowanceAsync(file.Id))!.Left);
        Assert.False((await world.Quota.ReserveAsync(world.TerminalId, world.CreatePrintRequest())).IsReserved);
    }

    [Fact]
    public async Task Progress_TerminalDownloadsOneOfTwoFiles_IsShownForEach()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        var first = job.Files[0];
        var second = first with { File = Guid.NewGuid(), StoredName = "second.pdf", Print = Guid.NewGuid() };
        await ConnectAsync(world, TerminalAbilities.None);
        job = job with { Files = [first, second] };
        await world.Terminal.QueueJobAsync(job);

        await world.Terminal.TryMarkFileDownloadedAsync(first.StoredName);
        Assert.Equal([PrintState.Taken, PrintState.Queued], await ListFileStatesAsync());

        await world.Terminal.ForceCancelJobAsync(job.Id);
        Assert.Equal([PrintState.Taken, PrintState.Cancelled], await ListFileStatesAsync());

        async Task<IEnumerable<PrintState>> ListFileStatesAsync() =>
            (await world.ListPrintsAsync(job)).Select(print => print.State);
    }

    private static async Task<PrintState> GetStateAsync(ITerminalGrain terminal, QueuePrintJob job) =>
        (await terminal.GetJobAsync(job.Id))!.Progress.State;

    private static async Task SubmitAsync(PrintWorld world, QueuePrintJob job)
    {
        var outcome = await world.SubmitAsync(job);
        Assert.Equal(QueueStatus.Queued, outcome.Status);
    }

    private async Task ConnectAsync(PrintWorld world, TerminalAbilities abilities) =>
        await world.Terminal.ConnectAsync(
            new ConnectTerminal(_connection, IsRepeated: false, abilities),
            world.Cluster.Grains.CreateObjectReference<ITerminalObserver>(_screen)
        );
}
