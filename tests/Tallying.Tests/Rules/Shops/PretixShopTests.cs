using Actors.Http;
using Actors.Organisations;
using Actors.Webhooks;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Tests the adapter against the double, over HTTP.</summary>
public sealed class PretixShopTests : IAsyncLifetime
{
    private readonly FakeTimeProvider _time = new(new DateTimeOffset(2030, 6, 1, 18, 0, 0, TimeSpan.Zero));
    private readonly WebhookOptions _options = new() { InternalHosts = [FakePretix.Host] };
    private FakePretix _pretix = null!;
    private FakePretixDevice _device = null!;
    private PretixHttp _http = null!;
    private PretixShop _shop = null!;
    private ShopLink _link = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private FakePretixEvent Gala => _pretix.Event;

    public async ValueTask InitializeAsync()
    {
        _pretix = await FakePretix.StartAsync(_time);
        _http = new(new OutboundConnections(new(), new LoopbackNames()), Options.Create(_options), _time);
        _shop = new(_http, OrganisationProvider.Fixed(new()));
        await ConnectAsync(FakePretixDevice.FullProfile);
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _pretix.DisposeAsync();
    }

    [Fact]
    public async Task Connect_UrlAndToken_WorksOnce()
    {
        var device = _pretix.AddDevice(FakePretixDevice.ScanProfile);

        var access = await _shop.ConnectAsync($" {_pretix.Url}/\n{device.SetupToken} ", Cancellation);

        Assert.Equal(new(_pretix.Url, FakePretix.Organizer, device.ApiToken, $"{device.Id}", "Doors", false), access);
        await AssertFailsAsync(ShopFailure.CodeRefused, () => _shop.ConnectAsync(device.SetupCode, Cancellation));
    }

    [Theory]
    [InlineData("", ShopFailure.InvalidCode)]
    [InlineData("""{"url":null,"token":"abc"}""", ShopFailure.InvalidCode)]
    [InlineData("""{"handshake_version":2,"url":"https://shop.example","token":"abc"}""", ShopFailure.InvalidCode)]
    [InlineData("file:///etc/passwd abc", ShopFailure.InvalidCode)]
    [InlineData("http://127.0.0.1/admin? abc", ShopFailure.InvalidCode)]
    [InlineData("http://shop.example abc", ShopFailure.AddressRefused)]
    [InlineData("https://169.254.169.254 abc", ShopFailure.AddressRefused)]
    [InlineData("https://resolves-to-loopback.example abc", ShopFailure.AddressRefused)]
    public Task Connect_BadCode_Fails(string code, ShopFailure expected) =>
        AssertFailsAsync(expected, () => _shop.ConnectAsync(code, Cancellation));

    [Theory]
    [InlineData("https://shop.example/control", "https://shop.example")]
    [InlineData("https://shop.example:8443/control/organizer/a/devices?page=2#top", "https://shop.example:8443")]
    [InlineData("https://control/controller/control/", "https://control/controller")]
    [InlineData("Shop.example", "https://shop.example")]
    [InlineData("https://shop.example/api/v1/organizers/a/", "https://shop.example")]
    public void SetUpCode_CopiedFromTheAddressBar_KeepsOnlyTheSystemUrl(string copied, string expected) =>
        Assert.Equal(expected, PretixSetUpCode.Parse($"{copied} abc")?.Url);

    [Fact]
    public async Task Revoke_Repeated_LeavesAWorthlessToken()
    {
        await _shop.RevokeAsync(_link.Access, Cancellation);
        await _shop.RevokeAsync(_link.Access, Cancellation);

        await AssertFailsAsync(ShopFailure.Revoked, () => ReadAsync());
    }

