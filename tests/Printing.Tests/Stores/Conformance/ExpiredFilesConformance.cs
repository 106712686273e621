namespace Actors.Printing.Tests.Stores;

public abstract class ExpiredFilesConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task List_SeparatesExpiredFilesFromUnlistedOnes()
    {
        var now = Storage.Clock.GetUtcNow();
        var expiries = Storage.GetService<FileExpiryStore>();
        await expiries.AddNewAsync("OLD001", now.AddSeconds(-1), member: null, Cancellation);
        await expiries.AddNewAsync("NEW001", now.AddSeconds(1), member: null, Cancellation);

        Assert.Equal("OLD001", Assert.Single(await expiries.ListExpiredPinsAsync(Cancellation)));
        Assert.Equal("NEW001", Assert.Single(await expiries.ListPinsMissingFromFileListAsync(Cancellation)));
        Storage.Clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(["NEW001", "OLD001"], (await expiries.ListExpiredPinsAsync(Cancellation)).Order());
    }

    [Fact]
    public async Task RemoveExpired_PinWasReused_KeepsTheRowOfTheNewFile()
    {
        var expiries = Storage.GetService<FileExpiryStore>();
        var now = Storage.Clock.GetUtcNow();
        await expiries.AddNewAsync("REUSED", now, member: null, Cancellation);
        await expiries.AddNewAsync("REUSED", now.AddSeconds(1), member: 7, Cancellation);

        await expiries.RemoveExpiredAsync("REUSED", now, Cancellation);

        Assert.Empty(await expiries.ListExpiredPinsAsync(Cancellation));
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal("REUSED", Assert.Single(await expiries.ListExpiredPinsAsync(Cancellation)));
    }
}
