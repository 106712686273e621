using Actors.Silo.Tests.Storage;

namespace Actors.SystemTests.Storage;

public sealed class PostgresPrinterStoreTests : PrinterStoreConformance<PostgresHarness>
{
    [Fact]
    public async Task Lease_HeldByOneProcess_IsExclusiveUntilItExpires()
    {
        var one = Storage.Service<Leases>();
        var other = Storage.ServiceInAnotherProcess<Leases>();
        var minute = TimeSpan.FromMinutes(1);

        Assert.True(await one.TryAcquireAsync("mailbox", minute, Cancel));
        Assert.False(await other.TryAcquireAsync("mailbox", minute, Cancel));
        Assert.True(await one.TryAcquireAsync("mailbox", minute, Cancel));
        Storage.Clock.Advance(2 * minute);

        Assert.True(await other.TryAcquireAsync("mailbox", minute, Cancel));
        Assert.False(await one.TryAcquireAsync("mailbox", minute, Cancel));
    }
}
