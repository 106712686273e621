using System.Buffers;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Actors.Permits;

/// <summary>
/// Streams the elements of <c>data</c> in a JSON response such as <c>{"data":[{…},{…}]}</c> without buffering the whole
/// response. It only finds element boundaries. The caller parses and validates each element.
/// </summary>
internal static class JsonArrayStreamReader
{
    private const int ChunkBytes = 64 << 10;

    /// <summary>
    /// The nesting depth of the array's elements. The root object has depth 1, and the array has depth 2.
    /// </summary>
    private const int ElementDepth = 3;

    private static readonly SearchValues<byte> s_delimiters = SearchValues.Create("\"{}[]"u8);
    private static readonly SearchValues<byte> s_stringDelimiters = SearchValues.Create("\"\\"u8);

    private static ReadOnlySpan<byte> ArrayName => "data"u8;

    /// <summary>Reads the elements one at a time.</summary>
    /// <param name="maxBytes">The maximum size of an element. A larger element is returned as an empty buffer.</param>
    /// <returns>The bytes of each element, valid only until the enumerator advances.</returns>
    /// <exception cref="IOException">The response is truncated, or is no JSON object with that array.</exception>
    public static async IAsyncEnumerable<ReadOnlyMemory<byte>> ReadAsync(
        Stream body,
        int maxBytes,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var chunk = new byte[ChunkBytes];
        var element = new ArrayBufferWriter<byte>();
        var name = new List<byte>();
        var depth = 0;
        var hasArray = false;
        var isTooLarge = false;
        var isInArray = false;
        var isInString = false;
        var isEscaped = false;
        var isComplete = false;
        while (true)
        {
            var count = await body.ReadAsync(chunk, cancellationToken);
            if (count == 0)
            {
                break;
            }

            // The offset of the current element or name in this chunk. It is 0 if that began in an earlier chunk.
            var start = 0;
            for (var index = 0; index < count; index++)
            {
                if (isEscaped)
                {
                    isEscaped = false;
                    continue;
                }

                var skipped = chunk
                    .AsSpan(index, count - index)
                    .IndexOfAny(isInString ? s_stringDelimiters : s_delimiters);
                if (skipped < 0)
                {
                    break;
                }

                index += skipped;
                var delimiter = (char)chunk[index];
                if (depth == 0 && delimiter != '{')
                {
                    throw new IOException("The response is not a JSON object.");
                }

                switch (delimiter)
                {
                    case '"':
                        isInString = !isInString;
                        if (depth == 1 && isInString)
                        {
                            name.Clear();
                            start = index + 1;
                        }
                        else if (depth == 1)
                        {
                            AppendToName(start, index);
                        }

                        break;
                    case '\\':
                        isEscaped = true;
                        break;
                    case '{' or '[':
                        depth++;
                        if (depth == ElementDepth - 1)
                        {
                            isInArray = delimiter == '[' && CollectionsMarshal.AsSpan(name).SequenceEqual(ArrayName);
                            hasArray |= isInArray;
                        }
                        else if (depth == ElementDepth)
                        {
                            start = index;
                        }

                        break;
                    default:
                        if (isInArray && depth == ElementDepth)
                        {
                            Append(start, index + 1);
                            yield return isTooLarge ? default : element.WrittenMemory;
                            element.ResetWrittenCount();
                            isTooLarge = false;
                        }

                        depth--;
                        isComplete = depth == 0;
                        break;
                }
            }

            if (isInArray && depth >= ElementDepth)
            {
                Append(start, count);
            }
            else if (isInString && depth == 1)
            {
                AppendToName(start, count);
            }
        }

        if (!isComplete)
        {
            throw new IOException("The response is truncated.");
        }

        // An error that a proxy sends with status 200 must not pass for a list without changes.
        if (!hasArray)
        {
            throw new IOException("The response has no list of records.");
        }

        // One byte more than the array's name has is enough to tell any other name from it.
        void AppendToName(int from, int to) =>
            name.AddRange(chunk.AsSpan(from, Math.Min(to - from, ArrayName.Length + 1 - name.Count)));

        void Append(int from, int to)
        {
            isTooLarge |= element.WrittenCount + to - from > maxBytes;
            if (!isTooLarge)
            {
                element.Write(chunk.AsSpan(from, to - from));
            }
        }
    }
}
