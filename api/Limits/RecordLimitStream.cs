namespace Actors.Api.Limits;

/// <summary>
/// Bounds the memory of a parser that buffers one record at a time (a CSV row, a JSON element, an XML node) and has
/// no limit for its size. The bytes that the parser reads ahead count too, so the limit must be generous.
/// </summary>
internal sealed class RecordLimitStream(Stream source, int maxRecordBytes) : ReadStream
{
    private long _recordBytes;

    /// <summary>Call after each record that the parser has returned.</summary>
    public void EndRecord() => _recordBytes = 0;

    /// <exception cref="RecordTooLongException">The current record is longer than the limit.</exception>
    public override int Read(byte[] buffer, int offset, int count)
    {
        ThrowIfTooLong();
        var read = source.Read(buffer, offset, count);
        _recordBytes += read;
        return read;
    }

    /// <exception cref="RecordTooLongException">The current record is longer than the limit.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        ThrowIfTooLong();
        var read = await source.ReadAsync(buffer, cancellationToken);
        _recordBytes += read;
        return read;
    }

    private void ThrowIfTooLong()
    {
        if (_recordBytes > maxRecordBytes)
        {
            throw new RecordTooLongException(maxRecordBytes);
        }
    }
}
