namespace Actors.Bench.Cluster;

/// <summary>
/// Fails over to a replica that lacks acknowledged scans, and admits some of their tickets again. The doors then send
/// their scans again. Every scan must return with its time, and every double entry must become a conflict.
/// </summary>
internal sealed class LossyFailover(TestCampaign campaign, LoadClient client)
{
    private const int DoorCount = 6;
    private const int ReplicatedCount = 100;
    private const int LostCount = 180;
    private const int DoubleEntryCount = 30;
    private const int BatchSize = 100;
    private const string CampaignSlug = "failover";

    private readonly List<Entry> _entries = [];

    public static async Task<string> RunAsync()
    {
        await using var cluster = await ProcessCluster.StartAsync(silos: 3, apis: 2, CancellationToken.None);
        Uri[] servers = [.. cluster.Apis.Select(api => api.Process.BaseAddress)];
        var campaign = await TestCampaign.CreateAsync(
            servers[0],
            ApiProcess.AdminToken,
            CampaignSlug,
            DoorCount,
            CancellationToken.None
        );
        using var client = campaign.CreateClient(servers);
        return await new LossyFailover(campaign, client).RunAsync(cluster);
    }

    private async Task<string> RunAsync(ProcessCluster cluster)
    {
        var tickets = new HashSet<Guid>();
        while (tickets.Count < ReplicatedCount + LostCount)
        {
            tickets.Add(campaign.NextCertificate());
        }

        await AdmitAsync(tickets.Take(ReplicatedCount), firstDoor: 0);
        var replica = await cluster.Postgres.StartReplicaAsync();
        await replica.StopAsync();
        await AdmitAsync(tickets.Skip(ReplicatedCount), firstDoor: 0);
        var epoch = await ReadEpochAsync();

        var failedAt = TimeProvider.System.GetTimestamp();
        await Failover.ToReplicaAsync(cluster, replica);
        var downtime = TimeProvider.System.GetElapsedTime(failedAt);
        Check.That((await ReadLogAsync(cluster)).Count == ReplicatedCount);
        Check.That(await ReadEpochAsync() != epoch);
        await AdmitAsync(tickets.Skip(ReplicatedCount).Take(DoubleEntryCount), firstDoor: 1);
        var doubleEntries = _entries.TakeLast(DoubleEntryCount).Select(entry => entry.Event).ToHashSet();

        var resentAt = TimeProvider.System.GetTimestamp();
        await ResendAsync(_entries.SkipLast(DoubleEntryCount));
        var resendTime = TimeProvider.System.GetElapsedTime(resentAt);

        var log = (await ReadLogAsync(cluster)).ToDictionary(scan => scan.Event);
        Check.That(log.Count == _entries.Count);
        Check.That(_entries.TrueForAll(entry => Math.Abs(ToSeconds(log[entry.Event].Time) - entry.Timestamp) < 0.002));
        var conflicts = await new CampaignResults(client, CampaignSlug).ReadConflictsAsync(CancellationToken.None);
        Check.That(doubleEntries.SetEquals(conflicts));
        return $"The cluster was ready {downtime.TotalSeconds:N0} s after the crash. All {LostCount} lost scans "
            + $"returned with their times in {resendTime.TotalSeconds:N1} s, and {conflicts.Count} double entries "
            + "became conflicts.";
    }

    private static double ToSeconds(DateTimeOffset time) => time.ToUnixTimeMilliseconds() / 1000.0;

    private static Task<IReadOnlyList<StoredScan>> ReadLogAsync(ProcessCluster cluster) =>
        StoredScanLog.ReadAsync(cluster.DatabaseConnectionString, CampaignSlug, CancellationToken.None);

    private async Task<Guid> ReadEpochAsync() =>
        (await SyncAsync(campaign.Readers[0], [], resent: false)).GetProperty("epoch").GetGuid();

    private async Task AdmitAsync(IEnumerable<Guid> tickets, int firstDoor)
    {
        foreach (var (index, ticket) in tickets.Index())
        {
            var door = campaign.Readers[(firstDoor + index) % DoorCount];
            var entry = new Entry(door, ticket, Guid.NewGuid(), ToSeconds(TimeProvider.System.GetUtcNow()), "ask");
            var outcome = (await SyncAsync(door, [entry], resent: false))
                .GetProperty("outcomes")
                .GetProperty($"{entry.Event}");
            Check.That(outcome.GetProperty("answer").GetString() == Answers.Admitted);
            var timestamp = outcome.GetProperty("timestamp").GetDouble();
            _entries.Add(entry with { Timestamp = timestamp, Answer = Answers.Admitted });
        }
    }

    private async Task ResendAsync(IEnumerable<Entry> entries)
    {
        foreach (var batch in entries.GroupBy(entry => entry.Door).SelectMany(door => door.Chunk(BatchSize)))
        {
            await SyncAsync(batch[0].Door, batch, resent: true);
        }
    }

    /// <summary>Uploads entries until all are confirmed.</summary>
    private async Task<JsonElement> SyncAsync(Guid door, Entry[] entries, bool resent)
    {
        var events = entries.Select(entry => new
        {
            entry.Certificate,
            entry.Event,
            entry.Timestamp,
            entry.Answer,
        });
        var body = new
        {
            protocol = 2,
            resent,
            events,
        };
        while (true)
        {
            var response = await client.SendWithRetryAsync(HttpMethod.Post, $"pointage/?uuid={door}", body, default);
            var data = response.GetProperty("data");
            if (entries.All(entry => IsConfirmed(data.GetProperty("outcomes").GetProperty($"{entry.Event}"))))
            {
                return data;
            }
        }

        static bool IsConfirmed(JsonElement result) =>
            result.GetProperty("outcome").GetString() != ObservedScan.UnconfirmedOutcome;
    }

    private sealed record Entry(Guid Door, Guid Certificate, Guid Event, double Timestamp, string Answer);
}
