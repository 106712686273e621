namespace Actors.Api.Chaos;

/// <summary>Generates scan load with one simulated door per reader, until it is stopped.</summary>
internal sealed class ScanLoad : IAsyncDisposable
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(20);

    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _abort = new();
    private readonly ScanDoor[] _doors;
    private readonly Task _running;

    private ScanLoad(Venue venue, IReadOnlyList<Uri> servers, ScanHistory history)
    {
        History = history;
        _doors =
        [
            .. venue.Readers.Select(
                (reader, i) => new ScanDoor(venue, reader, new LoadClient(servers, i, history), history)
            ),
        ];
        _running = Task.WhenAll(
            _doors
                .Select(door => Task.Run(() => door.ScanAsync(_stop.Token, _abort.Token)))
                .Append(Task.Run(() => venue.SupplyAsync(servers, history, _stop.Token, _abort.Token)))
        );
    }

    /// <summary>The responses and failures that the doors observed.</summary>
    public ScanHistory History { get; }

    /// <summary>Starts scanning at every door.</summary>
    public static ScanLoad Start(Venue venue, IReadOnlyList<Uri> servers, ScanHistory history) =>
        new(venue, servers, history);

    /// <summary>Waits until every door has received a number of additional acknowledgements.</summary>
    /// <param name="scans">The number of acknowledgements to wait for at each door.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    /// <param name="server">If set, waits only for the doors that currently use this API process.</param>
    public async Task WaitForAcknowledgementsAsync(int scans, CancellationToken cancellationToken, Uri? server = null)
    {
        var goals = _doors
            .Where(door => server is null || door.Client.Server == server)
            .Select(door => (Door: door, Goal: door.Acknowledged + scans))
            .ToList();
        while (goals.Exists(goal => goal.Door.Acknowledged < goal.Goal))
        {
            await Task.WhenAny(_running, Task.Delay(s_pollInterval, TimeProvider.System, cancellationToken));
            cancellationToken.ThrowIfCancellationRequested();
            if (_running.IsCompleted)
            {
                await _running.WaitAsync(cancellationToken);
                throw new InvalidOperationException("The scan load has stopped.");
            }
        }
    }

    /// <summary>Stops gracefully. Scans in flight are retried until they are acknowledged.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _stop.CancelAsync();
        await _running.WaitAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _abort.CancelAsync();
        try
        {
            await _running.WaitAsync(CancellationToken.None);
        }
        catch (OperationCanceledException)
        {
            // Requests in flight are abandoned.
        }

        Array.ForEach(_doors, door => door.Client.Dispose());
        _stop.Dispose();
        _abort.Dispose();
    }
}

/// <summary>Simulates a reader page, which retries each scan with the same event ID until it is acknowledged.</summary>
internal sealed class ScanDoor(Venue venue, Guid reader, LoadClient client, ScanHistory history)
{
    private const int OfflineBatchSize = 3;
    private const int MaxRecentScans = 50;

    /// <summary>The delay between two scans.</summary>
    private static readonly TimeSpan s_scanInterval = TimeSpan.FromMilliseconds(15);

    private readonly List<DoorScan> _recentScans = [];
    private int _acknowledged;

    /// <summary>The number of acknowledged scans.</summary>
    public int Acknowledged => Volatile.Read(ref _acknowledged);

    public LoadClient Client => client;

    private static double UnixSeconds => TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;

    /// <summary>Scans in a loop.</summary>
    /// <param name="stopToken">Stops the loop after the current scan is acknowledged.</param>
    /// <param name="abortToken">Aborts the request in flight.</param>
    public async Task ScanAsync(CancellationToken stopToken, CancellationToken abortToken)
    {
        while (!stopToken.IsCancellationRequested)
        {
            await SubmitAsync(ChooseScans(), abortToken);
            await Task.Delay(s_scanInterval, TimeProvider.System, abortToken);
        }
    }

    // Picks a repeated scan that simulates a lost response (10%), an offline batch (5%), or a new online scan.
    private DoorScan[] ChooseScans() =>
        Random.Shared.Next(20) switch
        {
            0 or 1 when _recentScans.Count > 0 => [_recentScans[Random.Shared.Next(_recentScans.Count)]],
            2 =>
            [
                .. Enumerable
                    .Range(0, OfflineBatchSize)
                    .Select(_ => new DoorScan(
                        venue.Next(),
                        Guid.NewGuid(),
                        UnixSeconds - Random.Shared.Next(60),
                        IsOnline: false
                    )),
            ],
            _ => [new DoorScan(venue.Next(), Guid.NewGuid(), UnixSeconds, IsOnline: true)],
        };

    private async Task SubmitAsync(DoorScan[] scans, CancellationToken cancellationToken)
    {
        var events = Array.ConvertAll(scans, scan => new
        {
            certificate = scan.Certificate,
            @event = scan.Event,
            timestamp = scan.Time,
        });
        while (true)
        {
            var body = new
            {
                events,
                now = UnixSeconds,
                limit = 1,
            };
            var response = await client.TrySendAsync(
                HttpMethod.Post,
                $"pointage/?uuid={reader}",
                body,
                cancellationToken
            );
            if (response is null)
            {
                continue;
            }

            var outcomes = response.Value.GetProperty("data").GetProperty("outcomes");
            var allAcknowledged = true;
            foreach (var scan in scans)
            {
                var outcome = outcomes.GetProperty(scan.Event.ToString()).GetProperty("outcome").GetString()!;
                allAcknowledged &= RecordOutcome(scan, outcome);
            }

            if (allAcknowledged)
            {
                return;
            }

            await client.RecordFailureAsync("A scan was unconfirmed.", violation: null, cancellationToken);
        }
    }

    private bool RecordOutcome(DoorScan scan, string outcome)
    {
        if (!history.RecordResponse(new ObservedScan(scan.Certificate, scan.Event, outcome, scan.IsOnline)))
        {
            return false;
        }

        if (outcome is not (ObservedScan.First or "duplicate"))
        {
            history.RecordFailure(
                $"Certificate {scan.Certificate} was saved, but scanning it returned {outcome}.",
                ViolationKind.LostWrite
            );
        }

        history.Gaps.RecordSuccess(reader);
        Interlocked.Increment(ref _acknowledged);
        if (_recentScans.Count == MaxRecentScans)
        {
            _recentScans.RemoveAt(Random.Shared.Next(MaxRecentScans));
        }

        _recentScans.Add(scan);
        return true;
    }

    private sealed record DoorScan(Guid Certificate, Guid Event, double Time, bool IsOnline);
}
