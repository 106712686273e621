namespace Actors.Printing.Tests.Stores;

public abstract class KeptFilesConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private StorageUsageStore UsageStore => Storage.GetService<StorageUsageStore>();

    [Fact]
    public async Task Record_SeveralFiles_SumsUsagePerMemberAndAddress()
    {
        var first = CreateUsageEntry(member: 7, "192.0.2.1", 10);
        Assert.Equal(new StorageUsage(1, 10, 1, 10), await UsageStore.RecordAndGetTotalsAsync(first, Cancellation));
        Assert.Equal(
            new StorageUsage(2, 30, 1, 20),
            await UsageStore.RecordAndGetTotalsAsync(CreateUsageEntry(member: 7, "192.0.2.2", 20), Cancellation)
        );
        Assert.Equal(
            new StorageUsage(0, 0, 2, 15),
            await UsageStore.RecordAndGetTotalsAsync(CreateUsageEntry(member: null, "192.0.2.1", 5), Cancellation)
        );
        Assert.Equal(
            new StorageUsage(1, 1, 0, 0),
            await UsageStore.RecordAndGetTotalsAsync(CreateUsageEntry(member: 8, address: null, 1), Cancellation)
        );

        // Add content to a file that is already recorded.
        var content = first with { Id = Guid.NewGuid(), Bytes = 100 };
        Assert.Equal(new StorageUsage(2, 130, 2, 115), await UsageStore.RecordAndGetTotalsAsync(content, Cancellation));
        await UsageStore.RemoveAsync(content.Id, Cancellation);
        await UsageStore.RecordAndGetTotalsAsync(content, Cancellation);
        await UsageStore.RemoveAsync(first.File, Cancellation);
        Assert.Equal(
            new StorageUsage(2, 21, 2, 6),
            await UsageStore.RecordAndGetTotalsAsync(CreateUsageEntry(member: 7, "192.0.2.1", 1), Cancellation)
        );
    }

    [Fact]
    public async Task IsChargedTo_OnlyForTheFilesAddress_IsTrueUntilTheEntryExpires()
    {
        var entry = CreateUsageEntry(member: 7, "192.0.2.1", 10);
        await UsageStore.RecordAndGetTotalsAsync(entry, Cancellation);

        Assert.True(await UsageStore.IsChargedToAsync(entry.File, "192.0.2.1", Cancellation));
        Assert.False(await UsageStore.IsChargedToAsync(entry.File, "192.0.2.2", Cancellation));
        Assert.False(await UsageStore.IsChargedToAsync(Guid.NewGuid(), "192.0.2.1", Cancellation));
        Storage.Clock.Advance(TimeSpan.FromHours(2));
        Assert.False(await UsageStore.IsChargedToAsync(entry.File, "192.0.2.1", Cancellation));
    }

    [Fact]
    public async Task Record_AfterOtherFilesExpire_ExcludesThemFromUsage()
    {
        await UsageStore.RecordAndGetTotalsAsync(CreateUsageEntry(member: 7, "192.0.2.1", 10), Cancellation);
        Storage.Clock.Advance(TimeSpan.FromHours(2));

        Assert.Equal(
            new StorageUsage(1, 20, 1, 20),
            await UsageStore.RecordAndGetTotalsAsync(CreateUsageEntry(member: 7, "192.0.2.1", 20), Cancellation)
        );
    }

    [Fact]
    public async Task Upload_ReplacedByARetry_CountsTowardUsageOnlyForTheGracePeriod()
    {
        var grace = TimeSpan.FromSeconds(5);
        var first = CreateUsageEntry(7, address: null, bytes: 10) with { UploadKey = "pin" };
        var retry = first with { Id = Guid.NewGuid(), Bytes = 1, Until = first.Until + grace };
        await UsageStore.RecordAndGetTotalsAsync(first, Cancellation);
        await UsageStore.RecordAndGetTotalsAsync(retry, Cancellation);

        Assert.False(await UsageStore.ExpireEarlierAttemptsAsync(first, grace, Cancellation));
        Assert.True(await UsageStore.ExpireEarlierAttemptsAsync(retry, grace, Cancellation));

        Assert.Equal(
            21,
            (await UsageStore.RecordAndGetTotalsAsync(first with { Bytes = 20 }, Cancellation)).MemberBytes
        );
        Assert.False(await UsageStore.IsReservationActiveAsync(first, Cancellation));
        Assert.True(await UsageStore.IsReservationActiveAsync(retry, Cancellation));
        Storage.Clock.Advance(grace);
        Assert.Equal(
            2,
            (
                await UsageStore.RecordAndGetTotalsAsync(retry with { Bytes = 2, UploadKey = null }, Cancellation)
            ).MemberBytes
        );
    }

    private StorageUsageEntry CreateUsageEntry(long? member, string? address, long bytes) =>
        new(Guid.NewGuid(), Guid.NewGuid(), member, address, bytes, Storage.Clock.GetUtcNow().AddHours(1));
}
