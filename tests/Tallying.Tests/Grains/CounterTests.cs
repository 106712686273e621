namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests the occupancy counters and their pushes to connected pages.</summary>
[Collection(nameof(SharedCluster))]
public sealed class CounterTests(SharedCluster shared)
{
    [Fact, Slow]
    public async Task Counters_AfterManyScans_AreExactAndSurviveARestart()
    {
        await using var world = await TallyWorld.StartOnTwoSilosAsync();
        await world.CampaignGrain.SetCapacityAsync(3);
        var (north, south) = (
            await CreateReaderAtGateAsync(world, "Nord"),
            await CreateReaderAtGateAsync(world, "Sud")
        );
        var certificates = new List<Guid>();
        for (var i = 0; i < 4; i++)
        {
            certificates.Add(await world.CreateCertificateAsync());
        }

        var mistakenScan = world.CreateScan(certificates[3]);
        await world.SyncAsync(
            north,
            world.CreateScan(certificates[0]),
            world.CreateScan(certificates[1]),
            mistakenScan
        );
        await world.ScanAsync(south, world.CreateScan(certificates[0]));
        await world.ScanAsync(south, world.CreateScan(certificates[2]));
        Assert.True((await world.CampaignGrain.GetCountersAsync())!.IsFull);
        world.AdvanceSeconds(1);
        await world.ScanAsync(
            north,
            world.CreateScan(certificates[3]) with
            {
                Type = TallyEventType.Undo,
                RelatedEventId = mistakenScan.EventId,
            }
        );
        await world.ScanAsync(south, world.CreateScan(certificates[0]) with { Type = TallyEventType.Exit });
        await world.ScanAsync(
            south,
            world.CreateScan(Guid.Empty) with
            {
                Type = TallyEventType.Refused,
                Answer = ScanAnswer.Forged,
            }
        );

        await AssertCountersAsync("immediately");
        world.AdvanceSeconds(10);
        await world.Cluster.DeactivateAllAsync();
        await AssertCountersAsync("after deactivation");
        await world.ScanAsync(south, world.CreateScan(certificates[0]));
        await world.Cluster.RestartAsync(graceful: false);
        Assert.Equal(3, (await world.CampaignGrain.GetCountersAsync())!.Inside);

        async Task AssertCountersAsync(string when)
        {
            var counters = (await world.CampaignGrain.GetCountersAsync())!;
            Assert.True(
                (counters.Entries, counters.Exits, counters.Inside, counters.Capacity) == (3, 1, 2, 3),
                when + ": " + counters
            );
            Assert.Equal([new GateCount("Nord", 2, 0), new GateCount("Sud", 1, 1)], counters.Gates);
            var statistics = (await world.CampaignGrain.GetStatisticsAsync())!;
            var quarter = Assert.Single(statistics.Quarters);
            Assert.Equal((5L, 3L, 1L, 1L), (quarter.Seen, quarter.Entries, quarter.Exits, quarter.Refused));
            Assert.Equal(5, statistics.Seen);
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(14)]
    [InlineData(15)]
    public async Task DoorCounts_AroundTheEndOfADay_CountEachScanForItsOwnDay(int minute)
    {
        await using var world = await shared.CreateWorldAsync();
        await world.SaveZoneAsync(new Zone(Zone.MainId, DayEnds: new(4, minute)));
        var rules = (await world.Cluster.Grains.GetEntryRulesGrain(world.Slug).GetAsync()).GetCurrent();
        var door = await world.CreateReaderAsync();
        var day = ZoneDays.GetDay(rules, rules.Zones[0], world.Now).AddDays(1);
        world.Advance(ZoneDays.GetPeriod(rules, rules.Zones[0], day).Until.AddSeconds(-30) - world.Now);

        await RefuseAndCheckOutAsync();
        world.AdvanceSeconds(40);
        await RefuseAndCheckOutAsync();
        await RefuseAndCheckOutAsync();
        await world.CampaignGrain.GetStatisticsAsync();
        await world.Cluster.DeactivateAllAsync();

        var statistics = (await world.CampaignGrain.GetStatisticsAsync())!;
        Assert.Equal(new DoorCounts(1, 1), DoorCounts.Find(statistics, rules, day));
        Assert.Equal(new DoorCounts(2, 2), DoorCounts.Find(statistics, rules, day.AddDays(1)));

        async Task RefuseAndCheckOutAsync()
        {
            var forged = world.CreateScan(Guid.Empty) with
            {
                Type = TallyEventType.Refused,
                Answer = ScanAnswer.Forged,
            };
            var certificate = await world.CreateCertificateAsync();
            await world.ScanAsync(door, forged);
            await world.ScanAsync(door, world.CreateScan(certificate));
            world.AdvanceSeconds(1);
            await world.ScanAsync(door, world.CreateScan(certificate) with { Type = TallyEventType.Exit });
        }
    }

    [Fact]
    public async Task Counters_WhenTheyChange_ArePushedToReaderPages()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (door, other) = (await world.CreateReaderAsync("Nord"), await world.CreateReaderAsync("Sud"));
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, other);

        await world.ScanAsync(door, world.CreateScan(await world.CreateCertificateAsync()));
        await WaitForInsideCountAsync(world, page, 1);
        await world.ScanAsync(door, world.CreateScan(await world.CreateCertificateAsync()));
        await world.ScanAsync(door, world.CreateScan(await world.CreateCertificateAsync()));
        await WaitForInsideCountAsync(world, page, 3);
    }

    [Fact]
    public async Task Counters_AfterScanLogReadsFailTemporarily_AreStillPushed()
    {
        await using var world = await shared.CreateWorldAsync();
        var door = await CreateReaderAtGateAsync(world, "Nord");
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, door);
        await world.ScanAsync(door, world.CreateScan(await world.CreateCertificateAsync()));
        await WaitForInsideCountAsync(world, page, 1);

        shared.Faults.LogReadsToFail = 3;
        await world.ScanAsync(door, world.CreateScan(await world.CreateCertificateAsync()));

        await WaitForInsideCountAsync(world, page, 2);
    }

    private static async Task WaitForInsideCountAsync(TallyWorld world, ConnectedReaderPage page, long inside)
    {
        long last;
        do
        {
            var push = page.WaitForPushAsync<CountersPush>();
            while (!push.IsCompleted)
            {
                // The counters are polled on a timer, so the clock must advance. Pause after each step, because
                // advancing too fast would time out the grain calls.
                world.AdvanceSeconds(1);
                await Task.WhenAny(
                    push,
                    Task.Delay(
                        TimeSpan.FromMilliseconds(20),
                        TimeProvider.System,
                        TestContext.Current.CancellationToken
                    )
                );
            }

            last = (await push).Counters.Inside;
        } while (last < inside);
    }

    private static async Task<Guid> CreateReaderAtGateAsync(TallyWorld world, string gate)
    {
        var id = Guid.NewGuid();
        await world
            .GetReaderGrain(id)
            .SaveAsync(
                new ReaderInfo(
                    world.Slug,
                    gate,
                    [],
                    Tally: true,
                    OfflineRoster: false,
                    null,
                    null,
                    gate,
                    ReaderDirection.Both
                )
            );
        return id;
    }
}
