namespace Actors.Tallying.Tests.Api;

// The routes for zones, ticket types, event details, presets and simulated entries.
public sealed partial class CampaignRouteTests
{
    [Fact]
    public async Task SaveZone_WithLocalTimes_ReadsThemInTheEventsTimeZone()
    {
        using var campaign = await api.NewCampaignAsync();
        await PutRulesAsync(campaign, "", """{"name":"Fair","timeZone":"America/New_York"}""");

        var saved = await PutRulesAsync(
            campaign,
            "zones/vip",
            """
            {"name":"Lounge","policy":"limited","max":3,"types":["vip"],"dayEnds":"04:00","checkOut":true,
            "windows":[["2037-01-05T09:00","2037-01-05T23:00:00Z"]]}
            """
        );

        Assert.Equal("""[["2037-01-05T14:00:00Z","2037-01-05T23:00:00Z"]]""", saved["windows"]!.ToJsonString());
        Assert.Equal(3, (int?)saved["max"]);
        Assert.Equal("04:00", (string?)saved["dayEnds"]);
        Assert.True(JsonNode.DeepEquals(saved, await GetRulesAsync(campaign, "zones/vip")));
        Assert.True(JsonNode.DeepEquals(saved, await PutRulesAsync(campaign, "zones/vip", saved.ToJsonString())));
        Assert.Equal("main, vip", JoinIds((await GetRulesAsync(campaign, "zones"))["items"]));
    }

    [Fact]
    public async Task Periods_EndingOnADate_IncludeThatDay()
    {
        using var campaign = await api.NewCampaignAsync();
        await PutRulesAsync(campaign, "", """{"name":"Fair","timeZone":"America/New_York"}""");

        var zone = await PutRulesAsync(campaign, "zones/vip", """{"windows":[["2037-01-05","2037-01-05"]]}""");
        await campaign.PutAsync("/sign-up", new { opensAt = "2037-01-04", closesAt = "2037-01-04" });

        Assert.Equal("""[["2037-01-05T05:00:00Z","2037-01-06T05:00:00Z"]]""", zone["windows"]!.ToJsonString());
        var closesAt = (DateTimeOffset)(await campaign.GetAsync("/sign-up"))["settings"]!["closesAt"]!;
        Assert.Equal(new DateTimeOffset(2037, 1, 5, 5, 0, 0, TimeSpan.Zero), closesAt);
    }

    [Theory]
    [InlineData("""{"checkOut":true,"dayEnds":"04:00","capacity":20}""", false)]
    [InlineData("""{"checkOut":true,"dayEnds":"02:00"}""", true)]
    [InlineData("""{"checkOut":true,"dayEnds":"02:00","checkOutDuringSessions":false}""", false)]
    [InlineData("""{"checkOutDuringSessions":true}""", false)]
    public async Task PutZone_WithANightlyCheckOut_EndsSessionsOnlyByChoice(string body, bool endsSessions)
    {
        using var campaign = await api.NewCampaignAsync();
        await PutRulesAsync(
            campaign,
            "zones/main",
            """{"checkOut":true,"dayEnds":"04:00","checkOutDuringSessions":false}"""
        );

        var saved = await PutRulesAsync(campaign, "zones/main", body);

        Assert.Equal(endsSessions, (bool?)saved["checkOutDuringSessions"]);
    }

