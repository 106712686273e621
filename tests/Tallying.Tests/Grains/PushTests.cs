namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests that connected pages receive the events of all readers, on any silo.</summary>
[Collection(nameof(SharedCluster))]
public sealed class PushTests(SharedCluster shared)
{
    [Fact]
    public async Task Push_ConcurrentReaders_DeliversEachEventOnce()
    {
        const int Readers = 8;
        const int Rounds = 10;
        await using var world = await TallyWorld.StartOnTwoSilosAsync(configure: options =>
            options.UseSystemClock = true
        );
        var readers = new List<Guid>();
        for (var i = 0; i < Readers; i++)
        {
            readers.Add(await world.CreateReaderAsync($"Gate {i}"));
        }

        var (page, _) = await ConnectedReaderPage.OpenAsync(world, readers[0]);
        await Task.WhenAll(
            readers.Select(async reader =>
            {
                for (var i = 0; i < Rounds; i++)
                {
                    await world.ScanAsync(
                        reader,
                        new ScanReport(Guid.NewGuid(), Guid.NewGuid(), DateTimeOffset.UnixEpoch)
                    );
                }
            })
        );

        var arrived = new List<TallyEvent>();
        while (arrived.Count < Readers * Rounds)
        {
            arrived.AddRange((await page.WaitForPushAsync<EventsPush>()).Events);
        }

        Assert.Equal(await world.ReadScanLogAsync(), arrived.OrderBy(tallied => tallied.Position));
    }

    [Fact]
    public async Task Push_WithTooManyEvents_SendsNoEventsButSignalsThatMoreExist()
    {
        await using var world = await shared.CreateWorldAsync();
        var (north, south) = (await world.CreateReaderAsync("North"), await world.CreateReaderAsync("South"));
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, south);

        await world.SyncAsync(north, [.. Enumerable.Range(0, 1_000).Select(_ => world.CreateScan(Guid.NewGuid()))]);

