namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that a reader can be created, read and changed without Passerelle's routes.</summary>
public sealed class ReaderManagementTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Create_RepeatedWithASecret_CreatesOneReaderWhoseLocationHidesTheSecret()
    {
        using var campaign = await api.NewCampaignAsync();
        using var watcher = await api.CreateClientWithScopesAsync("tally.read");
        var secret = Guid.NewGuid().ToString();
        var json = $$"""{"name":"Door","secret":"{{secret}}","tally":false}""";

        using var created = await PostAsync(campaign, json);
        using var repeated = await PostAsync(campaign, json);

        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        Assert.Equal(created.Headers.Location, repeated.Headers.Location);
        Assert.EndsWith(secret, (string?)(await created.ReadJsonAsync())["url"], StringComparison.Ordinal);
        var reader = await watcher.GetFromJsonAsync<JsonNode>(created.Headers.Location, Cancellation);
        Assert.Equal("verifying", (string?)reader!["status"]);
        Assert.DoesNotContain(secret, $"{created.Headers.Location} {reader}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Create_ForSomeStopsOfATrip_RecordsEachScanInItsZoneIfThatIsAllowed()
    {
        using var campaign = await api.NewCampaignAsync();
        var preset = $"/api/campaigns/{campaign.Slug}/presets/head-counts?stops=School&stops=Museum&stops=Park";
        using var applied = await campaign.StaffClient.PostAsync(preset.ToUri(), content: null, Cancellation);
        applied.EnsureSuccessStatusCode();
        var door = new TestDoor(campaign, Guid.NewGuid().ToString());
        await CreateAsync(campaign, $$"""{"name":"Bus","secret":"{{door.Reader}}","zones":["museum","main"]}""");
        var ticket = await campaign.NewCertificateAsync();

        Assert.Equal("admitted main", await AskAsync("main"));
        Assert.Equal("admitted museum", await AskAsync(zone: null));
        Assert.Equal("duplicate museum", await AskAsync("park"));
        await door.SendAsync(new DoorEvent(ticket, "ask", "exit") { Zone = "main" });
        Assert.Equal("admitted main", await AskAsync("main"));
        var reader = (await door.GetAsync("configuration"))["reader"]!;
        Assert.Equal(["museum", "main"], reader["zones"]!.AsArray().GetValues<string>());
        Assert.True((bool)reader["holdsNames"]!);

        async Task<string> AskAsync(string? zone)
        {
            var outcome = await door.SendAsync(new DoorEvent(ticket, "ask") { Zone = zone });
            return $"{outcome["answer"]} {outcome["zone"]}";
        }
    }

    [Fact]
    public async Task Change_SomeSettings_KeepsTheOthers()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("", new { name = "Fair", timeZone = "Europe/Paris" });
        var id = await CreateAsync(
            campaign,
            """
            {"name":"Door","gate":"North","direction":"both","walkIns":true,"readableMetadata":["seat"],
            "validityStart":"2020-01-01","validityEnd":"2036-01-31"}
            """
        );
        var expected = await campaign.GetAsync($"/readers/{id}");
        expected["supervisor"] = true;
        expected["validityStart"] = null;

        var changed = await campaign.ChangeReaderAsync(id, new { supervisor = true, validityStart = "" });

        Assert.Equal(expected.ToJsonString(), changed.ToJsonString());
        Assert.Equal("North both seat", $"{changed["gate"]} {changed["direction"]} {changed["readableMetadata"]![0]}");
        Assert.Equal(new DateTimeOffset(2036, 1, 31, 23, 0, 0, TimeSpan.Zero), (DateTimeOffset?)changed["validityEnd"]);
    }

    [Fact]
    public async Task Change_OfPermissions_StaysWithinThoseOfTheCampaign()
    {
        using var campaign = await api.NewCampaignAsync();
        string[] allowed = ["seat", "row"];
        string[] requested = ["seat", "diet"];
        await campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                readableMetadata = allowed,
                offlineRoster = true,
            }
        );
        var id = await CreateAsync(campaign, """{"name":"Door"}""");

        var own = await campaign.ChangeReaderAsync(id, new { readableMetadata = requested });
        var following = await campaign.ChangeReaderAsync(id, new { followsCampaign = true });

        Assert.Equal(["seat"], own["readableMetadata"]!.AsArray().GetValues<string>());
        Assert.True((bool)own["offlineRoster"]!);
        Assert.Equal(allowed, following["readableMetadata"]!.AsArray().GetValues<string>());
    }

    [Theory]
    [InlineData("""{"name":" "}""", "name")]
    [InlineData("""{"zone":"nowhere"}""", "zone")]
    [InlineData("""{"zones":[]}""", "zones")]
    [InlineData("""{"zones":["main","nowhere"]}""", "zones")]
    [InlineData("""{"zones":[null]}""", "zones")]
    [InlineData("""{"tally":false,"walkIns":true}""", "walkIns")]
    [InlineData("""{"validityStart":"soon"}""", "validityStart")]
    [InlineData("""{"validityEnd":"2019-01-01"}""", "validityEnd")]
    [InlineData("""{"readableMetadata":[null]}""", "readableMetadata")]
    [InlineData("""{"followsCampaign":true,"offlineRoster":true}""", "followsCampaign")]
    public async Task Change_WithAnInvalidSetting_NamesTheField(string json, string field)
    {
        using var campaign = await api.NewCampaignAsync();
        var id = await CreateAsync(campaign, """{"name":"Door","validityStart":"2020-01-01"}""");
        using var body = TallyCampaign.CreateJsonContent(json);

        using var response = await campaign.StaffClient.PatchAsync(
            $"/api/campaigns/{campaign.Slug}/readers/{id}".ToUri(),
            body,
            Cancellation
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal(field, Assert.Single(problem["errors"]!.AsObject()).Key);
    }

    private static async Task<string> CreateAsync(TallyCampaign campaign, string json)
    {
        using var response = await PostAsync(campaign, json);
        return (string)(await response.EnsureSuccessStatusCode().ReadJsonAsync())["id"]!;
    }

    private static async Task<HttpResponseMessage> PostAsync(TallyCampaign campaign, string json)
    {
        using var body = TallyCampaign.CreateJsonContent(json);
        return await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/readers".ToUri(),
            body,
            Cancellation
        );
    }
}