    [Fact]
    public async Task List_ScanProfile_ReadsAllPagesAndNamesTheLimitations()
    {
        await ConnectAsync(FakePretixDevice.ScanProfile);
        _pretix.PageSize = 1;
        _pretix.LinkBase = "https://elsewhere.example";
        Gala.AddProduct("Dinner").HasCheckinQuestion = true;
        Gala.Product.CheckinAttention = true;
        Gala.List.Rules = """{"or":[]}""";
        Gala.List.AddonMatch = true;
        Gala.List.IncludePending = true;
        var saturday = Gala.AddList("Saturday");
        saturday.Date = Gala.AddDate("Opening", _time.GetUtcNow());
        saturday.Products = [Gala.Product];
        saturday.AllowEntryAfterExit = false;

        var events = await _shop.ListEventsAsync(_link.Access, Cancellation);
        var lists = await _shop.ListCheckInListsAsync(_link.Access, Gala.Slug, Cancellation);
        var products = await _shop.ListProductsAsync(_link.Access, Gala.Slug, Cancellation);

        Assert.Equal(new("gala", "Winter gala", Gala.Start, IsSeries: true), Assert.Single(events));
        Assert.Equal([("Regular", ""), ("Dinner", null)], products.Select(product => (product.Name, product.Note)));
        Assert.Equal([EntryPolicy.AfterExit, EntryPolicy.Once], lists.Select(list => list.Policy));
        Assert.Equal("CustomRules AddOnMatch AdmitsUnpaid Questions AllDates", string.Join(' ', lists[0].Limitations!));
        Assert.Null(lists[1].Limitations);
        Assert.Equal("Opening, 2030-06-01 18:00", lists[1].DateName);
        Assert.Equal($"{Gala.Product.Id}", Assert.Single(lists[1].ProductIds!));
    }

    [Fact]
    public async Task ReadOrders_EachState_IsMapped()
    {
        Gala.Sell("Valid");
        Gala.Sell("Valid", ticket => ticket.Order.ValidIfPending = true).Order.Status = FakePretixOrder.Pending;
        Gala.Sell("Unpaid").Order.Status = FakePretixOrder.Pending;
        var unapproved = Gala.Sell("Unpaid", ticket => ticket.Order.Status = FakePretixOrder.Pending).Order;
        unapproved.ValidIfPending = true;
        unapproved.RequireApproval = true;
        Gala.Sell("Expired").Order.Status = FakePretixOrder.Expired;
        Gala.Sell("Cancelled").Order.Status = FakePretixOrder.Canceled;
        Gala.Sell("Cancelled").IsCanceled = true;
        Gala.Sell("Blocked").IsBlocked = true;
        Gala.Sell("Blocked").Order.Status = "new status";
        Gala.Sell("Left out").Order.TestMode = true;

        var tickets = (await ReadAsync()).Orders.SelectMany(order => order.Tickets).ToList();

        Assert.Equal(9, tickets.Count);
        Assert.All(tickets, ticket => Assert.Equal(ticket.Name, ticket.State.ToString()));
    }

    [Fact]
    public async Task ReadOrders_Details_AreOnlyThoseThatTheDoorsNeed()
    {
        var sent = "";
        var ticket = Gala.Sell("Ada");
        ticket.Order.InvoiceName = "Grace";
        ticket.Order.CheckinText = "Wheelchair";
        ticket.Order.Corrupt = json => sent = json.ToJsonString();
        Gala.AddTicket(ticket.Order, null).AddonTo = ticket;
        var scan = Gala.Scan(ticket);
        Gala.Scan(ticket, "new type");
        Gala.Scan(ticket, list: Gala.AddList("Backstage"));

        var order = Assert.Single((await ReadAsync()).Orders);

        Assert.Equal(("Grace", ticket.Order.Email, "Wheelchair"), (order.BuyerName, order.BuyerEmail, order.Note));
        Assert.Equal(ticket.Secret, order.Tickets[0].Barcode);
        Assert.Equal(new($"{scan.Id}", false, scan.Time, $"{scan.DeviceId}"), Assert.Single(order.Tickets[0].Scans));
        Assert.Equal($"{ticket.Id}", order.Tickets[1].ParentId);
        Assert.DoesNotMatch("street|phone|link-of-the-buyer", sent);
    }

    [Theory]
    [InlineData("null")]
    [InlineData("[null]")]
    [InlineData("""[{"id":1,"secret":"abc","item":1,"checkins":[],"valid_from":"soon"}]""")]
    public async Task ReadOrders_OneIsMalformed_ReadsTheOthers(string positions)
    {
        var malformed = Gala.Sell("Ada").Order;
        malformed.Corrupt = json => json["positions"] = JsonNode.Parse(positions);
        Gala.Sell("Grace").Order.Corrupt = json => json["new_member"] = 1;

        var page = await ReadAsync();

        Assert.Equal([true, false], page.Orders.Select(order => order.IsUnreadable));
        Assert.Equal(malformed.Code, page.Orders[0].Code);
    }

