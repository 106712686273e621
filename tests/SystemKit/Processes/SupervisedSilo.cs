using System.Collections.Concurrent;

namespace Actors.SystemKit;

/// <summary>
/// A silo that is restarted when it exits unexpectedly, as under systemd. It is not restarted when a test stops it.
/// </summary>
/// <param name="start">Starts a process and waits until it has joined the cluster.</param>
public sealed class SupervisedSilo(Func<CancellationToken, Task<SiloProcess>> start) : IAsyncDisposable
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_restartTimeout = TimeSpan.FromMinutes(4);

    private readonly SemaphoreSlim _replaceLock = new(1);
    private readonly ConcurrentQueue<ProcessExit> _exits = new();
    private SiloProcess? _process;
    private volatile bool _isDisposed;
    private string _earlierOutput = "";

    /// <summary>The output of the current and all earlier processes.</summary>
    public string Output => _earlierOutput + Process.Output;

    /// <summary>The number of unexpected exits.</summary>
    public int CrashCount { get; private set; }

    /// <summary>The unexpected exits, and the failed starts that were retried.</summary>
    public IReadOnlyCollection<ProcessExit> Exits => _exits;

    /// <summary>The current process. During a restart, this is the process that has exited.</summary>
    public SiloProcess Process => _process ?? throw new InvalidOperationException("The silo was never started.");

    /// <summary>Starts a process, replacing the current one. Fails if it exits before it joins the cluster.</summary>
    public Task StartAsync(CancellationToken cancellationToken) =>
        ReplaceProcessAsync(_process, start, cancellationToken);

    /// <summary>
    /// Starts the silo, retrying until it joins the cluster. Use this when an injected fault could make the start fail.
    /// </summary>
    public Task StartWithRetriesAsync(CancellationToken cancellationToken) =>
        ReplaceProcessAsync(_process, RetryStartAsync, cancellationToken);

    /// <summary>Returns the running process. If the silo has exited by itself, first waits for its restart.</summary>
    public async Task<SiloProcess> WaitUntilRunningAsync(CancellationToken cancellationToken)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (true)
        {
            var process = Process;
            if (!process.HasExited)
            {
                return process;
            }

            if (TimeProvider.System.GetElapsedTime(started) > s_restartTimeout)
            {
                throw new TimeoutException($"The silo did not restart in {s_restartTimeout}. {_exits.LastOrDefault()}");
            }

            await Task.Delay(s_retryDelay, TimeProvider.System, cancellationToken);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;
        if (_process is { } process)
        {
            await process.DisposeAsync();
        }
    }

    /// <summary>Replaces the silo's process with a new one, unless a concurrent call has already done so.</summary>
    private async Task ReplaceProcessAsync(
        SiloProcess? previous,
        Func<CancellationToken, Task<SiloProcess>> startNext,
        CancellationToken cancellationToken
    )
    {
        await _replaceLock.WaitAsync(cancellationToken);
        try
        {
            if (_isDisposed || _process != previous)
            {
                return;
            }

            if (previous is not null)
            {
                await previous.KillAsync();
            }

            var next = await startNext(cancellationToken);
            _process = next;
            if (previous is not null)
            {
                _earlierOutput += previous.Output;
                await previous.DisposeAsync();
            }

            if (_isDisposed)
            {
                await next.DisposeAsync();
                return;
            }

            _ = RestartOnCrashAsync(next);
        }
        finally
        {
            _replaceLock.Release();
        }
    }

    private async Task<SiloProcess> RetryStartAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await start(cancellationToken);
            }
            catch (InvalidOperationException exception) when (!_isDisposed)
            {
                _exits.Enqueue(ProcessExit.Create("exited before it joined the cluster", exception.Message));
                await Task.Delay(s_retryDelay, TimeProvider.System, cancellationToken);
            }
        }
    }

    private async Task RestartOnCrashAsync(SiloProcess process)
    {
        if (await process.WaitForCrashAsync() is { } exit)
        {
            _exits.Enqueue(exit);
            CrashCount++;
            await ReplaceProcessAsync(process, RetryStartAsync, CancellationToken.None);
        }
    }
}
