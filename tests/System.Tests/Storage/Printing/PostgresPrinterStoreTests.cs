using Actors.Printing.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresPrinterStoreTests : PrinterStoreConformance<PostgresHarness>
{
    [Fact]
    public async Task Lease_HeldByOneProcess_IsExclusiveUntilItExpires()
    {
        var one = Storage.GetService<LeaseStore>();
        var other = Storage.GetServiceOfAnotherProcess<LeaseStore>();
        var minute = TimeSpan.FromMinutes(1);

        Assert.True(await one.TryAcquireAsync("mailbox", minute, Cancellation));
        Assert.False(await other.TryAcquireAsync("mailbox", minute, Cancellation));
        Assert.True(await one.TryAcquireAsync("mailbox", minute, Cancellation));
        Storage.Clock.Advance(2 * minute);

        Assert.True(await other.TryAcquireAsync("mailbox", minute, Cancellation));
        Assert.False(await one.TryAcquireAsync("mailbox", minute, Cancellation));
    }
}
