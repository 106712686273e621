using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Threading.RateLimiting;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Core;
using UglyToad.PdfPig.Tokens;

namespace Actors.Api.Printing;

/// <summary>What the check of an uploaded file found.</summary>
/// <param name="Pages">Null when it is no PDF that can be printed.</param>
/// <param name="IsTruncated">Whether that is because its end is missing.</param>
internal readonly record struct PdfCheck(int? Pages, bool IsTruncated = false);

/// <summary>
/// A few processes that open what was uploaded. One that a file kills or keeps is replaced; the file is then no PDF. Files
/// of one person are opened one after the other, so that however bad they are the other processes are there for everybody.
/// </summary>
internal sealed partial class PdfCheckers(TimeProvider time, ILogger<PdfCheckers> log) : IDisposable
{
    private const int Most = 4;

    /// <summary>Files of one person that may wait for their turn.</summary>
    private const int MaxWaiting = 100;

    /// <summary>Of a processor: a busy server makes no file a bad one.</summary>
    private static readonly TimeSpan TimePerFile = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _places = new(Most);
    private readonly PartitionedRateLimiter<string?> _turns = PartitionedRateLimiter.Create<string?, string>(person => RateLimitPartition.GetConcurrencyLimiter(
        person ?? "", static person => new ConcurrencyLimiterOptions { PermitLimit = person.Length == 0 ? Most - 1 : 1, QueueLimit = MaxWaiting }));
    private readonly ConcurrentStack<PdfChecker> _idle = new();
    private readonly ConcurrentDictionary<PdfChecker, bool> _all = new();
    private readonly ILogger<PdfCheckers> _log = log;

    /// <summary>How many pages a file has, if it is a PDF that can be printed.</summary>
    /// <param name="person">Whose it is; null for those that programs send for others.</param>
    /// <exception cref="TimeoutException">The machine is too busy to say, or too many files of this person wait.</exception>
    public async Task<PdfCheck> CountPagesAsync(string path, string? person, CancellationToken cancellationToken)
    {
        using var turn = await _turns.AcquireAsync(person, permitCount: 1, cancellationToken);
        if (!turn.IsAcquired)
        {
            throw new TimeoutException("Too many files of one person wait to be checked.");
        }

        await _places.WaitAsync(cancellationToken);
        PdfChecker? checker = null;
        try
        {
            var isNew = !_idle.TryPop(out checker);
            checker ??= PdfChecker.Start();
            _all[checker] = true;
            // a process that has just started needs a moment for itself
            var pages = await checker.CountPagesAsync(path, isNew ? 2 * TimePerFile : TimePerFile, time);
            _idle.Push(checker);
            checker = null;
            return pages;
        }
        catch (IOException failure)
        {
            LogGivenUp(failure.Message);
            return new PdfCheck(Pages: null);
        }
        finally
        {
            if (checker is not null)
            {
                _all.TryRemove(checker, out _);
                checker.Dispose();
            }

            _places.Release();
        }
    }

    public void Dispose()
    {
        // also those that are busy: a file that keeps one would keep it after this process has ended
        foreach (var checker in _all.Keys)
        {
            checker.Dispose();
        }

        _places.Dispose();
        _turns.Dispose();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A file could not be checked ({Reason}); it is refused, and the process that checked it was ended.")]
    private partial void LogGivenUp(string reason);
}

/// <summary>A process that checks one file after the other, with a limit of memory and of time for each.</summary>
internal sealed class PdfChecker(Process process) : IDisposable
{
    private const string HeapLimit = "0x10000000";
    private const int MaxWords = 1_000;

    /// <summary>Whoever uploads waits no longer, however busy the machine is.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(250);

    /// <summary>What a program needs to start; a password may have any name, so nothing else is handed on.</summary>
    private static readonly string[] s_environment =
    [
        "PATH", "HOME", "TMPDIR", "TMP", "TEMP", "SYSTEMROOT", "LD_LIBRARY_PATH",
        "DOTNET_ROOT", "DOTNET_ROOT_X64", "DOTNET_ROOT_ARM64", "DOTNET_BUNDLE_EXTRACT_BASE_DIR",
    ];

    private readonly Task<string> _lastWords = ReadWordsAsync(process.StandardError);

    /// <summary>What the process has had of a processor; nothing once it has ended.</summary>
    private TimeSpan Used
    {
        get
        {
            try
            {
                return process.TotalProcessorTime;
            }
            catch (Exception ended) when (ended is InvalidOperationException or Win32Exception)
            {
                return TimeSpan.Zero;
            }
        }
    }

