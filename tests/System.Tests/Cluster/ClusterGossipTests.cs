using Actors.TestSilo;
using Npgsql;

namespace Actors.SystemTests.Cluster;

/// <summary>
/// Tests gossip, the mechanism by which readers share scans in the silos' memory. Fifty readers scan on three silos,
/// and one silo is killed. No scan may be lost, and every reader must receive all scans without reading the scan log.
/// </summary>
[Collection(ClusterFixture.CollectionName)]
public sealed class ClusterGossipTests(ClusterFixture fixture)
{
    private const int ReaderCount = 50;
    private const int ScansPerWait = 5;
    private static readonly TimeSpan s_hiddenLogTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_visibleLogDuration = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    private readonly string _campaign = $"gossip-{Guid.NewGuid():N}";

    private ProcessCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task Readers_WhenASiloIsKilledDuringScans_ReceiveEveryScanWithoutReadingTheScanLog()
    {
        using var deadline = Deadline.Start();
        var venue = await TestCampaign.CreateAsync(
            Cluster.Apis[0].Process.BaseAddress,
            ApiProcess.AdminToken,
            _campaign,
            ReaderCount,
            deadline.Token
        );
        await SplitCampaignAsync(venue, deadline.Token);
        var history = new ScanHistory();
        await using (
            var load = ScanLoad.Start(venue, [.. Cluster.Apis.Select(api => api.Process.BaseAddress)], history)
        )
        {
            await load.WaitForAcknowledgementsAsync(ScansPerWait, deadline.Token);
            await Cluster.Silos[1].Process.KillAsync();
            await load.WaitForAcknowledgementsAsync(ScansPerWait, deadline.Token);
            await load.StopAsync(deadline.Token);
        }

        var stored = await StoredScanLog.ReadAsync(Cluster.DatabaseConnectionString, _campaign, deadline.Token);
        Assert.Empty(history.FindViolations(stored));
        await using (await HideLogOnceReadersHaveAllScansAsync(venue, stored, deadline.Token))
        {
            // Restart the silo while the scan log is unreadable, so that it must get all scans from the other silos.
            await Cluster.Silos[1].StartAsync(deadline.Token);
            await Cluster.WaitUntilHealthyAsync(deadline.Token);
            await WaitUntilReadersHaveAllScansAsync(venue, stored, deadline.Token);
        }
    }

    private async Task SplitCampaignAsync(TestCampaign venue, CancellationToken cancellationToken)
    {
        using var client = AlarmHost.Build(
            ["--ConnectionStrings:Actors", Cluster.DatabaseConnectionString, "--Logging:LogLevel:Default", "None"],
            isSilo: false
        );
        await client.StartAsync(cancellationToken);
        await client.Services.GetRequiredService<IGrainFactory>().SpreadReadersAsync(venue.Readers);
        await client.StopAsync(cancellationToken);
    }

    /// <summary>
    /// Makes the scan log unreadable, and waits until all readers can list every scan. That fails if the killed silo
    /// stored a scan without sharing it. In that case, the log is made readable for a few seconds, and the wait starts
    /// again.
    /// </summary>
    private async Task<IAsyncDisposable> HideLogOnceReadersHaveAllScansAsync(
        TestCampaign venue,
        IReadOnlyList<StoredScan> stored,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var hidden = await HideLogAsync(cancellationToken);
            try
            {
                using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
                limit.CancelAfter(s_hiddenLogTimeout);
                await WaitUntilReadersHaveAllScansAsync(venue, stored, limit.Token);
                return hidden;
            }
            catch (Exception exception)
            {
                await hidden.DisposeAsync();
                if (exception is not TimeoutException || cancellationToken.IsCancellationRequested)
                {
                    throw;
                }

                await Task.Delay(s_visibleLogDuration, TimeProvider.System, cancellationToken);

                // A silo reads the log only on behalf of its readers.
                await WaitUntilReadersHaveAllScansAsync(venue, stored, cancellationToken);
            }
        }
    }

    /// <summary>
    /// Waits until every reader lists every scan through every API process. While the scan log is unreadable,
    /// the scans must come from memory.
    /// </summary>
    private async Task WaitUntilReadersHaveAllScansAsync(
        TestCampaign venue,
        IReadOnlyList<StoredScan> stored,
        CancellationToken cancellationToken
    )
    {
        var expected = stored.Select(scan => scan.Event).ToHashSet();
        Assert.True(expected.Count >= ReaderCount * ScansPerWait * 2, $"{expected.Count} scans");
        foreach (var api in Cluster.Apis)
        {
            using var client = api.Process.CreateClient(admin: false);
            foreach (var reader in venue.Readers)
            {
                var known = -1;
                var error = "";
                try
                {
                    while (true)
                    {
                        (var events, error) = await ListEventsAsync(client, reader, cancellationToken);
                        known = events.Count;
                        if (expected.IsSubsetOf(events))
                        {
                            break;
                        }

                        await Task.Delay(s_pollInterval, TimeProvider.System, cancellationToken);
                    }
                }
                catch (OperationCanceledException cancellation)
                {
                    throw new TimeoutException(
                        $"A reader knows {known} of {expected.Count} scans. {error}\n"
                            + string.Join(
                                '\n',
                                Cluster.Silos.Select(silo => $"--- {silo.Name}\n{silo.Process.Output}")
                            ),
                        cancellation
                    );
                }
            }
        }
    }

    private static async Task<(HashSet<Guid> Events, string Why)> ListEventsAsync(
        HttpClient client,
        Guid reader,
        CancellationToken cancellationToken
    )
    {
        var known = new HashSet<Guid>();
        object since = 0;
        while (true)
        {
            using var response = await client.PostAsJsonAsync(
                $"/pointage/?uuid={reader}",
                new
                {
                    events = Array.Empty<object>(),
                    since,
                    limit = 1_000,
                },
                cancellationToken
            );
            if (!response.IsSuccessStatusCode)
            {
                return (known, await response.Content.ReadAsStringAsync(cancellationToken));
            }

            var data = (await response.Content.ReadFromJsonAsync<JsonElement>(cancellationToken)).GetProperty("data");
            known.UnionWith(
                data.GetProperty("events").EnumerateArray().Select(row => row.GetProperty("event").GetGuid())
            );
            since = data.GetProperty("timestamp");
            if (!data.GetProperty("more").GetBoolean())
            {
                return (known, "");
            }
        }
    }

    /// <summary>
    /// Renames the scan log's table, so that it cannot be read or written. Disposing the result undoes this.
    /// </summary>
    private async Task<IAsyncDisposable> HideLogAsync(CancellationToken cancellationToken)
    {
        await ExecuteAsync("ALTER TABLE tally_event RENAME TO tally_event_hidden", cancellationToken);
        return new AsyncCleanup(() =>
            ExecuteAsync("ALTER TABLE tally_event_hidden RENAME TO tally_event", CancellationToken.None)
        );
    }

    private async Task ExecuteAsync(string command, CancellationToken cancellationToken)
    {
        await using var source = NpgsqlDataSource.Create(Cluster.DatabaseConnectionString);
        await using var sql = source.CreateCommand(command);
        await sql.ExecuteNonQueryAsync(cancellationToken);
    }

    private sealed class AsyncCleanup(Func<Task> end) : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => new(end());
    }
}
