using System.Buffers;
using System.Runtime.CompilerServices;

namespace Actors.Permits;

/// <summary>
/// The objects in the lists of a JSON answer such as <c>{"data":[{…},{…}]}</c>, one after the other, so that no answer is
/// ever in memory as a whole. Only where each begins and ends is looked for; what is in them the JSON reader judges.
/// </summary>
internal static class ListElements
{
    private const int ChunkBytes = 64 << 10;

    /// <summary>An element lies in a list, and that in the answer's object.</summary>
    private const int ElementDepth = 3;

    private static readonly SearchValues<byte> s_marks = SearchValues.Create("\"{}[]"u8);
    private static readonly SearchValues<byte> s_textMarks = SearchValues.Create("\"\\"u8);

    /// <param name="maxBytes">The largest object; of a larger one only an empty memory is told.</param>
    /// <returns>The bytes of each, good until the next is asked for.</returns>
    /// <exception cref="IOException">It is no JSON object, or breaks off.</exception>
    public static async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAsync(
        Stream body,
        int maxBytes,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var (chunk, element, isTooLarge) = (new byte[ChunkBytes], new ArrayBufferWriter<byte>(), false);
        var (depth, isList, isText, isEscaped, isWhole) = (0, false, false, false, false);
        while (await body.ReadAsync(chunk, cancellationToken) is > 0 and var count)
        {
            // where the element begins, or goes on from the chunk before
            var start = 0;
            for (var at = 0; at < count; at++)
            {
                if (isEscaped)
                {
                    isEscaped = false;
                    continue;
                }

                var skipped = chunk.AsSpan(at, count - at).IndexOfAny(isText ? s_textMarks : s_marks);
                if (skipped < 0)
                {
                    break;
                }

                at += skipped;
                var mark = (char)chunk[at];
                if (depth == 0 && mark != '{')
                {
                    throw new IOException("The answer is no JSON object.");
                }

                switch (mark)
                {
                    case '"':
                        isText = !isText;
                        break;
                    case '\\':
                        isEscaped = true;
                        break;
                    case '{' or '[':
                        depth++;
                        isList = depth == ElementDepth - 1 ? mark == '[' : isList;
                        start = depth == ElementDepth ? at : start;
                        break;
                    default:
                        if (isList && depth == ElementDepth)
                        {
                            Keep(start, at + 1);
                            yield return isTooLarge ? default : element.WrittenMemory;
                            element.ResetWrittenCount();
                            isTooLarge = false;
                        }

                        isWhole = --depth == 0;
                        break;
                }
            }

            if (isList && depth >= ElementDepth)
            {
                Keep(start, count);
            }
        }

        if (!isWhole)
        {
            throw new IOException("The answer breaks off.");
        }

        void Keep(int from, int to)
        {
            isTooLarge |= element.WrittenCount + to - from > maxBytes;
            if (!isTooLarge)
            {
                element.Write(chunk.AsSpan(from, to - from));
            }
        }
    }
}
