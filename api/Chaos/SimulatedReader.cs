namespace Actors.Api.Chaos;

/// <summary>Simulates a reader page, which retries each scan with the same event ID until it is acknowledged.</summary>
internal sealed class SimulatedReader(TestCampaign campaign, Guid reader, LoadClient client, ScanHistory history)
{
    private const int OfflineBatchSize = 3;
    private const int MaxRecentScans = 50;

    /// <summary>The delay between two scans.</summary>
    private static readonly TimeSpan s_scanInterval = TimeSpan.FromMilliseconds(15);

    private readonly List<SimulatedScan> _recentScans = [];
    private int _acknowledgedCount;

    /// <summary>The number of acknowledged scans.</summary>
    public int AcknowledgedCount => Volatile.Read(ref _acknowledgedCount);

    public LoadClient Client => client;

    private static double NowInUnixSeconds => TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;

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

    // Chooses the scans for the next request: a new online scan (85%), a repeat of a recent scan (10%), or a batch of
    // offline scans (5%). A repeat simulates a retry after a lost response.
    private SimulatedScan[] ChooseScans() =>
        Random.Shared.Next(20) switch
        {
            0 or 1 when _recentScans.Count > 0 => [_recentScans[Random.Shared.Next(_recentScans.Count)]],
            2 =>
            [
                .. Enumerable
                    .Range(0, OfflineBatchSize)
                    .Select(_ => new SimulatedScan(
                        campaign.NextCertificate(),
                        Guid.NewGuid(),
                        NowInUnixSeconds - Random.Shared.Next(60),
                        IsOnline: false
                    )),
            ],
            _ => [new SimulatedScan(campaign.NextCertificate(), Guid.NewGuid(), NowInUnixSeconds, IsOnline: true)],
        };

    private async Task SubmitAsync(SimulatedScan[] scans, CancellationToken cancellationToken)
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
                now = NowInUnixSeconds,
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

    private bool RecordOutcome(SimulatedScan scan, string outcome)
    {
        if (!history.RecordResponse(new ObservedScan(scan.Certificate, scan.Event, outcome, scan.IsOnline)))
        {
            return false;
        }

        if (outcome is not (ObservedScan.FirstOutcome or "duplicate"))
        {
            history.RecordFailure(
                $"Certificate {scan.Certificate} was saved, but scanning it returned {outcome}.",
                ViolationKind.LostWrite
            );
        }

        history.Gaps.RecordSuccess(reader);
        Interlocked.Increment(ref _acknowledgedCount);
        if (_recentScans.Count == MaxRecentScans)
        {
            _recentScans.RemoveAt(Random.Shared.Next(MaxRecentScans));
        }

        _recentScans.Add(scan);
        return true;
    }

    private sealed record SimulatedScan(Guid Certificate, Guid Event, double Time, bool IsOnline);
}