        var pushed = await page.WaitForPushAsync<EventsPush>();
        Assert.Equal((0, true), (pushed.Events.Length, pushed.More));
        var scan = world.CreateScan(Guid.NewGuid());
        await world.ScanAsync(north, scan);
        Assert.Equal(scan.EventId, Assert.Single((await page.WaitForPushAsync<EventsPush>()).Events).EventId);
    }

    [Fact]
    public async Task Push_AfterUnsubscribing_Stops()
    {
        await using var world = await shared.CreateWorldAsync();
        var (north, south) = (await world.CreateReaderAsync("North"), await world.CreateReaderAsync("South"));
        var (gone, subscription) = await ConnectedReaderPage.OpenAsync(world, south);
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, south);
        await world.GetReaderGrain(south).UnwatchAsync(subscription);

        await world.ScanAsync(north, world.CreateScan(Guid.NewGuid()));

        await page.WaitForPushAsync<EventsPush>();
        Assert.False(gone.HasReceived<EventsPush>());
    }

    [Fact]
    public async Task Configuration_AfterChangesToReadersKeysOrCertificates_IsPushed()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        var (page, subscription) = await ConnectedReaderPage.OpenAsync(world, reader);

        await world
            .GetReaderGrain(reader)
            .SaveAsync(new ReaderInfo(world.Slug, "Renamed", [], Tally: true, OfflineRoster: false, null, null));
        await page.WaitForPushAsync<ConfigurationPush>();
        await world.CampaignGrain.RotateKeyAsync();
        await page.WaitForPushAsync<ConfigurationPush>();
        await world.GetCertificateGrain(certificate).RevokeAsync(world.Slug);
        await page.WaitForPushAsync<ConfigurationPush>();

        // The first barcode, the first guessable one, and a change to the barcodes of an existing certificate.
        var ticket = Guid.NewGuid();
        await SaveBarcodeAndWaitForPushAsync(ticket, new BarcodeHash("first", IsGuessable: false));
        await SaveBarcodeAndWaitForPushAsync(Guid.NewGuid(), new BarcodeHash("short", IsGuessable: true));
        await SaveBarcodeAndWaitForPushAsync(ticket, new BarcodeHash("changed", IsGuessable: false));

        async Task SaveBarcodeAndWaitForPushAsync(Guid id, BarcodeHash barcode)
        {
            // Waiting for a push advances the clock, so renew the subscription.
            await world.GetReaderGrain(reader).WatchAsync(subscription, knownActivationId: Guid.Empty);
            await world.GetCertificateGrain(id).SaveAsync(world.Slug, new(Barcodes: [barcode]));
            await page.WaitForPushAsync<ConfigurationPush>();
        }
    }

    [Fact]
    public async Task ReadEvents_ScanLogUnavailable_ReturnsCachedEventsOfAllReaders()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var readers = new List<Guid>();
        for (var i = 0; i < 6; i++)
        {
            readers.Add(await world.CreateReaderAsync($"Gate {i}"));
        }

        world.AdvanceSeconds(5);
        foreach (var reader in readers)
        {
            await world.ScanAsync(reader, world.CreateScan(Guid.NewGuid()));
        }

        var log = (await world.ReadScanLogAsync()).Select(tallied => tallied.EventId).ToHashSet();
        Assert.Equal(readers.Count, log.Count);
        shared.Faults.LogReadsToFail = int.MaxValue;
        foreach (var reader in readers)
        {
            await world.Cluster.AdvanceUntilAsync(
                () => ListsAllAsync(reader),
                TimeSpan.FromSeconds(1),
                TestContext.Current.CancellationToken
            );
            Assert.False((await world.ReadEventsAsync(reader, 0, 1_000)).More);
        }

        async Task<bool> ListsAllAsync(Guid reader) =>
            log.SetEquals((await world.ReadEventsAsync(reader, 0, 1_000)).Events.Select(tallied => tallied.EventId));
    }

    [Fact]
    public async Task ReadEvents_LogUnavailableAfterARestart_ReportsAGap()
    {
        var faults = new StorageFaults();
        await using var world = await TallyWorld.StartAsync(configure: options =>
            options.ConfigureServices = faults.InstallSeparateLog
        );
        var reader = await world.CreateReaderAsync();
        await world.ScanAsync(reader, world.CreateScan(Guid.NewGuid()));
        Assert.False((await world.ReadEventsAsync(reader, 0, 500)).HasGap);
        faults.LogReadsToFail = int.MaxValue;
        await world.Cluster.RestartAsync();

        var page = await world.ReadEventsAsync(reader, 0, 500);

        Assert.Equal((0, false, true), (page.Events.Length, page.More, page.HasGap));
    }

    [Fact]
    public async Task ReadEvents_LogUnavailable_PagesThroughAllEvents()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var reader = await world.CreateReaderAsync();
        await world.SyncAsync(reader, [.. Enumerable.Range(0, 10).Select(_ => world.CreateScan(Guid.NewGuid()))]);
        var log = (await world.ReadScanLogAsync()).Select(tallied => tallied.EventId).ToList();

        var known = new List<Guid>();
        await Poll.UntilAsync(ListsAllAsync, TestContext.Current.CancellationToken);

        Assert.Equal(10, log.Count);
        Assert.Equal(log, known);

        async Task<bool> ListsAllAsync()
        {
            // Let the silos fill their event caches from the scan log, before the log becomes unavailable again.
            shared.Faults.LogReadsToFail = 0;
            world.AdvanceSeconds(5);
            await world.ReadScanLogAsync();

            shared.Faults.LogReadsToFail = int.MaxValue;
            known.Clear();
            var page = await world.ReadEventsAsync(reader, 0, 4);
            for (; page.More; page = await world.ReadEventsAsync(reader, page.Cursor, 4))
            {
                known.AddRange(page.Events.Select(tallied => tallied.EventId));
            }

            known.AddRange(page.Events.Select(tallied => tallied.EventId));
            return known.Count >= log.Count;
        }
    }
}
