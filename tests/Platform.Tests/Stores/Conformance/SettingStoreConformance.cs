namespace Actors.Platform.Tests.Stores;

public abstract class SettingStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private SettingStore Store => Storage.GetService<SettingStore>();

    [Fact]
    public async Task Read_MissingSetting_ReturnsNull() => Assert.Null(await Store.ReadAsync("vapid", Cancellation));

    [Fact]
    public async Task GetOrCreate_Concurrently_ReturnsTheSameValueToAll()
    {
        var values = await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(i =>
                    Task.Run(
                        async () => await Store.GetOrCreateAsync("vapid", () => [(byte)i], Cancellation),
                        Cancellation
                    )
                )
        );
        Storage.Restart();

        var stored = await Store.ReadAsync("vapid", Cancellation);
        Assert.All(values, value => Assert.Equal(stored, value));
        Assert.Equal(stored, await Store.GetOrCreateAsync("vapid", () => [99], Cancellation));
        Assert.Equal([99], await Store.GetOrCreateAsync("other", () => [99], Cancellation));
    }
}
