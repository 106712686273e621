namespace Actors.Tallying.Tests.Api;

/// <summary>Follows attendees through their stays, with the default rules and a clock that moves.</summary>
public sealed class PresenceTests(SettlingApi api) : IClassFixture<SettlingApi>, IAsyncLifetime
{
    private TallyCampaign _campaign = null!;
    private DateTimeOffset _midnight;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        await _campaign.PutAsync("", new { name = "Club", timeZone = "UTC" });
        _midnight = new DateTimeOffset(api.Clock.GetUtcNow().UtcDateTime.Date, TimeSpan.Zero).AddDays(1);
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task CheckOut_FortyMinutesLate_IsAnExitThatFreesNoSecondPlace()
    {
        await _campaign.PutAsync("/zones/main", new { capacity = 1, refuseWhenFull = true });
        var (first, second) = (await AddSessionAsync(10, 11), await AddSessionAsync(11, 13));
        var (ann, bob, cy) = (await IssueAsync(first), await IssueAsync(second), await IssueAsync(second));
        await ScanAtAsync(10, ann);

        Assert.Equal("admitted", await ScanAtAsync(11.5, bob));
        Assert.Equal(("left", "not-checked-out"), await GetStateAsync(ann));
        Assert.Equal([ann], await ListAsync("/zones/main/roll?state=not-checked-out"));
        Assert.Equal("left", await ScanAtAsync(11 + (40 / 60d), ann, "check-out"));

        Assert.Equal("full", await ScanAtAsync(12, cy));
        Assert.Equal(("left", "checked-out"), await GetStateAsync(ann));
        Assert.Matches($",1:40:00,{ann},.*,Checked out", await ReadCsvAsync("stays.csv"));
    }

    [Theory]
    [InlineData(14, 1)]
    [InlineData(24 + 10, 0)]
    [InlineData((7 * 24) + 10, 0)]
    public async Task Entry_BeforeItsSessionWasPostponed_CountsForItOnlyOnTheSameDay(int newStart, int arrived)
    {
        var session = await AddSessionAsync(10, 11);
        var ann = await IssueAsync(session);
        await IssueAsync(session);
        await ScanAtAsync(10, ann);
        await ScanAtAsync(10.1, ann, "check-out");

        using var moved = await _campaign.StaffClient.PatchAsJsonAsync(
            GetUrl($"/sessions/{session}"),
            new { start = At(newStart), end = At(newStart + 1) },
            Cancellation
        );
        moved.EnsureSuccessStatusCode();
        await MoveToAsync(newStart + 0.5);

        Assert.Equal(arrived, (await ListAsync($"/certificates?sessionId={session}&status=came")).Count);
        Assert.Equal(2 - arrived, (await ListAsync($"/certificates?sessionId={session}&status=expected")).Count);
        Assert.Equal(arrived, (int)(await _campaign.GetAsync($"/attendance?sessionId={session}"))["came"]!);
        var rules = await api.Services.GetRequiredService<EntryRulesLookup>().GetCurrentAsync(_campaign.Slug);
        var figures = api.Services.GetRequiredService<SessionAttendanceStore>();
        var live = await figures.FindCurrentOrNextAsync(_campaign.Slug, rules, At(newStart), Cancellation);
        var report = await figures.PageAsync(
            _campaign.Slug,
            rules,
            new(At(0), At(200)),
            new(),
            At(newStart),
            Cancellation
        );
        Assert.Equal(Assert.Single(report.Items), live);
    }

    [Fact]
    public async Task Ticket_TransferredAndBack_KeepsEachStayWithItsPersonAndCountsTwoPeople()
    {
        var ticket = $"{Guid.NewGuid()}";
        var cat = new { data = new { name = "Cat" }, metadata = new { email = "cat@example.org" } };
        await _campaign.PutAsync($"/certificates/{ticket}", cat);
        await VisitAsync(10);
        await TransferAsync("Kim", "kim@example.org");
        await VisitAsync(24 + 10);
        await TransferAsync("Cat", "cat@example.org");
        await VisitAsync(48 + 10);

        var rows = (await ReadCsvAsync("stays.csv")).Split("\r\n", StringSplitOptions.RemoveEmptyEntries).Skip(1);
        Assert.Equal(["Cat,cat@", "Kim,kim@", "Cat,cat@"], rows.Select(row => row[..8]));
        var rules = await api.Services.GetRequiredService<EntryRulesLookup>().GetCurrentAsync(_campaign.Slug);
        var registers = api.Services.GetRequiredService<RegisterReader>();
        var register = await registers.ReadAsync(_campaign.Slug, rules, Register.AllDays, Cancellation);
        Assert.Equal([2, 1], Register.SortBySurname(register.People).Select(person => person.Dates.Count()));
        var person = await registers.FindPersonAsync(_campaign.Slug, rules, Guid.Parse(ticket), Cancellation);
        Assert.Equal(2, person!.Dates.Count());

        async Task VisitAsync(int hour)
        {
            Assert.Equal("admitted", await ScanAtAsync(hour, ticket));
            await ScanAtAsync(hour + 1, ticket, "check-out");
        }

        async Task TransferAsync(string name, string email) =>
            ticket = (string)
                (
                    await PostAsync(
                        $"/certificates/{ticket}/transfer",
                        new { data = new { name }, metadata = new { email } }
                    )
                )["id"]!;
    }

