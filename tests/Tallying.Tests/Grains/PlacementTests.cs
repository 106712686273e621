namespace Actors.Tallying.Tests.Grains;

[Collection(nameof(SharedCluster))]
public sealed class PlacementTests(SharedCluster shared)
{
    private const string Slug = TallyWorld.CampaignSlug;

    /// <summary>Enough grains that they do not share a silo by chance.</summary>
    private const int GrainCount = 12;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Activate_NewGrainsWithAHint_PlacesThemWithTheirCampaign()
    {
        // A new cluster does not regroup grains yet, which would hide a wrong placement.
        await using var cluster = await GrainCluster.StartAsync(options => options.SiloCount = 2);
        var silos = await cluster.Grains.GetSilosAsync();

        foreach (var slug in Enumerable.Range(0, GrainCount).Select(i => $"fair-{i}"))
        {
            var door = await Door.CreateAsync(cluster.Grains, slug);

            Assert.True(await AreOnAsync(cluster.Grains, RendezvousHash.SelectSilo(slug, silos), door.Grains));
        }
    }

    [Fact]
    public async Task Activate_StoredGrainsWithTheHintOfAnotherGrain_LooksUpTheirCampaign()
    {
        await using var cluster = await GrainCluster.StartAsync(options => options.SiloCount = 2);
        var slugs = Enumerable.Range(0, GrainCount).Select(i => $"fair-{i}");
        var doors = await Task.WhenAll(slugs.Select(slug => Door.CreateAsync(cluster.Grains, slug)));
        await cluster.RestartAsync();
        var silos = await cluster.Grains.GetSilosAsync();
        CampaignHint.Set(Guid.NewGuid(), "another");

        foreach (var door in doors.Select(door => door with { Factory = cluster.Grains }))
        {
            await door.CallAllAsync();

            Assert.True(await AreOnAsync(cluster.Grains, RendezvousHash.SelectSilo(door.Campaign, silos), door.Grains));
        }
    }

    [Fact]
    public async Task Scan_AfterASiloJoins_RegroupsTheCampaignAndLosesNothing()
    {
        await using var cluster = await GrainCluster.StartAsync();
        var slugs = Enumerable.Range(0, 2 * GrainCount).Select(i => $"fair-{i}");
        var doors = await Task.WhenAll(slugs.Select(slug => Door.CreateAsync(cluster.Grains, slug)));
        var joined = await cluster.AddSiloAsync();
        var silos = await cluster.Grains.GetSilosAsync();
        var door = doors.First(candidate => RendezvousHash.SelectSilo(candidate.Campaign, silos).Equals(joined));
        var results = new List<ScanResult>();

        await cluster.AdvanceUntilAsync(ScanAndCheckAsync, RegroupingFilter.SettlingTime, Cancellation);

        Assert.True(await ScanAndCheckAsync());
        Assert.Single(results, result => result.Stored!.Answer == ScanAnswer.Admitted);
        var log = await cluster.Grains.GetCampaignGrain(door.Campaign).ReadEventsAsync(after: 1, limit: 1_000);
        Assert.Equal(results.Select(result => result.EventId), log!.Events.Select(logged => logged.EventId));

        async Task<bool> ScanAndCheckAsync()
        {
            var scan = new ScanReport(Guid.NewGuid(), door.Certificate, cluster.Clock.GetUtcNow());
            var reader = cluster.Grains.GetReaderGrain(door.Reader);
            var outcome = await reader.SyncAsync(new([scan], ReaderNow: null), Cancellation);
            results.AddRange(outcome.Results);
            await door.CallAllAsync();
            return await AreOnAsync(cluster.Grains, joined, door.Grains);
        }
    }

