using Actors.Operations;
using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresStatusStoreTests : StatusStoreConformance<PostgresHarness>
{
    [Fact]
    public async Task ReadClock_OnThisMachine_ReturnsTheCurrentTime()
    {
        var before = TimeProvider.System.GetUtcNow();

        var clock = await Storage.GetService<ProcessStore>().ReadDatabaseTimeAsync(Cancellation);

        Assert.InRange(clock, before.AddMinutes(-1), TimeProvider.System.GetUtcNow().AddMinutes(1));
    }

    [Fact]
    public async Task ReadSize_EmptyDatabase_IsPositive() =>
        Assert.True(await Storage.GetService<StatusStore>().ReadDatabaseSizeAsync(dataPath: "", Cancellation) > 0);
}
