namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the places that tickets without a session hold and fill.</summary>
public sealed class SessionPlaceTests(SharedApiFactory api) : IAsyncLifetime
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
        _door = new(_campaign, await _campaign.NewReaderAsync(new { enable_tallying = true, walk_ins = true }));
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(SessionScope.Any)]
    [InlineData(SessionScope.NotChosen)]
    public async Task Museum_TicketEntersTwiceAndIsUndone_FillsOnePlaceOfOneSlotMeanwhile(SessionScope scope)
    {
        await _campaign.PutAsync("/zones/main", new { policy = "unlimited" });
        await AddSessionsAsync(places: 5, -1, 0, 1);
        var ticket = await IssueAsync(scope);
        await IssueAsync(scope);
        Assert.Equal([5, 5, 5], await ListAsync("free"));

        DoorEvent[] entries = [new($"{ticket}", "admitted"), new($"{ticket}", "admitted")];
        await _door.SendAsync(entries[0]);
        await _door.SendAsync(entries[1]);
        Assert.Equal([5, 4, 5], await ListAsync("free"));

        foreach (var entry in entries)
        {
            await _door.SendAsync(new DoorEvent($"{ticket}", Answer: null, "undo") { Related = entry.Event });
        }

        Assert.Equal([5, 5, 5], await ListAsync("free"));
    }

    [Fact]
    public async Task Shelter_WithItsLastPlaceTaken_WarnsOfTheNextWalkIn()
    {
        await AddSessionsAsync(places: 20, 0, 24);
        var regulars = new List<Guid>();
        for (var index = 0; index < 16; index++)
        {
            regulars.Add(await IssueAsync(SessionScope.Every));
        }

        await _door.SendAsync(new DoorEvent($"{regulars[0]}", "admitted"));
        for (var index = 0; index < 4; index++)
        {
            Assert.Null((await AddWalkInAsync())["fullSession"]);
        }

        Assert.Equal([0, 4], await ListAsync("free"));

        var atDoor = await AddWalkInAsync();
        await _campaign.PutAsync("/ticket-types/guest", new { });
        var atDesk = await PostAsync(
            "desk/members",
            new
            {
                requestId = Guid.NewGuid(),
                name = "Bo",
                type = "guest",
            }
        );

        Assert.Equal("issued", (string?)atDoor["outcomes"]!.AsObject().Single().Value!["outcome"]);
        Assert.Equal("""{"places":20,"taken":21,"awaited":15}""", atDoor["fullSession"]!.ToJsonString());
        Assert.Equal("""{"places":20,"taken":22,"awaited":15}""", atDesk["fullSession"]!.ToJsonString());
        Assert.Equal([22, 16], await ListAsync("taken"));
        Assert.Equal([6, 0], await ListAsync("tickets"));
        var readiness = await GetAsync("readiness");
        Assert.Contains("22 taken out of 20", readiness.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task TermTicket_HoldsPlacesOnlyWhereItIsExpected_AlsoAfterATransfer()
    {
        var sessions = await AddSessionsAsync(places: 9, -24, 24, 48, 72, 96);
        await Grains.GetEventSessionsGrain(_campaign.Slug).CallOffAsync(sessions[2], site: "", text: null);
        var transferred = await IssueAsync(SessionScope.Every);
        await IssueAsync(SessionScope.Every, new(Validity: new(_now.AddDays(-2), _now.AddHours(80))));
        await IssueAsync(SessionScope.Every, new(Validity: new(_now.AddHours(80), End: null)));
        await IssueAsync(SessionScope.Every, new(Type: "visitor"));
        await _campaign.PutAsync("/ticket-types/visitor", new { });
        Assert.Equal([1, 3, 0, 3, 3], await ListAsync("taken"));

        await Tickets.TransferAsync(_campaign.Slug, transferred, new(Name: "Grace Hopper"));
        Assert.Equal([1, 3, 0, 3, 3], await ListAsync("taken"));

        await _campaign.PutAsync("/zones/main", new { types = new[] { "visitor" } });
        Assert.Equal([0, 1, 0, 1, 1], await ListAsync("taken"));
    }

    [Fact]
    public async Task TermTicket_Revoked_GivesItsPlaceToTheWaitingList()
    {
        var sessions = await AddSessionsAsync(places: 1, 72, 96);
        var ticket = await IssueAsync(SessionScope.Every);
        var signUps = Grains.GetSignUpGrain(_campaign.Slug);
        await signUps.SaveSettingsAsync(new(IsPublished: true), "http://localhost");
        var form = SignUpForms.Create() with { Sessions = [sessions[0]] };
        await signUps.SubmitAsync(form);
        Assert.Equal(ConfirmSignUpStatus.Waiting, await signUps.ConfirmAsync(form.Id));

        await Tickets.RevokeAsync(_campaign.Slug, ticket);

        Assert.Equal([1, 0], await ListAsync("held"));
        Assert.Equal([0, 1], await ListAsync("free"));
    }

    [Fact]
    public async Task Import_IntoAPlaceOfATermTicket_WarnsOfOverbooking()
    {
        var sessions = await AddSessionsAsync(places: 1, 72);
        await IssueAsync(SessionScope.Every);
        using var file = new StringContent("Name\nBob Roy", Encoding.UTF8, "text/csv");

        using var response = await _campaign.StaffClient.PostAsync(
            GetUrl($"import?suggestions=true&preview=true&answers=session:{sessions[0]}"),
            file,
            Cancellation
        );

        Assert.Contains("2 taken out of 1", (await response.ReadJsonAsync()).ToJsonString(), StringComparison.Ordinal);
    }

    /// <summary>Adds sessions of 40 minutes, each of which is half over some hours from now.</summary>
    private async Task<List<Guid>> AddSessionsAsync(int places, params int[] hours)
    {
        var starts = hours.Select(hour => _now.AddHours(hour).AddMinutes(-20));
        var added = await Grains
            .GetEventSessionsGrain(_campaign.Slug)
            .AddAsync([.. starts.Select(start => new TimeWindow(start, start.AddMinutes(40)))], places);
        return [.. added.Sessions.Select(session => session.Id)];
    }

    private async Task<Guid> IssueAsync(SessionScope scope, TicketEdit? details = null)
    {
        var id = Guid.NewGuid();
        var edit = (details ?? new()) with { Name = "Ada Lovelace", Scope = scope };
        await Tickets.IssueAsync(_campaign.Slug, new NewTicket(id, edit));
        return id;
    }

    /// <summary>Adds a walk-in and checks it in, as a phone does. Returns the answer to the first step.</summary>
    private async Task<JsonNode> AddWalkInAsync()
    {
        var certificate = Guid.NewGuid();
        using var response = await _campaign.AnonymousClient.PostAsJsonAsync(
            $"/pointage/walk-ins?uuid={_door.Reader}",
            new { walkIns = new[] { new { certificate, surname = "Roy" } } },
            Cancellation
        );
        await _door.SendAsync(new DoorEvent($"{certificate}", "admitted"));
        return (await response.ReadJsonAsync())["data"]!;
    }

    private async Task<List<int>> ListAsync(string figure) =>
        [.. (await GetAsync("sessions?from=2020-01-01"))["items"]!.AsArray().Select(item => (int)item![figure]!)];

    private async Task<JsonNode> GetAsync(string path)
    {
        using var response = await _campaign.StaffClient.GetAsync(GetUrl(path), Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync(GetUrl(path), body, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }

    private Uri GetUrl(string path) => $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();
}
