namespace Actors.Printing.Tests.Grains;

/// <summary>Tests that submitting a job is idempotent, and that an interrupted submission holds no sheets.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class PrintSubmissionTests(SharedCluster shared)
{
    [Fact]
    public async Task Submit_InterruptedAfterTheReservation_FreesTheSheets_AndCanBeRetried()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        await world.Quota.ReserveAsync(world.TerminalId, job);
        Assert.Equal((0, PrintWorld.SheetsInFile), await world.ReadAccountAsync());

        await world.Terminal.GetAsync();
        Assert.Equal((0, 0), await world.ReadAccountAsync());

        Assert.Equal(QueueStatus.Queued, (await world.SubmitAsync(job)).Status);
        Assert.Equal((0, PrintWorld.SheetsInFile), await world.ReadAccountAsync());
    }

    [Fact]
    public async Task Submit_RetriedAfterTheJobEnded_ReservesNoQuota()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        await world.SubmitAsync(job);
        await world.Terminal.CancelJobAsync(job.Id);

        var outcome = await world.SubmitAsync(job);

        Assert.Equal(QueueStatus.Queued, outcome.Status);
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Submit_FileDeletedMeanwhile_CancelsTheJob()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        await world.File.DeleteAsync();

        await world.SubmitAsync(job);

        Assert.Equal(PrintState.Cancelled, (await world.Terminal.GetJobAsync(job.Id))!.Progress.State);
        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task Submit_SecondOwnerHasTooFewSheets_HoldsNoneOfTheFirst()
    {
        var first = await shared.CreateWorldAsync();
        var second = await shared.CreateWorldAsync();
        await second.Quota.SetLimitAsync(1);
        var job = first.CreatePrintRequest();

        var outcome = await first.SubmitAsync(
            job with
            {
                Files = [job.Files[0], second.CreatePrintRequest().Files[0]],
            }
        );

        Assert.Equal(1, outcome.ExceededQuota?.Left);
        Assert.Equal((0, 0), await first.ReadAccountAsync());
    }
}
