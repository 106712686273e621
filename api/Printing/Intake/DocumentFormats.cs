using System.IO.Compression;

namespace Actors.Api.Printing;

/// <summary>Detects the format of a file from its content. The format names match those in convert.sh.</summary>
internal static class DocumentFormats
{
    public const string Pdf = "pdf";
    public const string Text = "txt";
    public const string Csv = "csv";

    /// <summary>
    /// Not a file format: convert.sh lists it with its supported formats if it can convert PDFs to grayscale.
    /// </summary>
    public const string GrayscaleCapability = "gray";

    /// <summary>How many bytes are read to detect the format. PDF viewers look this far for the PDF header.</summary>
    private const int HeadBytes = 1024;
    private const int MaxManifestBytes = 256 << 10;
    private const string OpenDocumentMediaTypePrefix = "application/vnd.oasis.opendocument.";

    /// <summary>The pictures that <see cref="PhotoConverter"/> converts on every installation.</summary>
    public static ImmutableArray<string> BuiltInPhotoFormats { get; } = ["jpeg", "png"];

    /// <summary>The pictures that need convert.sh.</summary>
    public static ImmutableArray<string> PhotoFormats { get; } = ["heic", "webp", "tiff", "gif"];

    public static ImmutableArray<string> OfficeFormats { get; } =
    ["docx", "doc", "odt", "xlsx", "xls", "ods", "pptx", "ppt", "odp", "rtf", Text, Csv];

    /// <summary>Returns whether a file is PWG or Apple raster, which print dialogs can send instead of PDF.</summary>
    public static bool IsRaster(string path)
    {
        using var file = File.OpenRead(path);
        return DetectFromHead(ReadHead(file), name: "") is "pwg" or "urf";
    }

    /// <summary>Returns the format of a file.</summary>
    /// <remarks>
    /// The file name is used only for plain text and CSV, which have no signature. Check the file's size first, because
    /// a compound file is read into memory.
    /// </remarks>
    public static DetectedFormat Detect(string path, string name)
    {
        using var file = new ReadLimitedFileStream(path);
        var head = ReadHead(file);
        return head switch
        {
            ['P', 'K', '\x03', '\x04', ..] => DetectArchive(file),
            ['\xd0', '\xcf', '\x11', '\xe0', ..] => CompoundDocuments.Detect(File.ReadAllBytes(path)),
            _ => new DetectedFormat(DetectFromHead(head, name)),
        };
    }

    private static string ReadHead(FileStream file)
    {
        var buffer = new byte[HeadBytes];
        return Encoding.Latin1.GetString(buffer, 0, file.ReadAtLeast(buffer, HeadBytes, throwOnEndOfStream: false));
    }

    private static string? DetectFromHead(string head, string name)
    {
        return head switch
        {
            [] => null,
            ['\xff', '\xd8', '\xff', ..] => "jpeg",
            ['\x89', 'P', 'N', 'G', ..] => "png",
            ['I', 'I', '*' or '+', '\0', ..] or ['M', 'M', '\0', '*' or '+', ..] => "tiff",
            _ when Has(0, "GIF87a") || Has(0, "GIF89a") => "gif",
            _ when Has(0, "RIFF") && Has(8, "WEBP") => "webp",
            _ when Has(4, "ftyphei") || Has(4, "ftyphev") || Has(4, "ftypmif1") || Has(4, "ftypmsf1") => "heic",
            _ when Has(0, @"{\rtf") => "rtf",
            _ when Has(0, "RaS2") => "pwg",
            _ when Has(0, "UNIRAST\0") => "urf",
            _ when Has(0, "%PDF-") => Pdf,
            _ when IsNamed(".txt") => Text,
            _ when IsNamed(".csv") || IsNamed(".tsv") => Csv,
            _ when head.Contains("%PDF-", StringComparison.Ordinal) => Pdf,
            _ => TextTables.LooksLikeTable(head, isComplete: head.Length < HeadBytes) ? Csv : null,
        };

        bool Has(int at, string signature) =>
            head.Length > at && head.AsSpan(at).StartsWith(signature, StringComparison.Ordinal);

        bool IsNamed(string extension) => name.EndsWith(extension, StringComparison.OrdinalIgnoreCase);
    }

    private static DetectedFormat DetectArchive(FileStream file)
    {
        try
        {
            using var archive = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
            return archive.GetEntry("mimetype") is { } mediaType
                ? DetectOpenDocument(archive, mediaType)
                : new DetectedFormat(DetectOfficeOpenXml(archive));
        }
        catch (Exception exception)
            when (exception is InvalidDataException or NotSupportedException or EndOfStreamException)
        {
            // The ZIP archive is damaged or too complex, so treat the format as unknown.
            return DetectedFormat.Unknown;
        }
    }

    private static string? DetectOfficeOpenXml(ZipArchive archive)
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

        bool Has(string folder) =>
            archive.Entries.Any(part => part.FullName.StartsWith(folder, StringComparison.Ordinal));
    }

    private static DetectedFormat DetectOpenDocument(ZipArchive archive, ZipArchiveEntry mediaType)
    {
        var name = ReadStart(mediaType, maxBytes: 100).Trim() switch
        {
            OpenDocumentMediaTypePrefix + "text" => "odt",
            OpenDocumentMediaTypePrefix + "spreadsheet" => "ods",
            OpenDocumentMediaTypePrefix + "presentation" => "odp",
            _ => null,
        };
        var isEncrypted =
            archive.GetEntry("META-INF/manifest.xml") is { } manifest
            && ReadStart(manifest, MaxManifestBytes).Contains(":encryption-data", StringComparison.Ordinal);
        return new(name, isEncrypted);
    }

    private static string ReadStart(ZipArchiveEntry entry, int maxBytes)
    {
        using var content = entry.Open();
        var start = new byte[maxBytes];
        return Encoding.ASCII.GetString(start, 0, content.ReadAtLeast(start, maxBytes, throwOnEndOfStream: false));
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
