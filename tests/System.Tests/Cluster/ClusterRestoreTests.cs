namespace Actors.SystemTests.Cluster;

/// <summary>A backup that is restored behind running programs: they must not go on with what they remember.</summary>
public sealed class ClusterRestoreTests
{
    private const string Problem = "The database was replaced behind this process";
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(6);

    [Fact]
    public async Task Database_RestoredBehindASilo_EndsItAndIsServedByANewOne()
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(Patience);
        await using var cluster = await ProcessCluster.StartAsync(silos: 1, apis: 1, bound.Token);
        await cluster.Server.StopAsync();
        await cluster.Server.BackUpAsync();
        await cluster.Server.StartAgainAsync();
        await cluster.UntilWholeAsync(bound.Token);
        await Venue.OpenAsync(cluster.Apis[0].Process.BaseAddress, ApiProcess.AdminToken, "lost", 1, bound.Token);
        var silo = cluster.Silos[0].Process;

        await cluster.Server.StopAsync();
        await cluster.Server.RestoreAsync();
        await cluster.Server.StartAgainAsync();

        await silo.PrintsAsync(Problem).WaitAsync(bound.Token);
        await cluster.Apis[0].Process.KillAsync();
        await cluster.Apis[0].StartAsync(bound.Token);
        await cluster.UntilWholeAsync(bound.Token);
        await Venue.OpenAsync(cluster.Apis[0].Process.BaseAddress, ApiProcess.AdminToken, "kept", 1, bound.Token);
    }
}
