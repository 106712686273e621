using System.Buffers;
using System.IO.Compression;

namespace Actors.Api.Printing;

/// <summary>Detects the format of a file from its content. The format names match those in convert.sh.</summary>
internal static class DocumentFormats
{
    public const string Pdf = "pdf";
    public const string Text = "txt";

    /// <summary>
    /// Not a file format: convert.sh lists it with its supported formats if it can convert PDFs to grayscale.
    /// </summary>
    public const string GrayscaleCapability = "gray";

    /// <summary>How many bytes are read to detect the format. PDF viewers look this far for the PDF header.</summary>
    private const int HeadBytes = 1024;
    private const string OpenDocumentMediaTypePrefix = "application/vnd.oasis.opendocument.";

    public static ImmutableArray<string> PhotoFormats { get; } = ["jpeg", "png", "heic", "webp"];

    public static ImmutableArray<string> OfficeFormats { get; } =
    ["docx", "odt", "xlsx", "ods", "pptx", "odp", "rtf", Text];

    /// <summary>The bitmap formats that print dialogs can send instead of PDF: PWG raster and Apple raster.</summary>
    public static ImmutableArray<string> RasterFormats { get; } = ["pwg", "urf"];

    /// <summary>Returns the format of a file, or null if it is not recognized.</summary>
    /// <remarks>The file name is used only to detect plain text, which has no signature.</remarks>
    public static string? Detect(string path, string name)
    {
        using var file = new ReadLimitedFileStream(path);
        var buffer = new byte[HeadBytes];
        var head = Encoding.Latin1.GetString(buffer, 0, file.ReadAtLeast(buffer, HeadBytes, throwOnEndOfStream: false));
        return head switch
        {
            ['\xff', '\xd8', '\xff', ..] => "jpeg",
            ['\x89', 'P', 'N', 'G', ..] => "png",
            ['P', 'K', '\x03', '\x04', ..] => DetectArchive(file),
            _ when Has(0, "RIFF") && Has(8, "WEBP") => "webp",
            _ when Has(4, "ftyphei") || Has(4, "ftyphev") || Has(4, "ftypmif1") || Has(4, "ftypmsf1") => "heic",
            _ when Has(0, @"{\rtf") => "rtf",
            _ when Has(0, "RaS2") => "pwg",
            _ when Has(0, "UNIRAST\0") => "urf",
            [_, ..] when !Has(0, "%PDF-") && name.EndsWith(".txt", StringComparison.OrdinalIgnoreCase) => Text,
            _ => head.Contains("%PDF-", StringComparison.Ordinal) ? Pdf : null,
        };

        bool Has(int at, string signature) =>
            head.Length > at && head.AsSpan(at).StartsWith(signature, StringComparison.Ordinal);
    }

    /// <summary>Rewrites a text file as UTF-8. Returns false if the file is not text.</summary>
    /// <remarks>Tries Unicode and Western encodings first, then Windows-1251 for Russian text.</remarks>
    public static async Task<bool> TryConvertToUtf8Async(SpoolFile spool, CancellationToken cancellationToken)
    {
        var bytes = new ReadOnlySequence<byte>(await File.ReadAllBytesAsync(spool.Path, cancellationToken));
        if (
            !new Charset(declared: null).TryConvertBody(bytes, out var utf8)
            && !Charset.FromName("windows-1251")!.TryConvertBody(bytes, out utf8)
        )
        {
            return false;
        }

        if (utf8.Span.Contains((byte)0))
        {
            return false;
        }

        await using var file = spool.Open();
        file.SetLength(0);
        await file.WriteAsync(utf8, cancellationToken);
        return true;
    }

    private static string? DetectArchive(FileStream file)
    {
        try
        {
            using var archive = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
            if (archive.GetEntry("mimetype") is not { } entry)
            {
                if (Has("word/"))
                {
                    return "docx";
                }

                if (Has("xl/"))
                {
                    return "xlsx";
                }

                return Has("ppt/") ? "pptx" : null;
            }

            using var content = entry.Open();
            var type = new byte[100];
            var length = content.ReadAtLeast(type, type.Length, throwOnEndOfStream: false);
            return Encoding.ASCII.GetString(type, 0, length).Trim() switch
            {
                OpenDocumentMediaTypePrefix + "text" => "odt",
                OpenDocumentMediaTypePrefix + "spreadsheet" => "ods",
                OpenDocumentMediaTypePrefix + "presentation" => "odp",
                _ => null,
            };

            bool Has(string folder) =>
                archive.Entries.Any(part => part.FullName.StartsWith(folder, StringComparison.Ordinal));
        }
        catch (Exception exception)
            when (exception is InvalidDataException or NotSupportedException or EndOfStreamException)
        {
            // The ZIP archive is damaged or too complex, so treat the format as unknown.
            return null;
        }
    }

    /// <summary>A file stream that throws after 2 MiB have been read in total.</summary>
    /// <remarks>
    /// This limits a ZIP archive to about 20,000 entries. ZipArchive would otherwise load any number into memory.
    /// </remarks>
    private sealed class ReadLimitedFileStream(string path) : FileStream(path, FileMode.Open, FileAccess.Read)
    {
        private long _remainingBytes = 2 << 20;

        // Read(Span) needs no override: in a subclass of FileStream, it calls this overload.
        public override int Read(byte[] buffer, int offset, int count)
        {
            _remainingBytes -= count;
            if (_remainingBytes < 0)
            {
                throw new InvalidDataException("The archive has too many entries.");
            }

            return base.Read(buffer, offset, count);
        }
    }
}
