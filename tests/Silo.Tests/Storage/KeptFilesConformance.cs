namespace Actors.Silo.Tests.Storage;

public abstract class KeptFilesConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private KeptFiles Files => Storage.Service<KeptFiles>();

    [Fact]
    public async Task Keep_OfSeveral_AddsUpWhatMemberAndAddressHave()
    {
        var first = File(member: 7, "192.0.2.1", 10);
        Assert.Equal(new KeptSum(1, 10, 1, 10), await Files.KeepAsync(first, Cancel));
        Assert.Equal(new KeptSum(2, 30, 1, 20), await Files.KeepAsync(File(member: 7, "192.0.2.2", 20), Cancel));
        Assert.Equal(new KeptSum(0, 0, 2, 15), await Files.KeepAsync(File(member: null, "192.0.2.1", 5), Cancel));
        Assert.Equal(new KeptSum(1, 1, 0, 0), await Files.KeepAsync(File(member: 8, address: null, 1), Cancel));

        // Add content to a file that is already recorded.
        var content = first with { Id = Guid.NewGuid(), Bytes = 100 };
        Assert.Equal(new KeptSum(2, 130, 2, 115), await Files.KeepAsync(content, Cancel));
        await Files.ForgetAsync(content.Id, Cancel);
        await Files.KeepAsync(content, Cancel);
        await Files.ForgetAsync(first.File, Cancel);
        Assert.Equal(new KeptSum(2, 21, 2, 6), await Files.KeepAsync(File(member: 7, "192.0.2.1", 1), Cancel));
    }

    [Fact]
    public async Task Keep_AfterTheTimeOfOthers_CountsThemNoMore()
    {
        await Files.KeepAsync(File(member: 7, "192.0.2.1", 10), Cancel);
        Storage.Clock.Advance(TimeSpan.FromHours(2));

        Assert.Equal(new KeptSum(1, 20, 1, 20), await Files.KeepAsync(File(member: 7, "192.0.2.1", 20), Cancel));
    }

    [Fact]
    public async Task Upload_ThatWasSuperseded_CountsOnlyForTheGracePeriod()
    {
        var grace = TimeSpan.FromSeconds(5);
        var first = File(7, address: null, bytes: 10) with { UploadKey = "pin" };
        var retry = first with { Id = Guid.NewGuid(), Bytes = 1, Until = first.Until + grace };
        await Files.KeepAsync(first, Cancel);
        await Files.KeepAsync(retry, Cancel);

        Assert.False(await Files.SupersedeAsync(first, grace, Cancel));
        Assert.True(await Files.SupersedeAsync(retry, grace, Cancel));

        Assert.Equal(21, (await Files.KeepAsync(first with { Bytes = 20 }, Cancel)).MemberBytes);
        Assert.False(await Files.IsCurrentAsync(first, Cancel));
        Assert.True(await Files.IsCurrentAsync(retry, Cancel));
        Storage.Clock.Advance(grace);
        Assert.Equal(2, (await Files.KeepAsync(retry with { Bytes = 2, UploadKey = null }, Cancel)).MemberBytes);
    }

    private KeptFile File(long? member, string? address, long bytes) =>
        new(Guid.NewGuid(), Guid.NewGuid(), member, address, bytes, Storage.Clock.GetUtcNow().AddHours(1));
}

public sealed class SqliteKeptFilesTests : KeptFilesConformance<SqliteHarness>;
