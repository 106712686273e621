namespace Actors.Platform.Tests.Jobs;

/// <summary>Tests the scheduling of cluster-wide recurring jobs. The hourly log retention job is the example.</summary>
public sealed class RecurringJobTests
{
    private readonly StorageFaults _scanLogSpy = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RetentionJob_OnTwoSilos_RunsOncePerInterval()
    {
        // Disposing the cluster waits for running jobs to finish.
        await using (var cluster = await StartAsync())
        {
            cluster.Clock.Advance(TimeSpan.FromHours(1));
            await Poll.UntilAsync(() => !_scanLogSpy.LogDeletionCutoffs.IsEmpty, Cancellation);
        }

        Assert.Single(_scanLogSpy.LogDeletionCutoffs);
    }

    [Fact]
    public async Task RetentionJob_OverdueAtStartup_RunsWithoutWaitingAFullInterval()
    {
        await using var cluster = await StartAsync();
        var startedAt = cluster.Clock.GetUtcNow();

        await cluster.AdvanceUntilAsync(
            () => Task.FromResult(!_scanLogSpy.LogDeletionCutoffs.IsEmpty),
            TimeSpan.FromSeconds(1),
            Cancellation
        );

        var ranAt = _scanLogSpy.LogDeletionCutoffs.First() + new TallyingOptions().LogRetention;
        Assert.True(ranAt < startedAt.AddHours(1), $"The first run was at {ranAt:u}, after a start at {startedAt:u}.");
    }

    private Task<GrainCluster> StartAsync() =>
        GrainCluster.StartAsync(options =>
        {
            options.SiloCount = 2;
            options.ConfigureServices = _scanLogSpy.Install;
        });
}
