namespace Actors.Tallying.Tests.Api;

// Tests a shop that is old, faulty or hostile.
public sealed partial class ShopSyncTests
{
    /// <summary>JSON values for a field. Null leaves the field out.</summary>
    private static readonly string?[] s_oddValues =
    [
        null,
        "null",
        "{}",
        "[0]",
        "1e400",
        "\"0001-01-01T00:00:00Z\"",
        "\"9999-12-31T23:59:59-14:00\"",
    ];

    [Fact]
    public async Task Orders_OfAnOlderServer_AreLoadedWithTheirCheckIns()
    {
        var orders = Encoding
            .UTF8.GetString(SampleFiles.Read("pretix/orders-older-server.json"))
            .Replace("\"list\": 1", $"\"list\": {Gala.List.Id}", StringComparison.Ordinal)
            .Replace("2027-01-01T01:00:00Z", $"{TimeProvider.System.GetUtcNow():O}", StringComparison.Ordinal);
        Serve("orders", orders);

        await ConnectAsync();

        Assert.Equal("admitted", await ScanAsync("h8j2f5d9s3a7g1l4e6w0q8z2x5c9v3b7"));
        Assert.Equal("duplicate", await ScanAsync("k3v9x2m7q4w8z1c6b5n0t7r2y4u8p3d6"));
    }

    [Fact]
    public async Task Cancellation_WithAnyOneOddField_IsApplied()
    {
        string[] ofOrder = ["code", "status", "email", "invoice_address", "valid_if_pending", "positions"];
        string[] ofPosition = ["id", "secret", "item", "attendee_name", "canceled", "valid_until", "checkins"];
        string[] ofCheckIn = ["id", "list", "type", "datetime", "device_id"];
        var cases = ofOrder
            .Concat(ofPosition.Select(field => $"positions.{field}"))
            .Concat(ofCheckIn.Select(field => $"positions.checkins.{field}"))
            .SelectMany(path => s_oddValues.Select(value => (Path: path, Value: value, Sold: Gala.Sell("Ada Veld"))))
            .ToList();
        await ConnectAsync();
        var ticketStore = api.Services.GetRequiredService<TicketStore>();
        Assert.Equal(cases.Count, await ticketStore.CountAsync(_campaign.Slug, since: null, Cancellation));

        foreach (var (path, value, sold) in cases)
        {
            Gala.Scan(sold);
            Gala.Change(sold, ticket =>
            {
                ticket.Order.Status = FakePretixOrder.Canceled;
                ticket.Order.Corrupt = order => SetField(order, path, value);
            });
        }

        await SynchroniseAsync();

        Assert.Equal(0, await ticketStore.CountAsync(_campaign.Slug, since: null, Cancellation));
    }

    [Theory]
    [InlineData("positions.attendee_name", "5", "admitted")]
    [InlineData("positions.valid_until", "\"9999-12-31T23:59:59Z\"", "admitted")]
    [InlineData("positions.valid_until", "\"soon\"", "blocked")]
    [InlineData("positions.canceled", "\"yes\"", "blocked")]
    [InlineData("positions.blocked", "\"admin\"", "blocked")]
    [InlineData("positions", "[]", "blocked")]
    [InlineData("status", "null", "blocked")]
    public async Task PaidTicket_WithAnOddField_EntersOnlyIfItsValidityIsClear(string path, string json, string answer)
    {
        var sold = Gala.Sell("Ada Veld");
        var other = Gala.Sell("Bo Kern");
        await ConnectAsync();
        Gala.Change(other, ticket => ticket.Order.Corrupt = order => SetField(order, path, json));
        await ChangeAsync(sold, ticket => ticket.Order.Corrupt = order => SetField(order, path, json));
        await ChangeAsync(other, ticket => ticket.Order.Corrupt = null);

        Assert.Equal(answer, await ScanAsync(sold.Secret));
        Assert.Equal("admitted", await ScanAsync(other.Secret));
    }

    [Theory]
    [InlineData("positions.checkins")]
    [InlineData("positions.checkins.list")]
    [InlineData("positions.checkins.datetime")]
    [InlineData("positions.checkins.device_id")]
    public async Task CheckIns_WithoutAField_AreNeitherWithdrawnNorCountedTwice(string path)
    {
        var theirs = Gala.Sell("Ada Veld");
        var ours = Gala.AddTicket(theirs.Order, "Bo Kern");
        Gala.Scan(theirs);
        await ConnectAsync();
        Assert.Equal("admitted", await ScanAsync(ours.Secret));
        await SynchroniseAsync();
        await Eventually.TrueAsync(() => ours.Checkins.Count == 1);

        await ChangeAsync(theirs, ticket =>
        {
            ticket.Order.Corrupt = order => SetField(order, path, json: null);
            ticket.Name = "Ada Velde";
        });

        Assert.Contains("Ada Velde", await ListNamesAsync());
        Assert.Equal(2, (await _door.ListAsync()).Count);
        Assert.Equal("duplicate", await ScanAsync(theirs.Secret));
    }

