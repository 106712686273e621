namespace Actors.Grains.Tests.Printing;

/// <summary>
/// Tests that submitting a print job is idempotent, and that an interrupted submission is later completed or undone.
/// </summary>
public sealed class PrintSubmissionTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Submit_InterruptedAfterTheTerminalAccepted_LinksTheJobToTheFileLater()
    {
        await using var world = await PrintWorld.StartAsync();
        var job = world.NewJob();
        world.Faults.FailNext(world.File, nameof(IPrintFileGrain.BindJobAsync));
        Assert.Equal(QueueStatus.Queued, (await GetSubmissions(world).SubmitAsync(job)).Status);
        Assert.Null(await GetBoundJobAsync(world));

        await RecoverAsync(world);

        Assert.Equal(job.Id, await GetBoundJobAsync(world));
        Assert.Equal(PrintWorld.Sheets, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Submit_InterruptedBeforeTheTerminalAccepted_FreesTheReservedQuotaLater()
    {
        await using var world = await PrintWorld.StartAsync();
        world.Faults.FailNext(world.Terminal, nameof(ITerminalGrain.PrintAsync));
        world.Faults.FailNext(world.Quota, nameof(IPrintQuotaGrain.ReleaseAsync));
        await Assert.ThrowsAsync<InvalidOperationException>(() => GetSubmissions(world).SubmitAsync(world.NewJob()));
        Assert.Equal(PrintWorld.Sheets, await world.Quota.GetReservedSheetsAsync());

        await RecoverAsync(world);

        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
        Assert.Null(await GetBoundJobAsync(world));
    }

    [Fact]
    public async Task Submit_RecoveredAfterANewerJob_KeepsTheNewerJob()
    {
        await using var world = await PrintWorld.StartAsync();
        world.Faults.FailNext(world.File, nameof(IPrintFileGrain.BindJobAsync));
        await GetSubmissions(world).SubmitAsync(world.NewJob());
        world.Cluster.Clock.Advance(TimeSpan.FromSeconds(1));
        var newer = world.NewJob();
        await world.Cluster.Grains.GetPrintSubmissionGrain("library").SubmitAsync(newer);

        await RecoverAsync(world);

        Assert.Equal(newer.Id, await GetBoundJobAsync(world));
    }

    [Fact]
    public async Task Submit_RetriedAfterTheJobEnded_ReservesNothing()
    {
        await using var world = await PrintWorld.StartAsync();
        var job = world.NewJob();
        await GetSubmissions(world).SubmitAsync(job);
        await world.Terminal.CancelAsync(job.Id);

        var outcome = await GetSubmissions(world).SubmitAsync(job);

        Assert.Equal(QueueStatus.Queued, outcome.Status);
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Submit_FileDeletedMeanwhile_CancelsTheJob()
    {
        await using var world = await PrintWorld.StartAsync();
        var job = world.NewJob();
        await world.File.DeleteAsync();

        await GetSubmissions(world).SubmitAsync(job);

        Assert.Equal(PrintState.Cancelled, (await world.Terminal.GetJobAsync(job.Id))!.Progress.State);
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    private static IPrintSubmissionGrain GetSubmissions(PrintWorld world) =>
        world.Cluster.Grains.GetPrintSubmissionGrain(PrintWorld.TerminalId);

    private static async Task<Guid?> GetBoundJobAsync(PrintWorld world) => (await world.File.GetAsync())!.Job?.Job;

    /// <summary>
    /// Deactivates all grains, as a crash would, and advances the clock until no unfinished submission is left.
    /// </summary>
    private static async Task RecoverAsync(PrintWorld world)
    {
        await world.Cluster.DeactivateAllAsync();
        await world.Cluster.AdvanceUntilAsync(
            async () => !await world.Cluster.IsStoredAsync(GetSubmissions(world), "print-submission"),
            TimeSpan.FromSeconds(10),
            Cancel
        );
    }
}
