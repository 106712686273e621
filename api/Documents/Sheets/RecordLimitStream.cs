namespace Actors.Api.Importing;

/// <summary>
/// A stream that throws when one record, such as an XML node, exceeds a size limit. It protects parsers that would
/// buffer a record of any size.
/// </summary>
/// <remarks>
/// Bytes that the parser reads ahead count towards the current record, so the limit must be generous.
/// </remarks>
internal sealed class RecordLimitStream(Stream source, int maxRecordBytes) : AsyncReadStream
{
    private long _recordBytes;

    /// <summary>Resets the byte count. Call it each time the parser returns a record.</summary>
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
