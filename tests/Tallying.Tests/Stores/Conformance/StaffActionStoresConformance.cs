namespace Actors.Tallying.Tests.Stores;

/// <summary>Tests the stores of bulk scans, bulk actions, speed warnings and the progress of imports.</summary>
public abstract class StaffActionStoresConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "expo";

    private readonly Guid _reader = Guid.NewGuid();
    private int _sequenceNumber;

    private ITallyLog Log => Storage.GetService<ITallyLog>();

    [Fact]
    public async Task BulkAction_FromItsFirstBatchToItsDeletion_KeepsItsResultsAndCounts()
    {
        const int Total = BulkWriteSize.Small + 1;
        var clock = new TestClock();
        var store = new BulkActionStore(Storage.GetService<Tables>(), clock);
        var items = Enumerable.Range(0, Total).Select(_ => new BulkItem(Guid.NewGuid())).ToList();
        var action = await store.AddAsync(Campaign, new(BulkActionKind.CheckIn, "hall"), items, Cancellation);
        Assert.Equal(action, await store.FindAsync(action.Id, Cancellation));

        var first = (await store.FindPendingBatchAsync(action.Id, after: 0, Cancellation))!;
        var results = Array.ConvertAll(first.Items, item => BulkItem.Refuse(item.Certificate, ScanAnswer.Full));
        await store.SaveBatchAsync(action.Id, first with { Items = results }, Cancellation);
        Assert.Equal((Total, 1L), await store.CountAsync(action.Id, Cancellation));
        Assert.Equal(
            items[^1],
            Assert.Single((await store.FindPendingBatchAsync(action.Id, after: 0, Cancellation))!.Items)
        );
        Assert.Equal(results.Append(items[^1]), await store.ListItemsAsync(action.Id, Cancellation));

        await store.FinishAsync(action.Id, Cancellation);
        clock.Advance(TimeSpan.FromDays(1));
        Assert.True(Assert.Single(await store.ListAsync(Campaign, Cancellation)).IsFinished);
        Assert.Empty(await store.ListOldAsync(Cancellation));

        await store.DismissAsync(action.Id, Cancellation);
        Assert.Empty(await store.ListAsync(Campaign, Cancellation));
        await store.DeleteAsync(Assert.Single(await store.ListOldAsync(Cancellation)).Id, Cancellation);
        Assert.Equal((0L, 0L), await store.CountAsync(action.Id, Cancellation));
    }

    [Fact]
    public async Task BulkAction_WhileTheAnonymisationIsPostponed_KeepsItsResults()
    {
        var clock = new TestClock();
        var store = new BulkActionStore(Storage.GetService<Tables>(), clock);
        foreach (var campaign in (string[])[Campaign, "gala"])
        {
            BulkItem[] items = [new(Guid.NewGuid())];
            var action = await store.AddAsync(campaign, new(BulkActionKind.CheckIn, "hall"), items, Cancellation);
            await store.FinishAsync(action.Id, Cancellation);
        }

        var postponed = new CampaignLifecycle(PostponedUntil: clock.GetUtcNow().AddDays(30));
        await Storage.GetService<CampaignLifecycleStore>().SaveAsync(Campaign, postponed, Cancellation);

        clock.Advance(TimeSpan.FromDays(29));
        Assert.Equal("gala", Assert.Single(await store.ListOldAsync(Cancellation)).Campaign);

        clock.Advance(TimeSpan.FromDays(1));
        Assert.Equal(2, (await store.ListOldAsync(Cancellation)).Length);
    }

    [Fact]
    public async Task ReadPage_ForAVoid_ReturnsTheReadersLivePassagesSinceTheTime()
    {
        var certificate = Guid.NewGuid();
        await AppendAsync(certificate, CreateEntry(minute: 1));
        var entry = await AppendAsync(certificate, CreateEntry(minute: 5));
        var exit = await AppendAsync(certificate, CreateExit(minute: 6));
        await AppendAsync(certificate, CreateEntry(minute: 7) with { ReaderId = Guid.NewGuid() });
        await AppendAsync(certificate, CreateEntry(minute: 8) with { Answer = ScanAnswer.Duplicate });
        await UndoAsync(certificate, await AppendAsync(certificate, CreateEntry(minute: 9)));
        var intent = await CreateIntentAsync(BulkScanCommand.CreateVoid(Campaign, _reader, At(5)));
        var copy = await AppendAsync(Guid.NewGuid(), CreateEntry(minute: 5) with { RelatedEventId = entry });
        await AppendAsync(certificate, CreateEntry(minute: 61));

        Assert.Equal([entry, exit, copy], await ReadAllAsync(intent));
    }

    [Fact]
    public async Task ReadPage_ForAnEarlyVoid_ReturnsAllReadersPassagesBeforeTheTime()
    {
        var certificate = Guid.NewGuid();
        var entry = await AppendAsync(certificate, CreateEntry(minute: 1) with { ReaderId = Guid.NewGuid() });
        var exit = await AppendAsync(certificate, CreateExit(minute: 2));
        await AppendAsync(certificate, CreateEntry(minute: 5));

        var intent = await CreateIntentAsync(BulkScanCommand.CreateEarlyVoid(Campaign, At(5)));

        Assert.Equal([entry, exit], await ReadAllAsync(intent));
    }

    [Fact]
    public async Task ReadPage_ForACheckOut_ReturnsTheEntriesThatNoPassageFollows()
    {
        var returned = Guid.NewGuid();
        await AppendAsync(returned, CreateEntry(minute: 1));
        await AppendAsync(returned, CreateExit(minute: 2));
        var main = await AppendAsync(returned, CreateEntry(minute: 3));
        await UndoAsync(returned, await AppendAsync(returned, CreateExit(minute: 4)));
        var lounge = await AppendAsync(returned, CreateEntry(minute: 5) with { Zone = "lounge" });
        var left = Guid.NewGuid();
        await AppendAsync(left, CreateExit(minute: 2));
        await AppendAsync(left, CreateEntry(minute: 1));

        var allZones = await CreateIntentAsync(BulkScanCommand.CreateCheckOut(Campaign, zone: null));
        var oneZone = await CreateIntentAsync(BulkScanCommand.CreateCheckOut(Campaign, "lounge"));

        Assert.Equal([main, lounge], await ReadAllAsync(allZones));
        Assert.Equal([lounge], await ReadAllAsync(oneZone));
    }

    [Fact]
    public async Task ReadPage_WithMoreRowsThanOneCallReads_ReturnsEachPassageOnce()
    {
        var others = Enumerable
            .Range(0, BulkScanStore.MaxRowsPerRange)
            .Select(_ => AppendAsync(Guid.NewGuid(), CreateEntry(minute: 1) with { ReaderId = Guid.NewGuid() }));
        await Task.WhenAll(others);
        var own = await Task.WhenAll(
            Enumerable
                .Range(0, BulkScanStore.MaxPassagesPerPage + 1)
                .Select(_ => AppendAsync(Guid.NewGuid(), CreateEntry(minute: 2)))
        );

        var found = await ReadAllAsync(await CreateIntentAsync(BulkScanCommand.CreateVoid(Campaign, _reader, null)));

        Assert.Equal(own.Order(), found.Order());
    }

    [Fact]
    public async Task ImportProgress_OfOverlappingImports_IsThatOfTheLatest()
    {
        var store = Storage.GetService<ImportProgressStore>();
        var cancellation = TestContext.Current.CancellationToken;
        Assert.Null(await store.FindAsync(Campaign, cancellation));
        var earlier = await store.StartAsync(Campaign, rowCount: 900, cancellation);
        await store.UpdateAsync(Campaign, earlier, processedRows: 400, cancellation);

        var startedAt = Storage.Clock.GetUtcNow();
        var latest = await store.StartAsync(Campaign, rowCount: 500, cancellation);
        Assert.Equal(new ImportProgress(500, 0, startedAt, startedAt), await store.FindAsync(Campaign, cancellation));

        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        await store.UpdateAsync(Campaign, latest, processedRows: 200, cancellation);
        await store.UpdateAsync(Campaign, earlier, processedRows: 600, cancellation);
        var expected = new ImportProgress(500, 200, startedAt, Storage.Clock.GetUtcNow());
        Assert.Equal(expected, await store.FindAsync(Campaign, cancellation));
    }

    [Fact]
    public async Task SpeedWarning_IsListedUntilItIsDeletedOrADayOld()
    {
        var store = Storage.GetService<SpeedWarningStore>();
        var first = new SpeedWarning(Campaign, _reader, "North", Storage.Clock.GetUtcNow());
        var renewed = first with { ReaderName = "South", DetectedAt = first.DetectedAt.AddSeconds(1) };
        var other = first with { Campaign = "gala", ReaderId = Guid.NewGuid() };
        await store.SaveAsync(first, Cancellation);
        await store.SaveAsync(renewed, Cancellation);
        await store.SaveAsync(other, Cancellation);

        Assert.Equal(renewed, Assert.Single(await store.ListAsync(Campaign, Cancellation)));
        Assert.Equal(renewed, Assert.Single(await store.ListNewestAsync(limit: 1, Cancellation)));

        await store.DeleteAsync(Campaign, _reader, Cancellation);
        Assert.Equal(other, Assert.Single(await store.ListNewestAsync(limit: 10, Cancellation)));

        Storage.Clock.Advance(TimeSpan.FromDays(1));
        Assert.Empty(await store.ListAsync("gala", Cancellation));
        Assert.Empty(await store.ListNewestAsync(limit: 10, Cancellation));
    }

    private static DateTimeOffset At(int minute) => DateTimeOffset.UnixEpoch.AddYears(56).AddMinutes(minute);

    private Scan CreateEntry(int minute) =>
        new(Guid.NewGuid(), _reader, "North", Campaign, At(minute), Answer: ScanAnswer.Admitted);

    private Scan CreateExit(int minute) =>
        CreateEntry(minute) with
        {
            Type = TallyEventType.Exit,
            Answer = ScanAnswer.Left,
        };

    private Task<Guid> UndoAsync(Guid certificate, Guid target)
    {
        var undo = Scan.CreateForStaff(Guid.NewGuid(), Campaign, TallyEventType.Undo, At(30));
        return AppendAsync(certificate, undo with { RelatedEventId = target });
    }

    private async Task<Guid> AppendAsync(Guid certificate, Scan scan)
    {
        var decision = new ScanDecision(ScanEffect.CheckedIn);
        var row = new TallyRow(certificate, ++_sequenceNumber, scan, decision, AdmissionState.Empty)
        {
            Counts = new CountChange(scan.ZoneId, 0, 0, []),
        };
        Assert.NotNull(await Log.AppendAsync(row));
        return scan.EventId;
    }

    private async Task<BulkScanIntent> CreateIntentAsync(BulkScanCommand command) =>
        new(command, await Log.GetLastPositionAsync(Campaign, Cancellation), new(WorkStatus.Running, At(60)));

    private async Task<List<Guid>> ReadAllAsync(BulkScanIntent intent)
    {
        var store = Storage.GetService<BulkScanStore>();
        var found = new List<Guid>();
        long? cursor = 0;
        while (cursor is { } after)
        {
            var page = await store.ReadPageAsync(intent with { Cursor = after }, Cancellation);
            found.AddRange(page.Passages.Select(row => row.Scan.EventId));
            cursor = page.NextCursor;
        }

        return found;
    }
}
