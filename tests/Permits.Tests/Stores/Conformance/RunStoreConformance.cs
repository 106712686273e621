namespace Actors.Permits.Tests.Stores;

public abstract class RunStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private ScheduleRunStore Runs => Storage.GetService<ScheduleRunStore>();

    [Fact]
    public async Task Write_ExistingRun_ReplacesIt()
    {
        var run = CreateRun("alerts", 0);
        await Runs.WriteAsync(run, Cancellation);
        Storage.Restart();
        Assert.Equal([run], await Runs.ListAsync("alerts", 10, Cancellation));

        var ended = run with
        {
            Ended = PermitSample.Noon.AddMinutes(2),
            Done = 5_000_000_000,
            Error = "The source did not answer.",
        };
        await Runs.WriteAsync(ended, Cancellation);

        Assert.Equal(ended, await Runs.FindAsync(run.Id, Cancellation));
        Assert.Equal([ended], await Runs.ListAsync("alerts", 10, Cancellation));
    }

    [Fact]
    public async Task List_ReturnsTheRunsOfOneScheduleNewestFirst()
    {
        ScheduleRun[] runs =
        [
            CreateRun("alerts", 1),
            CreateRun("alerts", 3),
            CreateRun("reports", 4),
            CreateRun("alerts", 2),
        ];
        foreach (var run in runs)
        {
            await Runs.WriteAsync(run, Cancellation);
        }

        Assert.Equal([runs[1], runs[3]], await Runs.ListAsync("alerts", 2, Cancellation));
        Assert.Empty(await Runs.ListAsync("alert", 10, Cancellation));
    }

    [Fact]
    public async Task Delete_RemovesOldRowsInBatches()
    {
        for (var i = 0; i < 5; i++)
        {
            await Runs.WriteAsync(CreateRun("alerts", i), Cancellation);
        }

        Assert.Equal(2, await Runs.DeleteOldAsync(PermitSample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(1, await Runs.DeleteOldAsync(PermitSample.Noon.AddMinutes(3), 2, Cancellation));
        Assert.Equal(2, (await Runs.ListAsync("alerts", 10, Cancellation)).Length);
    }

    private static ScheduleRun CreateRun(string schedule, int minutes) =>
        new(Guid.NewGuid(), schedule, PermitSample.Noon.AddMinutes(minutes), Ended: null, Done: 0, Error: null);
}
