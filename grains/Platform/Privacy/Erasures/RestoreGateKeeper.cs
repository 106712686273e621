namespace Actors.Privacy;

/// <summary>
/// Closes the <see cref="RestoreGate"/> at the first start after a restore, and opens it once every erased record is
/// gone or withheld. The leader of the silos carries out the erasures, and the other processes wait for it.
/// </summary>
/// <param name="processor">Null in the API process of a cluster.</param>
internal sealed partial class RestoreGateKeeper(
    RestoreGate gate,
    ErasureStore store,
    WithheldRecordLoader withheld,
    IJobLeader leader,
    IServiceProvider services,
    ILogger<RestoreGateKeeper> logger,
    ErasureProcessor? processor = null
) : BackgroundWorker, IHostedLifecycleService
{
    /// <summary>
    /// An erasure can wait for work that the gate holds back, which must not keep it closed for good.
    /// </summary>
    private const int MaxIdleRounds = 60;

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(500);

    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _idleRounds;

    protected override bool IgnoresRestoreGate => true;

    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        if (await gate.HasMarkerAsync(cancellationToken))
        {
            gate.Close(services.GetServices<IHostedService>());
            LogClosed(logger);
        }
        else
        {
            await withheld.TryLoadAsync(cancellationToken);
        }
    }

    public Task StartedAsync(CancellationToken cancellationToken)
    {
        _started.SetResult();
        return Task.CompletedTask;
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    protected override async Task WorkAsync(CancellationToken stoppingToken)
    {
        if (gate.IsOpen)
        {
            return;
        }

        await _started.Task.WaitAsync(stoppingToken);
        while (!gate.IsOpen)
        {
            try
            {
                if (!await TryAdvanceAsync(stoppingToken))
                {
                    await Task.Delay(s_pause, TimeProvider.System, stoppingToken);
                }
            }
            catch (Exception exception)
                when (exception is not OutOfMemoryException && !stoppingToken.IsCancellationRequested)
            {
                LogInterrupted(logger, new RedactedException(exception));
                await Task.Delay(10 * s_pause, TimeProvider.System, stoppingToken);
            }
        }

        LogOpened(logger);
    }

    /// <returns>False if there is nothing to do at once.</returns>
    private async Task<bool> TryAdvanceAsync(CancellationToken cancellationToken)
    {
        if (!await gate.HasMarkerAsync(cancellationToken))
        {
            if (await withheld.TryLoadAsync(cancellationToken))
            {
                gate.Open();
            }

            return gate.IsOpen;
        }

        if (processor is null || !await leader.IsLeaderAsync(nameof(ErasureJob), cancellationToken))
        {
            return false;
        }

        var awaited = await store.ListAwaitedAsync(ErasureProcessor.BatchSize, cancellationToken);
        if (awaited.IsEmpty)
        {
            await gate.RemoveMarkerAsync(cancellationToken);
            return true;
        }

        if (_idleRounds >= MaxIdleRounds)
        {
            await processor.WithholdAsync(awaited, cancellationToken);
            _idleRounds = 0;
            return true;
        }

        // A long round has worked on a large record, such as an event.
        var startedAt = TimeProvider.System.GetTimestamp();
        var erasedCount = await processor.EraseAsync(awaited, cancellationToken);
        var hasWorked = erasedCount > 0 || TimeProvider.System.GetElapsedTime(startedAt) > 4 * s_pause;
        _idleRounds = hasWorked ? 0 : _idleRounds + 1;
        return hasWorked;
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The database was restored. Nothing is served or sent until its erasures are applied again."
    )]
    private static partial void LogClosed(ILogger logger);

    [LoggerMessage(Level = LogLevel.Information, Message = "The erased records are gone or withheld. Serving now.")]
    private static partial void LogOpened(ILogger logger);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The erasures after the restore were interrupted. Retrying.")]
    private static partial void LogInterrupted(ILogger logger, Exception exception);
}