    [Theory]
    [InlineData("zones/VIP", "{}", "zone")]
    [InlineData("zones/a", """{"policy":"twice"}""", "policy")]
    [InlineData("zones/a", """{"max":3}""", "policy")]
    [InlineData("zones/a", """{"policy":"limited"}""", "max")]
    [InlineData("zones/a", """{"policy":"limited","max":1001}""", "max")]
    [InlineData("zones/a", """{"name":"a\u0000b"}""", "name")]
    [InlineData("zones/a", """{"types":[null]}""", "types")]
    [InlineData("zones/a", """{"types":["Day 1"]}""", "types")]
    [InlineData("zones/a", """{"windows":[null]}""", "windows")]
    [InlineData("zones/a", """{"windows":[["2037-01-01"]]}""", "windows")]
    [InlineData("zones/a", """{"windows":[["2037-01-01",null]]}""", "windows")]
    [InlineData("zones/a", """{"windows":[["2037-01-02","2037-01-01"]]}""", "windows")]
    [InlineData("zones/a", """{"windows":[["0001-01-01","2037-01-01"]]}""", "windows")]
    [InlineData("zones/a", """{"windows":[["2037-01-01","9999-12-31"]]}""", "windows")]
    [InlineData("zones/a", """{"dayEnds":"24:01"}""", "dayEnds")]
    [InlineData("zones/a", """{"capacity":-1}""", "capacity")]
    [InlineData("zones/a", """{"refuseWhenFull":true}""", "capacity")]
    [InlineData("ticket-types/a", """{"colour":"red"}""", "colour")]
    [InlineData("", """{"name":"Renamed","timeZone":"Romance Standard Time"}""", "timeZone")]
    [InlineData("", """{"name":"Renamed","timeZone":"localtime"}""", "timeZone")]
    [InlineData("", """{"name":"Renamed","startDate":"03/04/2037"}""", "startDate")]
    [InlineData("", """{"name":"Renamed","startDate":"2037-01-02","endDate":"2037-01-01"}""", "endDate")]
    public async Task SaveRules_WithAnInvalidField_NamesItAndSavesNothing(string path, string body, string field)
    {
        using var campaign = await api.NewCampaignAsync();

        using var response = await SendRulesAsync(campaign, HttpMethod.Put, path, body);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal(field, Assert.Single(problem["errors"]!.AsObject()).Key);
        Assert.Equal("main", JoinIds((await GetRulesAsync(campaign, "zones"))["items"]));
        Assert.Equal("The fair", (string?)(await GetRulesAsync(campaign, ""))["name"]);
    }

