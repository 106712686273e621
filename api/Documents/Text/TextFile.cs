using UtfUnknown;

namespace Actors.Api.Formats;

/// <summary>An uploaded text file, and the character set in which it is read.</summary>
public sealed class TextFile
{
    private readonly Stream _file;

    private TextFile(Stream file, Encoding charset, bool isGuessed) =>
        (_file, Charset, IsGuessed) = (file, charset, isGuessed);

    public Encoding Charset { get; }

    /// <summary>Whether neither the file nor its sender gave the charset. A guess can be wrong, so name it.</summary>
    public bool IsGuessed { get; }

    /// <summary>Returns the charset with a name such as "windows-1250", or null if there is none.</summary>
    public static Encoding? FindCharset(string name)
    {
        try
        {
            var label = name.Trim('"')
                .Replace("utf8", "utf-8", StringComparison.OrdinalIgnoreCase)
                .Replace("cp125", "windows-125", StringComparison.OrdinalIgnoreCase);
            var charset = Encoding.GetEncoding(label);

            // The WHATWG Encoding Standard treats both names as Windows-1252.
            return charset.WebName is "iso-8859-1" or "us-ascii" ? Encoding.GetEncoding("windows-1252") : charset;
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>Returns null if the file is not valid in its charset, or if none can be guessed.</summary>
    /// <param name="file">A seekable stream, which the caller keeps open.</param>
    /// <param name="declared">It counts unless the file is UTF-8 or has a byte order mark.</param>
    public static TextFile? Open(Stream file, Encoding? declared)
    {
        // The detector also guesses at valid UTF-8, and takes a list whose only accent is in "Zoé" for Baltic.
        var utf8 = new TextFile(file, Encoding.UTF8, isGuessed: false);
        if (declared is not UnicodeEncoding && utf8.IsValid())
        {
            return utf8;
        }

        file.Position = 0;
        var detected = CharsetDetector.DetectFromStream(file).Detected;
        var hasMark = detected is { HasBOM: true };
        var guessed = detected?.Encoding is { } found ? FindCharset(found.WebName) : null;
        var charset = hasMark ? guessed : declared ?? guessed;
        var text = charset is null ? null : new TextFile(file, charset, isGuessed: !hasMark && declared is null);
        return text?.IsValid() is true ? text : null;
    }

    /// <summary>Returns the text from its start, in UTF-8 and without a byte order mark.</summary>
    public Stream ReadAsUtf8()
    {
        Span<byte> start = stackalloc byte[Charset.Preamble.Length];
        _file.Position = 0;
        var count = _file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false);
        _file.Position = start[..count].SequenceEqual(Charset.Preamble) ? count : 0;
        var strict = Encoding.GetEncoding(
            Charset.CodePage,
            EncoderFallback.ExceptionFallback,
            DecoderFallback.ExceptionFallback
        );
        return Encoding.CreateTranscodingStream(_file, strict, Encoding.UTF8, leaveOpen: true);
    }

    private bool IsValid()
    {
        try
        {
            using var text = ReadAsUtf8();
            text.CopyTo(Stream.Null);
            return true;
        }
        catch (DecoderFallbackException)
        {
            return false;
        }
    }
}
