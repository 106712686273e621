namespace Actors.Printing.Tests.Grains;

/// <summary>Tests that a member pays for what came out, once, when something goes wrong in the middle of a job.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class InterruptedPrintTests(SharedCluster shared)
{
    private const int Sheets = PrintWorld.SheetsInFile;

    private static readonly TerminalAbilities s_kiosk = new(
        Acknowledges: true,
        Reports: true,
        HearsCancellations: true
    );

    private readonly Guid _connection = Guid.NewGuid();
    private readonly TerminalScreen _screen = new();
    private PrintWorld _world = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ITerminalGrain Terminal => _world.Terminal;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Jam_FileIsPrintedElsewhere_CancelsTheRestAndChargesWhatCameOut(bool crashes)
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Stopped, sheet: 1, "paper-jam");
        if (crashes)
        {
            await _world.Cluster.DeactivateAllAsync();
            await Terminal.RenewConnectionAsync(new(_connection, s_kiosk), CreateObserver());
        }

        await _world.PrintByPinAsync(_world.OtherTerminalId);

        await WaitForCancellationAsync(job);
        await ReportAsync(job, PrintState.Failed, sheet: 1, "cancelled");
        var print = Assert.Single(await _world.ListPrintsAsync(job));
        Assert.Equal(
            (PrintState.Cancelled, CancelReasons.Replaced, "paper-jam"),
            (print.State, print.Reason, print.Fault)
        );
        Assert.Equal((1 + Sheets, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task Delete_WhileThePrintIsPaused_CancelsIt(int sheet)
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Stopped, sheet, "paper-out");

        await _world.File.DeleteAsync();

        await WaitForCancellationAsync(job);
        Assert.Equal((sheet, 0), await _world.ReadAccountAsync());
    }

    [Fact]
    public async Task Delete_WhileThePrintRuns_CancelsItOnlyWhenItPauses()
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Printing, sheet: 1);

        await _world.File.DeleteAsync();
        Assert.Equal((1, Sheets - 1), await _world.ReadAccountAsync());
        await ReportAsync(job, PrintState.Stopped, sheet: 2, "paper-out");

        await WaitForCancellationAsync(job);
        Assert.Equal((2, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 0)]
    [InlineData(true, 50)]
    public async Task Kiosk_DiesAndReturns_IsChargedAsLastSeenAndThenCorrected(bool isNoticed, int hoursAway)
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Printing, sheet: 0);
        await ReportAsync(job, PrintState.Printing, sheet: 1);
        if (isNoticed)
        {
            await Terminal.DisconnectAsync(_connection);
        }

        await _world.Cluster.DeactivateAllAsync();
        _world.Cluster.Clock.Advance(TimeSpan.FromHours(hoursAway, minutes: 2));
        await Terminal.CleanUpAsync(queuedBefore: DateTimeOffset.MinValue);
        Assert.Equal(PrintState.Unknown, Assert.Single(await _world.ListPrintsAsync(job)).State);
        Assert.Equal((1, 0), await _world.ReadAccountAsync());

        await ConnectAsync(s_kiosk);
        await Terminal.ReportProgressAsync(_connection, job.Id, new(PrintState.Failed, 2, Sheets, null, Printed: 2));
        await ReportAsync(job, PrintState.Done, Sheets);

        Assert.Equal((2, 0), await _world.ReadAccountAsync());
    }

    [Fact]
    public async Task Kiosk_DiedWithTheSilo_DoesNotBlockAnotherFile()
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Printing, sheet: 1);
        await _world.Quota.SetLimitAsync(1 + Sheets);
        await _world.Cluster.DeactivateAllAsync();
        _world.Cluster.Clock.Advance(TimeSpan.FromMinutes(2));
        var other = _world.CreateJobOfFiles(2);

        var outcome = await _world.SubmitAsync(other with { Files = [other.Files[0]] }, _world.OtherTerminalId);

        Assert.Equal(QueueStatus.Queued, outcome.Status);
    }

    [Fact]
    public async Task Kiosk_WasOfflineWhenItsJobWasReplaced_IsToldWhenItReturns()
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Stopped, sheet: 1, "paper-jam");
        await Terminal.DisconnectAsync(_connection);
        await _world.PrintByPinAsync(_world.OtherTerminalId);

        await ConnectAsync(s_kiosk);

        await WaitForCancellationAsync(job);
    }

    [Fact]
    public async Task Kiosk_DisappearedWithTheServer_LosesItsPrintToAReprint()
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Printing, sheet: 1);
        await _world.Cluster.DeactivateAllAsync();
        _world.Cluster.Clock.Advance(TimeSpan.FromMinutes(2));

        await _world.PrintByPinAsync(_world.OtherTerminalId);

        var print = Assert.Single(await _world.ListPrintsAsync(job));
        Assert.Equal((PrintState.Cancelled, CancelReasons.Replaced), (print.State, print.Reason));
        Assert.Equal((1 + Sheets, 0), await _world.ReadAccountAsync());
        await ConnectAsync(s_kiosk);
        await WaitForCancellationAsync(job);
    }

    [Fact]
    public async Task CancelPrint_OfAJobThatWasLostLongAgo_DoesNotSendItsOtherFileAgain()
    {
        var job = await BeginAsync(files: 2);
        await Terminal.DisconnectAsync(_connection);
        _world.Cluster.Clock.Advance(TimeSpan.FromMinutes(31));
        await ConnectAsync(s_kiosk);

        await Terminal.CancelPrintAsync(job.Files[0].Print, CancelScope.WaitingOrPaused);

        var other = (await _world.ListPrintsAsync(job))[1];
        Assert.Equal((PrintState.Cancelled, CancelReasons.TimedOut), (other.State, other.Reason));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(1, true)]
    public async Task CancelPrint_TerminalHasAllFilesAndIsNotTold_LeavesTheOthersInTheirJob(int index, bool isOnHub)
    {
        var job = await BeginAsync(files: 3);
        await Terminal.SetAbilitiesAsync(_connection, s_kiosk with { HearsCancellations = isOnHub });
        foreach (var file in job.Files)
        {
            Assert.True(await Terminal.TryMarkFileDownloadedAsync(file.StoredName));
        }

        await Terminal.CancelPrintAsync(job.Files[index].Print, CancelScope.Any);
        await ReportAsync(job, PrintState.Done, 3 * Sheets);

        Assert.All(await _world.ListPrintsAsync(job), print => Assert.Equal(job.Id, print.Job));
        Assert.Equal((3 * Sheets, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [InlineData(PrintState.Failed)]
    [InlineData(PrintState.Done)]
    public async Task Delete_SecondOfThreeFilesWhileTheFirstPrints_ChargesAndPrintsTheOthers(PrintState end)
    {
        var job = await BeginAsync(files: 3);
        await ReportAsync(job, PrintState.Printing, sheet: 1);

        await _world.File.DeleteAsync();

        Assert.False(await Terminal.TryMarkFileDownloadedAsync(job.Files[1].StoredName));
        Assert.False(await Terminal.TryMarkFileDownloadedAsync(job.Files[2].StoredName));
        await ReportAsync(job, end, Sheets, "file-missing");
        await PrintTheRestAsync(job);
        Assert.Equal(
            [(PrintState.Done, Sheets), (PrintState.Cancelled, 0), (PrintState.Done, Sheets)],
            (await _world.ListPrintsAsync(job)).Select(print => (print.State, print.Sheets))
        );
        Assert.Empty(_screen.Cancellations);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task CancelPrint_FirstOfTwoFiles_LeavesTheSecond(int sheet)
    {
        var job = await BeginAsync(files: 2, isAcknowledged: sheet > 0);
        await ReportAsync(job, PrintState.Printing, sheet);

        await Terminal.CancelPrintAsync(job.Files[0].Print, CancelScope.Any);

        await WaitForCancellationAsync(job);
        Assert.False(await Terminal.TryMarkFileDownloadedAsync(job.Files[1].StoredName));
        await ReportAsync(job, PrintState.Failed, sheet, "cancelled");
        await PrintTheRestAsync(job);
        Assert.Equal((sheet + Sheets, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [InlineData(PrintState.Failed, 2, PrintState.Cancelled)]
    [InlineData(PrintState.Done, Sheets, PrintState.Done)]
    public async Task Cancel_TerminalGoesOn_ChargesWhatItReportsAfterwards(
        PrintState end,
        int sheets,
        PrintState expected
    )
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Printing, sheet: 1);

        await Terminal.ForceCancelJobAsync(job.Id);
        await ReportAsync(job, end, sheets);

        Assert.Equal(expected, Assert.Single(await _world.ListPrintsAsync(job)).State);
        Assert.Equal((sheets, 0), await _world.ReadAccountAsync());
        Assert.Equal(sheets, (await Terminal.GetJobAsync(job.Id))!.GetSheetsPrintedBeforeEnd());
    }

    [Fact]
    public async Task Refund_BeforeTheKioskReportsMoreSheets_CoversThemToo()
    {
        var job = await BeginAsync();
        await ReportAsync(job, PrintState.Stopped, sheet: 1, "paper-jam");
        var left = (await _world.Quota.GetAllowanceAsync(Guid.Empty))!.Left;

        var orders = _world.Cluster.Services.GetRequiredService<PrintOrders>();
        await orders.RefundAsync((await _world.ListPrintsAsync(job))[0], Cancellation);
        await ReportAsync(job, PrintState.Failed, sheet: 2, "cancelled");

        Assert.Equal(left + Sheets, (await _world.Quota.GetAllowanceAsync(Guid.Empty))!.Left);
    }

    [Fact]
    public async Task Lookup_WithoutADownload_ChargesNothing_AndThePinStillWorks()
    {
        _world = await shared.CreateWorldAsync();
        var name = (await _world.LookUpAsync(_world.TerminalId)).DownloadName!;
        Assert.Equal((0, Sheets), await _world.ReadAccountAsync());

        _world.Cluster.Clock.Advance(TimeSpan.FromMinutes(6));

        Assert.False(await Terminal.TryMarkFileDownloadedAsync(name));
        Assert.Equal((0, 0), await _world.ReadAccountAsync());
        await _world.PrintByPinAsync(_world.TerminalId);
        Assert.Equal((Sheets, 0), await _world.ReadAccountAsync());
    }

    [Fact]
    public async Task PrintApiTerminal_TwoJobsBackToBack_GetsTheSecondAfterThePause()
    {
        _world = await shared.CreateWorldAsync();
        await ConnectAsync(TerminalAbilities.None);
        var first = _world.CreatePrintRequest();
        var second = (await shared.CreateWorldAsync()).CreatePrintRequest();
        await Terminal.QueueJobAsync(first);
        await Terminal.QueueJobAsync(second);
        _world.Cluster.Clock.Advance(TimeSpan.FromSeconds(20));
        await Terminal.TryMarkFileDownloadedAsync(first.Files[0].StoredName);

        _world.Cluster.Clock.Advance(TimeSpan.FromSeconds(29));
        var command = Guid.NewGuid();
        await Terminal.QueueCommandAsync(command, TerminalCommand.Update);
        await Poll.UntilAsync(() => Task.FromResult(_screen.Items.ContainsKey(command)), Cancellation);
        Assert.Equal((true, false), (_screen.Items.ContainsKey(first.Id), _screen.Items.ContainsKey(second.Id)));

        _world.Cluster.Clock.Advance(TimeSpan.FromSeconds(1));
        await Poll.UntilAsync(() => Task.FromResult(_screen.Items.ContainsKey(second.Id)), Cancellation);
    }

    private async Task<QueuePrintJob> BeginAsync(int files = 1, bool isAcknowledged = true)
    {
        _world = await shared.CreateWorldAsync();
        await ConnectAsync(s_kiosk);
        var job = _world.CreateJobOfFiles(files);
        await Terminal.QueueJobAsync(job);
        if (isAcknowledged)
        {
            Assert.True(await Terminal.AcknowledgeAsync(_connection, job.Id));
        }

        return job;
    }

    /// <summary>Prints the job to which the last file of a job has moved.</summary>
    private async Task PrintTheRestAsync(QueuePrintJob job)
    {
        var id = (await _world.ListPrintsAsync(job))[^1].Job!.Value;
        await Poll.UntilAsync(() => Task.FromResult(_screen.Items.ContainsKey(id)), Cancellation);
        Assert.True(await Terminal.AcknowledgeAsync(_connection, id));
        Assert.True(await Terminal.TryMarkFileDownloadedAsync(Assert.Single(_screen.Items[id].Files).StoredName));
        await ReportAsync(job with { Id = id }, PrintState.Done, Sheets);
    }

    private Task ReportAsync(QueuePrintJob job, PrintState state, int sheet, string? reason = null) =>
        Terminal.ReportProgressAsync(_connection, job.Id, new(state, sheet, Of: null, reason));

    private Task WaitForCancellationAsync(QueuePrintJob job) =>
        Poll.UntilAsync(() => Task.FromResult(_screen.Cancellations.Contains(job.Id)), Cancellation);

    private ITerminalObserver CreateObserver() =>
        _world.Cluster.Grains.CreateObjectReference<ITerminalObserver>(_screen);

    private Task<ConnectOutcome> ConnectAsync(TerminalAbilities abilities) =>
        Terminal.ConnectAsync(new ConnectTerminal(_connection, IsRepeated: false, abilities), CreateObserver());
}
