namespace Actors.Tallying.Tests.Stores;

/// <summary>A temporary file whose asynchronous writes fail as they do on a full disk.</summary>
internal sealed class FullDiskFile()
    : FileStream(
        Path.Combine(Path.GetTempPath(), Path.GetRandomFileName()),
        FileMode.CreateNew,
        FileAccess.ReadWrite,
        FileShare.None,
        bufferSize: 0,
        FileOptions.DeleteOnClose
    )
{
    private const int NoSpaceErrorCode = 28;

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        ValueTask.FromException(new IOException("No space left on device", NoSpaceErrorCode));
}
