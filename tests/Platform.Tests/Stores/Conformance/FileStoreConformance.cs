namespace Actors.Platform.Tests.Stores;

public abstract class FileStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private IFileStore Files => Storage.GetService<IFileStore>();

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(256 << 10)]
    [InlineData((256 << 10) + 1)]
    [InlineData(3_000_000)]
    public async Task Save_Content_RoundTripsAndIsRemovedFromTheSpool(int length)
    {
        var content = new byte[length];
        new Random(length).NextBytes(content);
        var path = await CreateSpoolFileAsync(content);

        await Files.SaveAsync("2026-01-01-ABC.pdf", path, Cancellation);
        Storage.Restart();

        Assert.False(File.Exists(path));
        await using var stored = await Files.OpenAsync("2026-01-01-ABC.pdf", Cancellation);
        Assert.Equal(length, stored!.Length);
        using var read = new MemoryStream();
        await stored.CopyToAsync(read, Cancellation);
        Assert.Equal(content, read.ToArray());
    }

    [Fact]
    public async Task Open_MissingOrDeletedFile_ReturnsNull()
    {
        Assert.Null(await Files.OpenAsync("none.pdf", Cancellation));
        await Files.SaveAsync("some.pdf", await CreateSpoolFileAsync([1, 2, 3]), Cancellation);

        await Files.DeleteAsync("some.pdf", Cancellation);
        await Files.DeleteAsync("some.pdf", Cancellation);

        Assert.Null(await Files.OpenAsync("some.pdf", Cancellation));
    }

    [Theory]
    [InlineData("../actors.db")]
    [InlineData("..")]
    [InlineData(".spool")]
    [InlineData("a/b.pdf")]
    [InlineData("a\\b.pdf")]
    [InlineData("/etc/passwd")]
    [InlineData("a\0b")]
    [InlineData("")]
    public async Task Open_UnsafeName_ReturnsNull(string name) =>
        Assert.Null(await Files.OpenAsync(name, Cancellation));

    [Fact]
    public async Task DeleteOld_KeepsNewerFiles()
    {
        await Files.SaveAsync("some.pdf", await CreateSpoolFileAsync([1, 2, 3]), Cancellation);

        Assert.Equal(0, await Files.DeleteOldAsync(DateTimeOffset.UnixEpoch, Cancellation));
        Assert.Equal(
            1,
            await Files.DeleteOldAsync(new DateTimeOffset(2100, 1, 1, 0, 0, 0, TimeSpan.Zero), Cancellation)
        );

        Assert.Null(await Files.OpenAsync("some.pdf", Cancellation));
    }

    private async Task<string> CreateSpoolFileAsync(byte[] content)
    {
        var path = Path.Combine(Files.SpoolFolder, $"{Guid.NewGuid():N}.part");
        await File.WriteAllBytesAsync(path, content, Cancellation);
        return path;
    }
}
