using System.Buffers;
using System.IO.Pipelines;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Actors;

/// <summary>Converts incoming text to UTF-8.</summary>
/// <remarks>
/// Text that is valid UTF-8 is kept as it is, even if another charset is declared: many clients declare Latin-1 but
/// send UTF-8. Other text is decoded with the declared charset. If none is declared, this class detects UTF-16 or
/// assumes Windows-1252.
/// </remarks>
public sealed partial class Charset(Encoding? declared)
{
    public static readonly LocalizableText UnreadableMessage = Translatable(
        "The text is not in UTF-8 or the declared charset. Save it as UTF-8, or specify its charset in Content-Type."
    );

    private static readonly Encoding s_windows1252 = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>
    /// Creates a converter for a charset name, or returns null if the name is unknown. A null or empty name means that
    /// no charset was declared.
    /// </summary>
    public static Charset? FromName(string? name)
    {
        try
        {
            name = name
                ?.Trim('"')
                .ToLowerInvariant()
                .Replace("utf8", "utf-8", StringComparison.Ordinal)
                .Replace("cp125", "windows-125", StringComparison.Ordinal);
            var encoding = string.IsNullOrEmpty(name)
                ? null
                : CodePagesEncodingProvider.Instance.GetEncoding(name) ?? Encoding.GetEncoding(name);
            // The WHATWG Encoding Standard treats both names as Windows-1252.
            return new(encoding?.WebName is "iso-8859-1" or "us-ascii" ? s_windows1252 : encoding);
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>
    /// Prepares a body for streaming: removes the byte order mark and converts UTF-16 or UTF-32 to UTF-8. The caller
    /// then splits the stream into lines or fields, and converts each with <see cref="TryConvertToUtf8"/>.
    /// </summary>
    public async ValueTask<Stream> OpenAsync(Stream body, CancellationToken cancellationToken)
    {
        var pipe = PipeReader.Create(body, new StreamPipeReaderOptions(bufferSize: 64 << 10, leaveOpen: true));
        var start = (await pipe.ReadAtLeastAsync(4, cancellationToken)).Buffer;
        var (multiByte, bomLength) = DetectEncoding(start);
        pipe.AdvanceTo(start.GetPosition(bomLength));
        return multiByte is null
            ? pipe.AsStream()
            : Encoding.CreateTranscodingStream(pipe.AsStream(), multiByte, Encoding.UTF8);
    }

    /// <summary>Converts a whole body to UTF-8. Returns false if its encoding cannot be determined reliably.</summary>
    /// <remarks>The result may share its memory with <paramref name="body"/>.</remarks>
    public bool TryConvertBody(ReadOnlySequence<byte> body, out ReadOnlyMemory<byte> utf8)
    {
        var (multiByte, bomLength) = DetectEncoding(body);
        var content = body.Slice(bomLength);
        if (multiByte is not null)
        {
            return TryConvertToUtf8(Encoding.Convert(multiByte, Encoding.UTF8, content.ToArray()), out utf8);
        }

        return TryConvertToUtf8(content.IsSingleSegment ? content.First : content.ToArray(), out utf8);
    }

    /// <summary>Converts a line or a field. Returns false if its encoding cannot be determined reliably.</summary>
    public bool TryConvertToUtf8(ReadOnlyMemory<byte> bytes, out ReadOnlyMemory<byte> utf8)
    {
        if (Utf8.IsValid(bytes.Span))
        {
            utf8 = bytes;
            return true;
        }

        var text = (declared ?? s_windows1252).GetString(bytes.Span);
        utf8 = Encoding.UTF8.GetBytes(text);
        return declared?.IsSingleByte ?? !MisdecodedTextRegex().IsMatch(text);
    }

    /// <summary>
    /// Detects the encoding and the length of the byte order mark. The encoding is null for UTF-8 and single-byte text.
    /// </summary>
    private (Encoding? MultiByte, int BomLength) DetectEncoding(ReadOnlySequence<byte> start) =>
        start.Slice(0, Math.Min(4, start.Length)).ToArray() switch
        {
            [0xEF, 0xBB, 0xBF, ..] => (null, 3),
            [0xFF, 0xFE, 0, 0] => (Encoding.UTF32, 4),
            [0xFF, 0xFE, ..] => (Encoding.Unicode, 2),
            [0xFE, 0xFF, ..] => (Encoding.BigEndianUnicode, 2),
            [not 0, 0, not 0, 0] => (Encoding.Unicode, 0),
            [0, not 0, 0, not 0] => (Encoding.BigEndianUnicode, 0),
            _ => (declared is { IsSingleByte: false } and not UTF8Encoding ? declared : null, 0),
        };

    /// <summary>
    /// Matches signs that text in another charset was decoded as Windows-1252. For example, Cyrillic and Greek words
    /// turn into runs of accented letters. Polish, DOS and Mac text gets symbols or a capital Ž inside words.
    /// Unassigned bytes and fragments of UTF-8 also match.
    /// </summary>
    [GeneratedRegex(
        @"[\u0080-\u009F]|[À-ÿ]{4}|\b([À-ÿ]{3}|[À-ÆÈ-ß][À-ÿ])\b|[A-Za-z][³¹¿±‚ƒ„†‡ˆ‰]+[a-zà-ÿ]|[£ƒ¯][a-z]{2}"
            + @"|[a-z]{3}[³¹]|[A-Z][ŽŸ][a-z]|[a-z][ŽŠŸ‚]|Ã[\u00A0-¿]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex MisdecodedTextRegex();
}
