using Actors.Operations;
using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresStatusStoreTests : StatusStoreConformance<PostgresHarness>
{
    [Fact]
    public async Task ReadClock_OnThisMachine_ReturnsTheCurrentTime()
    {
        var before = TimeProvider.System.GetUtcNow();
        var seenAt = Storage.Clock.GetUtcNow();
        var process = new ProcessInfo("silo-1", ProcessRole.Silo, "host", "data", "2.0.0", seenAt, seenAt, 0, 0, false);

        var clock = Assert.NotNull(await Storage.GetService<ProcessStore>().WriteAsync(process, [], Cancellation));

        Assert.InRange(clock, before.AddMinutes(-1), TimeProvider.System.GetUtcNow().AddMinutes(1));
    }

    [Fact]
    public async Task ReadSize_EmptyDatabase_IsPositive() =>
        Assert.True(await Storage.GetService<StatusStore>().ReadDatabaseSizeAsync(dataPath: "", Cancellation) > 0);
}
