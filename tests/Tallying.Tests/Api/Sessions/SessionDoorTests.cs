namespace Actors.Tallying.Tests.Api;

/// <summary>Tests what scanners and the desk know about sessions and weekly visits.</summary>
public sealed class SessionDoorTests(SharedApiFactory api) : IAsyncLifetime
{
    private readonly DateTimeOffset _now = DateTimeOffset.FromUnixTimeSeconds((long)TallyCampaign.UnixSecondsNow);
    private TallyCampaign _campaign = null!;
    private TestDoor _door = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => api.Services.GetRequiredService<IGrainFactory>();

    private Tickets Tickets => api.Services.GetRequiredService<Tickets>();

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _door = new(
            _campaign,
            await _campaign.NewReaderAsync(
                new
                {
                    enable_tallying = true,
                    walk_ins = true,
                    offline_roster = true,
                }
            )
        );
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Configuration_SaysWhichTypesArePassesAndHowLongTheyLast()
    {
        await _campaign.PutAsync("/ticket-types/season", new { isPass = true, validFor = new { months = 3 } });

        var type = (await _door.GetAsync("configuration"))["rules"]!["types"]!["season"]!;

        Assert.True((bool?)type["isPass"]);
        Assert.Equal(3, (int?)type["validFor"]!["months"]);
    }

    [Fact]
    public async Task Configuration_ListsOnlyTheNearbySessions()
    {
        await AddSessionAsync(days: 14);
        await AddSessionAsync(days: -7);
        var next = await AddSessionAsync(days: 7);

        var session = Assert.Single((await _door.GetAsync("configuration"))["rules"]!["sessions"]!.AsArray())!;

        Assert.Equal(next, (Guid)session["id"]!);
        Assert.Equal(_now.AddDays(7).AddMinutes(-30), (DateTimeOffset)session["validityStart"]!);
    }

    [Fact]
    public async Task Snapshot_OmitsPastTickets_ButNotAUsedOneThatWasMovedOn()
    {
        var today = await AddSessionAsync(days: 0);
        var past = await AddSessionAsync(days: -7);
        await IssueAsync(past);
        var moved = await IssueAsync(past);
        await _door.SendAsync(new DoorEvent($"{moved}", "admitted"));
        await Tickets.ChangeAsync(_campaign.Slug, moved, new(SessionId: today));

        var snapshot = await DownloadedSnapshot.GetAsync(_campaign, _door.Reader);
        var change = (await _door.GetAsync("certificates"))["data"]!["certificates"]!.AsArray()[^1]!;

        Assert.NotNull(snapshot.Header["prunedBefore"]);
        Assert.Equal(today, (Guid)Assert.Single(snapshot.Tickets).Value["sessionId"]!);
        Assert.Single(snapshot.GetEvents($"{moved}"));
        Assert.Equal(today, (Guid)change["sessionId"]!);
        Assert.Equal(_now.AddMinutes(75), (DateTimeOffset)change["signedUntil"]!);
        Assert.Equal(_now.AddMinutes(75).AddDays(-7), (DateTimeOffset)change["firstSignedUntil"]!);
    }

    [Fact]
    public async Task WalkIn_JoinsTheStatedSessionOrElseTheCurrentOne_UnlessItIsAPass()
    {
        var today = await AddSessionAsync(days: 0);
        var yesterday = await AddSessionAsync(days: -1);
        await _campaign.PutAsync("/ticket-types/season", new { isPass = true });

        Assert.Equal(yesterday, (await AddWalkInAsync(new() { ["sessionId"] = yesterday })).SessionId);
        Assert.Equal(today, (await AddWalkInAsync([])).SessionId);
        Assert.Null((await AddWalkInAsync(new() { ["sessionId"] = null })).SessionId);
        Assert.Null((await AddWalkInAsync(new() { ["sessionId"] = today, ["type"] = "season" })).SessionId);
    }

