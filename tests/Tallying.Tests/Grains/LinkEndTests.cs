namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests when a reader's link ends by itself, and what it can still upload.</summary>
public sealed class LinkEndTests(SharedCluster shared) : IClassFixture<SharedCluster>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task End_OpenEventWithoutAnEnd_IsNoneUntilItIsArchived()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        await world.CreateCertificateAsync(end: world.Now.AddDays(1));
        Assert.Null(await GetEndAsync(world, reader));

        var archivedAt = world.Now;
        await world.CampaignGrain.SetArchivedAsync(isArchived: true);
        world.Advance(TimeSpan.FromDays(7));
        await world.CampaignGrain.SetArchivedAsync(isArchived: true);
        Assert.Equal(archivedAt.AddDays(7), await GetEndAsync(world, reader));
        Assert.Equal(ReaderStatus.Expired, (await SendAsync(world, reader)).Status);

        await world.CampaignGrain.SetArchivedAsync(isArchived: false);
        Assert.Equal(ReaderStatus.Usable, (await SendAsync(world, reader)).Status);
    }

    [Fact]
    public async Task End_FollowsTheLatestOfTheEventItsTicketsAndItsSessions()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var withOwnEnd = await world.CreateReaderAsync(end: world.Now.AddDays(100));
        var eventEnd = await EndEventTonightAsync(world);
        Assert.Equal(eventEnd.AddDays(7), await GetEndAsync(world, reader));
        Assert.Null(await GetEndAsync(world, withOwnEnd));

        await world.CreateCertificateAsync(start: eventEnd.AddDays(5));
        Assert.Equal(eventEnd.AddDays(12), await GetEndAsync(world, reader));
        await world.CreateCertificateAsync(end: eventEnd.AddDays(10));
        Assert.Equal(eventEnd.AddDays(17), await GetEndAsync(world, reader));

        var session = new TimeWindow(eventEnd.AddDays(20).AddHours(10), eventEnd.AddDays(20).AddHours(11));
        await world.Cluster.Grains.GetEventSessionsGrain(world.Slug).AddAsync([session], places: null);
        Assert.Equal(eventEnd.AddDays(21 + 7), await GetEndAsync(world, reader));

        await world.CreateCertificateAsync(end: DateTimeOffset.MaxValue);
        Assert.Equal(9999, (await GetEndAsync(world, reader))?.Year);
    }

    [Theory]
    [InlineData(false, 6 * 24, 7)]
    [InlineData(true, 23, 1)]
    public async Task Sync_WhileADoorKeepsScanning_LocksNoReaderOut(bool isArchived, int hoursApart, int daysAfter)
    {
        await using var world = await shared.CreateWorldAsync();
        var door = await world.CreateReaderAsync();
        var idle = await world.CreateReaderAsync();
        var ticket = await world.CreateCertificateAsync();
        await EndEventTonightAsync(world);
        await world.CampaignGrain.SetArchivedAsync(isArchived);

        for (var scan = 0; scan < 10; scan++)
        {
            world.Advance(TimeSpan.FromHours(hoursApart));
            await world.ScanAsync(door, world.CreateScan(ticket));
        }

        Assert.Equal(ReaderStatus.Usable, (await SendAsync(world, idle)).Status);
        Assert.Equal(world.Now.AddDays(daysAfter), await GetEndAsync(world, idle));
        world.Advance(TimeSpan.FromDays(daysAfter));
        Assert.Equal(ReaderStatus.Expired, (await SendAsync(world, door, world.CreateScan(ticket))).Status);
    }

    [Fact]
    public async Task End_AfterABacklogOfOlderScans_FollowsTheLatestScan()
    {
        await using var world = await shared.CreateWorldAsync();
        var online = await world.CreateReaderAsync();
        var offline = await world.CreateReaderAsync();
        var ticket = await world.CreateCertificateAsync();
        var old = CreateReport(world, ticket, world.Now);
        await EndEventTonightAsync(world);
        world.Advance(TimeSpan.FromDays(2));
        var latest = world.Now;
        await world.ScanAsync(online, world.CreateScan(ticket));

        world.Advance(TimeSpan.FromDays(2));
        await world.ScanAsync(offline, old);

        Assert.Equal(latest.AddDays(7), await GetEndAsync(world, offline));
    }

    [Fact]
    public async Task Sync_DoorThatScannedOfflineAcrossTheEnd_IsNotLockedOut()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var ticket = await world.CreateCertificateAsync();
        var end = (await EndEventTonightAsync(world)).AddDays(7);
        world.Advance(TimeSpan.FromDays(10));
        var earlier = CreateReport(world, ticket, end.AddDays(-1));
        var later = CreateReport(world, ticket, end.AddDays(1));

        await SendAsync(world, reader, earlier, later);
        var retry = await SendAsync(world, reader, later);

        Assert.True(Assert.Single(retry.Results).IsConfirmed);
        Assert.Equal(end.AddDays(8), await GetEndAsync(world, reader));
    }

    [Fact]
    public async Task Sync_LongAfterTheEnd_StoresEarlierScansWithoutOpeningTheLink()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var ticket = await world.CreateCertificateAsync();
        var end = (await EndEventTonightAsync(world)).AddDays(7);
        world.Advance(TimeSpan.FromDays(16));
        var earlier = CreateReport(world, ticket, end.AddSeconds(-1));
        var later = CreateReport(world, ticket, end);
        var question = CreateReport(world, ticket, end.AddDays(-1)) with { Answer = ScanAnswer.Ask };

        var outcome = await SendAsync(world, reader, earlier, later, question);

        Assert.Equal([true, false, false], outcome.Results.Select(result => result.IsConfirmed));
        Assert.All(outcome.Results, result => Assert.True(result is { Certificate: null, First: null }));
        Assert.True(outcome is { Counters: null, Events.Events.IsEmpty: true });
        Assert.Equal(earlier.ReaderTime, Assert.Single(await world.ReadScanLogAsync()).Time);
        Assert.Equal(end, await GetEndAsync(world, reader));
        Assert.Equal(ReaderStatus.Expired, (await SendAsync(world, reader, later)).Status);

        // A bulk check-out by staff does not move the end either.
        await world
            .Cluster.Grains.GetCheckOutGrain(world.Slug, zone: null)
            .StartAsync(BulkScanCommand.CreateCheckOut(world.Slug, zone: null));
        await Poll.UntilAsync(async () => (await world.ReadScanLogAsync()).Count == 2, Cancellation);
        Assert.Equal(end, await GetEndAsync(world, reader));

        await world.GetReaderGrain(reader).ReopenAsync();
        Assert.Equal(later.ReaderTime, (await world.ScanAsync(reader, later)).Stored!.Time);
    }

    [Fact]
    public async Task End_ThatHasPassed_MovesOnlyWithTheEventOrForTheReaderThatStaffOpen()
    {
        await using var world = await shared.CreateWorldAsync();
        var old = await world.CreateReaderAsync();
        var reopened = await world.CreateReaderAsync();
        var end = (await EndEventTonightAsync(world)).AddDays(7);
        world.Advance(TimeSpan.FromDays(30));

        var added = await world.CreateReaderAsync();
        await world.GetReaderGrain(reopened).ReopenAsync();
        await world.CampaignGrain.SetArchivedAsync(isArchived: true);

        Assert.Equal(end, await GetEndAsync(world, old));
        Assert.Equal(world.Now.AddDays(7), await GetEndAsync(world, added));
        Assert.Equal(world.Now.AddDays(7), await GetEndAsync(world, reopened));

        await world.CampaignGrain.SetArchivedAsync(isArchived: false);
        await EndEventTonightAsync(world);
        Assert.Equal(ReaderStatus.Usable, (await SendAsync(world, old)).Status);
    }

    private static ScanReport CreateReport(TallyWorld world, Guid ticket, DateTimeOffset time) =>
        world.CreateScan(ticket, time) with
        {
            Offline = true,
            Answer = ScanAnswer.Admitted,
        };

    /// <summary>Makes today the event's only day, and returns its end.</summary>
    private static async Task<DateTimeOffset> EndEventTonightAsync(TallyWorld world)
    {
        var today = DateOnly.FromDateTime(world.Now.UtcDateTime);
        var change = new EntryRulesChange(Event: new EventDetails("UTC", today, today));
        var outcome = await world.Cluster.Grains.GetEntryRulesGrain(world.Slug).ChangeAsync(change);
        Assert.Equal(ChangeEntryRulesStatus.Saved, outcome.Status);
        return new DateTimeOffset(today.AddDays(1), TimeOnly.MinValue, TimeSpan.Zero);
    }

    private static async Task<DateTimeOffset?> GetEndAsync(TallyWorld world, Guid reader) =>
        (await world.GetReaderGrain(reader).GetAccessAsync(mayUseCache: false))!.LinkEnd?.At;

    private static Task<SyncOutcome> SendAsync(TallyWorld world, Guid reader, params ScanReport[] scans) =>
        world
            .GetReaderGrain(reader)
            .SyncAsync(new SyncScans([.. scans], world.Now, List: new ListEvents(After: 1, Limit: 100)), Cancellation);
}