    [Fact]
    public async Task ReadOrders_ChangedBetweenPagesOrCommittedLate_ArriveInLaterPasses()
    {
        _pretix.PageSize = 2;
        var changed = Gala.Sell("Ada");
        var late = Gala.Sell("Grace");
        Gala.Sell("Unchanged");
        _time.Advance(TimeSpan.FromHours(1));

        var first = await ReadAsync();
        Gala.Change(changed, ticket => ticket.Name = "Ada King");
        late.Order.LastModified = _time.GetUtcNow().AddSeconds(-30);
        _time.Advance(TimeSpan.FromHours(1));
        var second = await ReadAsync(first.Cursor);
        var changes = await ReadAsync(second.Cursor);
        var thorough = await ReadAsync(changes.Cursor);

        Assert.Equal((3, true, false, false), (first.Total, first.HasMore, second.HasMore, changes.HasMore));
        Assert.Equal("Ada King", Assert.Single(changes.Orders).Tickets[0].Name);
        Assert.Equal(["Ada King", "Grace"], thorough.Orders.Select(order => order.Tickets[0].Name));
        Assert.Empty((await ReadAsync(thorough.Cursor)).Orders);
    }

    [Fact]
    public async Task ReadOrders_SoldDuringALongPass_ArrivesBeforeItsEnd()
    {
        _pretix.PageSize = 1;
        var cursor = PretixCursor.Parse((await ReadAsync()).Cursor) with { Page = 10 };
        for (var number = 0; number < 12; number++)
        {
            Gala.Sell($"Guest {number}");
            _time.Advance(TimeSpan.FromSeconds(1));
        }

        Gala.Sell("Ada");

        var page = await ReadAsync(PretixJson.Write(cursor));

        Assert.Equal(["Ada", "Guest 3"], page.Orders.Select(order => order.Tickets[0].Name));
        Assert.Equal(11, PretixCursor.Parse(page.Cursor).Page);
    }

    [Fact]
    public async Task ReadOrders_PageIsGone_RestartsThePass()
    {
        Gala.Sell("Ada");

        Assert.Single((await ReadAsync(PretixJson.Write(new PretixCursor(Page: 7)))).Orders);
    }

    [Theory]
    [InlineData(200, ShopFailure.InvalidAnswer)]
    [InlineData(400, ShopFailure.InvalidAnswer)]
    [InlineData(403, ShopFailure.Forbidden)]
    [InlineData(404, ShopFailure.NotFound)]
    [InlineData(502, ShopFailure.Unreachable)]
    public async Task Request_ErrorPage_IsNeitherSuccessNorAFinalRefusal(int status, ShopFailure expected)
    {
        _pretix.Fault = _ => FakePretixFault.Status(status);

        await AssertFailsAsync(expected, () => ReadAsync());
        await AssertFailsAsync(expected, () => SendAsync(Entry(Gala.Sell("Ada"))));
    }

    [Fact]
    public async Task Request_Redirect_IsNotFollowed()
    {
        _pretix.FailOnce("orders", FakePretixFault.Redirect($"{_pretix.Url}/elsewhere"));

        await AssertFailsAsync(ShopFailure.InvalidAnswer, () => ReadAsync());
        Assert.DoesNotContain(_pretix.Requests, request => request.Has("elsewhere"));
    }

    [Fact]
    public async Task Request_HugeAnswer_Fails()
    {
        var body = """{"count":0,"next":null,"results":[]}""".PadRight(PretixHttp.MaxResponseBytes + 1);
        _pretix.FailOnce("events", FakePretixFault.Status(200, body));

        await AssertFailsAsync(ShopFailure.InvalidAnswer, () => _shop.ListEventsAsync(_link.Access, Cancellation));
    }

    [Fact]
    public async Task Request_HostIsNoLongerAllowed_Fails()
    {
        _options.InternalHosts = [];

        await AssertFailsAsync(ShopFailure.AddressRefused, () => ReadAsync());
    }

    [Fact]
    public async Task Request_RateLimited_PausesAllRequestsOfTheDevice()
    {
        var scan = Entry(Gala.Sell("Ada"));
        _pretix.FailOnce("orders", FakePretixFault.RateLimited(40));

        var limited = await AssertFailsAsync(ShopFailure.RateLimited, () => ReadAsync());
        _time.Advance(TimeSpan.FromSeconds(39));
        await AssertFailsAsync(ShopFailure.RateLimited, () => SendAsync(scan));
        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(TimeSpan.FromSeconds(40), limited.RetryAfter);
        Assert.True(await SendAsync(scan));
        Assert.Single(_pretix.Requests, request => request.Has("redeem"));
    }

