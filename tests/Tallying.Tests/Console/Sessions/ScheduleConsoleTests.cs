namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class ScheduleConsoleTests(ConsoleHost host) : IAsyncLifetime
{
    private readonly string _slug = $"workshop-{Guid.NewGuid():N}";

    private string Route => $"/api/campaigns/{_slug}";

    public async ValueTask InitializeAsync() =>
        await host.PutAsync(Route, new { name = "Workshop", timeZone = "Europe/Paris" });

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Add_AcrossAClockChangeWithADayLeftOut_SavesWhatThePreviewShows()
    {
        await IssueAsync(sessionId: null);
        await using var page = await OpenAsync("sessions");
        await page.ClickAsync("Add sessions");
        page.ShouldShow("1 existing ticket belongs to no session.");
        await page.FillAsync("First day", "2037-03-18");
        await page.FillAsync("Start time", "14:30");
        await page.FillAsync("End time", "16:00");
        await page.SelectAsync("Repeat", "Every week");
        await page.FillAsync("Last day", "2037-04-01");
        page.ShouldShow("29 March 2037. The series keeps its local times.");

        await page.SetCheckboxAsync(page.GetTexts(".repeat-preview label")[1], isChecked: false);
        page.ShouldShow("2 days");
        await page.SubmitAsync();

        Assert.Equal(["2037-03-18T13:30:00+00:00", "2037-04-01T12:30:00+00:00"], await ListAsync("start"));
    }

    [Theory]
    [InlineData("2037-01-07", null, "Nothing was added, because this session already exists.")]
    [InlineData("2037-01-07", "2037-01-14", "Nothing was added, because these sessions already exist.")]
    [InlineData("2037-01-07", "2037-01-21", "1 session was added. 2 sessions already existed and were not changed.")]
    [InlineData("2037-01-21", "2037-01-28", "2 sessions were added.")]
    public async Task Add_BesideExistingSessions_SaysWhatWasAdded(string firstDay, string? lastDay, string notice)
    {
        await AddWednesdaysAsync();
        await using var page = await OpenAsync("sessions");
        await page.ClickAsync("Add sessions");
        await page.FillAsync("First day", firstDay);
        await page.FillAsync("Start time", "14:00");
        await page.FillAsync("End time", "16:00");
        if (lastDay is not null)
        {
            await page.SelectAsync("Repeat", "Every week");
            await page.FillAsync("Last day", lastDay);
        }

        await page.SubmitAsync();

        Assert.Equal([notice], page.GetTexts("#notice span"));
    }

    [Fact]
    public async Task BulkActions_ThatChangeNoSession_SaySo()
    {
        await AddWednesdaysAsync();
        await using var page = await OpenAsync("sessions");

        await page.TickRowAsync("Select Wednesday 7 January 2037, 14:00–16:00");
        await page.ClickAsync("Change the places");
        await page.SubmitAsync();
        page.ShouldShow("Nothing was changed.");

        await page.ClickAsync("Delete unused sessions");
        await page.FillAsync("First day", "2037-01-08");
        await page.FillAsync("Last day", "2037-01-09");
        await page.SubmitAsync();
        page.ShouldShow("Nothing was deleted, because this period has no unused sessions.");
    }

    [Fact]
    public async Task Extend_WithOnlyALastDay_ContinuesTheSeries()
    {
        await AddWednesdaysAsync();
        await using var page = await OpenAsync("sessions");

        await page.ClickAsync("Extend the series");
        await page.FillAsync("Last day", "2037-01-25");
        await page.SubmitAsync();

        Assert.Equal("2037-01-21T13:00:00+00:00", (await ListAsync("start"))[^1]);
        Assert.Equal(["12", "12", "12"], await ListAsync("places"));
    }

    [Fact]
    public async Task Change_WithATicket_ShowsTheConsequencesAndKeepsTheLength()
    {
        await IssueAsync((await AddWednesdaysAsync())[0]);
        await using var page = await OpenAsync("sessions");
        await page.ClickAsync("Change", within: "Wed 7 Jan");

        await page.FillAsync("Start", "2017-01-14T14:00");
        page.ShouldShow("no email is sent");
        Assert.False(page.ShowsText("gets it again"));
        await page.FillAsync("Start", "2037-01-14T14:00");
        page.ShouldShow("1 ticket moves with the session");
        page.ShouldShow("1 ticket has no email address.");
        await page.SubmitExpectingErrorAsync("Another session has the same start and end.");
        await page.FillAsync("Start", "2037-01-08T10:00");
        Assert.Empty(page.GetTexts("[role=alert]"));
        await page.FillAsync("Number of places", "");
        await page.SubmitAsync();

        page.ShouldHaveRow("Thu 8 Jan 2037, 10:00–12:00", "No limit");
    }

    [Fact]
    public async Task Resize_SelectedSessions_ShowsOverbookingAndOffersBeforeItSaves()
    {
        var ids = await AddWednesdaysAsync();
        await host.PostAsync($"{Route}/sessions", new AddSessionsRequest("2037-01-21T14:00", "2037-01-21T16:00", 12));
        Assert.Null(await SendAsync("PATCH", $"/sessions/{ids[1]}", """{"places":0}"""));
        await IssueAsync(ids[0]);
        await IssueAsync(ids[0]);
        var signUps = host.Factory.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(_slug);
        await signUps.SaveSettingsAsync(new(IsPublished: true), site: "");
        var form = SignUpForms.Create() with { Sessions = [Guid.Parse(ids[1])] };
        await signUps.SubmitAsync(form);
        await signUps.ConfirmAsync(form.Id);
        await using var page = await OpenAsync("sessions");
        await page.TickRowAsync("Select Wednesday 7 January 2037, 14:00–16:00");
        await page.TickRowAsync("Select Wednesday 14 January 2037, 14:00–16:00");
        await page.ClickAsync("Change the places");

        await page.FillAsync("Number of places", "1");

        await page.WaitUntilAsync(() => page.ShowsText("1 session will be overbooked."));
        page.ShouldShow("1 place will be offered to the waiting list");
        Assert.Equal(["0", "0", "0"], await ListAsync("held"));
        await IssueAsync(ids[0]);
        await page.SubmitExpectingErrorAsync("Check the consequences");
        page.ShouldShow("2 places too many");
        await page.SubmitAsync();
        Assert.Equal(["1", "1", "12"], await ListAsync("places"));
        Assert.Equal(["0", "1", "0"], await ListAsync("held"));
    }

    [Fact]
    public async Task Change_AfterAColleagueMovedTheSession_IsRefusedForItsEndButNotForItsPlaces()
    {
        var ids = await AddWednesdaysAsync();
        await using var page = await OpenAsync("sessions");
        await page.ClickAsync("Change", within: "Wed 7 Jan");
        Assert.Null(await SendAsync("PATCH", $"/sessions/{ids[0]}", """{"start":"2037-01-08T14:00"}"""));

        await page.FillAsync("End", "2037-01-07T17:00");
        await page.SubmitExpectingErrorAsync("This was changed while you were editing it");
        await page.FillAsync("End", "2037-01-07T16:00");
        await page.FillAsync("Number of places", "5");
        await page.SubmitAsync();

        Assert.Equal("2037-01-08T13:00:00+00:00", (await ListAsync("start"))[0]);
        Assert.Equal(["5", "12"], await ListAsync("places"));
    }

    [Fact]
    public async Task Resize_SavedUneditedAfterAColleaguesChange_KeepsIt()
    {
        var ids = await AddWednesdaysAsync();
        await using var page = await OpenAsync("sessions");
        await page.TickRowAsync("Select Wednesday 7 January 2037, 14:00–16:00");
        await page.ClickAsync("Change the places");
        Assert.Null(await SendAsync("PATCH", $"/sessions/{ids[0]}", """{"places":30}"""));

        await page.SubmitAsync();

        Assert.Equal(["30", "12"], await ListAsync("places"));
    }

    [Fact]
    public async Task CallOff_OpenedAgain_HasNoEarlierReason()
    {
        var sessionId = (await AddWednesdaysAsync())[0];
        var ticket = new { sessionId, metadata = new { email = "ada@example.org" } };
        await host.PutAsync($"{Route}/certificates/{Guid.NewGuid()}", ticket);
        await using var page = await OpenAsync("sessions");
        await page.ClickAsync("Call off", within: "Wed 7 Jan");
        await page.FillAsync("Reason (optional)", "The teacher is ill.");
        await page.ClickAsync("Cancel");

        await page.ClickAsync("Call off", within: "Wed 7 Jan");

        Assert.Equal("", page.FindField("Reason (optional)").GetAttribute("value") ?? "");
    }

    [Fact]
    public async Task CallOffThenDelete_WithATicket_KeepsOnlyTheCalledOffSession()
    {
        await IssueAsync((await AddWednesdaysAsync())[0]);
        await using var page = await OpenAsync("sessions");

        await page.ClickAndConfirmAsync("Call off", "1 ticket will be revoked.", within: "Wed 7 Jan");
        await page.ClickAndConfirmAsync("Delete unused sessions", "1 session will be deleted.");

        page.ShouldHaveRow("Wed 7 Jan", "Called off");
        Assert.Equal(["0"], await ListAsync("tickets"));
    }

    [Fact]
    public async Task CallOff_WithTicketsWithoutASession_CountsThemByTheirScope()
    {
        await AddWednesdaysAsync();
        var tickets = host.Factory.Services.GetRequiredService<Tickets>();
        await tickets.ChangeAsync(_slug, await IssueAsync(sessionId: null), new(Scope: SessionScope.Every));
        await IssueAsync(sessionId: null);
        await using var page = await OpenAsync("sessions");

        await page.ClickAsync("Call off", within: "Wed 7 Jan");

        page.ShouldShow("1 ticket is for every session, and stays valid.");
        page.ShouldShow("1 ticket is not assigned to any session, and stays valid.");
        Assert.False(page.ShowsText("Nobody has a ticket"));
        await page.SubmitAsync();
        page.ShouldHaveRow("Wed 7 Jan", "Called off");
    }

    [Fact]
    public async Task CallOffEvent_WithoutSessions_RevokesItsTicketsForGood()
    {
        var ticket = await IssueAsync(sessionId: null);
        await using var page = await OpenAsync("settings");
        await page.WaitUntilAsync(() => page.ShowsText("Call off the event"));

        await page.ClickAndConfirmAsync("Call off the event", "1 ticket will be revoked.");

        page.ShouldShow("Called off");
        Assert.Equal(0, (int)(await host.GetAsync($"{Route}/audience"))["tickets"]!);
        Assert.Equal("session_called_off", await SendAsync("POST", $"/certificates/{ticket}/replace"));
    }

    [Theory]
    [InlineData("PATCH", "/sessions/{used}", """{"start":"2037-01-08T14:00","places":3}""", null)]
    [InlineData("PATCH", "/sessions/{used}", """{"start":"2037-01-14T14:00"}""", "event_session_exists")]
    [InlineData("POST", "/sessions/{used}/call-off", """{"text":"Snow"}""", null)]
    [InlineData("POST", "/sessions/{unknown}/call-off", "{}", "event_session_unknown")]
    [InlineData("DELETE", "/sessions/{used}", null, "event_session_in_use")]
    [InlineData("DELETE", "/sessions/{unused}", null, null)]
    [InlineData("POST", "/sessions/delete", """{"from":"2037-01-01"}""", null)]
    [InlineData("POST", "/move", """{"startDate":"2037-01-08"}""", "campaign_has_sessions")]
    [InlineData("PUT", "", """{"name":"Workshop","timeZone":"Asia/Tokyo"}""", "campaign_has_sessions")]
    public async Task Route_WithSessions_SucceedsOrNamesTheObstacle(
        string method,
        string path,
        string? json,
        string? code
    )
    {
        var ids = await AddWednesdaysAsync();
        await IssueAsync(ids[0]);
        var target = new StringBuilder(path)
            .Replace("{used}", ids[0])
            .Replace("{unused}", ids[1])
            .Replace("{unknown}", $"{Guid.NewGuid()}");

        Assert.Equal(code, await SendAsync(method, target.ToString(), json));
    }

    /// <summary>Returns the error code, or null for a success.</summary>
    private async Task<string?> SendAsync(string method, string path, string? json = null)
    {
        using var request = new HttpRequestMessage(new(method), Route + path);
        request.Content = json is null ? null : TallyCampaign.CreateJsonContent(json);
        using var response = await host.AdminClient.SendAsync(request, TestContext.Current.CancellationToken);
        return response.IsSuccessStatusCode ? null : (await response.ReadJsonAsync())["code"]!.ToString();
    }

    private Task<ConsolePage> OpenAsync(string page) => host.OpenPageAsync($"/console/campaigns/{_slug}/{page}");

    private async Task<List<string>> ListAsync(string property) =>
        [.. (await host.ListItemsAsync($"{Route}/sessions")).Select(session => $"{session[property]}")];

    private async Task<List<string>> AddWednesdaysAsync()
    {
        var series = new AddSessionsRequest("2037-01-07T14:00", "2037-01-07T16:00", 12, "FREQ=WEEKLY;COUNT=2");
        await host.PostAsync($"{Route}/sessions", series);
        return await ListAsync("id");
    }

    private async Task<Guid> IssueAsync(string? sessionId)
    {
        var id = Guid.NewGuid();
        await host.PutAsync($"{Route}/certificates/{id}", new { sessionId });
        return id;
    }
}
