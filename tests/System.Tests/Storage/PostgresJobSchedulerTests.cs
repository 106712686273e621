using Actors.Jobs;
using Actors.Silo.Tests.Storage;

namespace Actors.SystemTests.Storage;

public sealed class PostgresJobSchedulerTests : JobSchedulerConformance<PostgresHarness>
{
    [Fact]
    public async Task LeaseLeader_StopsRenewing_IsReplaced()
    {
        var one = new LeaseJobLeader(Storage.Service<Leases>(), Storage.Clock);
        var other = new LeaseJobLeader(Storage.ServiceInAnotherProcess<Leases>(), Storage.Clock);
        Assert.True(await one.IsLeaderAsync("Mailer", Cancel));
        Assert.False(await other.IsLeaderAsync("Mailer", Cancel));

        Storage.Clock.Advance(TimeSpan.FromSeconds(31));

        Assert.True(await other.IsLeaderAsync("Mailer", Cancel));
        Assert.False(await one.IsLeaderAsync("Mailer", Cancel));
    }
}
