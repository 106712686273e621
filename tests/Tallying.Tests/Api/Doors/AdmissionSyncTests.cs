namespace Actors.Tallying.Tests.Api;

/// <summary>Tests zones, answers and overrides on the routes and the hub that reader pages use.</summary>
public sealed class AdmissionSyncTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Configuration_EventWithDates_SaysUntilWhenScansAreEarly()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                timeZone = "UTC",
                startDate = "2037-01-05",
                startTime = "19:00",
            }
        );
        var door = await TestDoor.CreateAsync(campaign, "main");

        var configuration = await door.GetAsync("configuration");

        Assert.Equal(
            new DateTimeOffset(2037, 1, 5, 13, 0, 0, TimeSpan.Zero),
            (DateTimeOffset?)configuration["campaign"]!["earlyUntil"]
        );
    }

    [Fact]
    public async Task Configuration_WithZonesAndTypes_HasTheCurrentRules()
    {
        using var campaign = await api.NewCampaignAsync();
        string[][] windows =
        [
            ["2030-07-01T08:00:00Z", "2030-07-01T18:00:00Z"],
        ];
        await campaign.PutAsync("/ticket-types/day-1", new { name = "Day 1", windows });
        await campaign.PutAsync("/zones/lounge", new { policy = "limited", max = 3 });
        var door = await TestDoor.CreateAsync(campaign, "lounge", supervisor: true);

        var configuration = await door.GetAsync("configuration");

        Assert.Equal("lounge", (string?)configuration["reader"]!["zone"]);
        Assert.True((bool)configuration["reader"]!["supervisor"]!);
        var rules = configuration["rules"]!;
        Assert.Equal("Europe/Paris", (string?)rules["timeZone"]);
        Assert.Equal(["main", "lounge"], rules["zones"]!.AsObject().Select(zone => zone.Key));
        Assert.Equal(
            """{"name":null,"policy":"limited","max":3,"types":null,"windows":null,"dayEnds":"00:00","""
                + "\"checkOut\":false,\"capacity\":null,\"refuseWhenFull\":false}",
            rules["zones"]!["lounge"]!.ToJsonString()
        );
        Assert.Equal(JsonSerializer.Serialize(windows), rules["types"]!["day-1"]!["windows"]!.ToJsonString());
        Assert.Equal("#2447c5", (string?)rules["types"]!["day-1"]!["colour"]);
    }

    [Fact]
    public async Task Sync_ClientsOfProtocol1NextToZones_GetOnlyEventsThatTheyReadCorrectly()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { policy = "once", types = new[] { "vip" } });
        var main = await TestDoor.CreateAsync(campaign);
        var lounge = await TestDoor.CreateAsync(campaign, "lounge");
        var older = await TestDoor.CreateAsync(campaign, "lounge");
        var vip = await campaign.NewCertificateAsync(new { type = "vip" });
        var standard = await campaign.NewCertificateAsync();
        await main.AskAsync(vip);
        await lounge.AskAsync(vip);
        await lounge.AskAsync(vip);
        await lounge.AskAsync(standard);

        var previousPage = await older.ListAsync(new { since = "" });
        var seedClient = await older.ListAsync(new { since = 0 });
        var currentPage = await older.ListAsync();
        var ownScans = await lounge.ListAsync(new { since = "" });

        Assert.Equal(["seen first", "refused duplicate", "refused foreign"], previousPage.Select(Describe));
        Assert.Equal(["seen first"], seedClient.Select(Describe));
        Assert.Equal(["seen first", "seen first", "seen duplicate", "seen foreign"], currentPage.Select(Describe));
        Assert.All(previousPage, logged => Assert.Null(logged["terms"]));

        // The previous page would upload its own scan again if it were listed with another type.
        Assert.Equal(["seen first", "seen duplicate", "seen foreign"], ownScans.Select(Describe));

        static string Describe(JsonNode logged) => $"{logged["type"]} {logged["outcome"]}";
    }

    [Fact]
    public async Task Sync_ScanWithoutAnAnswer_IsAQuestionUnlessTheCursorIsNumeric()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { types = new[] { "vip" } });
        var door = await TestDoor.CreateAsync(campaign, "lounge");
        var ticket = await campaign.NewCertificateAsync();

        Assert.Equal("""{"outcome":"foreign","answer":"wrong-type"}""", await ScanAsync(since: ""));
        Assert.Equal("""{"outcome":"foreign","answer":"admitted"}""", await ScanAsync(since: 0));

        async Task<string> ScanAsync(object since)
        {
            DoorEvent[] events = [new(ticket, Answer: null)];
            var response = await campaign.SyncAsync(door.Reader, new { events, since });
            return response["outcomes"]![events[0].Event]!.ToJsonString();
        }
    }

    [Fact]
    public async Task Push_ToPagesOfBothProtocols_FollowsTheReadersZoneOnlyForProtocol1()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { });
        var main = await TestDoor.CreateAsync(campaign);
        var lounge = await TestDoor.CreateAsync(campaign, "lounge");
        var watcher = await TestDoor.CreateAsync(campaign);
        await using var previousPage = await ReaderPage.ConnectAsync(api, watcher.Reader);
        await using var currentPage = await ReaderPage.ConnectAsync(api, watcher.Reader, protocol: 2);

        await lounge.AskAsync(await campaign.NewCertificateAsync());
        await main.AskAsync(await campaign.NewCertificateAsync());

        Assert.Equal("lounge", await WaitForZoneOfNextEventAsync(currentPage));
        Assert.Equal("main", await WaitForZoneOfNextEventAsync(previousPage));

        await campaign.ChangeReaderAsync(watcher.Reader, new { name = "Moved", zone = "lounge" });
        JsonNode configuration;
        do
        {
            configuration = await previousPage.WaitForPushAsync("Configuration");
        } while ((string?)configuration["reader"]!["zone"] != "lounge");
        await main.AskAsync(await campaign.NewCertificateAsync());
        await lounge.AskAsync(await campaign.NewCertificateAsync());

        Assert.Equal("lounge", await WaitForZoneOfNextEventAsync(previousPage));

        static async Task<string?> WaitForZoneOfNextEventAsync(ReaderPage page) =>
            (string?)(await page.WaitForPushAsync("Events"))["events"]![0]!["zone"];
    }

    [Fact]
    public async Task HubScan_WithProtocol2_ReturnsTheTermsAndPushesTheCheckOutTime()
    {
        using var campaign = await api.NewCampaignAsync();
        var checkOut = TimeProvider.System.GetUtcNow().AddHours(12);
        var dayEnds = checkOut.ToString("HH:mm", CultureInfo.InvariantCulture);
        await campaign.PutAsync("", new { name = "The fair", timeZone = "UTC" });
        await campaign.PutAsync("/zones/lounge", new { dayEnds, checkOut = true });
        var door = await TestDoor.CreateAsync(campaign, "lounge");
        await using var page = await ReaderPage.ConnectAsync(api, door.Reader, protocol: 2);
        var scan = TallyCampaign.CreateScan(await campaign.NewCertificateAsync());

        var (result, _) = await page.CallHubMethodAsync("Scan", scan);

        var until = checkOut.ToUnixTimeSeconds() / 60 * 60;
        Assert.Equal("lounge", (string?)result!["zone"]);
        Assert.Equal(until, (decimal)result["terms"]!["until"]!);
        JsonNode? counts;
        do
        {
            counts = (await page.WaitForPushAsync("Counters"))["zones"]!["lounge"];
        } while ((int?)counts?["inside"] != 1);
        var pushed = Assert.Single(counts!["checkOuts"]!.AsArray())!;
        Assert.Equal(until, (decimal)pushed["at"]!);
        Assert.Equal(1, (int)pushed["count"]!);
    }

    [Fact]
    public async Task Ask_AfterAnExtensionAndAnUpgrade_AdmitsTheSameTicketAtOnce()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { types = new[] { "vip" } });
        var door = await TestDoor.CreateAsync(campaign, "lounge");
        var ticket = await campaign.NewCertificateAsync(new { validity_end = "2020-01-01" });
        Assert.Equal("expired", await door.AskAsync(ticket));

        await SaveAsync(new { validity_end = "2200-01-01T00:00:00Z" });
        var extended = await door.SendAsync(new DoorEvent(ticket, "ask"));
        await SaveAsync(new { validity_end = "2200-01-01T00:00:00Z", type = "vip" });
        var upgraded = await door.SendAsync(new DoorEvent(ticket, "ask"));

        Assert.Equal("wrong-type", (string?)extended["answer"]);
        Assert.Equal("admitted", (string?)upgraded["answer"]);
        var state = upgraded["ticket"]!.AsObject();
        Assert.Equal("vip", (string?)state["type"]);
        Assert.Equal((long)extended["ticket"]!["version"]!, (long)state["version"]!);
        Assert.Equal((long)extended["ticket"]!["revision"]! + 1, (long)state["revision"]!);
        var listed = (await door.GetAsync("certificates"))["data"]!["certificates"]![0]!;
        Assert.All(state, member => Assert.True(JsonNode.DeepEquals(member.Value, listed[member.Key]), member.Key));

        async Task SaveAsync(object body)
        {
            var uri = $"/qrcode/{campaign.Slug}/save-certificate/{ticket}".ToUri();
            await TallyCampaign.ReadDataAsync(await campaign.StaffClient.PostAsJsonAsync(uri, body, Cancellation));
        }
    }

    [Theory]
    [InlineData(false, "blocked", null)]
    [InlineData(true, "admitted", """["blocked"]""")]
    public async Task Ask_WithAnOverride_IsAdmittedOnlyAtASupervisor(bool supervisor, string answer, string? recorded)
    {
        using var campaign = await api.NewCampaignAsync();
        var door = await TestDoor.CreateAsync(campaign, supervisor: supervisor);
        var ticket = await campaign.NewCertificateAsync(new { blocked = true });

        var outcome = await door.SendAsync(new DoorEvent(ticket, "ask") { Override = ["blocked", "blocked"] });

        Assert.Equal(answer, (string?)outcome["answer"]);
        Assert.Equal(recorded, outcome["override"]?.ToJsonString());
        Assert.Equal(recorded, (await campaign.GetAsync("/events"))["items"]![0]!["override"]?.ToJsonString());
    }

    [Theory]
    [InlineData("seen", "duplicate")]
    [InlineData("seen", "unconfirmed")]
    [InlineData("refused", "declined")]
    public async Task Sync_RefusalMadeByTheDoor_IsLoggedAndUsesNoEntry(string type, string answer)
    {
        using var campaign = await api.NewCampaignAsync();
        var door = await TestDoor.CreateAsync(campaign);
        var ticket = await campaign.NewCertificateAsync();

        var outcome = await door.SendAsync(new DoorEvent(ticket, answer, type));

        Assert.Equal(answer, (string?)outcome["answer"]);
        var logged = Assert.Single((await campaign.GetAsync("/events"))["items"]!.AsArray())!;
        Assert.Equal($"refused {answer} main", $"{logged["type"]} {logged["answer"]} {logged["zone"]}");
        Assert.Empty(await door.ListAsync(new { since = 0 }));
        Assert.Equal("admitted", await door.AskAsync(ticket));
    }

    [Fact]
    public async Task Sync_AfterTheReaderWasMoved_CountsItsOfflineScansInTheFormerZone()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { });
        var door = await TestDoor.CreateAsync(campaign, supervisor: true);
        var ticket = await campaign.NewCertificateAsync();
        await campaign.ChangeReaderAsync(door.Reader, new { name = "Moved", zone = "lounge" });
        await campaign.ChangeReaderAsync(door.Reader, new { name = "Renamed" });

        var offline = await door.SendAsync(new DoorEvent(ticket, "admitted") { Zone = "main" });
        var asked = await door.SendAsync(new DoorEvent(ticket, "ask") { Zone = "main" });

        Assert.Equal("main", (string?)offline["zone"]);
        Assert.Equal("lounge admitted", $"{asked["zone"]} {asked["answer"]}");
        var line = (await campaign.GetAsync("/readers"))["items"]![0]!;
        Assert.Equal("lounge", (string?)line["zone"]);
        Assert.True((bool)line["supervisor"]!);
    }

    [Fact]
    public async Task AddReader_InAnUnknownZone_ListsTheZones()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/lounge", new { });

        using var response = await campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}/readers".ToUri(),
            new { name = "Door", zone = "launge" },
            Cancellation
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Contains("main, lounge", (string?)problem["detail"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ask_TwentyAtOnceForTwoPlaces_AdmitsExactlyTwo()
    {
        using var campaign = await api.NewCampaignAsync();
        await campaign.PutAsync("/zones/workshop", new { capacity = 2, refuseWhenFull = true });
        var doors = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => TestDoor.CreateAsync(campaign, "workshop")));
        var tickets = await Task.WhenAll(doors.Select(_ => campaign.NewCertificateAsync()));

        var answers = await Task.WhenAll(doors.Zip(tickets, (door, ticket) => door.AskAsync(ticket)));

        Assert.Equal(2, answers.Count(answer => answer == "admitted"));
        Assert.Equal(18, answers.Count(answer => answer == "full"));
        var statistics = await campaign.GetAsync("/statistics");
        Assert.Equal(0, (int)statistics["inside"]!);
        Assert.Equal(
            """{"inside":2,"entries":2,"exits":0,"capacity":2}""",
            statistics["zones"]!["workshop"]!.ToJsonString()
        );
    }

    [Fact]
    public async Task Ask_After100PeopleUsedFourOfflineDoors_IsRightForEverybody()
    {
        const int MaxPassages = 5;
        using var campaign = await api.NewCampaignAsync();
        var doors = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => TestDoor.CreateAsync(campaign)));
        var tickets = await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => campaign.NewCertificateAsync()));
        var times = await DoorEvent.CreatePastTimesAsync(MaxPassages);
        var backlogs = doors.ToDictionary(door => door, _ => new List<DoorEvent>());
        var expected = new List<string?>();
        foreach (var (person, ticket) in tickets.Index())
        {
            // Each person alternates between entering and leaving. The digits of a number in base 4 choose the doors.
            var passages = person % MaxPassages + 1;
            var route = person * 37;
            for (var passage = 0; passage < passages; passage++)
            {
                var scan = passage % 2 == 0 ? new DoorEvent(ticket, "admitted") : new DoorEvent(ticket, "left", "exit");
                backlogs[doors[route % doors.Length]].Add(scan with { Timestamp = times[passage] });
                route /= doors.Length;
            }

            expected.Add(passages % 2 == 1 ? "duplicate" : "admitted");
        }

        foreach (var (door, backlog) in backlogs)
        {
            await door.UploadAsync(backlog);
        }

        var statistics = await campaign.GetAsync("/statistics");
        var questions = tickets.Select(ticket => new DoorEvent(ticket, "ask")).ToList();
        var outcomes = await doors[0].UploadAsync(questions);

        Assert.Equal(expected, questions.Select(question => (string?)outcomes[question.Event]!["answer"]));
        Assert.Equal(expected.Count(answer => answer == "duplicate"), (int)statistics["inside"]!);
    }
}
