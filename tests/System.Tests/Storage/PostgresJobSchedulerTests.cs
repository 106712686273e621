using Actors.Jobs;
using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresJobSchedulerTests : JobSchedulerConformance<PostgresHarness>
{
    [Fact]
    public async Task Lease_ReleasedByItsHolder_IsFreeAtOnce()
    {
        var one = Storage.GetService<LeaseStore>();
        var other = Storage.GetServiceOfAnotherProcess<LeaseStore>();
        await one.TryAcquireAsync("mailbox", TimeSpan.FromHours(1), Cancellation);
        await other.ReleaseAsync("mailbox", Cancellation);
        Assert.False(await other.TryAcquireAsync("mailbox", TimeSpan.FromHours(1), Cancellation));

        await one.ReleaseAsync("mailbox", Cancellation);

        Assert.True(await other.TryAcquireAsync("mailbox", TimeSpan.FromHours(1), Cancellation));
    }

    [Fact]
    public async Task Lease_TakenWhileTheClockWasAhead_IsFree()
    {
        var ahead = new FakeTimeProvider(Storage.Clock.GetUtcNow().AddYears(5));
        await new LeaseStore(Storage.GetService<Tables>(), ahead).TryAcquireAsync(
            "job",
            TimeSpan.FromHours(1),
            Cancellation
        );

        Assert.True(await Storage.GetService<LeaseStore>().TryAcquireAsync("job", TimeSpan.FromHours(1), Cancellation));
    }

    [Fact]
    public async Task JobLeader_ThatStopsRenewingItsLease_IsReplaced()
    {
        var one = new LeaseJobLeader(Storage.GetService<LeaseStore>(), Storage.Clock);
        var other = new LeaseJobLeader(Storage.GetServiceOfAnotherProcess<LeaseStore>(), Storage.Clock);
        Assert.True(await one.IsLeaderAsync("Mailer", Cancellation));
        Assert.False(await other.IsLeaderAsync("Mailer", Cancellation));

        Storage.Clock.Advance(TimeSpan.FromSeconds(31));

        Assert.True(await other.IsLeaderAsync("Mailer", Cancellation));
        Assert.False(await one.IsLeaderAsync("Mailer", Cancellation));
    }
}
