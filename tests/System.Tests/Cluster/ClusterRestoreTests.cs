namespace Actors.SystemTests.Cluster;

/// <summary>A backup that is restored behind running programs: they must not go on with what they remember.</summary>
public sealed class ClusterRestoreTests
{
    private const string Problem = "The database was replaced behind this process";

    [Fact]
    public async Task Database_RestoredBehindASilo_EndsItAndIsServedByANewOne()
    {
        using var deadline = Deadline.Start();
        await using var cluster = await ProcessCluster.StartAsync(silos: 1, apis: 1, deadline.Token);
        await cluster.Server.StopAsync();
        await cluster.Server.BackUpAsync();
        await cluster.Server.StartAgainAsync();
        await cluster.UntilWholeAsync(deadline.Token);
        await Venue.OpenAsync(cluster.Apis[0].Process.BaseAddress, ApiProcess.AdminToken, "lost", 1, deadline.Token);
        var silo = cluster.Silos[0].Process;

        await cluster.Server.StopAsync();
        await cluster.Server.RestoreAsync();
        await cluster.Server.StartAgainAsync();

        await silo.PrintsAsync(Problem).WaitAsync(deadline.Token);
        await cluster.Apis[0].Process.KillAsync();
        await cluster.Apis[0].StartAsync(deadline.Token);
        await cluster.UntilWholeAsync(deadline.Token);
        await Venue.OpenAsync(cluster.Apis[0].Process.BaseAddress, ApiProcess.AdminToken, "kept", 1, deadline.Token);
    }
}