    [Fact]
    public async Task Stay_ClearedOrADayOld_HasNoExitAndNoDuration()
    {
        var session = await AddSessionAsync(10, 11);
        var (ann, bob) = (await IssueAsync(session), await IssueAsync(session));
        await ScanAtAsync(10, ann);
        await ScanAtAsync(10, bob);
        Assert.False((bool)(await PostAsync($"/certificates/{ann}/clear-stay"))["cleared"]!);
        await MoveToAsync(12);

        Assert.True((bool)(await PostAsync($"/certificates/{ann}/clear-stay"))["cleared"]!);

        Assert.Equal([bob], await ListAsync("/zones/main/roll"));
        Assert.Equal([ann], await ListAsync("/certificates?status=no-exit-recorded"));
        Assert.Empty(await ListAsync("/certificates?status=checked-out"));
        Assert.Equal(0, (int)(await _campaign.GetAsync("/statistics"))["exits"]!);
        Assert.Equal("absent", await ScanAtAsync(24 + 11.25, bob, "check-out"));
        var stays = await ReadCsvAsync("stays.csv");
        Assert.Matches($",,,{ann},.*,No exit recorded", stays);
        Assert.Matches($",,,{bob},.*,No exit recorded", stays);
    }

    [Fact]
    public async Task Session_LengthenedAndCorrected_MovesTheEndOfItsStaysForEveryReader()
    {
        var door = await TestDoor.CreateAsync(_campaign);
        var session = await AddSessionAsync(10, 11);
        var ann = await IssueAsync(session);
        await ScanAtAsync(10, ann);

        await SetEndAsync(session, 20);
        await SetEndAsync(session, 14);

        await MoveToAsync(14);
        Assert.Equal(("inside", "present"), await GetStateAsync(ann));
        var statistics = await _campaign.GetAsync("/statistics");
        Assert.Equal((1, 1), ((int)statistics["inside"]!, (int)statistics["entries"]!));
        var events = await door.ListAsync();
        Assert.Equal(["seen", "amend", "amend"], events.Select(logged => (string?)logged["type"]));
        Assert.Equal(At(14.25).ToUnixTimeSeconds(), (double)events[^1]["terms"]!["until"]!);
        Assert.Single(await door.ListAsync(new { }));
        var snapshot = await DownloadedSnapshot.GetAsync(_campaign, door.Reader);
        Assert.Equal(["seen", "amend"], snapshot.GetEvents(ann).Select(logged => (string?)logged[1]));
        await MoveToAsync(14.25);
        Assert.Equal(("left", "not-checked-out"), await GetStateAsync(ann));
    }

    [Fact]
    public async Task Entry_UploadedAfterItsSessionWasLengthened_LastsUntilTheNewEnd()
    {
        var door = await TestDoor.CreateAsync(_campaign);
        var session = await AddSessionAsync(10, 11);
        var ann = await IssueAsync(session);
        await MoveToAsync(10.5);
        await SetEndAsync(session, 14);

        await door.SendAsync(new DoorEvent(ann, "admitted") { Timestamp = At(10).ToUnixTimeSeconds() });

        await MoveToAsync(14);
        Assert.Equal(("inside", "present"), await GetStateAsync(ann));
    }

    [Fact]
    public async Task Exit_UndoneAfterItsSessionWasLengthened_ResumesTheStayUntilTheNewEnd()
    {
        var session = await AddSessionAsync(10, 11);
        var ann = await IssueAsync(session);
        await ScanAtAsync(10, ann);
        await MoveToAsync(10.25);
        var exit = await PostAsync($"/certificates/{ann}/check-out");
        await SetEndAsync(session, 14);
        await MoveToAsync(10.5);

        using var undone = await _campaign.StaffClient.PostAsync(
            GetUrl($"/certificates/{ann}/scans/{exit["eventId"]}/undo"),
            content: null,
            Cancellation
        );

        undone.EnsureSuccessStatusCode();
        await MoveToAsync(14);
        Assert.Equal(("inside", "present"), await GetStateAsync(ann));
    }

