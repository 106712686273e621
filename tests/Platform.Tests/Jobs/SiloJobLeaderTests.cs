using Actors.Jobs;

namespace Actors.Platform.Tests.Jobs;

public sealed class SiloJobLeaderTests
{
    [Theory]
    [InlineData(SiloStatus.Active, 1)]
    [InlineData(SiloStatus.Joining, 2)]
    [InlineData(SiloStatus.ShuttingDown, 2)]
    [InlineData(SiloStatus.Dead, 2)]
    public void FindLeader_ReturnsTheOldestActiveSilo(SiloStatus oldest, int expected)
    {
        ClusterMember[] members =
        [
            CreateMember(generation: 3, SiloStatus.Active),
            CreateMember(generation: 1, oldest),
            CreateMember(generation: 2, SiloStatus.Active),
        ];

        Assert.Equal(expected, SiloJobLeader.FindLeader(members)!.Generation);
    }

    private static ClusterMember CreateMember(int generation, SiloStatus status) =>
        new(SiloAddress.New(IPAddress.Loopback, 11_111 - generation, generation), status, "silo");
}
