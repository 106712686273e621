namespace Actors.Printing.Tests.Stores;

public abstract class MailboxStartConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Save_AnotherMailbox_ReplacesTheEarlierOne()
    {
        var starts = Storage.GetService<MailboxStartStore>();
        var now = Storage.Clock.GetUtcNow();
        var latest = new MailboxStart("second", uint.MaxValue, uint.MaxValue - 1, now.AddDays(1));
        Assert.Null(await starts.FindAsync(Cancellation));

        await starts.SaveAsync(new("first", 1, 0, now), Cancellation);
        await starts.SaveAsync(latest, Cancellation);

        Assert.Equal(latest, await starts.FindAsync(Cancellation));
    }
}