    [Theory]
    [InlineData("gala", """{"slug":null,"name":5,"date_from":"soon","timezone":null}""", true)]
    [InlineData("items", """{"results":[{"id":1,"name":null,"variations":null}],"count":"1"}""", true)]
    [InlineData("checkinlists", """{"results":[{"id":LIST,"all_products":true,"exit_all_at":5}]}""", true)]
    [InlineData("checkinlists", """{"results":[{"id":LIST,"all_products":"no"}]}""", false)]
    [InlineData("items", "<h1>Error</h1>", false)]
    public async Task Cancellation_WhileTheCatalogueIsOdd_IsApplied(string route, string body, bool loadsSales)
    {
        var cancelled = Gala.Sell("Ada Veld");
        var kept = Gala.AddTicket(cancelled.Order, "Bo Kern");
        await ConnectAsync();
        Serve(route, body.Replace("LIST", $"{Gala.List.Id}", StringComparison.Ordinal));
        var sold = Gala.Sell("Cy Dorn");

        await ChangeAsync(cancelled, ticket => ticket.IsCanceled = true);

        Assert.Equal("blocked", await ScanAsync(cancelled.Secret));
        Assert.Equal("admitted", await ScanAsync(kept.Secret));
        Assert.Equal(loadsSales ? "admitted" : "unknown", await ScanAsync(sold.Secret));
    }

    [Fact]
    public async Task Events_NameInALanguageThatIsALoneSurrogate_IsListed()
    {
        Serve("events", """{"count":1,"next":null,"results":[{"slug":"gala","name":{"\ud800":"Gala"}}]}""");

        var events = await _campaign.GetAsync("/shop/events");

        Assert.Equal("Gala", (string?)Assert.Single(events["items"]!.AsArray())!["name"]);
    }

    [Theory]
    [InlineData("events")]
    [InlineData("gala")]
    [InlineData("questions")]
    [InlineData("checkinlists")]
    [InlineData("items")]
    [InlineData("orders")]
    public async Task Preview_KeysAndTextsWithLoneSurrogates_AreIgnored(string route)
    {
        const string Fields = """
            "\ud800":1,"slug":"gala","name":{"\ud800":"a","en":"\udc00"},"date_from":"0001-01-01T00:00:00Z",
            "variations":[],"all_products":true,"limit_products":[],"allow_multiple_entries":false,
            "allow_entry_after_exit":true,"exit_all_at":"9999-12-31T23:59:59Z","rules":{"\ud800":1}
            """;
        Serve(route, $$"""{ {{Fields}},"count":1,"next":null,"results":[{"id":{{Gala.List.Id}},{{Fields}} }]}""");

        using var response = await PostAsync("shop/preview", Choice);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Theory]
    [InlineData("orders", """{"count":1,"next":null,"results":[ZEROS]}""", 5_000)]
    [InlineData("orders", """{"count":1,"next":null,"results":[{"positions":[ZEROS]}]}""", 2_000_000)]
    [InlineData("items", """{"count":1,"next":"more","results":[{"id":1,"variations":[ZEROS]}]}""", 100_000)]
    public async Task Preview_AnswerWithTooManyValues_IsRejected(string route, string body, int count)
    {
        Serve(route, body.Replace("ZEROS", string.Join(',', Enumerable.Repeat(0, count)), StringComparison.Ordinal));

        using var response = await PostAsync("shop/preview", Choice);

        await response.ShouldBeProblemAsync(HttpStatusCode.BadGateway, "shop_invalid_answer");
    }

    [Fact]
    public async Task SetUpCode_RefusedWithALoneSurrogate_IsExplained()
    {
        _pretix.Fault = _ => FakePretixFault.Status(400, """{"token":["used"],"\ud800":1}""");
        var setUpCode = $$"""{"\ud800":1,"url":"{{_pretix.Url}}","token":"abc"}""";

        using var response = await _campaign.StaffClient.PutAsJsonAsync(
            GetUri("shop/device"),
            new { setUpCode },
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "shop_code_refused");
    }

    /// <summary>Sets or removes the field with a dotted path, in each element of the arrays on that path.</summary>
    private static void SetField(JsonObject parent, string path, string? json)
    {
        if (path.Split('.', 2) is [var name, var rest])
        {
            foreach (var child in parent[name]!.AsArray())
            {
                SetField(child!.AsObject(), rest, json);
            }
        }
        else if (json is null)
        {
            parent.Remove(path);
        }
        else
        {
            parent[path] = JsonNode.Parse(json);
        }
    }
}
