namespace Actors.Silo.Tests.Storage;

public abstract class KeptFilesConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private StorageUsageStore Files => Storage.Service<StorageUsageStore>();

    [Fact]
    public async Task Record_SeveralFiles_SumsUsagePerMemberAndAddress()
    {
        var first = CreateUsageEntry(member: 7, "192.0.2.1", 10);
        Assert.Equal(new StorageUsage(1, 10, 1, 10), await Files.RecordAsync(first, Cancel));
        Assert.Equal(
            new StorageUsage(2, 30, 1, 20),
            await Files.RecordAsync(CreateUsageEntry(member: 7, "192.0.2.2", 20), Cancel)
        );
        Assert.Equal(
            new StorageUsage(0, 0, 2, 15),
            await Files.RecordAsync(CreateUsageEntry(member: null, "192.0.2.1", 5), Cancel)
        );
        Assert.Equal(
            new StorageUsage(1, 1, 0, 0),
            await Files.RecordAsync(CreateUsageEntry(member: 8, address: null, 1), Cancel)
        );

        // Add content to a file that is already recorded.
        var content = first with { Id = Guid.NewGuid(), Bytes = 100 };
        Assert.Equal(new StorageUsage(2, 130, 2, 115), await Files.RecordAsync(content, Cancel));
        await Files.RemoveAsync(content.Id, Cancel);
        await Files.RecordAsync(content, Cancel);
        await Files.RemoveAsync(first.File, Cancel);
        Assert.Equal(
            new StorageUsage(2, 21, 2, 6),
            await Files.RecordAsync(CreateUsageEntry(member: 7, "192.0.2.1", 1), Cancel)
        );
    }

    [Fact]
    public async Task Record_AfterOtherFilesExpire_ExcludesThemFromUsage()
    {
        await Files.RecordAsync(CreateUsageEntry(member: 7, "192.0.2.1", 10), Cancel);
        Storage.Clock.Advance(TimeSpan.FromHours(2));

        Assert.Equal(
            new StorageUsage(1, 20, 1, 20),
            await Files.RecordAsync(CreateUsageEntry(member: 7, "192.0.2.1", 20), Cancel)
        );
    }

    [Fact]
    public async Task Upload_ThatWasSuperseded_CountsOnlyForTheGracePeriod()
    {
        var grace = TimeSpan.FromSeconds(5);
        var first = CreateUsageEntry(7, address: null, bytes: 10) with { UploadKey = "pin" };
        var retry = first with { Id = Guid.NewGuid(), Bytes = 1, Until = first.Until + grace };
        await Files.RecordAsync(first, Cancel);
        await Files.RecordAsync(retry, Cancel);

        Assert.False(await Files.SupersedeAsync(first, grace, Cancel));
        Assert.True(await Files.SupersedeAsync(retry, grace, Cancel));

        Assert.Equal(21, (await Files.RecordAsync(first with { Bytes = 20 }, Cancel)).MemberBytes);
        Assert.False(await Files.IsCurrentAsync(first, Cancel));
        Assert.True(await Files.IsCurrentAsync(retry, Cancel));
        Storage.Clock.Advance(grace);
        Assert.Equal(2, (await Files.RecordAsync(retry with { Bytes = 2, UploadKey = null }, Cancel)).MemberBytes);
    }

    private StorageUsageEntry CreateUsageEntry(long? member, string? address, long bytes) =>
        new(Guid.NewGuid(), Guid.NewGuid(), member, address, bytes, Storage.Clock.GetUtcNow().AddHours(1));
}