    public static PdfChecker Start()
    {
        // the program itself: as a host of its own, or by the host that runs it
        var program = Path.Combine(AppContext.BaseDirectory, "Actors.Api.dll");
        var host = Path.GetFileNameWithoutExtension(Environment.ProcessPath) is "dotnet" ? Environment.ProcessPath! : "dotnet";
        var start = File.Exists(program)
            ? new ProcessStartInfo(host, [program, PdfWorker.Command])
            : new ProcessStartInfo(Environment.ProcessPath!, [PdfWorker.Command]);
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.WorkingDirectory = AppContext.BaseDirectory;
        foreach (var name in start.Environment.Keys.Except(s_environment, StringComparer.OrdinalIgnoreCase).ToList())
        {
            start.Environment.Remove(name);
        }

        start.Environment["DOTNET_GCHeapHardLimit"] = HeapLimit;
        start.Environment["DOTNET_gcConcurrent"] = "0";
        start.Environment["DOTNET_TieredPGO"] = "0";
        return new PdfChecker(Process.Start(start) ?? throw new InvalidOperationException("The process that checks PDF files did not start."));
    }

    /// <summary>How many pages it has, if it is a PDF that can be printed.</summary>
    /// <param name="allowed">How much time of a processor it may cost.</param>
    /// <exception cref="IOException">It cost more, or the process ended over it. The process is of no more use.</exception>
    /// <exception cref="TimeoutException">The process got no time to answer; it is of no more use.</exception>
    public async Task<PdfCheck> CountPagesAsync(string path, TimeSpan allowed, TimeProvider time)
    {
        var (usedBefore, started) = (Used, time.GetTimestamp());
        var asked = AskAsync(path);
        while (await Task.WhenAny(asked, Task.Delay(BetweenLooks, time)) != asked)
        {
            if (Used - usedBefore > allowed)
            {
                throw new IOException("The file costs too much time.");
            }

            if (time.GetElapsedTime(started) > Patience)
            {
                throw new TimeoutException("The process that checks PDF files got no time to answer.");
            }
        }

        var answer = await asked ?? throw new EndOfStreamException($"The process that checks PDF files ended. It said: {await _lastWords}");
        return int.TryParse(answer, NumberStyles.None, CultureInfo.InvariantCulture, out var pages)
            ? new PdfCheck(pages)
            : new PdfCheck(Pages: null, IsTruncated: answer == PdfWorker.Truncated);
    }

    public void Dispose()
    {
        try
        {
            process.Kill(entireProcessTree: true);
        }
        catch (InvalidOperationException)
        {
            // it has ended
        }

        process.Dispose();
    }

    private async Task<string?> AskAsync(string path)
    {
        await process.StandardInput.WriteLineAsync(path);
        await process.StandardInput.FlushAsync();
        return await process.StandardOutput.ReadLineAsync();
    }

    /// <summary>The beginning of what it says when it fails; a runtime whose stack overflows writes megabytes, and is not listened to any longer.</summary>
    private static async Task<string> ReadWordsAsync(StreamReader errors)
    {
        var words = new char[MaxWords];
        var length = await errors.ReadBlockAsync(words);
        errors.Close();
        return new string(words, 0, length).ReplaceLineEndings(" ").Trim();
    }
}

/// <summary>
/// The other end of <see cref="PdfChecker"/>: a process that opens files which somebody sent, so that what they do to it
/// is done to it alone. Its input is a path a line; its output a line for each, the number of its pages, "truncated" or "refused".
/// </summary>
internal static partial class PdfWorker
{
    /// <summary>The command line by which the program is this and nothing else.</summary>
    public const string Command = "check-pdf";

    public const string Truncated = "truncated";
    private const string Refused = "refused";

    public static int Run()
    {
        while (Console.In.ReadLine() is { } path)
        {
            Console.Out.WriteLine(Check(path));
            Console.Out.Flush();
        }

        return 0;
    }

    private static string Check(string path)
    {
        try
        {
            using var file = File.OpenRead(path);
            if (IsTruncated(file))
            {
                return Truncated;
            }

            using var document = Open(file);
            var pages = new PdfPages(document.Structure);
            return pages.Count() is > 0 and var count && pages.AreReadable() ? count.ToString(CultureInfo.InvariantCulture) : Refused;
        }
#pragma warning disable CA1031 // whatever a reader of PDF throws, it could not read this one
        catch (Exception)
#pragma warning restore CA1031
        {
            return Refused;
        }
    }

    /// <summary>
    /// Whether no trailer follows the last object. Linearized and updated files have an earlier trailer, by which they open even
    /// when their end is missing. Whole files may end in any amount of padding.
    /// </summary>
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
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // PdfPig fails on damaged metadata and link targets, which are not printed; names of the same length keep all offsets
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

    [GeneratedRegex(@"(?<object>\d\s+\d+\s+obj\b)|trailer\s*<<|startxref", RegexOptions.RightToLeft, matchTimeoutMilliseconds: 30_000)]
    private static partial Regex LastObjectOrTrailer();
}

/// <summary>
/// A document's pages as they are printed: one that the tree names several times is printed as often. Each object is read
/// once, however many ways lead to it.
/// </summary>
internal sealed class PdfPages(Structure document)
{
    /// <summary>Pages that are counted; no print has so many.</summary>
    private const int MaxPages = 1_000_000;