    [Fact]
    public async Task Stay_ClearedBeforeAReplacement_StaysCleared()
    {
        var ann = await IssueAsync(await AddSessionAsync(10, 11));
        await ScanAtAsync(10, ann);
        await MoveToAsync(12);
        await PostAsync($"/certificates/{ann}/clear-stay");

        var replacement = await ReplaceAsync(ann);

        Assert.Equal(("left", "no-exit-recorded"), await GetStateAsync(replacement));
        Assert.Equal("absent", await ScanAtAsync(12.5, replacement, "check-out"));
    }

    [Fact]
    public async Task Replace_RevokedTicketWhoseHolderHasLeftSince_KeepsTheExit()
    {
        var ann = await IssueAsync(null);
        await ScanAtAsync(10, ann);
        await MoveToAsync(11);
        await _campaign.RevokeAsync(ann);
        await MoveToAsync(12);
        await PostAsync("/check-out");
        await api.Clock.SettleAsync();
        await MoveToAsync(13);

        var replacement = await ReplaceAsync(await ReplaceAsync(ann));

        Assert.Equal(("left", "checked-out"), await GetStateAsync(replacement));
    }

    [Fact]
    public async Task CheckEverybodyOut_InTheAddedTime_IncludesTheProlongedStays()
    {
        var session = await AddSessionAsync(10, 11);
        var ann = await IssueAsync(session);
        await ScanAtAsync(10, ann);
        await SetEndAsync(session, 14);
        await MoveToAsync(13);

        await PostAsync("/check-out");
        await api.Clock.SettleAsync();

        Assert.Equal(("left", "checked-out"), await GetStateAsync(ann));
    }

    [Fact]
    public async Task CheckEverybodyOut_AfterTheSession_EmptiesTheRollAndInventsNoExit()
    {
        var session = await AddSessionAsync(10, 11);
        var (ann, bob) = (await IssueAsync(session), await IssueAsync(session));
        await ScanAtAsync(10, ann);
        await ScanAtAsync(10, bob);
        await ScanAtAsync(12, bob, "check-out");

        await PostAsync("/check-out");
        await api.Clock.SettleAsync();

        Assert.Empty(await ListAsync("/zones/main/roll"));
        Assert.Equal(("left", "no-exit-recorded"), await GetStateAsync(ann));
        var export = await ReadCsvAsync("attendance.csv");
        Assert.Matches($",Left,.*{ann},.*,No exit recorded", export);
        Assert.Matches($",Left,.*{bob},.*,Checked out", export);
    }

    [Fact]
    public async Task HeadCount_BeforeAndAfterTheSessionEnds_DoesNotOutlastAnExit()
    {
        await _campaign.PutAsync("/zones/yard", new { name = "Yard", headCount = true });
        var session = await AddSessionAsync(10, 11);
        var (early, late) = (await IssueAsync(session), await IssueAsync(session));
        await ScanAtAsync(10, early);
        await ScanAtAsync(10, late);
        await ScanAtAsync(10.25, early, zone: "yard");

        await ScanAtAsync(10.5, early, "check-out");
        Assert.Equal(("left", "checked-out"), await GetStateAsync(early));
        Assert.Equal("admitted", await ScanAtAsync(12, late, zone: "yard"));
        Assert.Equal(("left", "checked-out"), await GetStateAsync(early));
        Assert.Equal("left", await ScanAtAsync(12.5, late, "check-out"));

        Assert.Equal(2, (await ListAsync("/certificates?status=checked-out")).Count);
        var rules = await api.Services.GetRequiredService<EntryRulesLookup>().GetCurrentAsync(_campaign.Slug);
        var store = api.Services.GetRequiredService<AttendanceStore>();
        var attendees = await store.FindAsync(_campaign.Slug, [Guid.Parse(early), Guid.Parse(late)], Cancellation);
        Assert.Equal(["left", "left"], attendees.Select(attendee => attendee.GetShownStatus(rules, At(12.5))));
    }

    [Fact]
    public async Task Sleepover_AddedAfterAnEntryForAllDates_ProlongsItsStay()
    {
        await AddSessionAsync(10, 17);
        await AddSessionAsync(48 + 10, 48 + 17);
        var ann = await IssueAsync(null);
        await ScanAtAsync(10, ann);

        await AddSessionAsync(20, 24 + 8);
        await api.Clock.SettleAsync();

        await MoveToAsync(24 + 7);
        Assert.Equal(("inside", "present"), await GetStateAsync(ann));
    }

    [Fact]
    public async Task Sleepover_Lengthened_ProlongsTheStayOfATicketForAllDates()
    {
        var sleepover = await AddSessionAsync(10, 24 + 8);
        await AddSessionAsync(72 + 10, 72 + 17);
        var ann = await IssueAsync(null);
        await ScanAtAsync(10, ann);

        await SetEndAsync(sleepover, 24 + 12);

        await MoveToAsync(24 + 12);
        Assert.Equal(("inside", "present"), await GetStateAsync(ann));
        await MoveToAsync(48 + 5);
        Assert.Equal(0, (int)(await _campaign.GetAsync("/statistics"))["inside"]!);
    }

