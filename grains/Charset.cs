using System.Buffers;
using System.IO.Pipelines;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Actors;

/// <summary>
/// Turns the text of other programs into UTF-8. What is valid UTF-8 is that, since many clients declare Latin-1 whatever they send;
/// else the declared charset counts. Without one, UTF-16 and Windows-1252 are recognised.
/// </summary>
internal sealed partial class Charset(Encoding? declared)
{
    public const string Unreadable =
        "The text is not in UTF-8 or the declared charset. Save it as UTF-8, or name its charset in Content-Type.";

    private static readonly Encoding s_western = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>The charset of this name, which may be missing; null for an unknown name.</summary>
    public static Charset? Named(string? name)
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
            // as in the WHATWG Encoding standard
            return new(encoding?.WebName is "iso-8859-1" or "us-ascii" ? s_western : encoding);
        }
        catch (Exception failure) when (failure is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>The body without a byte order mark and with ASCII as ASCII, to be cut into lines or fields for <see cref="TryToUtf8"/>.</summary>
    public async ValueTask<Stream> OpenAsync(Stream body, CancellationToken cancellationToken)
    {
        var pipe = PipeReader.Create(body, new StreamPipeReaderOptions(bufferSize: 64 << 10, leaveOpen: true));
        var start = (await pipe.ReadAtLeastAsync(4, cancellationToken)).Buffer;
        var (wide, mark) = Sniff(start);
        pipe.AdvanceTo(start.GetPosition(mark));
        return wide is null ? pipe.AsStream() : Encoding.CreateTranscodingStream(pipe.AsStream(), wide, Encoding.UTF8);
    }

    /// <summary>Converts a whole body.</summary>
    public bool TryRead(ReadOnlySequence<byte> body, out ReadOnlyMemory<byte> utf8)
    {
        var (wide, mark) = Sniff(body);
        var bytes = body.Slice(mark).ToArray();
        return TryToUtf8(wide is null ? bytes : Encoding.Convert(wide, Encoding.UTF8, bytes), out utf8);
    }

    /// <summary>Converts a line or a field; false when that would be a guess.</summary>
    public bool TryToUtf8(ReadOnlyMemory<byte> bytes, out ReadOnlyMemory<byte> utf8)
    {
        if (Utf8.IsValid(bytes.Span))
        {
            utf8 = bytes;
            return true;
        }

        var text = (declared ?? s_western).GetString(bytes.Span);
        utf8 = Encoding.UTF8.GetBytes(text);
        return declared?.IsSingleByte ?? !NotWestern().IsMatch(text);
    }

    /// <summary>The encoding if it is neither UTF-8 nor of single bytes, and the length of the byte order mark.</summary>
    private (Encoding? Wide, int Mark) Sniff(ReadOnlySequence<byte> start) =>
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
    /// How other charsets look when read as Windows-1252: unassigned bytes; words of accented letters alone (Cyrillic, Greek);
    /// signs or a capital Ž inside a word (Polish, DOS, Mac); pieces of UTF-8.
    /// </summary>
    [GeneratedRegex(
        @"[\u0080-\u009F]|[À-ÿ]{4}|\b([À-ÿ]{3}|[À-ÆÈ-ß][À-ÿ])\b|[A-Za-z][³¹¿±‚ƒ„†‡ˆ‰]+[a-zà-ÿ]|[£ƒ¯][a-z]{2}|[a-z]{3}[³¹]|[A-Z][ŽŸ][a-z]|[a-z][ŽŠŸ‚]|Ã[\u00A0-¿]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture
    )]
    private static partial Regex NotWestern();
}
