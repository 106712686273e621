using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;
using System.Threading.RateLimiting;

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
    private readonly PartitionedRateLimiter<string?> _turns = PartitionedRateLimiter.Create<string?, string>(person =>
        RateLimitPartition.GetConcurrencyLimiter(person ?? "", static person => new ConcurrencyLimiterOptions
        {
            PermitLimit = person.Length == 0 ? Most - 1 : 1,
            QueueLimit = MaxWaiting,
        })
    );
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
            var pages = await checker.CountPagesAsync(
                path,
                isNew ? 2 * TimePerFile : TimePerFile,
                time,
                cancellationToken
            );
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

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A file could not be checked ({Reason}); it is refused, and the process that checked it was ended."
    )]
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
        "PATH",
        "HOME",
        "TMPDIR",
        "TMP",
        "TEMP",
        "SYSTEMROOT",
        "LD_LIBRARY_PATH",
        "DOTNET_ROOT",
        "DOTNET_ROOT_X64",
        "DOTNET_ROOT_ARM64",
        "DOTNET_BUNDLE_EXTRACT_BASE_DIR",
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
        // the program itself: by its own executable where it runs so, since .NET may not be installed then
        var program = Path.Combine(AppContext.BaseDirectory, "Actors.Api.dll");
        var host = Path.GetFileNameWithoutExtension(Environment.ProcessPath) is "dotnet"
            ? Environment.ProcessPath!
            : "dotnet";
        var start =
            File.Exists(program) && Path.GetFileName(Environment.ProcessPath) is not ("Actors.Api" or "Actors.Api.exe")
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
        return new PdfChecker(
            Process.Start(start)
                ?? throw new InvalidOperationException("The process that checks PDF files did not start.")
        );
    }

    /// <summary>How many pages it has, if it is a PDF that can be printed.</summary>
    /// <param name="allowed">How much time of a processor it may cost.</param>
    /// <exception cref="IOException">It cost more, or the process ended over it. The process is of no more use.</exception>
    /// <exception cref="TimeoutException">The process got no time to answer; it is of no more use.</exception>
    /// <exception cref="OperationCanceledException">The process is still busy and must be disposed.</exception>
    public async Task<PdfCheck> CountPagesAsync(
        string path,
        TimeSpan allowed,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var (usedBefore, started) = (Used, time.GetTimestamp());
        var asked = AskAsync(path);
        while (await Task.WhenAny(asked, Task.Delay(BetweenLooks, time, CancellationToken.None)) != asked)
        {
            // Only checked between polls: finishing a quick check is cheaper than starting a new process.
            cancellationToken.ThrowIfCancellationRequested();
            if (Used - usedBefore > allowed)
            {
                throw new IOException("The file costs too much time.");
            }

            if (time.GetElapsedTime(started) > Patience)
            {
                throw new TimeoutException("The process that checks PDF files got no time to answer.");
            }
        }

        var answer = await asked
            ?? throw new EndOfStreamException($"The process that checks PDF files ended. It said: {await _lastWords}");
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