    [Fact]
    public async Task Sleepover_AfterMidnight_HasItsAttendeesPresentAndArrivedToday()
    {
        var session = await AddSessionAsync(20, 24 + 8);
        var (ann, allDates, absent) = (await IssueAsync(session), await IssueAsync(null), await IssueAsync(session));
        await ScanAtAsync(20, ann);
        await ScanAtAsync(20, allDates);

        Assert.Equal("duplicate", await ScanAtAsync(24 + 7, allDates));

        var today = $"day={At(24):yyyy-MM-dd}";
        Assert.Equal([absent], await ListAsync($"/certificates?status=expected&{today}"));
        Assert.Equal(2, (await ListAsync($"/certificates?status=inside&{today}")).Count);
        Assert.Equal(2, (int)(await _campaign.GetAsync($"/attendance?{today}"))["came"]!);
    }

    [Fact]
    public async Task NightlyCheckOut_TurnedOnInWeekTwo_AdmitsATicketForAllDatesAtOnceAndInWeekThree()
    {
        const int Week = 7 * 24;
        foreach (var week in Enumerable.Range(0, 3))
        {
            await AddSessionAsync((week * Week) + 10, (week * Week) + 12);
        }

        // Sessions on a second date have turned it on.
        Assert.True((bool)(await _campaign.GetAsync("/zones/main"))["checkOut"]!);
        await _campaign.PutAsync("/zones/main", new { checkOut = false });
        var ann = await IssueAsync(null);
        await ScanAtAsync(10, ann);
        Assert.Equal("duplicate", await ScanAtAsync(Week + 10, ann));

        await _campaign.PutAsync("/zones/main", new { checkOut = true, dayEnds = "04:00" });
        await api.Clock.SettleAsync();

        Assert.Equal([ann], await ListAsync("/zones/main/roll?state=missing"));
        Assert.Equal(0, (int)(await _campaign.GetAsync("/statistics"))["inside"]!);
        Assert.Equal("admitted", await ScanAtAsync(Week + 10.5, ann));
        Assert.Equal("admitted", await ScanAtAsync((2 * Week) + 10, ann));
    }

    private DateTimeOffset At(double hours) => _midnight.AddSeconds(Math.Round(hours * 3600));

    private Task MoveToAsync(double hours)
    {
        api.Clock.JumpTo(At(hours));
        return api.Clock.SettleAsync();
    }

    private async Task<string> AddSessionAsync(double start, double end) =>
        (string)(await PostAsync("/sessions", new { start = At(start), end = At(end) }))["items"]![0]!["id"]!;

    private async Task SetEndAsync(string session, double end)
    {
        using var response = await _campaign.StaffClient.PatchAsJsonAsync(
            GetUrl($"/sessions/{session}"),
            new { start = At(10), end = At(end) },
            Cancellation
        );
        response.EnsureSuccessStatusCode();
        await api.Clock.SettleAsync();
    }

    private async Task<string> IssueAsync(string? sessionId)
    {
        var id = $"{Guid.NewGuid()}";
        await _campaign.PutAsync($"/certificates/{id}", new { data = new { name = "Ann" }, sessionId });
        return id;
    }

    private async Task<string> ReplaceAsync(string ticket)
    {
        var replacement = await PostAsync($"/certificates/{ticket}/replace");
        await api.Clock.SettleAsync();
        return (string)replacement["id"]!;
    }

    private async Task<string?> ScanAtAsync(
        double hours,
        string ticket,
        string action = "check-in",
        string? zone = null
    )
    {
        await MoveToAsync(hours);
        return (string?)(await PostAsync($"/certificates/{ticket}/{action}", new { zone }))["answer"];
    }

    private async Task<(string?, string?)> GetStateAsync(string ticket)
    {
        var line = (await _campaign.GetAsync("/certificates"))["items"]!
            .AsArray()
            .Single(item => (string?)item!["id"] == ticket)!;
        return ((string?)line["status"], (string?)line["presence"]);
    }

    private async Task<List<string>> ListAsync(string path) =>
        [.. (await _campaign.GetAsync(path))["items"]!.AsArray().Select(line => (string)line!["id"]!)];

    private async Task<string> ReadCsvAsync(string name) =>
        (await _campaign.StaffClient.GetStringAsync(GetUrl($"/{name}"), Cancellation)).Replace(
            "\"",
            "",
            StringComparison.Ordinal
        );

    private async Task<JsonNode> PostAsync(string path, object? body = null)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync(GetUrl(path), body ?? new { }, Cancellation);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!;
    }

    private Uri GetUrl(string path) => $"/api/campaigns/{_campaign.Slug}{path}".ToUri();
}