    [Fact]
    public async Task DeskSearch_WithoutText_NamesTheField()
    {
        using var campaign = await api.NewCampaignAsync();

        using var response = await SendRulesAsync(campaign, HttpMethod.Post, "desk/search", """{"search":""}""");

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]!["search"]);
    }

    [Fact]
    public async Task SaveCampaign_WithoutEventDetails_KeepsThem()
    {
        using var campaign = await api.NewCampaignAsync();
        await PutRulesAsync(campaign, "", """{"name":"Fair","startDate":"2037-01-05","place":"Lyon"}""");

        var renamed = await PutRulesAsync(campaign, "", """{"name":"Show"}""");
        var cleared = await PutRulesAsync(campaign, "", """{"name":"Show","place":""}""");

        Assert.Equal(("2037-01-05", "Lyon"), ((string?)renamed["startDate"], (string?)renamed["place"]));
        Assert.Equal("2037-01-05", (string?)cleared["startDate"]);
        Assert.Null(cleared["place"]);
    }

    [Fact]
    public async Task Capacity_SetOnTheCampaignOrTheMainZone_IsTheSameInBoth()
    {
        using var campaign = await api.NewCampaignAsync();

        await PutRulesAsync(campaign, "", """{"name":"Fair","capacity":800}""");
        Assert.Equal(800, (int?)(await PutRulesAsync(campaign, "zones/main", """{"policy":"once"}"""))["capacity"]);

        await PutRulesAsync(campaign, "zones/main", """{"capacity":500,"refuseWhenFull":true}""");
        Assert.Equal(500, (int?)(await GetRulesAsync(campaign, ""))["capacity"]);

        await PutRulesAsync(campaign, "zones/main", """{"capacity":0}""");
        Assert.Null((await GetRulesAsync(campaign, ""))["capacity"]);
    }

    [Fact]
    public async Task DeleteTicketType_WhileAZoneListsIt_IsRefused()
    {
        using var campaign = await api.NewCampaignAsync();
        await PutRulesAsync(campaign, "ticket-types/vip", """{"name":"VIP","colour":"#AA00FF"}""");
        await PutRulesAsync(campaign, "zones/lounge", """{"types":["vip"]}""");

        using var refused = await SendRulesAsync(campaign, HttpMethod.Delete, "ticket-types/vip");
        await PutRulesAsync(campaign, "zones/lounge", "{}");
        using var deleted = await SendRulesAsync(campaign, HttpMethod.Delete, "ticket-types/vip");
        using var missing = await SendRulesAsync(campaign, HttpMethod.Get, "ticket-types/vip");

        await refused.ShouldBeProblemAsync(HttpStatusCode.Conflict, "ticket_type_in_use");
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        await missing.ShouldBeProblemAsync(HttpStatusCode.NotFound, "ticket_type_unknown");
    }

    [Theory]
    [InlineData("""{"policy":"once"}""")]
    [InlineData("""{"windows":[["2036-04-03T08:00:00Z","2036-04-03T18:00:00Z"]]}""")]
    public async Task DeleteTicketType_ThatLimitsATicket_IsRefused(string limits)
    {
        using var campaign = await api.NewCampaignAsync();
        await PutRulesAsync(campaign, "ticket-types/day", limits);
        await campaign.NewCertificateAsync(new { data = new { name = "Ada" }, type = "day" });

        using var refused = await SendRulesAsync(campaign, HttpMethod.Delete, "ticket-types/day");

        await refused.ShouldBeProblemAsync(HttpStatusCode.Conflict, "ticket_type_in_use");
    }

    [Fact]
    public async Task ApplyPreset_SeveralDays_NeedsDatesAndCreatesDayTickets()
    {
        using var campaign = await api.NewCampaignAsync();
        using var refused = await SendRulesAsync(campaign, HttpMethod.Post, "presets/several-days");
        await PutRulesAsync(campaign, "", """{"name":"Fair","startDate":"2037-01-05","endDate":"2037-01-06"}""");

        using var applied = await SendRulesAsync(campaign, HttpMethod.Post, "presets/several-days");

        await refused.ShouldBeProblemAsync(HttpStatusCode.Conflict, "dates_needed");
        Assert.Equal("day-1, day-2", JoinIds((await applied.ReadJsonAsync())["ticketTypes"]));
        Assert.Empty((await GetRulesAsync(campaign, "presets"))["items"]![1]!["changes"]!.AsArray());
    }

    [Fact]
    public async Task CheckAdmission_ForEachZoneAndTime_ExplainsTheAnswerAndRecordsNothing()
    {
        using var campaign = await api.NewCampaignAsync();
        await PutRulesAsync(campaign, "zones/main", """{"checkOut":true,"dayEnds":"04:00"}""");
        await PutRulesAsync(campaign, "zones/lounge", """{"types":["vip"]}""");
        var ticket = await campaign.NewCertificateAsync();
        var reader = await campaign.NewReaderAsync();
        var path = $"certificates/{ticket}/admission";
        Assert.Equal("admitted", (string?)(await GetRulesAsync(campaign, path))["answer"]);
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(ticket) } });

        var again = await GetRulesAsync(campaign, path);
        var later = await GetRulesAsync(campaign, $"{path}?at=2137-01-05T09:00");
        var earlier = await GetRulesAsync(campaign, $"{path}?at=2001-01-05T09:00");
        var lounge = await GetRulesAsync(campaign, $"{path}?zone=lounge");
        using var nowhere = await SendRulesAsync(campaign, HttpMethod.Get, $"{path}?zone=roof");

        Assert.Equal("duplicate", (string?)again["answer"]);
        Assert.Contains("by Gate.", (string?)again["explanation"], StringComparison.Ordinal);
        Assert.True((bool)later["admitted"]!);
        Assert.True((bool)earlier["admitted"]!);
        Assert.Equal("The ticket has no type. Only vip tickets can enter.", (string?)lounge["explanation"]);
        await nowhere.ShouldBeProblemAsync(HttpStatusCode.NotFound, "zone_unknown");
        Assert.Single((await GetRulesAsync(campaign, $"certificates/{ticket}/scans"))["items"]!.AsArray());
    }

    [Theory]
    [InlineData("zones/lounge")]
    [InlineData("ticket-types/vip")]
    public async Task PutRule_Twice_CreatesItAndThenReplacesIt(string path)
    {
        using var campaign = await api.NewCampaignAsync();

        using var created = await SendRulesAsync(campaign, HttpMethod.Put, path, "{}");
        using var replaced = await SendRulesAsync(campaign, HttpMethod.Put, path, "{}");

        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        Assert.Equal($"/api/campaigns/{campaign.Slug}/{path}", created.Headers.Location?.OriginalString);
        Assert.Equal(HttpStatusCode.OK, replaced.StatusCode);
    }

    [Fact]
    public async Task CloseZone_UntilItIsReopened_RefusesEntriesAndListsThemInTheLatestScans()
    {
        using var campaign = await api.NewCampaignAsync();
        var open = await PutRulesAsync(campaign, "zones/main", """{"windows":[["2020-01-01","2099-01-01"]]}""");
        var door = await TestDoor.CreateAsync(campaign);
        var ticket = await campaign.NewCertificateAsync();

        await PostAsync(campaign, "zones/main/close");
        Assert.Equal("closed", await door.AskAsync(ticket));
        Assert.True(JsonNode.DeepEquals(open, await PostAsync(campaign, "zones/main/reopen")));
        Assert.Equal("admitted", await door.AskAsync(ticket));

        Assert.Equal(["admitted", "closed"], GetPropertyOfEachItem(await GetAsync(campaign, "latest-scans"), "answer"));
        var refusals = await GetAsync(campaign, "latest-scans?refusedOnly=true");
        Assert.Equal(["closed"], GetPropertyOfEachItem(refusals, "answer"));
    }

    [Fact]
    public async Task ListConflicts_WhenTheFilterEmptiesAPage_ContinuesWithTheNext()
    {
        using var campaign = await api.NewCampaignAsync();
        var door = await TestDoor.CreateAsync(campaign);
        var ticket = await campaign.NewCertificateAsync();
        await door.AskAsync(ticket);
        await door.SendAsync(new DoorEvent(ticket, "admitted"));
        await door.SendAsync(new DoorEvent(ticket, "admitted"));
        var ids = GetPropertyOfEachItem(await GetAsync(campaign, "conflicts"), "id");
        await PostAsync(campaign, $"conflicts/{ids[0]}/resolve");

        var open = await GetAsync(campaign, "conflicts?resolved=false&limit=1");

        Assert.Equal([ids[1]], GetPropertyOfEachItem(open, "id"));
        Assert.Equal([ids[0]], GetPropertyOfEachItem(await GetAsync(campaign, "conflicts?resolved=true"), "id"));
        Assert.Empty(GetPropertyOfEachItem(await GetAsync(campaign, $"conflicts?cursor={open["cursor"]}"), "id"));
    }

    private static string JoinIds(JsonNode? items) =>
        string.Join(", ", items!.AsArray().Select(item => (string?)item!["id"]));

    private static Task<JsonNode> GetRulesAsync(TallyCampaign campaign, string path) =>
        ReadRulesAsync(campaign, HttpMethod.Get, path, body: null);

    private static Task<JsonNode> PutRulesAsync(TallyCampaign campaign, string path, string body) =>
        ReadRulesAsync(campaign, HttpMethod.Put, path, body);

    private static async Task<JsonNode> ReadRulesAsync(
        TallyCampaign campaign,
        HttpMethod method,
        string path,
        string? body
    )
    {
        using var response = await SendRulesAsync(campaign, method, path, body);
        var json = await response.ReadJsonAsync();
        Assert.True(response.StatusCode is HttpStatusCode.OK or HttpStatusCode.Created, json.ToJsonString());
        return json;
    }

    private static async Task<HttpResponseMessage> SendRulesAsync(
        TallyCampaign campaign,
        HttpMethod method,
        string path,
        string? body = null
    )
    {
        using var request = new HttpRequestMessage(method, $"/api/campaigns/{campaign.Slug}/{path}".ToUri());
        request.Content = body is null ? null : TallyCampaign.CreateJsonContent(body);
        return await campaign.StaffClient.SendAsync(request, TestContext.Current.CancellationToken);
    }
}
