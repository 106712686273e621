using System.Buffers;
using System.Runtime.CompilerServices;

namespace Actors.Api.Limits;

/// <summary>Reads a body line by line. A line that is too long is flagged and its content is discarded.</summary>
public static class LineReader
{
    private const int ChunkBytes = 64 << 10;

    /// <summary>Streams the lines that are not blank.</summary>
    /// <param name="onBufferGrowth">
    /// Called with the line buffer's size in bytes before it grows, so that the caller can count it against the
    /// <see cref="BodyBudget"/>.
    /// </param>
    /// <returns>The lines. The bytes of each are valid only until the next line is requested.</returns>
    public static async IAsyncEnumerable<BodyLine> ReadAsync(
        Stream body,
        int maxBytes,
        Action<long>? onBufferGrowth,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var line = 1;
        var isTooLong = false;
        var text = new ArrayBufferWriter<byte>();
        var longest = 0;
        var chunk = new byte[ChunkBytes];
        while (await body.ReadAsync(chunk, cancellationToken) is > 0 and var count)
        {
            for (var rest = chunk.AsMemory(0, count); !rest.IsEmpty; )
            {
                var end = rest.Span.IndexOf((byte)'\n');
                var part = end < 0 ? rest : rest[..end];
                isTooLong |= text.WrittenCount + part.Length > maxBytes;
                if (!isTooLong)
                {
                    longest = Math.Max(longest, text.WrittenCount + part.Length);
                    onBufferGrowth?.Invoke(longest);
                    text.Write(part.Span);
                }

                if (end < 0)
                {
                    break;
                }

                if (CreateLine(line, text.WrittenMemory, isTooLong) is { } ended)
                {
                    yield return ended;
                }

                text.ResetWrittenCount();
                line++;
                isTooLong = false;
                rest = rest[(end + 1)..];
            }
        }

        if (CreateLine(line, text.WrittenMemory, isTooLong) is { } last)
        {
            yield return last;
        }
    }

    /// <summary>Returns null for a blank line.</summary>
    private static BodyLine? CreateLine(int number, ReadOnlyMemory<byte> bytes, bool isTooLong)
    {
        var text = isTooLong ? default : RequestBodies.TrimByteOrderMark(bytes);
        return isTooLong || text.Span.ContainsAnyExcept(" \t\r"u8) ? new BodyLine(number, text, isTooLong) : null;
    }
}
