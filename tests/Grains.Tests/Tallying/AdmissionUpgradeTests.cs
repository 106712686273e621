using Orleans.Providers;
using Orleans.Storage;

namespace Actors.Grains.Tests.Tallying;

/// <summary>Tests an upgrade in the middle of an event, with rows and counts as version 0.1.0 stored them.</summary>
public sealed class AdmissionUpgradeTests : IAsyncLifetime
{
    private TallyWorld _world = null!;
    private Guid _certificate;
    private Guid _door;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private Tables Tables => _world.Cluster.Services.GetRequiredService<Tables>();

    public async ValueTask InitializeAsync()
    {
        _world = await TallyWorld.StartAsync();
        _certificate = await _world.CreateCertificateAsync();
        _door = await _world.CreateReaderAsync();
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task Scan_AttendeesWhoEnteredBeforeTheUpgrade_AreNotAdmittedAgain()
    {
        var entry = CreateOldScan(minutesAgo: 60);
        await AppendOldRowAsync(_certificate, 1, entry, ScanOutcome.First, entry);

        // Retention has deleted this attendee's entry, and kept only the newest row.
        var longInside = await _world.CreateCertificateAsync();
        var deleted = CreateOldScan(minutesAgo: 50);
        await AppendOldRowAsync(longInside, 2, CreateOldScan(minutesAgo: 40), ScanOutcome.Duplicate, deleted);

        for (var activation = 0; activation < 2; activation++)
        {
            await _world.Cluster.DeactivateAllAsync();
            var results = await _world.SyncAsync(_door, _world.CreateScan(_certificate), _world.CreateScan(longInside));
            Assert.All(results, result => Assert.Equal(ScanOutcome.Duplicate, result.Outcome));
            Assert.Equal([entry.EventId, deleted.EventId], results.Select(result => result.First!.EventId));
        }

        Assert.Equal(0, await CountCorrectionsAsync());
    }

    [Fact]
    public async Task Scan_ExitArrivedBeforeItsOfflineEntry_AdmitsOnceAndCorrectsTheCounts()
    {
        await AppendExitBeforeItsEntryAsync();
        Assert.Equal((1L, 0L, 1L), await _world.GetCountsAsync());

        Assert.Equal(ScanOutcome.First, await ScanAsync());
        await _world.Cluster.DeactivateAllAsync();
        Assert.Equal(ScanOutcome.Duplicate, await ScanAsync());
        await _world.Cluster.Grains.GetCertificateGrain(_certificate).MigrateScansAsync();

        Assert.Equal((2L, 1L, 1L), await _world.GetCountsAsync());
        Assert.Equal(1, await CountCorrectionsAsync());
    }

    [Fact]
    public async Task Migrator_CertificateIsNotScannedAgain_CorrectsTheCountsOnce()
    {
        await AppendExitBeforeItsEntryAsync();

        await _world.Cluster.AdvanceUntilAsync(
            async () => await CountCorrectionsAsync() > 0,
            TimeSpan.FromSeconds(10),
            Cancellation
        );
        await _world.Cluster.DeactivateAllAsync();
        await _world.Cluster.Grains.GetCertificateGrain(_certificate).MigrateScansAsync();

        Assert.Equal((1L, 1L, 0L), await _world.GetCountsAsync());
        Assert.Equal(1, await CountCorrectionsAsync());
        Assert.DoesNotContain(await _world.ReadScanLogAsync(), logged => logged.Type == TallyEventType.Revoked);
        var quarters = (await _world.CampaignGrain.GetStatisticsAsync())!.Quarters;
        Assert.Equal((1L, 1L), (quarters.Sum(quarter => quarter.Entries), quarters.Sum(quarter => quarter.Exits)));
    }

    [Fact]
    public async Task Scan_GrainMovesToAnOlderSiloAndBack_KeepsTheStateOfBoth()
    {
        var entry = (await _world.ScanAsync(_door, _world.CreateScan(_certificate))).Stored!;

        // An older silo reads only this column, and would admit the attendee again without "first".
        var visit = await Tables.FindAsync<string>(
            "SELECT visit FROM tally_event WHERE event_id = @EventId",
            new { entry.EventId },
            Cancellation
        );
        Assert.Equal(entry.EventId, (Guid)JsonNode.Parse(visit!)!["first"]!["event_id"]!);

        // The grain stays active, so it notices the older silo's row only through a write conflict.
        _world.AdvanceSeconds(2);
        var exit = CreateOldScan(minutesAgo: 0) with { Type = TallyEventType.Exit };
        await AppendOldRowAsync(_certificate, 2, exit, ScanOutcome.Left, entry);

        Assert.Equal(ScanOutcome.First, await ScanAsync());
        Assert.Equal(ScanOutcome.Duplicate, await ScanAsync());
        Assert.Equal((2L, 1L, 1L), await _world.GetCountsAsync());
        Assert.Equal(0, await CountCorrectionsAsync());
    }

    [Fact]
    public async Task Counters_OlderSiloHasCountedNewRows_AreRecounted()
    {
        await _world.SaveZoneAsync(new Zone("vip"));
        await ScanAsync();
        await _world.ScanAsync(await _world.CreateReaderAsync(zone: "vip"), _world.CreateScan(_certificate));
        _world.AdvanceSeconds(0.5);
        await _world.ScanAsync(_door, _world.CreateScan(_certificate) with { Offline = true });

        // Version 0.1.0 counts the two outcomes "first" for the whole campaign, and ignores the duplicate.
        var cursor = await _world.ScanLog.GetLastPositionAsync(TallyWorld.CampaignSlug, Cancellation);
        var counts = new CampaignCounts(cursor, Seen: 3, Reordered: 0, Entries: 2, Exits: 0, [], [], [], [], []);
        await _world
            .Cluster.Services.GetRequiredKeyedService<IGrainStorage>(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
            .WriteStateAsync(
                "campaign-counts",
                _world.CampaignGrain.GetGrainId(),
                new GrainState<CampaignCounts>(counts)
            );

        for (var activation = 0; activation < 2; activation++)
        {
            await _world.Cluster.DeactivateAllAsync();
            Assert.Equal((2L, 0L, 1L), await _world.GetCountsAsync());
            Assert.Equal((1L, 0L, 1L), await _world.GetCountsAsync("vip"));
        }

        // The snapshot has no outcomes, so this shows that the grain started from it.
        Assert.Empty((await _world.CampaignGrain.GetStatisticsAsync())!.Outcomes);
    }

    /// <summary>Version 0.1.0 ignored such an exit, and counted the attendee as inside.</summary>
    private async Task AppendExitBeforeItsEntryAsync()
    {
        var exit = CreateOldScan(minutesAgo: 30) with { Type = TallyEventType.Exit, Offline = true };
        var entry = CreateOldScan(minutesAgo: 60) with { Offline = true, ReceivedAt = _world.Now };
        await AppendOldRowAsync(_certificate, 1, exit, ScanOutcome.Absent, first: null);
        await AppendOldRowAsync(_certificate, 2, entry, ScanOutcome.First, entry);
    }

    private async Task AppendOldRowAsync(Guid certificate, int number, Scan scan, ScanOutcome outcome, Scan? first)
    {
        await LegacyScanLog.AppendAsync(Tables, certificate, number, scan, outcome, first);

        // On SQLite, the log's cache notices rows of another writer only when it appends a row itself.
        var forged = _world.CreateScan(Guid.Empty) with
        {
            Type = TallyEventType.Refused,
            Problem = ScanOutcome.Forged,
        };
        await _world.ScanAsync(_door, forged);
    }

    private Scan CreateOldScan(int minutesAgo)
    {
        var time = _world.Now.AddMinutes(-minutesAgo);
        return new Scan(
            Guid.NewGuid(),
            _door,
            "Gate",
            TallyWorld.CampaignSlug,
            time,
            ReaderTime: time,
            ReceivedAt: time
        );
    }

    private async Task<ScanOutcome> ScanAsync() =>
        (await _world.ScanAsync(_door, _world.CreateScan(_certificate))).Outcome;

    private async Task<long> CountCorrectionsAsync() =>
        await Tables.FindAsync<long>(
            $"SELECT count(*) FROM tally_event WHERE type = {(int)TallyEventType.Revoked}",
            parameters: null,
            Cancellation
        );
}
