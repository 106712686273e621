using Actors.Operations;
using Actors.Silo.Tests.Storage;

namespace Actors.SystemTests.Storage;

public sealed class PostgresStatusStoreTests : StatusStoreConformance<PostgresHarness>
{
    [Fact]
    public async Task ReadClock_OnThisMachine_ReturnsTheCurrentTime()
    {
        var before = TimeProvider.System.GetUtcNow();

        var clock = await Storage.Service<ProcessStore>().ReadClockAsync(Cancel);

        Assert.InRange(clock, before.AddMinutes(-1), TimeProvider.System.GetUtcNow().AddMinutes(1));
    }

    [Fact]
    public async Task ReadSize_EmptyDatabase_IsPositive() =>
        Assert.True(await Storage.Service<StatusStore>().ReadSizeAsync(dataPath: "", Cancel) > 0);
}
