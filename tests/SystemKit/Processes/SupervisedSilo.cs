namespace Actors.SystemKit;

/// <summary>A silo that is started again when it ends by itself, as systemd does it; one that a test ends is not.</summary>
/// <param name="start">Starts a process, and returns once it holds grains.</param>
public sealed class SupervisedSilo(Func<CancellationToken, Task<SiloProcess>> start) : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    private readonly SemaphoreSlim _turn = new(1);
    private SiloProcess? _process;
    private volatile bool _isOver;
    private string _earlier = "";

    /// <summary>What all its processes have printed.</summary>
    public string Output => _earlier + Process.Output;

    /// <summary>How often a process has exited without being asked to.</summary>
    public int Crashes { get; private set; }

    /// <summary>The process of the moment.</summary>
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

    /// <summary>Unless somebody else has replaced it meanwhile.</summary>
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
                // it ended before it held grains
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
