namespace Actors.SystemKit;

/// <summary>Simulates a reader page, which retries each scan with the same event ID until it is acknowledged.</summary>
/// <param name="doorId">Identifies this client in <see cref="ScanHistory.Gaps"/>.</param>
internal sealed class SimulatedReader(Guid doorId, IScanSource source, LoadClient client, ScanHistory history)
{
    private const int MaxRecentScans = 50;

    /// <summary>The share of requests that repeat a recent scan, as a page does after a lost response.</summary>
    private const int RepeatPercent = 10;

    /// <summary>The delay between two scans.</summary>
    private static readonly TimeSpan s_scanInterval = TimeSpan.FromMilliseconds(15);

    private readonly List<SimulatedScan> _recentScans = [];
    private int _acknowledgedCount;
    private DoorWaits _waits = DoorWaits.None;

    /// <summary>The number of acknowledged scans.</summary>
    public int AcknowledgedCount => Volatile.Read(ref _acknowledgedCount);

    public LoadClient Client => client;

    /// <summary>Returns the waits that have ended since the previous call.</summary>
    public DoorWaits GetAndResetWaits() => Interlocked.Exchange(ref _waits, DoorWaits.None);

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

    private SimulatedScan[] ChooseScans() =>
        _recentScans.Count > 0 && Random.Shared.Next(100) < RepeatPercent
            ? [_recentScans[Random.Shared.Next(_recentScans.Count)]]
            : source.GetNextScans();

    private async Task SubmitAsync(SimulatedScan[] scans, CancellationToken cancellationToken)
    {
        Array.ForEach(scans, history.RecordSent);
        var isAttendeeWaiting = Array.Exists(scans, scan =>
            scan is { IsOnline: true, Type: not SimulatedScan.UndoType }
        );
        var startedAt = TimeProvider.System.GetTimestamp();
        for (var attempt = 1; ; attempt++)
        {
            var sentAt = TimeProvider.System.GetTimestamp();
            var response = await client.TrySendAsync(
                HttpMethod.Post,
                $"pointage/?uuid={scans[0].Reader}",
                CreateBody(scans),
                cancellationToken
            );
            if (isAttendeeWaiting)
            {
                RecordResponseTime(TimeProvider.System.GetElapsedTime(sentAt));
            }

            if (response is null)
            {
                continue;
            }

            var outcomes = response.Value.GetProperty("data").GetProperty("outcomes");
            var allAcknowledged = true;
            foreach (var scan in scans)
            {
                allAcknowledged &= RecordResult(scan, outcomes.GetProperty(scan.Event.ToString()));
            }

            if (allAcknowledged)
            {
                RecordConfirmationTime(TimeProvider.System.GetElapsedTime(startedAt), wasRetried: attempt > 1);
                return;
            }

            await client.RecordFailureAsync("A scan was unconfirmed.", violation: null, cancellationToken);
        }
    }

    private void RecordResponseTime(TimeSpan time) =>
        ImmutableInterlocked.Update(ref _waits, waits =>
            time > waits.Response ? waits with { Response = time } : waits
        );

    private void RecordConfirmationTime(TimeSpan time, bool wasRetried) =>
        ImmutableInterlocked.Update(ref _waits, waits =>
            waits with
            {
                Confirmation = time > waits.Confirmation ? time : waits.Confirmation,
                RecoveredAt = wasRetried ? TimeProvider.System.GetUtcNow() : waits.RecoveredAt,
            }
        );

    private Dictionary<string, object> CreateBody(SimulatedScan[] scans)
    {
        var body = new Dictionary<string, object>
        {
            ["events"] = Array.ConvertAll(scans, scan => scan.ToRequestProperties()),
            ["now"] = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0,
            ["limit"] = 1,
        };
        if (scans[0].Zone is not null)
        {
            body["protocol"] = 2;

            // Without this flag, the scans in the backlog would be dated no earlier than this request.
            body["more"] = source.HasBacklog(scans[0].Reader);
        }

        return body;
    }

    private bool RecordResult(SimulatedScan scan, JsonElement result)
    {
        var outcome = result.GetProperty("outcome").GetString()!;

        // Without zones, the reader acts as a client with a numeric cursor, which reads only the outcome.
        var hasZones = scan.Zone is not null;
        var answer = hasZones && result.TryGetProperty("answer", out var value) ? value.GetString() : null;
        if (!history.RecordResponse(new ObservedScan(scan.Certificate, scan.Event, outcome, scan.IsOnline, answer)))
        {
            return false;
        }

        if (!hasZones && outcome is not (ObservedScan.FirstOutcome or "duplicate"))
        {
            history.RecordFailure(
                $"Certificate {scan.Certificate} was saved, but scanning it returned {outcome}.",
                ViolationKind.LostWrite
            );
        }

        if (scan.Answer is not null && answer is null)
        {
            history.RecordFailure($"The response to scan {scan.Event} has no answer.", ViolationKind.BadResponse);
        }

        history.Gaps.RecordSuccess(doorId);
        Interlocked.Increment(ref _acknowledgedCount);
        if (_recentScans.Count == MaxRecentScans)
        {
            _recentScans.RemoveAt(Random.Shared.Next(MaxRecentScans));
        }

        _recentScans.Add(scan);
        return true;
    }
}
