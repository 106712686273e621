using Actors.Silo.Tests.Storage;

namespace Actors.SystemTests.Storage;

public sealed class PostgresPrinterStoreTests : PrinterStoreConformance<PostgresHarness>
{
    [Fact]
    public async Task Lease_IsOneProcesses_UntilItIsNotRenewed()
    {
        var one = Storage.Service<Leases>();
        var other = Storage.Another<Leases>();
        var minute = TimeSpan.FromMinutes(1);

        Assert.True(await one.TakeAsync("mailbox", minute, Cancel));
        Assert.False(await other.TakeAsync("mailbox", minute, Cancel));
        Assert.True(await one.TakeAsync("mailbox", minute, Cancel));
        Storage.Clock.Advance(2 * minute);

        Assert.True(await other.TakeAsync("mailbox", minute, Cancel));
        Assert.False(await one.TakeAsync("mailbox", minute, Cancel));
    }
}
