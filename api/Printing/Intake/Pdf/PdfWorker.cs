using System.Text.RegularExpressions;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Exceptions;

namespace Actors.Api.Printing;

/// <summary>
/// The child process that parses PDFs and converts photos for <see cref="PdfChecker"/>, so that a malicious file cannot
/// harm the API process. It reads one <see cref="PdfWorkerRequest"/> per line, and responds with one line: the page
/// count, an error code or "refused".
/// </summary>
public static partial class PdfWorker
{
    /// <summary>The command-line argument that runs the program as a PDF worker.</summary>
    public const string CommandName = "check-pdf";

    /// <summary>The exit code when the disk fails, which is not the file's fault (EX_IOERR in sysexits.h).</summary>
    private const int DiskFailureExitCode = 74;

    public static int Run()
    {
        WorkerMemory.YieldToApiProcess();
        try
        {
            while (Console.In.ReadLine() is { } line)
            {
                var (path, photo) = PdfWorkerRequest.FromLine(line);
                var result = photo is null ? Check(path) : Convert(path, photo);
                Console.Out.WriteLine(result.ToLine());
                Console.Out.Flush();
            }

            return 0;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine(exception.Message);
            return DiskFailureExitCode;
        }
    }

    private static PdfCheckResult Convert(string path, PhotoLayout layout)
    {
        // Return the heap that earlier PDFs have left, because it counts towards the limit.
        WorkerMemory.ReleaseGarbage();
        using var watchdog = new MemoryWatchdog();
        return PhotoConverter.Convert(path, layout);
    }

    private static PdfCheckResult Check(string path)
    {
        using var file = File.OpenRead(path);
        try
        {
            if (IsTruncated(file))
            {
                return PdfCheckResult.Refused(PrintProblems.FileTruncated);
            }

            using var document = Open(file);
            var pages = new PdfPageTree(document.Structure);
            var count = pages.Count();
            if (new PdfPlaceholderDetector(document).Find(count) is { } placeholder)
            {
                return PdfCheckResult.Refused(placeholder);
            }

            return count > 0 && pages.HasReadableContent() ? new PdfCheckResult(count) : PdfCheckResult.Unreadable;
        }
        catch (PdfDocumentEncryptedException)
        {
            return PdfCheckResult.Refused(PrintProblems.PasswordProtected);
        }
        catch (Exception exception) when (!Failures.IsDependencyUnavailable(exception))
        {
            // This includes running out of memory: the heap has a fixed limit, and holds only this file.
            return PdfCheckResult.Unreadable;
        }
    }

    /// <summary>Returns whether the file is cut off. A complete PDF has a trailer after its last object.</summary>
    /// <remarks>
    /// A cut-off PDF may still open, because some PDFs have another trailer earlier in the file. The search starts at
    /// the end of the file and may read all of it, because any amount of padding can follow the last trailer.
    /// </remarks>
    private static bool IsTruncated(FileStream file)
    {
        for (var length = 1024L; ; length *= 4)
        {
            var last = LastObjectOrTrailer().Match(ReadTail(file, length));
            if (last.Success || length >= file.Length)
            {
                return last.Groups["object"].Success;
            }
        }
    }

    private static PdfDocument Open(FileStream file)
    {
        var options = new ParsingOptions { SkipMissingFonts = true };
        try
        {
            file.Position = 0;
            return PdfDocument.Open(file, options);
        }
        catch (Exception exception) when (exception is not (OutOfMemoryException or PdfDocumentEncryptedException))
        {
            // PdfPig throws on damaged metadata (/Info) or link targets (/Dests), although printing needs neither.
            // Rename those keys so that PdfPig skips them, and retry. The new names have the same length, which keeps
            // the PDF's byte offsets valid.
            var text = ReadTail(file, file.Length)
                .Replace("/Info", "/Xnfo", StringComparison.Ordinal)
                .Replace("/Dests", "/Xests", StringComparison.Ordinal);
            return PdfDocument.Open(Encoding.Latin1.GetBytes(text), options);
        }
    }

    private static string ReadTail(FileStream file, long length)
    {
        var tail = new byte[Math.Min(length, file.Length)];
        file.Seek(-tail.Length, SeekOrigin.End);
        file.ReadExactly(tail);
        return Encoding.Latin1.GetString(tail);
    }

    [GeneratedRegex(
        @"(?<object>\d\s+\d+\s+obj\b)|trailer\s*<<|startxref",
        RegexOptions.RightToLeft,
        matchTimeoutMilliseconds: 30_000
    )]
    private static partial Regex LastObjectOrTrailer();
}
