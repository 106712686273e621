using Actors.Jobs;
using Actors.Operations;

namespace Actors.Platform.Tests.Stores;

public abstract class JobSchedulerConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string JobName = "Retention";

    private readonly TimeSpan _oneHour = TimeSpan.FromHours(1);

    [Fact]
    public async Task RunIfDue_AfterARestart_WaitsForTheRestOfTheInterval()
    {
        Assert.True(await TryRunJobAsync(_oneHour));
        Storage.Clock.Advance(TimeSpan.FromMinutes(59));
        Storage.Restart();

        Assert.False(await TryRunJobAsync(_oneHour));
        Storage.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.True(await TryRunJobAsync(_oneHour));
        Assert.False(await TryRunJobAsync(_oneHour));
    }

    [Fact]
    public async Task RunIfDue_AfterAFailedRun_RunsAgain()
    {
        var scheduler = CreateScheduler(isLeader: true);
        await Assert.ThrowsAsync<IOException>(() =>
            scheduler.RunIfDueAsync(
                JobName,
                _oneHour,
                _ => Task.FromException(new IOException("The disk is full.")),
                Cancellation
            )
        );

        Assert.True(await TryRunJobAsync(_oneHour));
    }

    [Fact]
    public async Task RunIfDue_LastRunFarInTheFuture_Runs()
    {
        await Storage
            .GetService<JobRunStore>()
            .SaveLastRunAsync(JobName, Storage.Clock.GetUtcNow().AddYears(1), Cancellation);

        Assert.True(await TryRunJobAsync(_oneHour));
    }

    [Fact]
    public async Task RunIfDue_FrequentJob_RunsOnTheLeaderAndStoresNothing()
    {
        var interval = TimeSpan.FromSeconds(5);

        Assert.False(await TryRunJobAsync(interval, isLeader: false));
        Assert.True(await TryRunJobAsync(interval));
        Assert.Null(await Storage.GetService<JobRunStore>().FindLastRunAsync(JobName, Cancellation));
    }

    private JobScheduler CreateScheduler(bool isLeader) =>
        new(
            new FixedLeader(isLeader),
            Storage.GetService<JobRunStore>(),
            Storage.GetService<DateGuard>(),
            Storage.Clock
        );

    private async Task<bool> TryRunJobAsync(TimeSpan interval, bool isLeader = true)
    {
        var hasRun = false;
        await CreateScheduler(isLeader)
            .RunIfDueAsync(
                JobName,
                interval,
                _ =>
                {
                    hasRun = true;
                    return Task.CompletedTask;
                },
                Cancellation
            );
        return hasRun;
    }

    private sealed class FixedLeader(bool isLeader) : IJobLeader
    {
        public ValueTask<bool> IsLeaderAsync(string job, CancellationToken cancellationToken) =>
            ValueTask.FromResult(isLeader);
    }
}
