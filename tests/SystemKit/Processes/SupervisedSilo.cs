namespace Actors.SystemKit;

/// <summary>
/// A silo that is restarted when it exits unexpectedly, as under systemd. It is not restarted when a test stops it.
/// </summary>
/// <param name="start">Starts a process and waits until it has joined the cluster.</param>
public sealed class SupervisedSilo(Func<CancellationToken, Task<SiloProcess>> start) : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _turn = new(1);
    private SiloProcess? _process;
    private volatile bool _isOver;
    private string _earlier = "";

    /// <summary>The output of the current and all earlier processes.</summary>
    public string Output => _earlier + Process.Output;

    /// <summary>The number of unexpected exits.</summary>
    public int Crashes { get; private set; }

    /// <summary>The current process.</summary>
    public SiloProcess Process => _process ?? throw new InvalidOperationException("The silo was never started.");

    /// <summary>Starts a process, replacing the current one. Fails if it exits before it joins the cluster.</summary>
    public Task StartAsync(CancellationToken cancellationToken) => ReplaceAsync(_process, start, cancellationToken);

    /// <summary>Starts processes until one joins. A start may fail while another fault is in effect.</summary>
    public Task StartWithRetriesAsync(CancellationToken cancellationToken) =>
        ReplaceAsync(_process, RetryStartAsync, cancellationToken);

    public async ValueTask DisposeAsync()
    {
        _isOver = true;
        if (_process is { } process)
        {
            await process.DisposeAsync();
        }
    }

    /// <summary>Replaces a process, unless a concurrent call has already replaced it.</summary>
    private async Task ReplaceAsync(
        SiloProcess? before,
        Func<CancellationToken, Task<SiloProcess>> startNext,
        CancellationToken cancellationToken
    )
    {
        await _turn.WaitAsync(cancellationToken);
        try
        {
            if (_isOver || _process != before)
            {
                return;
            }

            if (before is not null)
            {
                await before.KillAsync();
            }

            var next = await startNext(cancellationToken);
            _process = next;
            if (before is not null)
            {
                _earlier += before.Output;
                await before.DisposeAsync();
            }

            if (_isOver)
            {
                await next.DisposeAsync();
                return;
            }

            _ = SuperviseAsync(next);
        }
        finally
        {
            _turn.Release();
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
            catch (InvalidOperationException) when (!_isOver)
            {
                // The process exited before it joined the cluster.
                await Task.Delay(s_pause, TimeProvider.System, cancellationToken);
            }
        }
    }

    private async Task SuperviseAsync(SiloProcess process)
    {
        if (await process.EndsByItselfAsync())
        {
            Crashes++;
            await ReplaceAsync(process, RetryStartAsync, CancellationToken.None);
        }
    }
}
