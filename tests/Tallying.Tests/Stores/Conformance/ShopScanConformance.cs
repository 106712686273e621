namespace Actors.Tallying.Tests.Stores;

/// <summary>Tests the exchange of one ticket's scans with a shop, in rounds like those of the shop grain.</summary>
public abstract class ShopScanConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "expo";
    private const string TicketId = "17";

    private readonly ScanRecordingShop _shop = new();
    private readonly Guid _ticket = Guid.NewGuid();
    private ShopLink _link = CreateLink("1");
    private SampleScans? _scans;
    private long _cursor;

    private SampleScans Scans => _scans ??= new SampleScans(Storage);

    private Tables Database => Storage.GetService<Tables>();

    private ShopScanStore Store => Storage.GetService<ShopScanStore>();

    private ShopScanOverviewStore Overview => Storage.GetService<ShopScanOverviewStore>();

    private ShopStatus Status => new(ShopStage.Live, [], List: new(_link.ListId, "Main"), ScanCursor: _cursor);

    [Fact]
    public async Task Send_TakesOnlyLivePassagesOfTheShopsTicketsInTheMainZone()
    {
        await ConnectAsync();
        var exit = await Scans.ExitAsync(_ticket);
        var late = await Scans.EnterAsync(_ticket, Scans.Time.AddHours(-3));
        await Scans.ExitAsync(_ticket, zone: "lounge");
        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid()));
        Assert.Equal(2, await CountBacklogAsync());
        await Scans.UndoAsync(await Scans.EnterAsync(_ticket));

        await SendAsync();

        Assert.Equal(
            [(false, late.Scan.Time), (true, exit.Scan.Time)],
            _shop.Scans.Select(scan => (scan.IsExit, scan.Time))
        );
        Assert.Equal(0, await CountBacklogAsync());
        var echo = await ReceiveAsync();
        Assert.Empty(echo.Steps);
        Assert.Empty(echo.Records);
    }

    [Fact]
    public async Task Send_WithABacklog_ReturnsAfterAFewScans()
    {
        await ConnectAsync();
        for (var count = 0; count < 6; count++)
        {
            await Scans.EnterAsync(_ticket);
        }

        Assert.True(await SendAsync());
        Assert.Equal(2, await CountBacklogAsync());
        Assert.False(await SendAsync());
        Assert.Equal(6, _shop.Scans.Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Round_AsANewDeviceAfterALostAnswer_RepeatsNothing(bool isRestored)
    {
        await ConnectAsync();
        await Scans.EnterAsync(_ticket);
        _shop.LosesAnswers = true;
        await SendAsync();
        _link = CreateLink("1", "2");
        if (isRestored)
        {
            await Database.WriteAsync("DELETE FROM tally_shop_scan", parameters: null, Cancellation);
            _cursor = 0;
            _link = CreateLink("2");
        }

        Assert.Empty((await ReceiveAsync()).Steps);
        await SendAsync();

        Assert.Single(_shop.Scans);
        Assert.Equal(0, await CountBacklogAsync());
    }

    [Fact]
    public async Task Round_WithARefusedAndAFailingScan_SendsTheRestAndListsThem()
    {
        await ConnectAsync();
        var failing = await Scans.EnterAsync(_ticket);
        await Scans.ExitAsync(_ticket);
        var last = await Scans.EnterAsync(_ticket);
        _shop.Accepts = scan =>
            scan.Id == failing.Scan.EventId ? throw new ShopException(ShopFailure.Unreachable) : !scan.IsExit;

        await RunRoundsAsync(3);

        Assert.Equal(last.Scan.Time, Assert.Single(_shop.Scans).Time);
        Assert.Equal([ShopScanProblemKind.Refused, ShopScanProblemKind.Failing], await ListProblemsAsync());

        _shop.Accepts = _ => true;
        await RunRoundsAsync();
        Assert.Equal([ShopScanProblemKind.Refused], await ListProblemsAsync());
    }

    [Fact]
    public async Task Undo_WhenEveryAnswerIsLost_IsAnnulled()
    {
        await ConnectAsync();
        _shop.LosesAnswers = true;
        var entry = await Scans.EnterAsync(_ticket);
        await SendAsync();
        await Scans.UndoAsync(entry);
        await SendAsync();

        await RunRoundsAsync(2);

        Assert.Empty(_shop.Scans);
        Assert.Empty(await ListProblemsAsync());
        Assert.Equal(0, await CountBacklogAsync());
    }

    [Fact]
    public async Task Undo_ThatTheShopRefuses_IsListedUntilTheScanIsDeletedThere()
    {
        await ConnectAsync();
        _shop.AllowsAnnulment = false;
        var entry = await Scans.EnterAsync(_ticket);
        await RunRoundsAsync();
        await Scans.UndoAsync(entry);
        Assert.Equal(1, await CountBacklogAsync());

        await RunRoundsAsync(2);
        Assert.Equal([ShopScanProblemKind.NotAnnulled], await ListProblemsAsync());

        _shop.Scans.Clear();
        await RunRoundsAsync();
        Assert.Empty(await ListProblemsAsync());
    }

    [Fact]
    public async Task Replacement_ChangesNothingInTheShopUntilTheCopyIsUndone()
    {
        await ConnectAsync();
        var entry = await Scans.EnterAsync(_ticket);
        await SendAsync();
        var replacement = await SaveCertificateAsync(Guid.NewGuid());
        await Scans.MoveAsync(_ticket, replacement);
        await Scans.ExitAsync(replacement);

        await SendAsync();
        Assert.Equal([false, true], _shop.Scans.Select(scan => scan.IsExit));

        await Scans.UndoAsync((await FindAttendeeAsync()).History.FindCurrentRow(entry.Scan.EventId)!);
        await SendAsync();
        Assert.True(Assert.Single(_shop.Scans).IsExit);
    }

    [Fact]
    public async Task ShopsScan_ConflictsWithOursAndIsWithdrawnEvenAfterAReplacement()
    {
        await ConnectAsync();
        await Scans.EnterAsync(_ticket);
        var theirs = AddScanInShop();
        await RunRoundsAsync();
        await Scans.MoveAsync(_ticket, await SaveCertificateAsync(Guid.NewGuid()));

        await RunRoundsAsync();
        Assert.Equal(2, _shop.Scans.Count);
        Assert.Equal("pretix", Assert.Single((await FindAttendeeAsync()).History.GetConflicts()).First.ReaderName);

        _shop.Scans.Remove(theirs);
        await RunRoundsAsync(2);
        Assert.Empty((await FindAttendeeAsync()).History.GetConflicts());
        Assert.Empty(await ListProblemsAsync());
    }

    [Fact]
    public async Task ShopsScan_UndoneByStaff_StaysUndoneAndIsListed()
    {
        await ConnectAsync();
        AddScanInShop();
        var entry = Assert.Single((await ReceiveAsync()).Steps).Scan;
        await Scans.AppendAsync(_ticket, PassageMoves.CreateUndo(Guid.NewGuid(), entry, Scans.Time));

        await RunRoundsAsync(2);

        Assert.Null((await FindAttendeeAsync()).FirstEntry);
        Assert.Equal([ShopScanProblemKind.NotAnnulled], await ListProblemsAsync());
    }

    [Fact]
    public async Task ShopsScan_IsNotSentToAnotherList()
    {
        await ConnectAsync();
        AddScanInShop();
        await ReceiveAsync();
        _shop.Scans.Clear();
        _link = _link with { ListId = "other" };

        await RunRoundsAsync();

        Assert.Empty(_shop.Scans);
        Assert.NotNull((await FindAttendeeAsync()).FirstEntry);
    }

    [Fact]
    public async Task DeleteObsolete_KeepsTheRecordsOfScansThatAreStillLogged()
    {
        await ConnectAsync();
        var entry = await Scans.EnterAsync(_ticket);
        await ReceiveAsync();
        await Store.SaveAsync(_link, [new(Guid.NewGuid(), TicketId, _ticket, IsExit: false, Scans.Time)], Cancellation);

        await Store.DeleteObsoleteAsync(Scans.Time.AddDays(1), Cancellation);

        var kept = Assert.Single(await Store.ListDueAsync(_link, Scans.Time, limit: 5, Cancellation));
        Assert.Equal(entry.Scan.EventId, kept.EventId);
    }

    [Fact]
    public async Task UnknownBarcode_MayBeInTheShopOnlyIfTheCampaignHasOne()
    {
        await ConnectAsync();
        var barcodes = Storage.GetService<BarcodeStore>();
        var unknown = new BarcodeHash("unknown", IsGuessable: false);

        Assert.True((await barcodes.FindAsync(Campaign, unknown, Cancellation)).MayBeInShop);
        Assert.False((await barcodes.FindAsync("gala", unknown, Cancellation)).MayBeInShop);
        Assert.True((await barcodes.GetKindsAsync(Campaign, Cancellation)).HasShop);
    }

    private static ShopLink CreateLink(params string[] devices) =>
        new(Campaign, new("https://shop.example", "town", "token", devices[^1], "Doors"), "gala", "3", devices);

    private ShopScan AddScanInShop()
    {
        _shop.Scans.Add(new("99", IsExit: false, Scans.Time.AddMinutes(-1), DeviceId: "app"));
        return _shop.Scans[^1];
    }

    private async Task ConnectAsync() =>
        await Database.WriteAsync(
            """
            INSERT INTO tally_shop (campaign, source) VALUES (@Campaign, @Source);
            INSERT INTO tally_shop_ticket (campaign, source, ticket_id, certificate, is_adopted, baseline)
            VALUES (@Campaign, @Source, @TicketId, @certificate, FALSE, '{}')
            """,
            new
            {
                Campaign,
                _link.Source,
                TicketId,
                certificate = await SaveCertificateAsync(_ticket),
            },
            Cancellation
        );

    private async Task<Guid> SaveCertificateAsync(Guid id)
    {
        var certificate = new CertificateInfo(id, Campaign, [], [], null, null, 1, Revoked: false, "AC1:");
        await Storage.GetService<CertificateStore>().SaveAsync(certificate, "ABCD1234");
        return id;
    }

    private async Task RunRoundsAsync(int count = 1)
    {
        for (var round = 0; round < count; round++)
        {
            Storage.Clock.Advance(TimeSpan.FromMinutes(1));
            await ReceiveAsync();
            await SendAsync();
        }
    }

    private async Task<bool> SendAsync()
    {
        var sender = new ShopScanSender(_shop, Storage.GetService<ITallyLog>(), Store, Storage.Clock);
        var progress = await sender.SendAsync(_link, _cursor, Cancellation);
        _cursor = progress.Cursor;
        return progress.HasMore;
    }

    private async Task<ShopScanChanges> ReceiveAsync()
    {
        var comparisons = await Store.CompareAsync(_link, [_ticket], Cancellation);
        var ticket = new ShopTicket(TicketId, "barcode", "1", ShopTicketState.Valid) { Scans = _shop.Scans };
        var changes = comparisons[TicketId].FollowShop(ticket, Scans.Time, TimeSpan.FromDays(365));
        await Store.SaveAsync(_link, changes.Records, Cancellation);
        foreach (var step in changes.Steps)
        {
            await Scans.AppendAsync(step.Certificate, step.Scan);
        }

        return changes;
    }

    private async Task<Attendee> FindAttendeeAsync() =>
        Assert.Single(await Storage.GetService<AttendanceStore>().FindAsync(Campaign, [_ticket], Cancellation));

    private Task<int> CountBacklogAsync() => Overview.CountBacklogAsync(Campaign, Status, Cancellation);

    private async Task<IEnumerable<ShopScanProblemKind>> ListProblemsAsync() =>
        (await Overview.ListProblemsAsync(Campaign, Status, new(), Cancellation)).Items.Select(problem => problem.Kind);
}
