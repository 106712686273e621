using Actors.Silo.Hosting;

namespace Actors.Platform.Tests.Hosting;

public sealed class RedisMembershipTests
{
    private static readonly SiloAddress s_silo = SiloAddress.New(IPAddress.Loopback, 1, 1);
    private static readonly RedisMembership s_empty = RedisMembership.FromJson("""{"Version":"4"}""");

    [Theory]
    [InlineData(4, false)]
    [InlineData(5, true)]
    [InlineData(6, false)]
    public void WithEntry_AcceptsOnlyTheNextVersion(int version, bool isAccepted) =>
        Assert.Equal(isAccepted, s_empty.WithEntry(CreateEntry(SiloStatus.Active), version) is not null);

    [Fact]
    public void WithHeartbeat_OfAnEvictedSilo_KeepsTheStatusVotesAndVersion()
    {
        var evicted = CreateEntry(SiloStatus.Dead);
        evicted.AddSuspector(SiloAddress.New(IPAddress.Loopback, 2, 1), DateTime.UnixEpoch);
        var heartbeat = new MembershipEntry { SiloAddress = s_silo, IAmAliveTime = DateTime.UnixEpoch.AddDays(1) };

        var table = s_empty.WithEntry(evicted, 5)!.WithHeartbeat(heartbeat)!.ToTableData();

        var (entry, etag) = Assert.Single(table.Members);
        Assert.Equal((5, "5", SiloStatus.Dead), (table.Version.Version, etag, entry.Status));
        Assert.Equal(evicted.SuspectTimes, entry.SuspectTimes);
        Assert.Equal(heartbeat.IAmAliveTime, entry.IAmAliveTime);
    }

    [Fact]
    public void Redis_WithAnotherChangeUnderTheSameVersion_NeitherEqualsNorSucceedsTheCopy()
    {
        var redis = s_empty.WithEntry(CreateEntry(SiloStatus.ShuttingDown), 5)!;
        var copy = s_empty.WithEntry(CreateEntry(SiloStatus.Dead), 5)!;

        Assert.False(redis.IsSameAs(copy));
        Assert.False(redis.Succeeds(copy));
    }

    private static MembershipEntry CreateEntry(SiloStatus status) => new() { SiloAddress = s_silo, Status = status };
}
