using System.Collections.Concurrent;

namespace Actors.Api.Printing;

/// <summary>
/// A pool of worker processes that open uploaded files. If a file crashes or hangs a worker, the file is rejected and
/// the worker is replaced. Each sender's files are checked one at a time, so one sender cannot occupy the whole pool.
/// </summary>
internal sealed partial class PdfCheckerPool : IDisposable
{
    private const int MaxQueued = 1_000;

    /// <summary>
    /// The time limit for checking one file. It is CPU time rather than elapsed time, so that a busy machine does not
    /// reject valid files.
    /// </summary>
    private static readonly TimeSpan s_cpuTimePerFile = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_cpuTimePerPhoto = TimeSpan.FromSeconds(15);

    private readonly FairQueue _queue = new(WorkerMemory.WorkerCount, MaxQueued, sender =>
        sender == TrustedClients ? Math.Max(1, WorkerMemory.WorkerCount - 1) : 1
    );
    private readonly ConcurrentStack<PdfChecker> _idleCheckers = new();
    private readonly ConcurrentDictionary<PdfChecker, bool> _allCheckers = new();
    private readonly TimeProvider _time;
    private readonly ILogger<PdfCheckerPool> _logger;
    private readonly ITimer _idleTimer;

    public PdfCheckerPool(TimeProvider time, ILogger<PdfCheckerPool> logger)
    {
        _time = time;
        _logger = logger;
        _idleTimer = time.CreateTimer(_ => StopIdle(), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// The sender of the files that API clients send without an owner. It may use all workers but one.
    /// </summary>
    public static QueueCaller TrustedClients { get; } = new("trusted");

    /// <summary>Checks that a file is a printable PDF, and counts its pages.</summary>
    /// <exception cref="TimeoutException">The machine is overloaded, or the queue is full.</exception>
    /// <exception cref="DependencyUnavailableException">The worker was killed, or its disk has failed.</exception>
    public Task<PdfCheckResult> CountPagesAsync(string path, QueueCaller sender, CancellationToken cancellationToken) =>
        RunAsync(new(path), s_cpuTimePerFile, sender, cancellationToken);

    /// <summary>Overwrites a JPEG or PNG with a one-page PDF.</summary>
    /// <exception cref="TimeoutException">The machine is overloaded, or the queue is full.</exception>
    /// <exception cref="DependencyUnavailableException">The worker was killed, or its disk has failed.</exception>
    public Task<PdfCheckResult> ConvertPhotoAsync(
        string path,
        PhotoLayout layout,
        QueueCaller sender,
        CancellationToken cancellationToken
    ) => RunAsync(new(path, layout), s_cpuTimePerPhoto, sender, cancellationToken);

    private async Task<PdfCheckResult> RunAsync(
        PdfWorkerRequest request,
        TimeSpan cpuTime,
        QueueCaller sender,
        CancellationToken cancellationToken
    )
    {
        using var lease = await _queue.TryAcquireAsync(sender, cancellationToken)
            ?? throw new TimeoutException("Too many files are waiting to be checked.");
        WorkerMemory.MakeRoom();
        PdfChecker? checker = null;
        try
        {
            var isNew = !_idleCheckers.TryPop(out checker);
            checker ??= PdfChecker.Start();
            _allCheckers[checker] = true;
            // A new process needs extra CPU time to start up.
            var pages = await checker.RunAsync(
                request,
                isNew ? cpuTime + s_cpuTimePerFile : cpuTime,
                _time,
                cancellationToken
            );
            _idleCheckers.Push(checker);
            checker = null;
            _idleTimer.Change(WorkerMemory.IdleTimeout, Timeout.InfiniteTimeSpan);
            return pages;
        }
        catch (IOException exception) when (!Failures.IsDependencyUnavailable(exception))
        {
            LogCheckFailed(exception.Message);
            return PdfCheckResult.Unreadable;
        }
        catch (WorkerMemoryException exception)
        {
            LogCheckFailed(exception.Message);
            return PdfCheckResult.Refused(PrintProblems.PhotoTooLarge);
        }
        finally
        {
            if (checker is not null)
            {
                Stop(checker);
            }
        }
    }

    private void StopIdle()
    {
        while (_idleCheckers.TryPop(out var checker))
        {
            Stop(checker);
        }
    }

    private void Stop(PdfChecker checker)
    {
        _allCheckers.TryRemove(checker, out _);
        checker.Dispose();
    }

    public void Dispose()
    {
        _idleTimer.Dispose();

        // Kill busy workers too. A worker that hangs on a file would otherwise outlive this process.
        foreach (var checker in _allCheckers.Keys)
        {
            checker.Dispose();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A PDF check failed ({Reason}). The file was rejected and the worker process was killed."
    )]
    private partial void LogCheckFailed(string reason);
}
