using Actors.Jobs;

namespace Actors.Silo.Tests.Storage;

public abstract class JobSchedulerConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Job = "Retention";

    private readonly TimeSpan _hour = TimeSpan.FromHours(1);

    [Fact]
    public async Task RunIfDue_AfterARestart_WaitsForTheRestOfTheInterval()
    {
        Assert.True(await TryRunJobAsync(_hour));
        Storage.Clock.Advance(TimeSpan.FromMinutes(59));
        Storage.Restart();

        Assert.False(await TryRunJobAsync(_hour));
        Storage.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.True(await TryRunJobAsync(_hour));
        Assert.False(await TryRunJobAsync(_hour));
    }

    [Fact]
    public async Task RunIfDue_AfterAFailedRun_RunsAgain()
    {
        var scheduler = CreateScheduler(isLeader: true);
        await Assert.ThrowsAsync<IOException>(() =>
            scheduler.RunIfDueAsync(Job, _hour, _ => Task.FromException(new IOException("The disk is full.")), Cancel)
        );

        Assert.True(await TryRunJobAsync(_hour));
    }

    [Fact]
    public async Task RunIfDue_LastRunFarInTheFuture_Runs()
    {
        await Storage.Service<JobRunStore>().SaveLastRunAsync(Job, Storage.Clock.GetUtcNow().AddYears(1), Cancel);

        Assert.True(await TryRunJobAsync(_hour));
    }

    [Fact]
    public async Task RunIfDue_FrequentJob_RunsOnTheLeaderAndStoresNothing()
    {
        var interval = TimeSpan.FromSeconds(5);

        Assert.False(await TryRunJobAsync(interval, isLeader: false));
        Assert.True(await TryRunJobAsync(interval));
        Assert.Null(await Storage.Service<JobRunStore>().FindLastRunAsync(Job, Cancel));
    }

    private JobScheduler CreateScheduler(bool isLeader) =>
        new(new FixedLeader(isLeader), Storage.Service<JobRunStore>(), Storage.Clock);

    private async Task<bool> TryRunJobAsync(TimeSpan interval, bool isLeader = true)
    {
        var hasRun = false;
        await CreateScheduler(isLeader)
            .RunIfDueAsync(
                Job,
                interval,
                _ =>
                {
                    hasRun = true;
                    return Task.CompletedTask;
                },
                Cancel
            );
        return hasRun;
    }

    private sealed class FixedLeader(bool isLeader) : IJobLeader
    {
        public ValueTask<bool> IsLeaderAsync(string job, CancellationToken cancellationToken) =>
            ValueTask.FromResult(isLeader);
    }
}
