namespace Actors.SystemKit;

/// <summary>Sends scans from several simulated readers until it is stopped.</summary>
internal sealed class ScanLoad : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(20);

    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _abort = new();
    private readonly SimulatedReader[] _readers;
    private readonly Task _loadTask;

    private ScanLoad(TestCampaign campaign, IReadOnlyList<Uri> servers, ScanHistory history)
    {
        History = history;
        _readers =
        [
            .. campaign.Readers.Select(
                (reader, i) =>
                    new SimulatedReader(
                        reader,
                        campaign.CreateScanSource(i),
                        new LoadClient(servers, i, history),
                        history
                    )
            ),
        ];
        _loadTask = Task.WhenAll(
            _readers
                .Select(door => Task.Run(() => door.ScanAsync(_stop.Token, _abort.Token)))
                .Append(
                    Task.Run(() => campaign.ReplenishCertificatesAsync(servers, history, _stop.Token, _abort.Token))
                )
        );
    }

    /// <summary>The responses and failures that the simulated readers observed.</summary>
    public ScanHistory History { get; }

    /// <summary>Starts scanning with every reader of the test campaign.</summary>
    public static ScanLoad Start(TestCampaign campaign, IReadOnlyList<Uri> servers, ScanHistory history) =>
        new(campaign, servers, history);

    /// <summary>Waits until each reader has received <paramref name="scans"/> more acknowledgements.</summary>
    /// <param name="scans">The number of scans per reader.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <param name="server">If set, waits only for the readers that currently use this API process.</param>
    public async Task WaitForAcknowledgementsAsync(int scans, CancellationToken cancellationToken, Uri? server = null)
    {
        var goals = _readers
            .Where(door => server is null || door.Client.Server == server)
            .Select(door => (Door: door, Goal: door.AcknowledgedCount + scans))
            .ToList();
        while (goals.Exists(goal => goal.Door.AcknowledgedCount < goal.Goal))
        {
            await Task.WhenAny(_loadTask, Task.Delay(s_pollInterval, TimeProvider.System, cancellationToken));
            cancellationToken.ThrowIfCancellationRequested();
            if (_loadTask.IsCompleted)
            {
                await _loadTask.WaitAsync(cancellationToken);
                throw new InvalidOperationException("The scan load has stopped.");
            }
        }
    }

    /// <summary>Returns each reader's waits since the previous call.</summary>
    public DoorWaits[] GetAndResetWaits() => Array.ConvertAll(_readers, door => door.GetAndResetWaits());

    /// <summary>Stops gracefully. Scans in flight are retried until they are acknowledged.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stop.CancelAsync();
        await _loadTask.WaitAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _abort.CancelAsync();
        try
        {
            await _loadTask.WaitAsync(CancellationToken.None);
        }
        catch (OperationCanceledException)
        {
            // Expected: requests in flight were cancelled above.
        }

        Array.ForEach(_readers, door => door.Client.Dispose());
        _stop.Dispose();
        _abort.Dispose();
    }
}
