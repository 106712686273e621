using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Tallying.Tests.Grains;

public sealed class ShopGrainTests(ShopGrainTests.Fixture shared)
    : IClassFixture<ShopGrainTests.Fixture>,
        IAsyncLifetime
{
    private TallyWorld _world = null!;
    private FakePretix _pretix = null!;
    private CertificateSecret _secret = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Slug => _world.Slug;

    private IShopGrain Shop => _world.Cluster.Grains.GetShopGrain(Slug);

    private IEntryRulesGrain RulesGrain => _world.Cluster.Grains.GetEntryRulesGrain(Slug);

    private FakePretixEvent Gala => _pretix.Event;

    private ShopChoice Choice => new(Gala.Slug, $"{Gala.List.Id}");

    public async ValueTask InitializeAsync()
    {
        _world = await shared.CreateWorldAsync();
        _pretix = await FakePretix.StartAsync(_world.Cluster.Clock);
        _secret = (await Get<CertificateSecrets>().FindAsync(Slug))!;
        Assert.Null(await Shop.ConnectAsync(_pretix.AddDevice().SetupCode));
    }

    public async ValueTask DisposeAsync()
    {
        // Otherwise the grain would go on polling during later tests.
        await Shop.ClearAsync();
        await _world.DisposeAsync();
        await _pretix.DisposeAsync();
    }

    [Fact]
    public async Task Order_PaidRenamedAndReissued_KeepsItsTicket()
    {
        var sold = Gala.Sell("Ada Lovelace", ticket => ticket.Order.Status = FakePretixOrder.Pending);
        var oldCode = sold.Secret;
        await StartAsync();
        var unpaid = (await FindAsync(oldCode))!;
        Assert.True(unpaid.Blocked);
        Assert.Equal(
            "En attente de paiement ou de validation dans la billetterie. "
                + "S’il vient d’être payé, scannez à nouveau le billet dans 15 secondes.",
            unpaid.Note
        );

        Gala.Change(sold, ticket =>
        {
            ticket.Order.Status = FakePretixOrder.Paid;
            ticket.Name = "Ada King Lovelace";
            ticket.Secret = FakePretixTicket.NewSecret();
            ticket.Product = Gala.AddProduct("VIP");
        });
        await PollAsync();
        await PollAsync();

        var paid = (await FindAsync(sold.Secret))!;
        Assert.Equal(
            (unpaid.Id, 2L, false, "Ada King Lovelace"),
            (paid.Id, paid.Revision, paid.Blocked, paid.ReadHolder().Name.Full)
        );
        Assert.Null(paid.Note);
        Assert.Equal("VIP", (await RulesGrain.GetAsync()).GetCurrent().FindType(paid.Type)!.Name);
        Assert.Null(await FindAsync(oldCode));

        var replacement = await _world.Cluster.Grains.GetTicketReplacementGrain(paid.Id).ReplaceAsync(Slug);
        Gala.Change(sold, ticket => ticket.IsCanceled = true);
        await PollAsync();
        Assert.True((await _world.GetCertificateGrain(replacement!.Value).GetAsync())!.Blocked);
    }

    [Fact]
    public async Task Load_BadAndLargeOrders_ReportsTheBadAndStoresTheRest()
    {
        var bad = Gala.Sell("Short", ticket => ticket.Secret = "1");
        var group = Gala.Sell("Ada\0Lovelace");
        for (var count = 0; count < BookingRules.MaxTickets; count++)
        {
            Gala.AddTicket(group.Order, name: null);
        }

        await StartAsync();

        Assert.Equal(BookingRules.MaxTickets + 1, await CountAsync());
        var problems = await Get<ShopOverviewStore>().ListProblemsAsync(Slug, new(), Cancellation);
        Assert.Equal(new(bad.Order.Code, ShopProblemKind.Invalid), Assert.Single(problems.Items));
    }

    [Fact]
    public async Task Load_SiloKilledHalfway_ResumesWithoutARequest()
    {
        _pretix.PageSize = 2;
        var sold = Enumerable.Range(0, 5).Select(number => Gala.Sell($"Guest {number}")).ToList();
        var pages = 0;
        _pretix.Fault = request =>
            request.Has("orders") && Interlocked.Increment(ref pages) > 1 ? FakePretixFault.Status(503) : null;
        await Shop.StartAsync(Choice);
        await AdvanceUntilAsync(status => status is { Failure: ShopFailure.Unreachable, OrdersRead: 2, Orders: 5 });

        await _world.Cluster.StopAsync(graceful: false);
        _pretix.Fault = null;
        await _world.Cluster.StartAgainAsync();
        await _world.Cluster.AdvanceUntilAsync(
            async () => await CountAsync() == sold.Count,
            ShopPace.PollInterval,
            Cancellation
        );

        Assert.Equal(1, (await FindAsync(sold[0].Secret))!.Revision);
    }

    [Fact]
    public async Task Disconnect_RemovingTickets_LeavesWhatWasThereBefore()
    {
        var imported = await _world.CreateCertificateAsync();
        await _world
            .GetCertificateGrain(imported)
            .ChangeAsync(Slug, new(Type: "guest", Barcodes: [_secret.HashBarcode(Gala.Sell("Ada").Secret)]));
        Gala.Sell("Alan");
        Gala.List.AllowEntryAfterExit = false;
        var preview = (await Shop.PreviewAsync(Choice)).Value!;
        Assert.Equal((2, 1), (preview.Valid, preview.Existing));
        Assert.Equal((1, 0, EntryPolicy.AfterExit), await DescribeAsync());
        await StartAsync();
        Assert.Equal((2, 1, EntryPolicy.Once), await DescribeAsync());

        await RemoveAsync();
        Assert.Equal((1, 0, EntryPolicy.AfterExit), await DescribeAsync());

        await StartAsync();
        Assert.Equal((2, 1, EntryPolicy.Once), await DescribeAsync());

        async Task<(int Tickets, int Types, EntryPolicy Policy)> DescribeAsync()
        {
            var rules = (await RulesGrain.GetAsync()).GetCurrent();
            return (await CountAsync(), rules.Types.Length, rules.Zones[0].Policy);
        }
    }

    [Fact]
    public async Task ErasedAttendee_AfterReconnectingOrARestore_DoesNotReturn()
    {
        var erased = Gala.Sell("Ada Lovelace");
        var lost = Gala.Sell("Alan Turing");

        // A restore keeps the erasure of a ticket that the backup does not have.
        var lostId = _secret.GetAttendeeId($"shop:0:{_pretix.Url} {FakePretix.Organizer} {Gala.Slug} {lost.Id}");
        await Get<ErasureStore>().RequestAsync(ErasureKeys.AttendeeKind, $"{lostId}", Cancellation);
        await StartAsync();
        await Get<CertificateEraser>()
            .EraseAsync(Slug, (await FindAsync(erased.Secret))!.Id, revoke: true, Cancellation);

        await RemoveAsync();
        Gala.Change(erased, ticket => ticket.Secret = FakePretixTicket.NewSecret());
        var addOn = Gala.AddTicket(erased.Order, name: null, ticket => ticket.AddonTo = erased);
        await StartAsync();

        Assert.Equal(1, await CountAsync());
        var remaining = (await FindAsync(addOn.Secret))!;
        Assert.Empty(remaining.Data);
        Assert.Empty(remaining.Booking!.BuyerEmail);
    }

    [Fact]
    public async Task Series_TicketMovedOrListChanged_FollowsTheListsDate()
    {
        Gala.List.Date = Gala.AddDate("First", _world.Now);
        var second = Gala.AddDate("Second", _world.Now.AddDays(1));
        var moved = Gala.Sell("Ada", ticket => ticket.Date = Gala.List.Date);
        var later = Gala.Sell("Alan", ticket => ticket.Date = second);
        _world.Advance(TimeSpan.FromMinutes(10));
        await StartAsync();

        Gala.Change(moved, ticket => ticket.Date = second);
        await PollAsync();
        Assert.True((await FindAsync(moved.Secret))!.Blocked);
        Assert.Null(await FindAsync(later.Secret));

        Gala.List.Date = second;
        await _world.Cluster.AdvanceUntilAsync(
            async () => await CountAsync() == 2,
            ShopPace.PollInterval,
            Cancellation
        );
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Resale_InterruptedAfterSomeEdits_IsTransferredOnce(int savedEdits)
    {
        var sold = Gala.Sell("Paul Veld");
        var (link, subscription) = await LoadWithoutTheGrainAsync();
        var seller = (await FindAsync(sold.Secret))!;
        Gala.Change(sold, ticket =>
        {
            ticket.Name = "Paul Kern";
            ticket.Secret = FakePretixTicket.NewSecret();
        });
        var page = await Get<IShop>().ReadOrdersAsync(link, cursor: null, Cancellation);
        var catalogue = await ShopCatalogue.ReadAsync(Get<IShop>(), link, Cancellation);
        var batch = new ShopOrderBatch(link, catalogue, subscription.Types, page.Orders, AddsDeleted: false);
        var merge = Assert.Single(await Get<ShopOrderPlanner>().PlanAsync(batch, Cancellation)).Merge!;
        await Get<ShopTicketStore>().SaveAsync(link, [merge.RowBeforeEdit], Cancellation);
        foreach (var edit in new[] { merge.Release!, merge.Edit! }.Take(savedEdits))
        {
            Assert.Empty(await Get<BookingWriter>().SaveEachAsync(Slug, [edit], Cancellation));
        }

        await Get<ShopOrderWriter>().WriteAsync(batch, Cancellation);

        var buyer = (await FindAsync(sold.Secret))!;
        Assert.Equal((_secret.GetReplacementId(seller.Id), "Paul Kern"), (buyer.Id, buyer.ReadHolder().Name.Full));
        var row = Assert.Single(await Get<ShopTicketStore>().ListAsync(link, [$"{sold.Id}"], Cancellation));
        Assert.Equal(buyer.Id, row.Certificate);
        Assert.False(await Get<ShopOrderWriter>().WriteAsync(batch, Cancellation));
    }

    [Fact]
    public async Task Order_WhoseBookingStaffGaveAnotherTicket_DoesNotBlockThatOne()
    {
        var stayed = Gala.Sell("Ada");
        var regrouped = Gala.Sell("Alan");
        await StartAsync();
        var booking = (await FindAsync(stayed.Secret))!.Booking;
        await _world
            .GetCertificateGrain((await FindAsync(regrouped.Secret))!.Id)
            .ChangeAsync(Slug, new(Booking: booking));
        regrouped.Order.LastModified = _world.Now.AddHours(-1);

        Gala.Change(stayed, ticket => ticket.IsCanceled = true);
        await PollAsync();

        Assert.True((await FindAsync(stayed.Secret))!.Blocked);
        Assert.False((await FindAsync(regrouped.Secret))!.Blocked);
    }

    [Fact]
    public async Task Poll_WithAnotherFingerprint_ReadsTheOrdersAgainAndKeepsMerchandiseValid()
    {
        var towel = Gala.AddProduct("Towel");
        var sold = Gala.Sell("Ada", ticket => ticket.Product = towel);
        _world.Advance(TimeSpan.FromHours(1));
        var (link, subscription) = await LoadWithoutTheGrainAsync();
        towel.IsAdmission = false;
        var stored = subscription with { Fingerprint = TextHash.ToHex($"{towel.Id}/ False \nall\n") };

        var feed = Get<ShopOrderFeed>();
        var changes = await feed.ReadChangesAsync(link, stored, isUrgent: false, Cancellation);
        Assert.NotNull(changes.Load);
        await feed.LoadAsync(link, changes, Cancellation);

        Assert.False((await FindAsync(sold.Secret))!.Blocked);
    }

    [Fact]
    public async Task CatchUp_BetweenPagesOfChanges_WaitsForTheNextPass()
    {
        await StartAsync();
        var released = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _pretix.PageSize = 1;
        _pretix.Fault = request => request.Query("page") == "2" ? FakePretixFault.SlowUntil(released.Task) : null;
        Gala.Sell("Ada");
        Gala.Sell("Alan");
        await AdvanceUntilAsync(_ => _pretix.Requests.Any(request => request.Query("page") == "2"));
        var sold = Gala.Sell("Grace");

        var catchUp = Shop.CatchUpAsync();
        await Shop.GetStatusAsync();
        released.SetResult();

        Assert.True(await catchUp);
        Assert.NotNull(await FindAsync(sold.Secret));
    }

    [Fact]
    public async Task CatchUp_CatalogueIsDue_PostponesReadingItForAMinute()
    {
        var access = await Get<IShop>().ConnectAsync(_pretix.AddDevice().SetupCode, Cancellation);
        var link = new ShopState { Access = access }.GetLink(Slug, Choice);
        var (subscription, _) = await Get<ShopPreviewer>().PrepareAsync(link, Choice, Cancellation);
        var feed = Get<ShopOrderFeed>();
        subscription = await feed.LoadAsync(link, subscription, Cancellation);

        Assert.False(await ReadsCatalogueAfterAMinuteAsync(isUrgent: true));
        Assert.True(await ReadsCatalogueAfterAMinuteAsync(isUrgent: true));
        Assert.True(await ReadsCatalogueAfterAMinuteAsync(isUrgent: false));

        async Task<bool> ReadsCatalogueAfterAMinuteAsync(bool isUrgent)
        {
            _world.Advance(TimeSpan.FromMinutes(1));
            var before = _pretix.Requests.Count(request => request.Has("items"));
            await feed.ReadChangesAsync(link, subscription, isUrgent, Cancellation);
            return _pretix.Requests.Count(request => request.Has("items")) > before;
        }
    }

    [Fact]
    public async Task Connect_AfterARevocation_ContinuesWithoutDuplicates()
    {
        Gala.Sell("Ada");
        Assert.Null(await Shop.ConnectAsync(_pretix.Devices[0].SetupCode));
        await StartAsync();
        _pretix.Devices[0].IsRevoked = true;
        await AdvanceUntilAsync(status => status.Failure == ShopFailure.Revoked);
        Assert.False(await Shop.CatchUpAsync());
        Assert.Equal(ShopFailure.CodeRefused, await Shop.ConnectAsync(_pretix.Devices[0].SetupCode));
        Gala.Sell("Alan");

        Assert.Null(await Shop.ConnectAsync(_pretix.AddDevice().SetupCode));
        await PollAsync();

        Assert.Equal(2, await CountAsync());
    }

    [Fact]
    public async Task Polling_EventArchivedOverOrDeleted_Ends()
    {
        await StartAsync();
        await _world.CampaignGrain.SetArchivedAsync(isArchived: true);
        await AdvanceUntilAsync(status => status.Stage == ShopStage.Paused);
        await _world.CampaignGrain.SetArchivedAsync(isArchived: false);
        await AdvanceUntilAsync(status => status.Stage == ShopStage.Live);
        await RulesGrain.ChangeAsync(new(Event: new("UTC", DateOnly.FromDateTime(_world.Now.UtcDateTime).AddDays(-2))));
        await AdvanceUntilAsync(status => status.Stage == ShopStage.Paused);

        await Get<CampaignEraser>().EraseAsync(Slug, CampaignErasure.Deletion, Cancellation);

        Assert.False(await _world.Cluster.HasStoredStateAsync(Shop, ShopState.Name));
        Assert.True(_pretix.Devices[0].IsRevoked);
    }

    [Fact]
    public async Task Scan_UploadedAfterPollingHasEnded_IsStillSent()
    {
        var sold = Gala.Sell("Ada");
        await StartAsync();
        await RulesGrain.ChangeAsync(new(Event: new("UTC", DateOnly.FromDateTime(_world.Now.UtcDateTime).AddDays(-2))));
        await AdvanceUntilAsync(status => status.Stage == ShopStage.Paused);
        var scan = Scan.CreateForStaff(Guid.NewGuid(), Slug, TallyEventType.Seen, _world.Now.AddDays(-2));
        var certificate = _world.GetCertificateGrain((await FindAsync(sold.Secret))!.Id);

        await certificate.ScanAsync(scan with { Answer = ScanAnswer.Admitted });
        await _world.Cluster.AdvanceUntilAsync(
            () => Task.FromResult(sold.Checkins.Count > 0),
            TimeSpan.FromMinutes(1),
            Cancellation
        );

        Assert.Equal(scan.Time, Assert.Single(sold.Checkins).Time, TimeSpan.FromMilliseconds(1));
    }

    private T Get<T>()
        where T : notnull => _world.Cluster.Services.GetRequiredService<T>();

    private async Task StartAsync()
    {
        Assert.Null(await Shop.StartAsync(Choice));
        await AdvanceUntilAsync(status => status.Stage == ShopStage.Live);
    }

    private async Task<(ShopLink Link, ShopSubscription Subscription)> LoadWithoutTheGrainAsync()
    {
        var access = await Get<IShop>().ConnectAsync(_pretix.AddDevice().SetupCode, Cancellation);
        var link = new ShopState { Access = access }.GetLink(Slug, Choice);
        var (subscription, _) = await Get<ShopPreviewer>().PrepareAsync(link, Choice, Cancellation);
        return (link, await Get<ShopOrderFeed>().LoadAsync(link, subscription, Cancellation));
    }

    private async Task RemoveAsync()
    {
        await Shop.DisconnectAsync(removesTickets: true, keepsDevice: true);
        await AdvanceUntilAsync(status => status.Stage == ShopStage.Choosing);
    }

    /// <summary>Waits for two polls, because the first may have begun before the test's change.</summary>
    private async Task PollAsync()
    {
        for (var poll = 0; poll < 2; poll++)
        {
            var start = _world.Now;
            await AdvanceUntilAsync(status => status.SyncedAt > start);
        }
    }

    private Task AdvanceUntilAsync(Func<ShopStatus, bool> condition) =>
        _world.Cluster.AdvanceUntilAsync(
            async () => condition(await Shop.GetStatusAsync()),
            ShopPace.PollInterval / 2,
            Cancellation
        );

    private ValueTask<int> CountAsync() => Get<TicketStore>().CountAsync(Slug, since: null, Cancellation);

    private async Task<CertificateInfo?> FindAsync(string barcode) =>
        await Get<BarcodeStore>().FindOwnerAsync(Slug, _secret.HashBarcode(barcode), Cancellation) is { } id
            ? await _world.GetCertificateGrain(id).GetAsync()
            : null;

    public sealed class Fixture : SharedCluster
    {
        protected override void ConfigureServices(IServiceCollection services) =>
            services.AddSingleton(Options.Create(new WebhookOptions { InternalHosts = [FakePretix.Host] }));
    }
}