    [Fact]
    public async Task WalkIn_OutsideASession_IsOnlyForTheTimeOfTheVisit()
    {
        var yesterday = await AddSessionAsync(days: -1);
        var nextMonth = await AddSessionAsync(days: 30);

        CertificateInfo[] unplaced =
        [
            await AddWalkInAsync([]),
            await AddWalkInAsync(new() { ["sessionId"] = null }),
            await AddWalkInAsync(new() { ["sessionId"] = nextMonth }),
            await AddWalkInAsync(new() { ["timestamp"] = _now.AddDays(30).ToUnixTimeSeconds() }),
        ];
        var late = await AddWalkInAsync(new() { ["timestamp"] = _now.AddDays(-1).ToUnixTimeSeconds() });

        Assert.All(unplaced, ticket => Assert.Null(ticket.SessionId));
        Assert.All(unplaced, ticket => Assert.InRange(ticket.ValidityEnd!.Value, _now, _now.AddDays(1)));
        Assert.Equal(yesterday, late.SessionId);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task WalkIn_ForASessionThatIsGone_GetsAShortTicket(bool isEventCalledOff)
    {
        if (isEventCalledOff)
        {
            await Grains.GetEntryRulesGrain(_campaign.Slug).ChangeAsync(new(CallOff: true));
        }

        var ticket = await AddWalkInAsync(new() { ["sessionId"] = Guid.NewGuid() });

        Assert.Null(ticket.SessionId);
        Assert.InRange(ticket.ValidityEnd!.Value, _now, _now.AddDays(1));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Renew_WalkInOfYesterday_AdmitsTheSameTicketToday(bool isAtDesk)
    {
        var yesterday = await AddSessionAsync(days: -1);
        var today = await AddSessionAsync(days: 0);
        var id = (await AddWalkInAsync(new() { ["sessionId"] = yesterday })).Id;
        var atDesk = await PostAsync("desk/search", new { search = "Roy" });
        var atDoor = await PostOnReaderAsync("search", new { search = "Roy" });
        Assert.True((bool)atDesk["items"]![0]!["renewable"]!);
        Assert.Equal(id, (Guid)Assert.Single(atDoor["data"]!["renewable"]!.AsArray())!);

        bool[] attempts = [await RenewAsync(id, isAtDesk), await RenewAsync(id, isAtDesk)];

        Assert.Equal([true, false], attempts);
        Assert.Equal(today, (await Grains.GetCertificateGrain(id).GetAsync())!.SessionId);
        Assert.Equal("admitted", (string?)(await PostAsync($"certificates/{id}/check-in", new { }))["answer"]);
    }

    [Fact]
    public async Task Renew_BetweenSessions_IsOnlyForTheTimeOfTheVisit()
    {
        var yesterday = await AddSessionAsync(days: -1);
        await AddSessionAsync(days: 1);
        var id = (await AddWalkInAsync(new() { ["sessionId"] = yesterday })).Id;

        await RenewAsync(id, isAtDesk: false);

        var ticket = (await Grains.GetCertificateGrain(id).GetAsync())!;
        Assert.Null(ticket.SessionId);
        Assert.InRange(ticket.ValidityStart!.Value, _now.AddHours(-1), _now.AddHours(1));
        Assert.InRange(ticket.ValidityEnd!.Value, _now.AddHours(11), _now.AddHours(13));
    }

    [Fact]
    public async Task Renew_BlockedRevokedOrNoWalkIn_ChangesNothing()
    {
        var yesterday = await AddSessionAsync(days: -1);
        await AddSessionAsync(days: 0);
        var blocked = (await AddWalkInAsync(new() { ["sessionId"] = yesterday })).Id;
        var revoked = (await AddWalkInAsync(new() { ["sessionId"] = yesterday })).Id;
        await Tickets.ChangeAsync(_campaign.Slug, blocked, new(Blocked: true));
        await Tickets.RevokeAsync(_campaign.Slug, revoked);

        foreach (var id in new[] { blocked, revoked, await IssueAsync(yesterday) })
        {
            Assert.False(await RenewAsync(id, isAtDesk: false));
            Assert.Equal(yesterday, (await Grains.GetCertificateGrain(id).GetAsync())!.SessionId);
        }

        Assert.Equal("blocked", (string?)(await PostAsync($"certificates/{blocked}/check-in", new { }))["answer"]);
    }

    [Fact]
    public async Task Renew_OnAScannerWithoutTheRight_IsNeitherOfferedNorAllowed()
    {
        var yesterday = await AddSessionAsync(days: -1);
        var id = (await AddWalkInAsync(new() { ["sessionId"] = yesterday })).Id;
        _door = new(_campaign, await _campaign.NewReaderAsync(new { enable_tallying = true, offline_roster = true }));

        var found = await PostOnReaderAsync("search", new { search = "Roy" });
        var refused = await PostOnReaderAsync("walk-ins/renew", new { certificate = id });

        Assert.Single(found["data"]!["certificates"]!.AsArray());
        Assert.Null(found["data"]!["renewable"]);
        Assert.Contains("walk_ins_not_allowed", refused.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Renew_WalkInWhomTheDeskAdded_JoinsTheCurrentSession()
    {
        var yesterday = await AddSessionAsync(days: -1);
        var today = await AddSessionAsync(days: 0);
        await _campaign.PutAsync("/ticket-types/guest", new { name = "Guest" });
        var added = await PostAsync("desk/members", new IssuePassRequest(Guid.NewGuid(), "Ann Roy", "guest", ""));
        var id = (Guid)added["certificateId"]!;
        await Tickets.ChangeAsync(_campaign.Slug, id, new(SessionId: yesterday));

        Assert.True(await RenewAsync(id, isAtDesk: true));

        Assert.Equal(today, (await Grains.GetCertificateGrain(id).GetAsync())!.SessionId);
    }

    [Theory]
    [InlineData("Lovelace")]
    [InlineData("ada@example.org")]
    public async Task DeskSearch_ForARegular_ListsTheNearestSessionsFirst(string search)
    {
        var sessions = new List<Guid>();
        foreach (var days in new[] { 0, 2, -7, 14, -21 })
        {
            sessions.Add(await AddSessionAsync(days));
            await IssueAsync(sessions[^1]);
        }

        var found = await PostAsync("desk/search", new { search });

        Assert.Equal(sessions, found["items"]!.AsArray().Select(item => (Guid)item!["session"]!["id"]!));
    }

    [Fact]
    public async Task CheckIn_SecondInAWeek_NamesTheLastVisitAndTheNext()
    {
        // The week does not end during the test, in any time zone.
        var next = DateOnly.FromDateTime(_now.UtcDateTime).AddDays(3);
        var weekStarts = next.DayOfWeek.ToString().ToLowerInvariant();
        await _campaign.PutAsync("/zones/main", new { policy = "weekly", weekStarts });
        var ticket = await _campaign.NewCertificateAsync();
        var entry = await _door.SendAsync(new DoorEvent(ticket, "ask"));

        var refusal = await PostAsync($"certificates/{ticket}/check-in", new { });

        var visits = refusal["visits"].Deserialize<VisitDates>(JsonSerializerOptions.Web)!;
        Assert.Equal(next, visits.Next);
        Assert.InRange(visits.Last, next.AddDays(-4), next.AddDays(-2));
        Assert.NotNull(entry["terms"]!["periodStart"]);
        var rules = (await _door.GetAsync("configuration"))["rules"]!;
        Assert.Equal(weekStarts, (string?)rules["zones"]!["main"]!["weekStarts"]);
    }

    private async Task<Guid> AddSessionAsync(int days)
    {
        var start = _now.AddDays(days);
        var added = await PostAsync("sessions", new { start, end = start.AddHours(1) });
        return (Guid)added["items"]![0]!["id"]!;
    }

    private async Task<Guid> IssueAsync(Guid session)
    {
        var id = Guid.NewGuid();
        var details = new TicketEdit(Name: "Ada Lovelace", Email: "ada@example.org", SessionId: session);
        await Tickets.IssueAsync(_campaign.Slug, new NewTicket(id, details));
        return id;
    }

    private async Task<CertificateInfo> AddWalkInAsync(JsonObject item)
    {
        var id = Guid.NewGuid();
        item["certificate"] = id;
        item["surname"] = "Roy";
        using var response = await _campaign.AnonymousClient.PostAsJsonAsync(
            $"/pointage/walk-ins?uuid={_door.Reader}",
            new { walkIns = new[] { item } },
            Cancellation
        );
        return Assert.IsType<CertificateInfo>(await Grains.GetCertificateGrain(id).GetAsync());
    }

    private async Task<bool> RenewAsync(Guid id, bool isAtDesk)
    {
        var result = isAtDesk
            ? await PostAsync($"desk/walk-ins/{id}/renew", new { })
            : (await PostOnReaderAsync("walk-ins/renew", new { certificate = id }))["data"]!;
        return (bool)result["renewed"]!;
    }

    private async Task<JsonNode> PostOnReaderAsync(string path, object body)
    {
        var uri = $"/pointage/{path}?uuid={_door.Reader}";
        using var response = await _campaign.AnonymousClient.PostAsJsonAsync(uri, body, Cancellation);
        return await response.ReadJsonAsync();
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        var uri = $"/api/campaigns/{_campaign.Slug}/{path}";
        using var response = await _campaign.StaffClient.PostAsJsonAsync(uri, body, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }
}
