namespace Actors.Printing.Tests.Grains;

/// <summary>
/// Tests that one wish is one print, while the visitor is there. Most cases run for a kiosk and for a
/// print-api terminal, and with all grains lost between the steps, as in a crash.
/// </summary>
[Collection(SharedClusterCollection.Name)]
public sealed class JobDeadlineTests(SharedCluster shared)
{
    private const int Sheets = PrintWorld.SheetsInFile;

    private readonly Guid _connection = Guid.NewGuid();
    private readonly TerminalScreen _screen = new();
    private PrintWorld _world = null!;
    private TerminalAbilities _abilities = TerminalAbilities.None;
    private bool _crashes;

    public static MatrixTheoryData<bool, bool> Variants => new([false, true], [false, true]);

    [Theory]
    [MemberData(nameof(Variants))]
    public async Task Terminal_BackAfterAMinute_PrintsOnce(bool isKiosk, bool crashes)
    {
        var job = await StartWithJobAsync(isKiosk, crashes);

        await StayOfflineAsync(minutes: 1);

        Assert.True(await TryPrintAsync(job));
        Assert.Equal((Sheets, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [MemberData(nameof(Variants))]
    public async Task Terminal_BackAfterElevenMinutes_PrintsNothing_AndThePinStillWorks(bool isKiosk, bool crashes)
    {
        var job = await StartWithJobAsync(isKiosk, crashes);

        await StayOfflineAsync(minutes: 11);

        Assert.False(await TryPrintAsync(job));
        await AssertCancelledAsync(job, CancelReasons.TerminalOffline);
        Assert.Equal((0, 0), await _world.ReadAccountAsync());
        Assert.True(await TryPrintAsync(await SubmitAsync(_world.TerminalId)));
        Assert.Equal((Sheets, 0), await _world.ReadAccountAsync());
    }

    [Fact]
    public async Task Terminal_ThatNeverReturns_GivesTheSheetsBack()
    {
        await StartWithJobAsync(isKiosk: false, crashes: false);
        await _world.Terminal.DisconnectAsync(_connection);

        _world.Cluster.Clock.Advance(TimeSpan.FromMinutes(11));

        await Poll.UntilAsync(
            async () => await _world.ReadAccountAsync() == (0, 0),
            TestContext.Current.CancellationToken
        );
    }

    [Theory]
    [MemberData(nameof(Variants))]
    public async Task Job_BehindOthersForTwentyMinutes_Prints(bool isKiosk, bool crashes)
    {
        var job = await StartWithJobAsync(isKiosk, crashes);

        await StayConnectedAsync(minutes: 20);

        Assert.True(await TryPrintAsync(job));
        Assert.Equal((Sheets, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [MemberData(nameof(Variants))]
    public async Task Job_NotBegunAfterThirtyMinutes_IsRefusedEvenHoursLater(bool isKiosk, bool crashes)
    {
        var job = await StartWithJobAsync(isKiosk, crashes);

        await StayConnectedAsync(minutes: 31);
        Assert.False(await TryPrintAsync(job));
        await StayOfflineAsync(minutes: 180);

        Assert.False(await TryPrintAsync(job));
        await AssertCancelledAsync(job, CancelReasons.TimedOut);
        Assert.Equal((0, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [InlineData(0, 20, PrintState.Stopped)]
    [InlineData(0, 31, PrintState.Cancelled)]
    [InlineData(1, 31, PrintState.Stopped)]
    public async Task Kiosk_WithoutPaper_GivesUpOnlyAJobOfWhichNothingCameOut(
        int sheet,
        int minutes,
        PrintState expected
    )
    {
        var job = await StartWithJobAsync(isKiosk: true, crashes: true);
        await RenewAsync();
        await _world.Terminal.AcknowledgeAsync(_connection, job.Id);
        await _world.Terminal.ReportProgressAsync(_connection, job.Id, new(PrintState.Stopped, 0, Sheets, "paper-out"));
        await _world.Terminal.ReportProgressAsync(
            _connection,
            job.Id,
            new(PrintState.Stopped, sheet, Sheets, "paper-out")
        );

        await StayConnectedAsync(minutes);

        Assert.Equal(expected, (await _world.Terminal.GetJobAsync(job.Id))!.Progress.State);
    }

    [Theory]
    [MemberData(nameof(Variants))]
    public async Task PrintAgain_BeforeTheJobHasBegun_IsOneChargeWithinTheLimit(bool isKiosk, bool crashes)
    {
        var job = await StartWithJobAsync(isKiosk, crashes);
        await _world.Quota.SetLimitAsync(Sheets);

        await _world.PrintByPinAsync(_world.OtherTerminalId);
        await StayOfflineAsync(minutes: 1);

        Assert.False(await TryPrintAsync(job));
        await AssertCancelledAsync(job, CancelReasons.Replaced);
        Assert.Equal((Sheets, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [MemberData(nameof(Variants))]
    public async Task PrintAgain_AfterTheJobHasBegun_IsASecondCharge(bool isKiosk, bool crashes)
    {
        Assert.True(await TryPrintAsync(await StartWithJobAsync(isKiosk, crashes)));
        await StayConnectedAsync(minutes: 1);

        Assert.True(await TryPrintAsync(await SubmitAsync(_world.TerminalId)));

        Assert.Equal((2 * Sheets, 0), await _world.ReadAccountAsync());
    }

    [Fact]
    public async Task PrintAgain_AtAPrintApiTerminalThatHasBothJobs_AllowsOnlyTheSecond()
    {
        var first = await StartWithJobAsync(isKiosk: false, crashes: false);

        var second = await SubmitAsync(_world.TerminalId);

        Assert.Equal((false, true), (await TryPrintAsync(first), await TryPrintAsync(second)));
        Assert.Equal((Sheets, 0), await _world.ReadAccountAsync());
    }

    [Fact]
    public async Task PrintAgain_ByPinAtAPrintApiTerminalThatHasTheJob_AllowsOnlyThatPrint()
    {
        var job = await StartWithJobAsync(isKiosk: false, crashes: false);

        await _world.PrintByPinAsync(_world.TerminalId);

        Assert.False(await TryPrintAsync(job));
        Assert.Equal((Sheets, 0), await _world.ReadAccountAsync());
    }

    [Theory]
    [MemberData(nameof(Variants))]
    public async Task Pin_TypedAgain_IsARetryOnlyBeforeTheDownload(bool isDownloaded, bool crashes)
    {
        await StartAsync(isKiosk: false, crashes);
        var fetched = await _world.LookUpAsync(_world.TerminalId);
        await CrashIfWantedAsync();
        if (isDownloaded)
        {
            await _world.Terminal.TryMarkFileDownloadedAsync(fetched.DownloadName!);
            await CrashIfWantedAsync();
        }

        await _world.PrintByPinAsync(_world.TerminalId);

        Assert.Equal((isDownloaded ? 2 * Sheets : Sheets, 0), await _world.ReadAccountAsync());
    }

    [Fact]
    public async Task PrintAgain_WithAUsedQrToken_LeavesTheJobAlone()
    {
        var job = await StartWithJobAsync(isKiosk: true, crashes: false);

        var repeated = _world.CreatePrintRequest() with { Token = "USED" };
        var outcome = await _world.SubmitAsync(repeated);

        Assert.Equal(QueueStatus.UnknownToken, outcome.Status);
        Assert.True(await TryPrintAsync(job));
    }

    [Fact]
    public async Task Job_WhoseFirstFileWasDownloaded_LosesOnlyTheOther()
    {
        await StartAsync(isKiosk: false, crashes: false);
        var job = _world.CreatePrintRequest();
        var first = job.Files[0] with { File = Guid.NewGuid(), StoredName = "first.pdf", Print = Guid.NewGuid() };
        var both = job with { Files = [first, job.Files[0]] };
        await _world.Terminal.QueueJobAsync(both);
        await _world.Terminal.TryMarkFileDownloadedAsync(first.StoredName);

        await StayOfflineAsync(minutes: 11);

        Assert.False(await TryPrintAsync(job));
        Assert.Equal(
            [(PrintState.Taken, null), (PrintState.Cancelled, CancelReasons.TerminalOffline)],
            (await _world.ListPrintsAsync(both)).Select(print => (print.State, print.Reason))
        );
    }

    private async Task StartAsync(bool isKiosk, bool crashes)
    {
        _world = await shared.CreateWorldAsync();
        _abilities = new(Acknowledges: isKiosk, Reports: isKiosk);
        _crashes = crashes;
        await ConnectAsync();
    }

    private async Task<QueuePrintJob> StartWithJobAsync(bool isKiosk, bool crashes)
    {
        await StartAsync(isKiosk, crashes);
        return await SubmitAsync(_world.TerminalId);
    }

    /// <summary>Returns the job as the terminal gets it.</summary>
    private async Task<QueuePrintJob> SubmitAsync(string terminal)
    {
        var job = _world.CreatePrintRequest();
        Assert.Equal(QueueStatus.Queued, (await _world.SubmitAsync(job, terminal)).Status);
        var file = job.Files[0];
        var followsCancellation = (await _world.Terminal.GetAsync()).Jobs.Any(earlier =>
            earlier.Progress.State is PrintState.Cancelled
        );
        await CrashIfWantedAsync();
        return followsCancellation
            ? job with
            {
                Files = [file with { StoredName = DownloadNames.Create(file.StoredName, file.Print) }],
            }
            : job;
    }

    private Task CrashIfWantedAsync() => _crashes ? _world.Cluster.DeactivateAllAsync() : Task.CompletedTask;

    private ITerminalObserver CreateObserver() =>
        _world.Cluster.Grains.CreateObjectReference<ITerminalObserver>(_screen);

    private Task<ConnectOutcome> ConnectAsync() =>
        _world.Terminal.ConnectAsync(new ConnectTerminal(_connection, IsRepeated: false, _abilities), CreateObserver());

    private Task<bool> RenewAsync() =>
        _world.Terminal.RenewConnectionAsync(new(_connection, _abilities), CreateObserver());

    private async Task StayOfflineAsync(int minutes)
    {
        await _world.Terminal.DisconnectAsync(_connection);
        await CrashIfWantedAsync();
        _world.Cluster.Clock.Advance(TimeSpan.FromMinutes(minutes));
        await ConnectAsync();
    }

    private async Task StayConnectedAsync(int minutes)
    {
        for (var minute = 1; minute <= minutes; minute++)
        {
            _world.Cluster.Clock.Advance(TimeSpan.FromMinutes(1));
            await RenewAsync();
        }

        await CrashIfWantedAsync();
    }

    /// <summary>Does what the terminal does with a job that it was sent, and returns whether paper comes out.</summary>
    private async Task<bool> TryPrintAsync(QueuePrintJob job)
    {
        await RenewAsync();
        if (_abilities.Acknowledges && !await _world.Terminal.AcknowledgeAsync(_connection, job.Id))
        {
            return false;
        }

        var isDownloaded = await _world.Terminal.TryMarkFileDownloadedAsync(job.Files[0].StoredName);
        if (_abilities.Reports)
        {
            await _world.Terminal.ReportProgressAsync(
                _connection,
                job.Id,
                new(PrintState.Done, Sheets, Sheets, Reason: null)
            );
        }

        return isDownloaded;
    }

    private async Task AssertCancelledAsync(QueuePrintJob job, string reason)
    {
        var progress = (await _world.Terminal.GetJobAsync(job.Id))!.Progress;
        Assert.Equal((PrintState.Cancelled, reason), (progress.State, progress.Reason));
    }
}