    [Fact]
    public async Task SendScan_AnswerIsLost_StoresItOnceWithItsTime()
    {
        var ticket = Gala.Sell("Ada", sold => sold.IsBlocked = true);
        var scan = Entry(ticket);
        _time.Advance(TimeSpan.FromHours(1));
        _pretix.Fault = _ => FakePretixFault.LostAnswer;
        await AssertFailsAsync(ShopFailure.Unreachable, () => SendAsync(scan));
        _pretix.Fault = null;

        Assert.True(await SendAsync(scan));
        Assert.True(await SendAsync(Entry(ticket) with { IsExit = true }));

        Assert.Equal(["entry", "exit"], ticket.Checkins.Select(stored => stored.Type));
        Assert.Equal(scan.Time, ticket.Checkins[0].Time);
    }

    [Fact]
    public async Task SendScan_CancelledOrAmbiguousTicket_IsRefusedForGood()
    {
        var ambiguous = Gala.Sell("Ada");
        Gala.Sell("Grace").Secret = $"{ambiguous.Id}";

        Assert.False(await SendAsync(Entry(ambiguous)));
        Assert.False(await SendAsync(Entry(Gala.Sell("Alan", ticket => ticket.IsCanceled = true))));
    }

    [Fact]
    public async Task SendScan_AccessWasRestored_GetsPastTheReplayedRefusal()
    {
        var scan = Entry(Gala.Sell("Ada"));
        _device.HasEvents = false;
        await AssertFailsAsync(ShopFailure.Forbidden, () => SendAsync(scan));
        _device.HasEvents = true;

        Assert.True(await SendAsync(scan));
    }

    [Fact]
    public async Task SendScan_KeyIsLockedAfterACrash_SendsWithoutIt()
    {
        _pretix.Fault = request => request.IdempotencyKey is null ? null : FakePretixFault.Status(409);

        Assert.True(await SendAsync(Entry(Gala.Sell("Ada"))));
    }

    [Fact]
    public async Task AnnulScan_BothAreRepeatedLater_StaysAnnulled()
    {
        var ticket = Gala.Sell("Ada");
        var scan = Entry(ticket);
        _time.Advance(TimeSpan.FromHours(1));

        for (var attempt = 0; attempt < 2; attempt++)
        {
            Assert.True(await SendAsync(scan));
            Assert.True(await _shop.AnnulScanAsync(_link, scan.Id, scan.Time.AddMinutes(15), Cancellation));
        }

        Assert.Empty(ticket.Checkins);
    }

    [Fact]
    public async Task AnnulScan_LateOrForbiddenOrByAnotherDevice_IsRefused()
    {
        var ticket = Gala.Sell("Ada");
        var scan = Entry(ticket);
        await SendAsync(scan);

        Assert.False(await _shop.AnnulScanAsync(_link, scan.Id, scan.Time.AddMinutes(16), Cancellation));
        _device.Profile = FakePretixDevice.ScanProfile;
        Assert.False(await _shop.AnnulScanAsync(_link, scan.Id, scan.Time, Cancellation));
        await ConnectAsync(FakePretixDevice.FullProfile);
        Assert.False(await _shop.AnnulScanAsync(_link, scan.Id, scan.Time, Cancellation));
        Assert.Single(ticket.Checkins);
    }

    private static async Task<ShopException> AssertFailsAsync(ShopFailure expected, Func<Task> action)
    {
        var exception = await Assert.ThrowsAsync<ShopException>(action);
        Assert.Equal(expected, exception.Failure);
        return exception;
    }

    private async Task ConnectAsync(string profile)
    {
        _device = _pretix.AddDevice(profile);
        var access = await _shop.ConnectAsync(_device.SetupCode, Cancellation);
        _link = new("campaign", access, Gala.Slug, $"{Gala.List.Id}", [access.DeviceId]);
    }

    private OutgoingShopScan Entry(FakePretixTicket ticket) =>
        new(Guid.NewGuid(), $"{ticket.Id}", IsExit: false, _time.GetUtcNow());

    private Task<ShopOrderPage> ReadAsync(string? cursor = null) => _shop.ReadOrdersAsync(_link, cursor, Cancellation);

    private Task<bool> SendAsync(OutgoingShopScan scan) => _shop.SendScanAsync(_link, scan, Cancellation);

    /// <summary>Resolves every name to the loopback address.</summary>
    private sealed class LoopbackNames : INetwork
    {
        public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
            Task.FromResult<IPAddress[]>([IPAddress.Loopback]);

        public ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken) =>
            new SocketNetwork().ConnectAsync(endPoint, cancellationToken);
    }
}
