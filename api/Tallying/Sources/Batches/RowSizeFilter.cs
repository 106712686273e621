using System.Buffers;

namespace Actors.Api.Tallying.Sources;

/// <summary>
/// Passes a batch on row by row, and replaces a row of more than <see cref="BatchRow.MaxBytes"/> with a placeholder. A
/// parser can then refuse that row and continue, without ever holding it in memory.
/// </summary>
internal abstract class RowSizeFilter(Stream source) : AsyncReadStream
{
    /// <summary>The text that stands for an oversized row.</summary>
    public const string Placeholder = "(row too long)";

    private const int ChunkBytes = 16 << 10;

    private readonly byte[] _chunk = new byte[ChunkBytes];
    private readonly ArrayBufferWriter<byte> _row = new();
    private readonly ArrayBufferWriter<byte> _output = new();
    private int _outputPosition;
    private bool _isTooLong;
    private bool _hasEnded;

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        while (_outputPosition == _output.WrittenCount && !_hasEnded)
        {
            _output.ResetWrittenCount();
            _outputPosition = 0;
            Filter(await source.ReadAsync(_chunk, cancellationToken));
        }

        var count = Math.Min(buffer.Length, _output.WrittenCount - _outputPosition);
        _output.WrittenMemory.Slice(_outputPosition, count).CopyTo(buffer);
        _outputPosition += count;
        return count;
    }

    /// <summary>Takes note of the next byte of the body, and returns whether it ends a row.</summary>
    protected abstract bool EndsRow(byte next);

    /// <summary>Returns what is passed on instead of the oversized row that has just ended.</summary>
    /// <param name="terminator">The row's last byte as a string, which is empty at the end of the body.</param>
    protected abstract string CreatePlaceholder(string terminator);

    private void Filter(int count)
    {
        var start = 0;
        for (var i = 0; i < count; i++)
        {
            if (EndsRow(_chunk[i]))
            {
                Append(_chunk.AsSpan(start, i + 1 - start));
                FinishRow(_isTooLong ? $"{(char)_chunk[i]}" : "");
                start = i + 1;
            }
        }

        Append(_chunk.AsSpan(start, count - start));
        if (count == 0)
        {
            _hasEnded = true;
            FinishRow(terminator: "");
        }
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        _isTooLong |= _row.WrittenCount + bytes.Length > BatchRow.MaxBytes;
        if (!_isTooLong)
        {
            _row.Write(bytes);
        }
    }

    private void FinishRow(string terminator)
    {
        if (_isTooLong)
        {
            _output.Write(Encoding.ASCII.GetBytes(CreatePlaceholder(terminator)).AsSpan());
        }
        else
        {
            _output.Write(_row.WrittenSpan);
        }

        _row.ResetWrittenCount();
        _isTooLong = false;
    }
}
