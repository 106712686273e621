namespace Actors.SystemTests.Cluster;

/// <summary>What breaks on machines and networks, under load on the built programs: every fault is overcome without help.</summary>
[Collection(FaultFixture.Name)]
public sealed class ClusterFaultTests(FaultFixture fixture)
{
    private static readonly TimeSpan Outage = TimeSpan.FromSeconds(10);

    private ProcessCluster Cluster => fixture.Cluster;

    private ClusterSilo Silo => Cluster.Silos[0];

    [Fact]
    public async Task Silo_FrozenUntilItIsDeclaredDead_EndsAndIsStartedAgain()
    {
        await using var run = await FaultRun.StartAsync(Cluster);

        await Silo.Process.FreezeAsync();
        await OutAsync(run);
        await run.ServesAsync();
        await Silo.Process.ThawAsync();

        await run.IsOvercomeAsync();
    }

    [Fact]
    public async Task Silo_Killed_IsReplacedAndComesBackUnderItsName()
    {
        await using var run = await FaultRun.StartAsync(Cluster);

        await Silo.Process.KillAsync();
        await OutAsync(run);
        await run.ServesAsync();
        await Silo.StartAsync(run.Cancel);

        await run.IsOvercomeAsync();
    }

    [Theory]
    [InlineData("fast")]
    [InlineData("immediate")]
    public async Task Database_StoppedAndRestarted_IsSurvived(string mode)
    {
        await using var run = await FaultRun.StartAsync(Cluster);
        var members = await Cluster.MembersAsync(run.Cancel);

        await Cluster.Server.StopAsync(mode);
        await run.LastAsync(mode == "fast" ? Outage : TimeSpan.Zero);
        await Cluster.Server.StartAgainAsync();

        await run.IsOvercomeAsync();
        Assert.Equal(members.Select(member => member.Generation), (await Cluster.MembersAsync(run.Cancel)).Select(member => member.Generation));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Silo_CutOffFromTheOthersButNotFromTheDatabase_IsOutvoted(bool fromServersToo)
    {
        await using var run = await FaultRun.StartAsync(Cluster);
        Silo.Network.Cut([.. Cluster.Silos.Skip(1).Select(silo => silo.Process.Id)]);
        if (fromServersToo)
        {
            Silo.Gateway.Cut([.. Cluster.Apis.Select(api => api.Process.Id)]);
        }

        foreach (var other in Cluster.Silos.Skip(1))
        {
            other.Network.Cut(Silo.Process.Id);
        }

        await OutAsync(run);
        await run.ServesAsync();
        foreach (var silo in Cluster.Silos)
        {
            silo.Network.Heal();
            silo.Gateway.Heal();
        }

        await run.IsOvercomeAsync();
    }

    [Fact]
    public async Task Silo_ThatAloneHasLostTheDatabase_StopsItselfAndIsReplaced()
    {
        await using var run = await FaultRun.StartAsync(Cluster);
        var silo = Silo.Process;

        Silo.Database.Cut();
        await silo.EndsAsync(run.Cancel);
        await run.ServesAsync();
        Silo.Database.Heal();

        await run.IsOvercomeAsync();
    }

    private Task OutAsync(FaultRun run) =>
        Cluster.UntilMembersAsync(members => !members.Any(member => member.Id == Silo.Name && member.Status is SiloStatus.Active), "the silo is out", run.Cancel);
}
