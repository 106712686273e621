namespace Actors.ApiKit;

/// <summary>A test cluster with one campaign, and helpers for the tallying tests.</summary>
public sealed class TallyWorld : IAsyncDisposable
{
    /// <summary>The slug of the campaign in a world that has a cluster of its own.</summary>
    public const string CampaignSlug = "fair";

    private readonly bool _ownsCluster;
    private int _readerCount;
    private int _certificateCount;

    private TallyWorld(GrainCluster cluster, string slug, bool ownsCluster)
    {
        Cluster = cluster;
        Slug = slug;
        _ownsCluster = ownsCluster;
    }

    public GrainCluster Cluster { get; }

    public string Slug { get; }

    public DateTimeOffset Now => Cluster.Clock.GetUtcNow();

    public ICampaignGrain CampaignGrain => Cluster.Grains.GetCampaignGrain(Slug);

    internal ITallyLog ScanLog => Cluster.Services.GetRequiredService<ITallyLog>();

    public static async Task<TallyWorld> StartAsync(Action<GrainClusterOptions>? configure = null)
    {
        var world = new TallyWorld(await GrainCluster.StartAsync(configure), CampaignSlug, ownsCluster: true);
        await world.CampaignGrain.ApplyAsync(new CampaignChange("The fair"));
        return world;
    }

    /// <summary>Creates a campaign with a unique slug in a cluster that outlives the world.</summary>
    public static async Task<TallyWorld> CreateInAsync(GrainCluster cluster)
    {
        var world = new TallyWorld(cluster, $"c{Guid.NewGuid():N}", ownsCluster: false);
        await world.CampaignGrain.ApplyAsync(new CampaignChange("The fair"));
        return world;
    }

    /// <summary>Starts a world for a test of what silos cache, or send to each other.</summary>
    /// <remarks>Its campaign is split: new readers and certificates are placed on the silos in turn.</remarks>
    public static Task<TallyWorld> StartOnTwoSilosAsync(Action<GrainClusterOptions>? configure = null) =>
        StartAsync(options =>
        {
            options.SiloCount = 2;
            configure?.Invoke(options);
        });

    public ICertificateGrain GetCertificateGrain(Guid id) => Cluster.Grains.GetCertificateGrain(id);

    public IReaderGrain GetReaderGrain(Guid id) => Cluster.Grains.GetReaderGrain(id);

    public async Task<Guid> CreateCertificateAsync(
        DateTimeOffset? start = null,
        DateTimeOffset? end = null,
        string? campaign = null
    )
    {
        var id = Guid.NewGuid();
        await SpreadAsync(Interlocked.Increment(ref _certificateCount), GetCertificateGrain(id).GetAsync);
        var saved = await GetCertificateGrain(id)
            .SaveAsync(
                campaign ?? Slug,
                new(
                    Fields: new([new("name", "Ada")], [new("seat", "12"), new("diet", "none")]),
                    Validity: new(start, end)
                )
            );
        Assert.Equal(SaveCertificateStatus.Saved, saved.Status);
        return id;
    }

    public async Task<Guid> CreateReaderAsync(
        string name = "Gate",
        bool tally = true,
        DateTimeOffset? start = null,
        DateTimeOffset? end = null,
        ReaderDirection direction = ReaderDirection.Both,
        string? zone = null
    )
    {
        var id = Guid.NewGuid();
        await SpreadAsync(Interlocked.Increment(ref _readerCount), GetReaderGrain(id).GetAsync);
        var saved = await GetReaderGrain(id)
            .SaveAsync(
                new ReaderInfo(
                    Slug,
                    name,
                    ["seat"],
                    tally,
                    OfflineRoster: false,
                    start,
                    end,
                    Direction: direction,
                    Zone: zone
                )
            );
        Assert.Equal(SaveReaderStatus.Saved, saved);
        return id;
    }

    /// <summary>Creates or replaces a zone.</summary>
    public async Task SaveZoneAsync(Zone zone)
    {
        var outcome = await Cluster.Grains.GetEntryRulesGrain(Slug).ChangeAsync(new EntryRulesChange([zone]));
        Assert.Equal(ChangeEntryRulesStatus.Saved, outcome.Status);
    }

    public async Task<(long Entries, long Exits, long Inside)> GetCountsAsync(string zone = Zone.MainId)
    {
        var count = (await CampaignGrain.GetCountersAsync())!.Zones.Single(candidate => candidate.Zone == zone);
        return (count.Entries, count.Exits, count.GetInsideAt(Now));
    }

    /// <summary>Creates a scan report, by default with the current time and a new event ID.</summary>
    public ScanReport CreateScan(Guid certificate, DateTimeOffset? at = null, Guid? id = null) =>
        new(id ?? Guid.NewGuid(), certificate, at ?? Now);

    public async Task<ImmutableArray<ScanResult>> SyncAsync(Guid reader, params ScanReport[] scans) =>
        await SyncAsync(reader, readerNow: null, scans);

    public async Task<ImmutableArray<ScanResult>> SyncAsync(
        Guid reader,
        DateTimeOffset? readerNow,
        params ScanReport[] scans
    )
    {
        var outcome = await GetReaderGrain(reader)
            .SyncAsync(new SyncScans([.. scans], readerNow), TestContext.Current.CancellationToken);
        Assert.Equal(ReaderStatus.Usable, outcome.Status);
        Assert.Equal(scans.Select(scan => scan.EventId), outcome.Results.Select(result => result.EventId));
        return outcome.Results;
    }

    public async Task<ScanResult> ScanAsync(Guid reader, ScanReport scan) => (await SyncAsync(reader, scan))[0];

    public void Advance(TimeSpan time) => Cluster.Clock.Advance(time);

    public void AdvanceSeconds(double seconds) => Advance(TimeSpan.FromSeconds(seconds));

    /// <summary>Returns the scan events after a log position, as the given reader receives them.</summary>
    public async Task<EventPage> ReadEventsAsync(Guid reader, long after, int limit) =>
        (
            await GetReaderGrain(reader)
                .SyncAsync(
                    new SyncScans([], ReaderNow: null, List: new ListEvents(after, limit)),
                    TestContext.Current.CancellationToken
                )
        ).Events!;

    /// <summary>Returns all of the campaign's events in the scan log.</summary>
    public async Task<IReadOnlyList<TallyEvent>> ReadScanLogAsync()
    {
        var events = new List<TallyEvent>();
        var cursor = 1L;
        bool more;
        do
        {
            var page = (await CampaignGrain.ReadEventsAsync(cursor, 1_000))!;
            events.AddRange(page.Events);
            cursor = page.Cursor;
            more = page.More;
        } while (more);

        return events;
    }

    public ValueTask DisposeAsync() => _ownsCluster ? Cluster.DisposeAsync() : ValueTask.CompletedTask;

    private async Task SpreadAsync(int number, Func<Task> activate)
    {
        var silos = Cluster.SiloServices.Select(silo => silo.GetRequiredService<ILocalSiloDetails>()).ToList();
        if (silos.Count > 1)
        {
            await SiloPlacement.CallOnAsync(silos[number % silos.Count].SiloAddress, activate);
        }
    }
}
