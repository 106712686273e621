namespace Actors.Api.Importing;

/// <summary>
/// A stream whose reads throw once the import is cancelled. This is the only way to interrupt ExcelDataReader, which
/// parses a whole sheet before it returns the first row. Disposing it leaves the source open.
/// </summary>
internal sealed class CancellableStream(Stream source, long maxBytesRead, CancellationToken cancellationToken) : Stream
{
    private long _bytesRead;

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => source.Length;

    public override long Position
    {
        get => source.Position;
        set => source.Position = value;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var read = source.Read(buffer);
        _bytesRead += read;
        SheetReader.EnsureWithinLimit(_bytesRead <= maxBytesRead, WorkbookLimits.TooComplex);
        return read;
    }

    public override long Seek(long offset, SeekOrigin origin) => source.Seek(offset, origin);

    public override void Flush() { }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
}
