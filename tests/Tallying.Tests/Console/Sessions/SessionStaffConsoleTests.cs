namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class SessionStaffConsoleTests(ConsoleHost host)
{
    private const string First = "Wednesday 4 January 2130, 14:00–16:00";
    private const string Second = "Wednesday 11 January 2130, 14:00–16:00";
    private const string SecondInList = "Wed 11 Jan 2130, 14:00";

    [Fact]
    public async Task Attendee_AddedAndMoved_IsListedAndCountedInItsSession()
    {
        await using var page = await OpenAsync("staff-by-hand", weeks: 2);
        await page.ClickAsync("Add attendee");
        await page.FillAsync("First name", "Bob");
        await ChooseAsync(page, Second);
        await page.SubmitAsync();
        page.ShouldHaveRow("Bob", SecondInList);

        await page.ClickAsync("Change session");
        await ChooseAsync(page, First);
        await page.SubmitAsync();
        Assert.Equal(First, page.GetDefinitionValue("Session"));
        Assert.False(page.ShowsText("Renew"));

        await using var live = await host.OpenPageAsync("/console/campaigns/staff-by-hand");
        await live.WaitUntilAsync(() => live.ShowsText("of 2 expected"));
        var (label, href) = Assert.Single(live.GetLinks("#current-session a"));
        Assert.Equal($"Next session: {First}", label);
        await using var list = await host.OpenPageAsync(href);
        list.ShouldHaveRow("Bob");
        Assert.DoesNotContain("Session", list.GetTexts("th"));
        list.ShouldHaveRow("Ada Lovelace");
    }

    [Theory]
    [InlineData("alone")]
    [InlineData("selected")]
    public async Task ChangeSession_OfATicketWithAnAddress_EmailsIt(string how)
    {
        var route = $"/api/campaigns/staff-moved-{how}";
        await using var list = await OpenAsync($"staff-moved-{how}", weeks: 2);
        var id = Guid.NewGuid();
        var sessionId = (string?)(await host.ListItemsAsync($"{route}/sessions")).First()["id"];
        await host.PutAsync(
            $"{route}/certificates/{id}",
            new
            {
                data = new { name = "Bob" },
                metadata = new { email = "moved@example.org" },
                sessionId,
            }
        );
        await using var page = await host.OpenPageAsync(
            $"/console/campaigns/staff-moved-{how}/people{(how == "alone" ? $"/{id}" : "")}"
        );
        if (how == "selected")
        {
            await page.RefreshUntilAsync(() => page.ShowsText("moved@example.org"));
            await page.TickRowAsync("Select Bob");
        }

        await page.ClickAsync("Change session");
        await ChooseAsync(page, Second);
        page.ShouldShow("1 email will be sent.");
        await page.SubmitAsync();

        Assert.Equal(1, (int)(await host.GetAsync($"{route}/mailing"))["counts"]!["queued"]!);
    }

    [Fact]
    public async Task SecondWeek_WithADropIn_ExpectsTheTicketForAllDatesAgain()
    {
        const string Campaign = "/api/campaigns/staff-course";
        await SampleCampaign.CreateAsync(host, "staff-course");
        var now = TimeProvider.System.GetUtcNow();
        await AddDropInAsync("Cy Last-Week", now.AddDays(-7));
        await AddDropInAsync("Bob", now);

        await using var live = await host.OpenPageAsync("/console/campaigns/staff-course");
        await using var list = await host.OpenPageAsync("/console/campaigns/staff-course/people");

        await live.WaitUntilAsync(() => live.ShowsText("of 2 expected"));
        list.ShouldHaveRow("Ada Lovelace");
        list.ShouldHaveNoRow("Cy Last-Week");

        async Task AddDropInAsync(string name, DateTimeOffset start)
        {
            var added = await host.PostAsync($"{Campaign}/sessions", new { start, end = start.AddHours(1) });
            var sessionId = (string?)added["items"]![0]!["id"];
            await host.PutAsync($"{Campaign}/certificates/{Guid.NewGuid()}", new { data = new { name }, sessionId });
        }
    }

    [Fact]
    public async Task Booking_ForASessionOfALongSeries_WarnsOfOverbookingAndIsReported()
    {
        const string Late = "Wednesday 2 January 2132, 14:00–16:00";
        const string LateInList = "Wed 2 Jan 2132, 14:00–16:00";
        await using var page = await OpenAsync("staff-booking", weeks: 110);
        await page.ClickAsync("Add booking");
        await page.FillAsync("Buyer’s name", "Bob");
        await page.FillAsync("Number of tickets", "3");
        await page.WaitUntilAsync(() => page.ShowsText(First));
        Assert.False(page.ShowsText(Late));
        await page.FillAsync("Day of the session", "2132-01-02");
        await ChooseAsync(page, Late);
        await page.WaitUntilAsync(() => page.ShowsText("This session will be overbooked by 2 places."));
        await page.SubmitAsync();

        await using var live = await host.OpenPageAsync("/console/campaigns/staff-booking");
        await live.WaitUntilAsync(() => live.ShowsText("1 session has more tickets than places."));
        Assert.Equal([$"Next session: {First}"], live.GetTexts("#current-session"));
        await using var reports = await host.OpenPageAsync("/console/campaigns/staff-booking/reports");
        await reports.FillAsync("Day", "2132-01-02");
        await reports.WaitUntilAsync(() => reports.ShowsText(LateInList));

        // Ada's ticket is for all dates.
        Assert.Equal([LateInList, "1", "4", "0", "–"], reports.GetTexts("#session-report td"));
    }

    [Fact]
    public async Task Selection_MovedToASession_RefusesAnotherValidity()
    {
        await using var page = await OpenAsync("staff-bulk", weeks: 2);
        await StartAsync("Change session");
        await ChooseAsync(page, Second);
        await page.SubmitAsync();
        page.ShouldHaveRow("Ada Lovelace", SecondInList);

        await StartAsync("Change validity");
        await page.SubmitAsync();
        page.ShouldShow("Change its session instead.");

        async Task StartAsync(string action)
        {
            await page.TickRowAsync("Select Ada Lovelace");
            await page.ClickAsync(action);
        }
    }

    [Fact]
    public async Task Attendees_AfterManySessions_OpenOnTheNextDayButAreSearchedOnAll()
    {
        await using var form = await OpenAsync("staff-history", weeks: 2);
        await form.ClickAsync("Add attendee");
        await form.FillAsync("First name", "Bob");
        await ChooseAsync(form, Second);
        await form.SubmitAsync();
        await host.PostAsync(
            "/api/campaigns/staff-history/sessions",
            new
            {
                start = "2025-01-01T14:00",
                end = "2025-01-01T16:00",
                repeat = "FREQ=DAILY;COUNT=61",
            }
        );

        await using var page = await host.OpenPageAsync("/console/campaigns/staff-history/people");
        await page.WaitUntilAsync(() => page.GetTexts("input[value='2130-01-04']").Length == 1);
        Assert.Single(page.GetTexts("input[type=date]"));
        page.ShouldHaveNoRow("Bob");

        await page.FillAsync("Search", "Bob");
        await page.WaitUntilAsync(() => page.ShowsText("Bob"));
        page.ShouldHaveRow("Bob", SecondInList);
    }

    [Fact]
    public async Task Attendee_OfAWeeklyEvent_IsProposedForEverySessionAndCanStartEarlier()
    {
        await using var page = await OpenAsync("staff-every", weeks: 2);
        await page.ClickAsync("Add attendee");
        await page.FillAsync("First name", "Bob");
        await page.WaitUntilAsync(() => page.ShowsText("is expected at each one and has a place there."));
        await page.SubmitAsync();
        Assert.Equal("Every session", page.GetDefinitionValue("Session"));
        page.ShouldShow("For an earlier start, edit the attendee.");

        await page.ClickAsync("Edit");
        await page.FillAsync("Expected from", "2020-09-01");
        await page.SubmitAsync();
        Assert.Contains("2020", page.GetDefinitionValue("Valid from"), StringComparison.Ordinal);

        await page.ClickAsync("Change session");
        await ChooseAsync(page, "Any session");
        await page.SubmitAsync();
        Assert.Equal("Any session", page.GetDefinitionValue("Session"));
    }

    [Fact]
    public async Task Booking_OfAWeeklyEvent_IsProposedForEverySession()
    {
        await using var page = await OpenAsync("staff-every-booking", weeks: 2);
        await page.ClickAsync("Add booking");
        await page.FillAsync("Buyer’s name", "Bob");
        await page.SubmitAsync();

        Assert.Equal("Every session", page.GetDefinitionValue("Session"));
    }

    [Fact]
    public async Task Selection_WidenedFromOneSession_LosesItsTimes()
    {
        await using var page = await OpenAsync("staff-widened", weeks: 2);
        foreach (var choice in new[] { Second, "Any session" })
        {
            await page.TickRowAsync("Select Ada Lovelace");
            await page.ClickAsync("Change session");
            await ChooseAsync(page, choice);
            await page.SubmitAsync();
        }

        var ticket = await GetOnlyTicketAsync("staff-widened");
        Assert.Equal("any", (string?)ticket["sessions"]);
        Assert.Null(ticket["validityEnd"]);
    }

    [Fact]
    public async Task Readiness_OfATicketOlderThanTheSessions_OffersToChoose()
    {
        const string Finding = "1 ticket does not say which sessions it is for.";
        await using var list = await OpenAsync("staff-unchosen", weeks: 2);
        await using var page = await host.OpenPageAsync("/console/campaigns/staff-unchosen");
        await page.WaitUntilAsync(() => page.ShowsText(Finding));
        Assert.Single(
            await host.ListItemsAsync("/api/campaigns/staff-unchosen/certificates?finding=sessions_not_chosen")
        );

        await page.ClickAsync("Choose for all of them");
        await page.SubmitAsync();

        await page.RefreshUntilAsync(() => !page.ShowsText(Finding));
        Assert.Equal("every", (string?)(await GetOnlyTicketAsync("staff-unchosen"))["sessions"]);
    }

    private async Task<JsonNode> GetOnlyTicketAsync(string slug)
    {
        var path = $"/api/campaigns/{slug}/certificates";
        var line = Assert.Single(await host.ListItemsAsync(path));
        var url = $"{path}/{line["id"]}".ToUri();
        return (await host.AdminClient.GetFromJsonAsync<JsonNode>(url, TestContext.Current.CancellationToken))!;
    }

    private static async Task ChooseAsync(ConsolePage page, string session)
    {
        await page.WaitUntilAsync(() => page.ShowsText(session));
        await page.SelectAsync("Session", session);
    }

    private async Task<ConsolePage> OpenAsync(string slug, int weeks)
    {
        await SampleCampaign.CreateAsync(host, slug);
        await host.PostAsync(
            $"/api/campaigns/{slug}/sessions",
            new
            {
                start = "2130-01-04T14:00",
                end = "2130-01-04T16:00",
                places = 1,
                repeat = $"FREQ=WEEKLY;COUNT={weeks}",
            }
        );
        return await host.OpenPageAsync($"/console/campaigns/{slug}/people");
    }
}
