namespace Actors.Tallying.Tests.Api;

/// <summary>Asks every view which session a visit counts for, after tickets and sessions have changed.</summary>
public sealed class VisitSessionTests(SettlingApi api) : IClassFixture<SettlingApi>, IAsyncLifetime
{
    private readonly List<string> _sessions = [];
    private TallyCampaign _campaign = null!;
    private DateTimeOffset _midnight;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private Tickets Tickets => api.Services.GetRequiredService<Tickets>();

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        await _campaign.PutAsync("", new { name = "Museum", timeZone = "UTC" });
        _midnight = new DateTimeOffset(api.Clock.GetUtcNow().UtcDateTime.Date, TimeSpan.Zero).AddDays(1);
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData(9.25, 0)]
    [InlineData(10.6, 0)]
    [InlineData(11, 1)]
    [InlineData(12.5, 1)]
    public async Task Voucher_DuringOrOutsideTheSlots_CountsForTheRunningOrElseTheNearest(double hour, int slot)
    {
        await AddSessionsAsync((10, 11), (11, 12));

        await CheckInAtAsync(hour, await IssueAsync(session: null));

        Assert.Equal([slot], await AskEveryViewAsync());
        Assert.Equal([1 - slot, slot], await ListTakenAsync());
    }

    [Fact]
    public async Task Voucher_AroundASlotWithinALongerSession_CountsForWhatStartedLast()
    {
        await AddSessionsAsync((9, 18), (10, 11));

        foreach (var hour in new[] { 9.75, 10.5, 11.1, 17 })
        {
            await CheckInAtAsync(hour, await IssueAsync(session: null));
        }

        Assert.Equal([0, 0, 0, 1], await AskEveryViewAsync());
        Assert.Equal([3, 1], await ListTakenAsync());
    }

    [Fact]
    public async Task Voucher_WhoseSlotIsThenOverlappedAndMoved_KeepsItEvenIfUploadedLate()
    {
        var door = await TestDoor.CreateAsync(_campaign);
        await AddSessionsAsync((10, 11), (11, 12));
        var offline = await IssueAsync(session: null);
        await CheckInAtAsync(10.6, await IssueAsync(session: null));
        await MoveToAsync(10.75);

        await AddSessionsAsync((10.5, 11.5));
        await MoveSessionAsync(0, start: 15, end: 16);
        await door.SendAsync(new DoorEvent($"{offline}", "admitted") { Timestamp = At(10.7).ToUnixTimeSeconds() });
        await CheckInAtAsync(10.9, await IssueAsync(session: null));

        Assert.Equal([0, 0, 2], await AskEveryViewAsync());
        Assert.Equal([2, 0, 1], await ListTakenAsync());
    }

    [Fact]
    public async Task Voucher_WhoseSlotIsPostponedToAnotherDay_TakesNoPlaceOfTheNext()
    {
        await AddSessionsAsync((10, 11), (11, 12));
        await CheckInAtAsync(10.6, await IssueAsync(session: null));
        await MoveToAsync(10.75);

        await MoveSessionAsync(0, start: 24 + 10, end: 24 + 11);

        Assert.Empty(await AskEveryViewAsync());
        Assert.Equal([0, 0], await ListTakenAsync());
    }

    [Theory]
    [InlineData(11.5, 1)]
    [InlineData(24 + 10.5, 2)]
    public async Task WalkIn_WhoReturnsAndIsReplaced_KeepsEachVisitWithItsSession(double returnsAt, int second)
    {
        await AddSessionsAsync((10, 11), (11, 12), (24 + 10, 24 + 11));
        await _campaign.PutAsync("/ticket-types/guest", new { name = "Guest" });
        await MoveToAsync(10.9);
        var added = await PostAsync("/desk/members", new IssuePassRequest(Guid.NewGuid(), "Ann Roy", "guest", ""));
        var walkIn = (Guid)added["certificateId"]!;
        await PostAsync($"/certificates/{walkIn}/check-in");
        await MoveToAsync(returnsAt);

        Assert.True((bool)(await PostAsync($"/desk/walk-ins/{walkIn}/renew"))["renewed"]!);
        Assert.Equal([0], await AskEveryViewAsync());
        await CheckInAtAsync(returnsAt + 0.1, walkIn);
        await PostAsync($"/certificates/{walkIn}/replace");
        await api.Clock.SettleAsync();

        Assert.Equal([0, second], await AskEveryViewAsync());
        Assert.Equal([1, 2 - second, second - 1], await ListTakenAsync());
        var listed = await _campaign.GetAsync($"/certificates?sessionId={_sessions[0]}");
        Assert.Equal(_sessions[0], (string?)Assert.Single(listed["items"]!.AsArray())!["sessionId"]);
        var ofDay = await _campaign.GetAsync($"/certificates?day={At(0):yyyy-MM-dd}");
        Assert.Equal(_sessions[second % 2], (string?)Assert.Single(ofDay["items"]!.AsArray())!["sessionId"]);
    }

    /// <param name="booked">The ticket's session at the entry, or null for a voucher.</param>
    [Theory]
    [InlineData(0, 9.75, 2, 0)] // Within its session, whose doors were open.
    [InlineData(0, 10.75, 1, 0)] // Within its session, although the doors of the next were open too.
    [InlineData(null, 10.5, 2, 0)]
    [InlineData(null, 13.75, 1, 1)] // Outside all sessions.
    [InlineData(2, 10.25, 0, 0)] // A wrong booking.
    [InlineData(2, 10.25, 1, 1)]
    [InlineData(1, 10.6, 0, 0)] // A wrong booking, which admitted because its doors were open.
    public async Task Ticket_MovedBeforeItsScanIsUploaded_TakesAlongOnlyAVisitOutsideItsSession(
        int? booked,
        double hour,
        int movedTo,
        int expected
    )
    {
        var door = await TestDoor.CreateAsync(_campaign);
        await AddSessionsAsync((10, 11), (11, 12), (16, 17));
        var ticket = await IssueAsync(booked);
        await MoveToAsync(15.5);
        await Tickets.ChangeAsync(_campaign.Slug, ticket, new(SessionId: Guid.Parse(_sessions[movedTo])));
        var entry = new DoorEvent($"{ticket}", "admitted") { Timestamp = At(hour).ToUnixTimeSeconds() };

        await door.SendAsync(entry);

        Assert.Equal([expected], await AskEveryViewAsync());
        Assert.Equal(expected == movedTo ? 1 : 2, (await ListTakenAsync()).Sum());
        await door.SendAsync(new DoorEvent($"{ticket}", Answer: null, "undo") { Related = entry.Event });
        Assert.Empty(await AskEveryViewAsync());
        Assert.Equal(1, (await ListTakenAsync()).Sum());
    }

    [Fact]
    public async Task DeleteUnused_SessionsWithAVisitButNoTicket_KeepsThem()
    {
        await AddSessionsAsync((10, 11), (11, 12), (12, 13), (16, 17));
        var moved = await IssueAsync(session: 0);
        await CheckInAtAsync(10.5, moved);
        await CheckInAtAsync(11.5, await IssueAsync(session: null));
        await Tickets.ChangeAsync(_campaign.Slug, moved, new(SessionId: Guid.Parse(_sessions[3])));
        Assert.Equal([0, 1], await AskEveryViewAsync());

        var deleted = await api
            .Services.GetRequiredService<IGrainFactory>()
            .GetEventSessionsGrain(_campaign.Slug)
            .DeleteUnusedAsync(new(At(0), At(24)), id: null);

        Assert.Equal(1, deleted);
    }

    [Fact]
    public async Task AllDays_WithUnusedVouchers_ExpectsOnlyTheTicketsThatASessionExpects()
    {
        await AddSessionsAsync((10, 11), (11, 12));
        var booked = await IssueAsync(session: 1);
        await IssueAsync(session: null);
        await CheckInAtAsync(10.5, await IssueAsync(session: null));
        await MoveToAsync(13);
        await Tickets.IssueAsync(_campaign.Slug, new NewTicket(Guid.NewGuid(), new(Scope: SessionScope.Every)));

        foreach (var filter in new[] { "", "zone=main" })
        {
            var figures = await _campaign.GetAsync($"/attendance?{filter}");
            var awaited = await _campaign.GetAsync($"/certificates?status=expected&{filter}");
            Assert.Equal((2, 1), ((int)figures["people"]!, (int)figures["notArrived"]!));
            Assert.Equal(booked, (Guid)Assert.Single(awaited["items"]!.AsArray())!["id"]!);
        }

        var overviews = api.Services.GetRequiredService<CampaignOverviewStore>();
        Assert.Equal(2, (await overviews.GetTotalsAsync(_campaign.Slug, Cancellation)).Attendees);
    }

    [Theory]
    [InlineData("deleted", false)]
    [InlineData("erased", false)]
    [InlineData("revoked", false)]
    [InlineData("revoked", true)]
    [InlineData("moved", false)]
    [InlineData("moved", true)]
    public async Task Stay_OfATicketThatNoLongerFollowsItsSession_LastsUntilItsNewEnd(string change, bool isLate)
    {
        var door = await TestDoor.CreateAsync(_campaign);
        await AddSessionsAsync((10, 11), (24 + 10, 24 + 11));
        var ticket = await IssueAsync(session: 0);
        var entry = new DoorEvent($"{ticket}", "admitted") { Timestamp = At(10.25).ToUnixTimeSeconds() };
        await MoveToAsync(10.5);
        if (!isLate)
        {
            await door.SendAsync(entry);
        }

        var grain = api.Services.GetRequiredService<IGrainFactory>().GetCertificateGrain(ticket);
        Task changing = change switch
        {
            "deleted" => grain.DeleteAsync(_campaign.Slug, onlyIfUntouched: false),
            "erased" => grain.EraseAsync(_campaign.Slug, revoke: false),
            "revoked" => grain.RevokeAsync(_campaign.Slug),
            _ => grain.ChangeAsync(_campaign.Slug, new(SessionId: Guid.Parse(_sessions[1]))),
        };
        await changing;

        await MoveSessionAsync(0, start: 10, end: 14);
        await door.SendAsync(entry);
        await api.Clock.SettleAsync();

        foreach (var (hour, inside) in new[] { (14, 1), (14.25, 0) })
        {
            await MoveToAsync(hour);
            Assert.Equal(inside, (int)(await _campaign.GetAsync("/statistics"))["inside"]!);
            Assert.Equal(inside, (await _campaign.GetAsync("/certificates?status=inside"))["items"]!.AsArray().Count);
        }
    }

    /// <summary>Returns the number of each visit's session, if the lists, figures, report and export agree.</summary>
    private async Task<List<int>> AskEveryViewAsync()
    {
        var stays = await _campaign.StaffClient.GetStringAsync(GetUrl("/stays.csv"), Cancellation);
        // The export above waited for the attendee index, so the store can be read directly.
        var rules = await api.Services.GetRequiredService<EntryRulesLookup>().GetCurrentAsync(_campaign.Slug);
        var report = await api
            .Services.GetRequiredService<SessionAttendanceStore>()
            .PageAsync(_campaign.Slug, rules, new(At(0), At(72)), new(), api.Clock.GetUtcNow(), Cancellation);
        List<int> visits = [];
        foreach (var (number, id) in _sessions.Index())
        {
            var reported = report.Items.Single(item => item.Session.Id == Guid.Parse(id));
            var figures = await _campaign.GetAsync($"/attendance?sessionId={id}");
            var list = await _campaign.GetAsync($"/certificates?sessionId={id}&status=came");
            var cell = SessionTexts.FormatCell(reported.Session, TimeZoneInfo.Utc);
            Assert.Equal((reported.Expected, reported.Came), ((long)figures["people"]!, (long)figures["came"]!));
            Assert.Equal(reported.Came, list["items"]!.AsArray().Count);
            Assert.Equal(reported.Came, stays.AsSpan().Count($"\"{cell}\"".AsSpan()));
            visits.AddRange(Enumerable.Repeat(number, (int)reported.Came));
        }

        return visits;
    }

    private async Task<List<int>> ListTakenAsync()
    {
        var items = (await _campaign.GetAsync("/sessions?from=2020-01-01"))["items"]!.AsArray();
        return _sessions.ConvertAll(id => (int)items.Single(item => (string?)item!["id"] == id)!["taken"]!);
    }

    private DateTimeOffset At(double hours) => _midnight.AddSeconds(Math.Round(hours * 3600));

    private Task MoveToAsync(double hours)
    {
        api.Clock.JumpTo(At(hours));
        return api.Clock.SettleAsync();
    }

    private async Task AddSessionsAsync(params (double Start, double End)[] times)
    {
        foreach (var (start, end) in times)
        {
            var added = await PostAsync("/sessions", new { start = At(start), end = At(end) });
            _sessions.Add((string)added["items"]![0]!["id"]!);
        }
    }

    private async Task MoveSessionAsync(int session, double start, double end)
    {
        using var response = await _campaign.StaffClient.PatchAsJsonAsync(
            GetUrl($"/sessions/{_sessions[session]}"),
            new { start = At(start), end = At(end) },
            Cancellation
        );
        response.EnsureSuccessStatusCode();
        await api.Clock.SettleAsync();
    }

    /// <param name="session">The number of a session, or null for a voucher for any.</param>
    private async Task<Guid> IssueAsync(int? session)
    {
        var id = Guid.NewGuid();
        var details = session is { } number
            ? new TicketEdit(Name: "Ann", SessionId: Guid.Parse(_sessions[number]))
            : new TicketEdit(Name: "Ann", Scope: SessionScope.Any);
        await Tickets.IssueAsync(_campaign.Slug, new NewTicket(id, details));
        return id;
    }

    private async Task CheckInAtAsync(double hours, Guid ticket)
    {
        await MoveToAsync(hours);
        Assert.Equal("admitted", (string?)(await PostAsync($"/certificates/{ticket}/check-in"))["answer"]);
    }

    private async Task<JsonNode> PostAsync(string path, object? body = null)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync(GetUrl(path), body ?? new { }, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }

    private Uri GetUrl(string path) => $"/api/campaigns/{_campaign.Slug}{path}".ToUri();
}
