using Actors.Grains.Tests.Tallying;

namespace Actors.Grains.Tests.Jobs;

/// <summary>Tests the scheduling of cluster-wide recurring jobs. The hourly log retention job is the example.</summary>
public sealed class RecurringJobTests
{
    private readonly Faults _log = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Retention_OnTwoSilos_RunsOncePerInterval()
    {
        // Disposing the cluster waits for running jobs to finish.
        await using (var cluster = await StartAsync())
        {
            cluster.Clock.Advance(TimeSpan.FromHours(1));
            await Poll.UntilAsync(() => !_log.Deletions.IsEmpty, Cancel);
        }

        Assert.Single(_log.Deletions);
    }

    [Fact]
    public async Task RetentionJob_OverdueAtStartup_RunsWithoutWaitingAFullInterval()
    {
        await using var cluster = await StartAsync();
        var startedAt = cluster.Clock.GetUtcNow();

        await cluster.AdvanceUntilAsync(
            () => Task.FromResult(!_log.Deletions.IsEmpty),
            TimeSpan.FromSeconds(1),
            Cancel
        );

        var ranAt = _log.Deletions.First() + new TallyingOptions().LogRetention;
        Assert.True(ranAt < startedAt.AddHours(1), $"The first run was at {ranAt:u}, after a start at {startedAt:u}.");
    }

    private Task<GrainCluster> StartAsync() => GrainCluster.StartAsync(options => options.Services = _log.Install);
}
