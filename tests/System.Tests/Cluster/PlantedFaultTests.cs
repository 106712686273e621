namespace Actors.SystemTests.Cluster;

/// <summary>
/// Tests that the history checker detects real data loss. Each test records scans on a cluster, and then corrupts the
/// database directly.
/// </summary>
[Collection(ClusterFixture.CollectionName)]
public sealed class PlantedFaultTests(ClusterFixture fixture)
{
    private readonly ScanHistory _history = new();
    private readonly Guid _reader = Guid.NewGuid();
    private readonly Guid _certificate = Guid.NewGuid();
    private readonly string _campaign = $"planted-{Guid.NewGuid():N}";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ProcessCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task Check_AcknowledgedScanDeletedFromTheDatabase_ReportsALostWrite()
    {
        await SetUpCampaignAsync();
        await ScanAsync();
        var second = await ScanAsync();
        Assert.Empty(await FindViolationsAsync());

        await Cluster.Postgres.ExecuteAsync($"DELETE FROM tally_event WHERE event_id = '{second}'", "actors");

        Assert.Equal([ViolationKind.LostWrite], await FindViolationsAsync());
    }

    [Fact]
    public async Task Check_VisitErasedFromTheDatabase_ReportsTwoFirstScans()
    {
        await SetUpCampaignAsync();
        await ScanAsync();
        Assert.Empty(await FindViolationsAsync());

        var emptyState = ColumnTypes.ToJson(AdmissionState.Empty);
        await Cluster.Postgres.ExecuteAsync(
            $"UPDATE tally_event SET number = 2, state = '{emptyState}' WHERE certificate = '{_certificate}'",
            "actors"
        );
        await ScanAsync();

        // The checker finds the violation twice: once in the API's responses, and once in the scan log.
        Assert.Equal([ViolationKind.DoubleFirst, ViolationKind.DoubleFirst], await FindViolationsAsync());
    }

    private async Task SetUpCampaignAsync()
    {
        using var client = Cluster.Apis[0].Process.CreateClient();
        await EnsureSuccessAsync(
            client.PutAsJsonAsync($"/api/campaigns/{_campaign}", new { name = "Door" }, Cancellation)
        );
        await EnsureSuccessAsync(
            client.PostAsJsonAsync(
                $"/qrcode/{_campaign}/save-reader/{_reader}",
                new { name = "Door", tally = true },
                Cancellation
            )
        );
        await EnsureSuccessAsync(
            client.PostAsJsonAsync(
                $"/qrcode/{_campaign}/save-certificate/{_certificate}",
                new { data = new { name = "Ada" } },
                Cancellation
            )
        );
    }

    private async Task<Guid> ScanAsync()
    {
        using var client = Cluster.Apis[1].Process.CreateClient(admin: false);
        var scan = Guid.NewGuid();
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
        while (true)
        {
            using var response = await client.PostAsJsonAsync(
                $"/pointage/?uuid={_reader}",
                new
                {
                    events = new[]
                    {
                        new
                        {
                            certificate = _certificate,
                            @event = scan,
                            timestamp = now,
                        },
                    },
                    now,
                    limit = 1,
                },
                Cancellation
            );
            response.EnsureSuccessStatusCode();
            var outcomes = (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation))
                .GetProperty("data")
                .GetProperty("outcomes");
            if (
                _history.RecordResponse(
                    new ObservedScan(
                        _certificate,
                        scan,
                        outcomes.GetProperty(scan.ToString()).GetProperty("outcome").GetString()!,
                        IsOnline: true
                    )
                )
            )
            {
                return scan;
            }
        }
    }

    private async Task<IEnumerable<ViolationKind>> FindViolationsAsync() =>
        _history
            .FindViolations(await StoredScanLog.ReadAsync(Cluster.DatabaseConnectionString, _campaign, Cancellation))
            .Select(violation => violation.Kind);

    private static async Task EnsureSuccessAsync(Task<HttpResponseMessage> sending)
    {
        using var response = await sending;
        response.EnsureSuccessStatusCode();
    }
}
