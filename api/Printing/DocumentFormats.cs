using System.Buffers;
using System.IO.Compression;

namespace Actors.Api.Printing;

/// <summary>Tells what a file is by its bytes. The names are those of convert.sh.</summary>
internal static class DocumentFormats
{
    public const string Pdf = "pdf";
    public const string Text = "txt";

    /// <summary>No format: convert.sh lists it when it can turn a PDF gray.</summary>
    public const string Gray = "gray";

    /// <summary>How far into a file viewers look for a PDF's header.</summary>
    private const int HeadBytes = 1024;
    private const string OpenDocument = "application/vnd.oasis.opendocument.";

    public static ImmutableArray<string> Photos { get; } = ["jpeg", "png", "heic", "webp"];

    public static ImmutableArray<string> Office { get; } = ["docx", "odt", "xlsx", "ods", "pptx", "odp", "rtf", Text];

    /// <summary>What print dialogs send when they make no PDF: PWG's raster, and Apple's.</summary>
    public static ImmutableArray<string> Rasters { get; } = ["pwg", "urf"];

    /// <summary>The format, or null. Only plain text, which has no signature, needs its name.</summary>
    public static string? Of(string path, string name)
    {
        using var file = new Glimpse(path);
        var buffer = new byte[HeadBytes];
        var head = Encoding.Latin1.GetString(buffer, 0, file.ReadAtLeast(buffer, HeadBytes, throwOnEndOfStream: false));
        return head switch
        {
            ['\xff', '\xd8', '\xff', ..] => "jpeg",
            ['\x89', 'P', 'N', 'G', ..] => "png",
            ['P', 'K', '\x03', '\x04', ..] => OfArchive(file),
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

    /// <summary>Rewrites a text file as UTF-8; false when it is no text. What is not Western is taken for Cyrillic, the printing pages' other script.</summary>
    public static async Task<bool> ToUtf8Async(SpoolFile spool, CancellationToken cancellationToken)
    {
        var bytes = new ReadOnlySequence<byte>(await File.ReadAllBytesAsync(spool.Path, cancellationToken));
        if (
            (
                !new Charset(declared: null).TryRead(bytes, out var utf8)
                && !Charset.Named("windows-1251")!.TryRead(bytes, out utf8)
            ) || utf8.Span.Contains((byte)0)
        )
        {
            return false;
        }

        await using var file = spool.Open();
        file.SetLength(0);
        await file.WriteAsync(utf8, cancellationToken);
        return true;
    }

    private static string? OfArchive(FileStream file)
    {
        try
        {
            using var archive = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
            if (archive.GetEntry("mimetype") is not { } entry)
            {
                return Has("word/") ? "docx"
                    : Has("xl/") ? "xlsx"
                    : Has("ppt/") ? "pptx"
                    : null;
            }

            using var content = entry.Open();
            var type = new byte[100];
            return Encoding
                .ASCII.GetString(type, 0, content.ReadAtLeast(type, type.Length, throwOnEndOfStream: false))
                .Trim() switch
            {
                OpenDocument + "text" => "odt",
                OpenDocument + "spreadsheet" => "ods",
                OpenDocument + "presentation" => "odp",
                _ => null,
            };

            bool Has(string folder) =>
                archive.Entries.Any(part => part.FullName.StartsWith(folder, StringComparison.Ordinal));
        }
        catch (Exception broken) when (broken is InvalidDataException or NotSupportedException or EndOfStreamException)
        {
            // no archive that an office program would open
            return null;
        }
    }

    /// <summary>Gives 2 MiB of a file, from anywhere in it. ZipArchive holds an archive's whole directory in memory, and that is some 20,000 entries.</summary>
    private sealed class Glimpse(string path) : FileStream(path, FileMode.Open, FileAccess.Read)
    {
        private long _left = 2 << 20;

        // in a derived FileStream the overload for spans ends here too
        public override int Read(byte[] buffer, int offset, int count) =>
            (_left -= count) < 0
                ? throw new InvalidDataException("The archive has too many entries.")
                : base.Read(buffer, offset, count);
    }
}