    [Fact]
    public async Task ReservePlace_AfterTheCampaignMoved_CountsEarlierReservations()
    {
        await using var world = await TallyWorld.StartOnTwoSilosAsync();
        Assert.Equal(0, await world.CampaignGrain.ReservePlaceAsync(Zone.MainId, capacity: 1, Guid.NewGuid()));

        await MoveToOtherSiloAsync(world, world.CampaignGrain);

        Assert.Equal(1, await world.CampaignGrain.ReservePlaceAsync(Zone.MainId, capacity: 1, Guid.NewGuid()));
    }

    [Fact]
    public async Task ChangeRules_AfterTheRulesMoved_TakesEffectAtOnce()
    {
        await using var world = await TallyWorld.StartOnTwoSilosAsync();
        var cache = world.Cluster.Services.GetRequiredService<EntryRulesCache>();
        Assert.Equal(0, (await cache.GetAsync(Slug)).Revision);
        await MoveToOtherSiloAsync(world, world.Cluster.Grains.GetEntryRulesGrain(Slug));

        await world.SaveZoneAsync(new Zone("workshop"));

        Assert.Equal(1, (await cache.GetAsync(Slug)).Revision);
    }

    [Fact]
    public async Task Scan_InASplitCampaign_ReachesThePagesOfTheOtherSilo()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var north = await world.CreateReaderAsync("North");
        var south = await world.CreateReaderAsync("South");
        world.Advance(RegroupingFilter.SettlingTime);
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, south);
        var scan = world.CreateScan(await world.CreateCertificateAsync());

        await world.ScanAsync(north, scan);

        Assert.Equal(scan.EventId, Assert.Single((await page.WaitForPushAsync<EventsPush>()).Events).EventId);
        Assert.NotEqual(
            await world.Cluster.Grains.FindSiloAsync(world.GetReaderGrain(north)),
            await world.Cluster.Grains.FindSiloAsync(world.GetReaderGrain(south))
        );
    }

    private static async Task MoveToOtherSiloAsync(TallyWorld world, IAddressable grain)
    {
        var grains = world.Cluster.Grains;
        var current = await grains.FindSiloAsync(grain);
        var other = (await grains.GetSilosAsync()).Single(silo => !silo.Equals(current));
        await grain.MoveToAsync(other);
        await world.Cluster.AdvanceUntilAsync(() => AreOnAsync(grains, other, [grain]), TimeSpan.Zero, Cancellation);
    }

    private static async Task<bool> AreOnAsync(IGrainFactory factory, SiloAddress silo, IAddressable[] grains) =>
        (await Task.WhenAll(grains.Select(factory.FindSiloAsync))).All(silo.Equals);

    /// <summary>A campaign with one reader and one certificate.</summary>
    private sealed record Door(IGrainFactory Factory, string Campaign, Guid Reader, Guid Certificate)
    {
        public IAddressable[] Grains =>
            [
                Factory.GetCampaignGrain(Campaign),
                Factory.GetEntryRulesGrain(Campaign),
                Factory.GetReaderGrain(Reader),
                Factory.GetCertificateGrain(Certificate),
            ];

        public static async Task<Door> CreateAsync(IGrainFactory grains, string slug)
        {
            var door = new Door(grains, slug, Guid.NewGuid(), Guid.NewGuid());
            await grains.GetCampaignGrain(slug).ApplyAsync(new CampaignChange("The fair"));
            CampaignHint.Set(door.Reader, slug);
            await grains
                .GetReaderGrain(door.Reader)
                .SaveAsync(
                    new(slug, "Gate", [], Tally: true, OfflineRoster: false, ValidityStart: null, ValidityEnd: null)
                );
            CampaignHint.Set(door.Certificate, slug);
            await grains.GetCertificateGrain(door.Certificate).SaveAsync(slug, new(Name: "Ada"));
            return door;
        }

        public Task CallAllAsync() =>
            Task.WhenAll(
                Factory.GetCampaignGrain(Campaign).GetAsync(),
                Factory.GetEntryRulesGrain(Campaign).GetAsync(),
                Factory.GetReaderGrain(Reader).GetAsync(),
                Factory.GetCertificateGrain(Certificate).GetAsync()
            );
    }
}