    /// <summary>Branches below each other; more would overflow the stack, and a tree that leads back to itself has no end.</summary>
    private const int MaxDepth = 1_000;

    /// <summary>Streams of one page's content that are looked at.</summary>
    private const int MaxStreams = 1_000;

    private const int ZLibHeaderLength = 2;

    /// <summary>For the beginning of a content, which is unpacked to see whether it can be.</summary>
    private static readonly byte[] s_unpacked = new byte[8 << 20];

    private readonly Dictionary<IndirectReference, int> _counted = [];
    private readonly List<IToken> _contents = [];

    /// <exception cref="InvalidDataException">The tree is too deep, or has too many pages.</exception>
    public int Count() => document.Catalog.CatalogDictionary.TryGet(NameToken.Pages, out var root)
        && Count(root, 0) is var pages && HasValidCount(Read(root)) ? pages : 0;

    /// <summary>
    /// Whether one of the counted pages that have content can be read. Readers of PDF mend much: a file whose bytes went through
    /// a conversion of texts still has all its objects, but not what stands on its pages.
    /// </summary>
    public bool AreReadable() => _contents.Exists(page => !IsBlank(page) && IsReadable(page)) || _contents.TrueForAll(IsReadable);

    private static bool CanBeUnpacked(StreamToken stream)
    {
        if (!stream.StreamDictionary.TryGet(NameToken.Filter, out var filter)
            || (filter is ArrayToken { Data: [var first, ..] } ? first : filter) is not NameToken { Data: "FlateDecode" or "Fl" }
            || stream.Data.Length <= ZLibHeaderLength)
        {
            return true;
        }

        try
        {
            // viewers check the header (RFC 1950) but not the checksum at the end, which some programs get wrong
            using var compressed = new MemoryStream(stream.Data[ZLibHeaderLength..].ToArray(), writable: false);
            using var plain = new DeflateStream(compressed, CompressionMode.Decompress);
            _ = plain.ReadAtLeast(s_unpacked, s_unpacked.Length, throwOnEndOfStream: false);
            return BinaryPrimitives.ReadUInt16BigEndian(stream.Data.Span) % 31 == 0;
        }
        catch (InvalidDataException)
        {
            return false;
        }
    }

    /// <summary>Poppler opens no file that declares no pages, or more pages than it has objects.</summary>
    private bool HasValidCount(IToken root) =>
        root is not DictionaryToken tree || !tree.TryGet(NameToken.Count, out var count) || TryRead(count) is not NumericToken declared
        || (declared.Data > 0 && declared.Data <= Math.Max(document.Trailer.Size, _counted.Count));

    /// <summary>Nothing, compressed, has eight bytes.</summary>
    private bool IsBlank(IToken contents) => TryRead(contents) is ArrayToken { Length: 0 } or StreamToken { Data.Length: <= 8 };

    private bool IsReadable(IToken contents)
    {
        // a stream, or an array of streams (ISO 32000-1, 7.7.3.3); an array in an array is none, whatever it holds
        var whole = TryRead(contents);
        var parts = whole is ArrayToken array ? array.Data.Take(MaxStreams).Select(TryRead) : [whole];
        return parts.All(part => part is StreamToken stream ? CanBeUnpacked(stream) : part is not null);
    }

    private IToken? TryRead(IToken token) => token is IndirectReferenceToken { Data: var reference } ? document.TokenScanner.Get(reference)?.Data : token;

    private IToken Read(IToken token) => token is IndirectReferenceToken reference ? document.GetObject(reference.Data).Data : token;

    private int Count(IToken token, int depth)
    {
        if (depth == MaxDepth)
        {
            throw new InvalidDataException("The tree of pages is too deep.");
        }

        if (token is IndirectReferenceToken { Data: var reference })
        {
            return _counted.TryGetValue(reference, out var pages) ? pages : _counted[reference] = CountNode(Read(token), depth);
        }

        return CountNode(token, depth);
    }

    private int CountNode(IToken token, int depth)
    {
        if (token is not DictionaryToken node)
        {
            return 0;
        }

        if (!node.TryGet(NameToken.Kids, out var kids))
        {
            if (node.TryGet(NameToken.Contents, out var contents))
            {
                _contents.Add(contents);
            }

            return 1;
        }

        var pages = 0;
        foreach (var kid in Read(kids) is ArrayToken array ? array.Data : [])
        {
            pages += Count(kid, depth + 1);
            if (pages > MaxPages)
            {
                throw new InvalidDataException("The document has too many pages.");
            }
        }

        return pages;
    }
}
