namespace Actors.Api.Chaos;

/// <summary>The doors of a venue, one per reader, that scan until they are told to stop.</summary>
internal sealed class ScanLoad : IAsyncDisposable
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(20);

    private readonly CancellationTokenSource _enough = new();
    private readonly CancellationTokenSource _now = new();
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
                .Select(door => Task.Run(() => door.ScanAsync(_enough.Token, _now.Token)))
                .Append(Task.Run(() => venue.SupplyAsync(servers, history, _enough.Token, _now.Token)))
        );
    }

    /// <summary>What the doors saw.</summary>
    public ScanHistory History { get; }

    /// <summary>Opens the doors.</summary>
    public static ScanLoad Start(Venue venue, IReadOnlyList<Uri> servers, ScanHistory history) =>
        new(venue, servers, history);

    /// <summary>Ends when every door has had so many more of its scans acknowledged.</summary>
    /// <param name="scans">How many.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <param name="by">Only the doors that ask this server at the moment.</param>
    public async Task UntilServedAsync(int scans, CancellationToken cancellationToken, Uri? by = null)
    {
        var goals = _doors
            .Where(door => by is null || door.Client.Server == by)
            .Select(door => (Door: door, Goal: door.Acknowledged + scans))
            .ToList();
        while (goals.Exists(goal => goal.Door.Acknowledged < goal.Goal))
        {
            await Task.WhenAny(_running, Task.Delay(s_pause, TimeProvider.System, cancellationToken));
            cancellationToken.ThrowIfCancellationRequested();
            if (_running.IsCompleted)
            {
                await _running.WaitAsync(cancellationToken);
                throw new InvalidOperationException("The doors are closed.");
            }
        }
    }

    /// <summary>Closes the doors; the scans that are under way are handed in until they are acknowledged.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await _enough.CancelAsync();
        await _running.WaitAsync(cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        await _now.CancelAsync();
        try
        {
            await _running.WaitAsync(CancellationToken.None);
        }
        catch (OperationCanceledException)
        {
            // What was under way is given up.
        }

        Array.ForEach(_doors, door => door.Client.Dispose());
        _enough.Dispose();
        _now.Dispose();
    }
}

/// <summary>One reader as its page behaves: what is not acknowledged is handed in again under the same id.</summary>
internal sealed class ScanDoor(Venue venue, Guid reader, LoadClient client, ScanHistory history)
{
    private const int OfflineLot = 3;
    private const int Remembered = 50;

    /// <summary>Between two people.</summary>
    private static readonly TimeSpan s_pace = TimeSpan.FromMilliseconds(15);

    private readonly List<DoorScan> _known = [];
    private int _acknowledged;

    /// <summary>How many of its scans were acknowledged.</summary>
    public int Acknowledged => Volatile.Read(ref _acknowledged);

    public LoadClient Client => client;

    private static double Seconds => TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;

    /// <summary>Scans until it is enough; then what is under way is handed in, unless it shall end now.</summary>
    public async Task ScanAsync(CancellationToken enough, CancellationToken now)
    {
        while (!enough.IsCancellationRequested)
        {
            await HandInAsync(Choose(), now);
            await Task.Delay(s_pace, TimeProvider.System, now);
        }
    }

    // Mostly one at the door; now and then one whose answer got lost, or a few that were scanned offline.
    private DoorScan[] Choose() =>
        Random.Shared.Next(20) switch
        {
            0 or 1 when _known.Count > 0 => [_known[Random.Shared.Next(_known.Count)]],
            2 =>
            [
                .. Enumerable
                    .Range(0, OfflineLot)
                    .Select(_ => new DoorScan(
                        venue.Next(),
                        Guid.NewGuid(),
                        Seconds - Random.Shared.Next(60),
                        IsOnline: false
                    )),
            ],
            _ => [new DoorScan(venue.Next(), Guid.NewGuid(), Seconds, IsOnline: true)],
        };

    private async Task HandInAsync(DoorScan[] scans, CancellationToken cancellationToken)
    {
        var events = Array.ConvertAll(scans, scan => new
        {
            certificate = scan.Certificate,
            @event = scan.Event,
            timestamp = scan.Time,
        });
        while (true)
        {
            if (
                await client.TryAsync(
                    HttpMethod.Post,
                    $"pointage/?uuid={reader}",
                    new
                    {
                        events,
                        now = Seconds,
                        limit = 1,
                    },
                    cancellationToken
                )
                is not { } answer
            )
            {
                continue;
            }

            var outcomes = answer.GetProperty("data").GetProperty("outcomes");
            if (
                scans.Count(scan =>
                    Take(scan, outcomes.GetProperty(scan.Event.ToString()).GetProperty("outcome").GetString()!)
                ) == scans.Length
            )
            {
                return;
            }

            await client.FailAsync("a scan was answered as not confirmed", violation: null, cancellationToken);
        }
    }

    private bool Take(DoorScan scan, string outcome)
    {
        if (!history.Answer(new AnsweredScan(scan.Certificate, scan.Event, outcome, scan.IsOnline)))
        {
            return false;
        }

        if (outcome is not (AnsweredScan.First or "duplicate"))
        {
            history.Fail(
                $"Certificate {scan.Certificate} was saved, and its scan was answered {outcome}.",
                ViolationKind.LostWrite
            );
        }

        history.Gaps.Served(reader);
        Interlocked.Increment(ref _acknowledged);
        if (_known.Count == Remembered)
        {
            _known.RemoveAt(Random.Shared.Next(Remembered));
        }

        _known.Add(scan);
        return true;
    }

    private sealed record DoorScan(Guid Certificate, Guid Event, double Time, bool IsOnline);
}
