namespace Actors.Printing.Tests.Grains;

/// <summary>
/// Tests that submitting a print job is idempotent, and that an interrupted submission is later completed or undone.
/// </summary>
[Collection(SharedClusterCollection.Name)]
public sealed class PrintSubmissionTests(SharedCluster shared)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Submit_InterruptedAfterTheTerminalAccepted_LinksTheJobToTheFileLater()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        world.Faults.FailNextCall(world.File, nameof(IPrintFileGrain.RecordJobAsync));
        Assert.Equal(QueueStatus.Queued, (await GetSubmissionGrain(world).SubmitAsync(job)).Status);
        Assert.Null(await GetFilesPrintJobIdAsync(world));

        await RecoverAsync(world);

        Assert.Equal(job.Id, await GetFilesPrintJobIdAsync(world));
        Assert.Equal(PrintWorld.SheetsInFile, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Submit_InterruptedBeforeTheTerminalAccepted_FreesTheReservedQuotaLater()
    {
        var world = await shared.CreateWorldAsync();
        world.Faults.FailNextCall(world.Terminal, nameof(ITerminalGrain.QueueJobAsync));
        world.Faults.FailNextCall(world.Quota, nameof(IPrintQuotaGrain.ReleaseAsync));
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            GetSubmissionGrain(world).SubmitAsync(world.CreatePrintRequest())
        );
        Assert.Equal(PrintWorld.SheetsInFile, await world.Quota.GetReservedSheetsAsync());

        await RecoverAsync(world);

        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
        Assert.Null(await GetFilesPrintJobIdAsync(world));
    }

    [Fact]
    public async Task Recovery_OfAnOlderSubmission_CancelsItAndKeepsTheFileLinkedToTheNewerJob()
    {
        var world = await shared.CreateWorldAsync();
        world.Faults.FailNextCall(world.File, nameof(IPrintFileGrain.RecordJobAsync));
        await GetSubmissionGrain(world).SubmitAsync(world.CreatePrintRequest());
        world.Cluster.Clock.Advance(TimeSpan.FromSeconds(1));
        var newer = world.CreatePrintRequest();
        await world.Cluster.Grains.GetPrintSubmissionGrain(world.OtherTerminalId).SubmitAsync(newer);

        await RecoverAsync(world);

        Assert.Equal(newer.Id, await GetFilesPrintJobIdAsync(world));
        Assert.Equal(PrintWorld.SheetsInFile, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Submit_RetriedAfterTheJobEnded_ReservesNoQuota()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        await GetSubmissionGrain(world).SubmitAsync(job);
        await world.Terminal.CancelJobAsync(job.Id);

        var outcome = await GetSubmissionGrain(world).SubmitAsync(job);

        Assert.Equal(QueueStatus.Queued, outcome.Status);
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Submit_FileDeletedMeanwhile_CancelsTheJob()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        await world.File.DeleteAsync();

        await GetSubmissionGrain(world).SubmitAsync(job);

        Assert.Equal(PrintState.Cancelled, (await world.Terminal.GetJobAsync(job.Id))!.Progress.State);
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    private static IPrintSubmissionGrain GetSubmissionGrain(PrintWorld world) =>
        world.Cluster.Grains.GetPrintSubmissionGrain(world.TerminalId);

    private static async Task<Guid?> GetFilesPrintJobIdAsync(PrintWorld world) =>
        (await world.File.GetAsync())!.Job?.Job;

    /// <summary>
    /// Deactivates all grains, as a crash would, and advances the clock until no unfinished submission is left.
    /// </summary>
    private static async Task RecoverAsync(PrintWorld world)
    {
        await world.Cluster.DeactivateAllAsync();
        await world.Cluster.AdvanceUntilAsync(
            async () => !await world.Cluster.HasStoredStateAsync(GetSubmissionGrain(world), "print-submission"),
            TimeSpan.FromSeconds(10),
            Cancellation
        );
    }
}
