using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests what the members of a choir with twelve Tuesdays read, and have in their calendars.</summary>
public sealed class TermTicketMailTests(MailFixture shared) : IClassFixture<MailFixture>, IAsyncLifetime
{
    private const string Pattern = "Tuesday, 19:00–21:00 (Europe/Paris)";

    private static readonly DateTimeOffset s_start = new(2036, 1, 8, 18, 0, 0, TimeSpan.Zero);

    private TallyCampaign _campaign = null!;
    private List<Guid> _weeks = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IEventSessionsGrain Schedule => Get<IGrainFactory>().GetEventSessionsGrain(_campaign.Slug);

    public async ValueTask InitializeAsync()
    {
        shared.Api.Settings["Public:Language"] = "en";
        _campaign = await shared.Api.NewCampaignAsync();
        await _campaign.PutAsync("", new { name = "Choir", timeZone = "Europe/Paris" });
        var added = await Schedule.AddAsync(
            [.. Enumerable.Range(0, 12).Select(week => GetTimes(7 * week))],
            places: null
        );
        _weeks = [.. added.Sessions.Select(session => session.Id)];
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task CallOff_WithoutTheTicketsWithoutAChoice_EmailsOnlyTheOthersWhoAreExpected()
    {
        var ada = await IssueAsync("ada", new(Scope: SessionScope.Every));
        await IssueAsync("any", new(Scope: SessionScope.Any));
        await IssueAsync("old", new());
        await IssueAsync("late", new(Scope: SessionScope.Every, Validity: new(s_start.AddDays(20), null)));
        var saved = (await ReadCalendarAsync(ada))[1];

        var audience = await _campaign.GetAsync($"/sessions/{_weeks[1]}/audience");
        await PostAsync(
            $"sessions/{_weeks[1]}/call-off",
            new { text = "The hall is closed.", notifyNotChosen = false }
        );
        var mail = await shared.ReadMailAsync();
        await PostAsync(
            $"sessions/{_weeks[1]}/call-off",
            new { text = "The hall is closed.", notifyNotChosen = false }
        );

        string[] counts = ["tickets", "everySession", "emails", "notChosen", "notChosenEmails"];
        Assert.Equal([0, 1, 2, 1, 1], counts.Select(name => (int)audience[name]!));
        Assert.Equal("Called off – Choir, Tuesday 15 January 2036, 19:00–21:00", (string?)mail["subject"]);
        AssertSays(mail, "ada", "The hall is closed.", "Your ticket stays valid.");
        AssertUpdates(mail, saved, "CANCEL");
        Assert.Equal(11, (await ReadCalendarAsync(ada)).Count);
        Assert.Equal(1, await CountEmailsAsync());
    }

    [Fact]
    public async Task CallOff_WithTicketsFromTheApi_EmailsTheirHoldersAndCountsThoseWithoutAnAddress()
    {
        await IssueAsync("old", new());
        await IssueAsync("any", new(Scope: SessionScope.Any));
        await _campaign.NewCertificateAsync(new { data = new { name = "Offline" } });

        var answer = JsonNode.Parse(await PostAsync("sessions/call-off", new { sessionIds = _weeks[1..2] }))!;

        AssertSays(await shared.ReadMailAsync(), "old", "has been called off", "15 January", "stays valid");
        Assert.Equal((1, 1), ((int)answer["emails"]!, (int)answer["withoutAddress"]!));
        Assert.Equal(1, await CountEmailsAsync());
    }

    [Fact]
    public async Task Move_WithAShopsBarcode_SendsTheNewTimeWithoutASecondCode()
    {
        await _campaign.NewCertificateAsync(
            new
            {
                data = new { name = "shop" },
                metadata = new { email = "shop@example.org" },
                barcodes = (string[])["k3w9x7q2m5z8r4t6v1b0n2c7"],
                sessionId = _weeks[1],
            }
        );

        await Schedule.ChangeAsync(_weeks[1], new(GetTimes(days: 9)));

        var mail = await shared.ReadMailAsync();
        AssertSays(mail, "shop", "17 January", "This replaces the session of Tuesday 15 January", "stays valid");
        Assert.DoesNotContain("QR", (string)mail["text"]!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Message_ToASession_ReachesATicketFromTheApi()
    {
        await IssueAsync("old", new());

        await _campaign.PutAsync(
            $"/messages/{Guid.NewGuid()}",
            new SendAttendeeMessage(new("News", "Bring a pencil.", "en"), new(SessionId: _weeks[1]))
        );

        AssertSays(await shared.ReadMailAsync(), "old", "Bring a pencil.");
    }

    [Fact]
    public async Task NewPlace_OfASeries_ReachesTheHoldersWithAndWithoutASession()
    {
        await _campaign.PutAsync("", new { name = "Choir", place = "Chapel" });
        await IssueAsync("ada", new(SessionId: _weeks[1]));
        await IssueAsync("old", new());

        await _campaign.PutAsync("", new { name = "Choir", place = "Town hall" });

        JsonNode[] mails = [await shared.ReadMailAsync(), await shared.ReadMailAsync()];
        var byAddress = mails.OrderBy(mail => (string)mail["to"]![0]!, StringComparer.Ordinal).ToList();
        AssertSays(byAddress[0], "ada", "place has changed", "Town hall");
        AssertSays(byAddress[1], "old", "place has changed", "Town hall");
    }

    [Theory]
    [InlineData(SessionScope.Every)]
    [InlineData(SessionScope.NotChosen)]
    public async Task Delete_OfASessionAtWhichAMemberIsExpected_IsRefused(SessionScope scope)
    {
        await IssueAsync("late", new(Scope: scope, Validity: new(s_start.AddDays(20), null)));

        var sessions = $"/api/campaigns/{_campaign.Slug}/sessions";
        using var before = await _campaign.StaffClient.DeleteAsync($"{sessions}/{_weeks[1]}", Cancellation);
        using var expected = await _campaign.StaffClient.DeleteAsync($"{sessions}/{_weeks[5]}", Cancellation);

        Assert.Equal((true, HttpStatusCode.Conflict), (before.IsSuccessStatusCode, expected.StatusCode));
    }

    [Fact]
    public async Task CallOff_OfSeveralSessions_SendsAnAddressOneEmail()
    {
        var ada = await IssueAsync("ada", new(Scope: SessionScope.Every));
        await IssueAsync("ada", new(SessionId: _weeks[3]));
        await IssueAsync("bob", new(SessionId: _weeks[2]));
        await IssueAsync("bob", new(SessionId: _weeks[3]));
        var saved = await ReadCalendarAsync(ada);

        await PostAsync("sessions/call-off", new CallOffSessionsRequest([_weeks[3], _weeks[1], _weeks[2]]));

        JsonNode[] mails = [await shared.ReadMailAsync(), await shared.ReadMailAsync()];
        var byAddress = mails.OrderBy(mail => (string)mail["to"]![0]!, StringComparer.Ordinal).ToList();
        AssertSays(byAddress[0], "ada", "These sessions", "15 January", "22 January", "29 January", "stay valid");
        Assert.All(saved[1..4], entry => AssertUpdates(byAddress[0], entry, "CANCEL"));
        AssertSays(byAddress[1], "bob", "22 January", "29 January", "no longer valid");
        Assert.DoesNotContain("15 January", (string)byAddress[1]["text"]!, StringComparison.Ordinal);
        Assert.Equal(2, await CountEmailsAsync());
    }

    [Fact]
    public async Task Move_WithATicketWithoutAChoice_UpdatesItsEntry()
    {
        var saved = (await ReadCalendarAsync(await IssueAsync("old", new())))[1];
        await IssueAsync("any", new(Scope: SessionScope.Any));

        await Schedule.ChangeAsync(_weeks[1], new(GetTimes(days: 9)));

        var mail = await shared.ReadMailAsync();
        Assert.Equal("New date or time – Choir, Thursday 17 January 2036, 19:00–21:00", (string?)mail["subject"]);
        AssertSays(mail, "old", "This replaces the session of Tuesday 15 January", "Your ticket stays valid.");
        AssertUpdates(mail, saved, "PUBLISH");
        Assert.Equal(1, await CountEmailsAsync());
    }

    [Fact]
    public async Task Move_BeyondTheEndOfATicket_CancelsItsEntry()
    {
        var ada = await IssueAsync("ada", new(Scope: SessionScope.Every, Validity: new(null, s_start.AddDays(8))));
        var saved = (await ReadCalendarAsync(ada))[1];

        await Schedule.ChangeAsync(_weeks[1], new(GetTimes(days: 9)));

        var mail = await shared.ReadMailAsync();
        AssertSays(mail, "ada", "does not cover the new date");
        AssertUpdates(mail, saved, "CANCEL");
    }

    [Fact]
    public async Task CallOff_OfTheFirstSession_CancelsTheAllDayEntry()
    {
        var ada = await IssueAsync("ada", new(Scope: SessionScope.Every));
        var saved = await ReadCalendarAsync(ada);

        await Schedule.CallOffAsync(_weeks[0], site: "", text: null);

        var mail = await shared.ReadMailAsync();
        AssertUpdates(mail, saved[0], "CANCEL");
        AssertUpdates(
            mail,
            saved[0] with
            {
                Uid = MailCalendar.CreateUid(saved[0].Uid.Split('-')[0]),
                Sequence = 0,
            },
            "CANCEL"
        );
    }

    [Fact]
    public async Task CallOff_OfTheEvent_CancelsTheEntriesOfTheSessions()
    {
        var saved = await ReadCalendarAsync(await IssueAsync("ada", new(Scope: SessionScope.Every)));

        await Schedule.CallOffAsync(id: null, site: "", text: null);

        var mail = await shared.ReadMailAsync();
        AssertSays(mail, "ada", "no longer valid");
        AssertUpdates(mail, saved[0], "CANCEL");
    }

    [Fact]
    public async Task TicketEmail_OfATermTicket_HasTheWeekdayAndTimeOfThePreviewAndThePage()
    {
        var ada = await IssueAsync("ada", new(Scope: SessionScope.Every));
        var message = new TicketMessage("Choir", "Hello");

        var preview = await PostAsync("mailing/preview", message);
        await PostAsync("mailing", message);

        AssertSays(await shared.ReadMailAsync(), "ada", Pattern);
        Assert.Contains(Pattern, (string)JsonNode.Parse(preview)!["text"]!, StringComparison.Ordinal);
        var page = await VisitedPage.OpenAsync(_campaign.AnonymousClient, $"{ada.Page.AbsoluteUri}&language=en");
        Assert.Contains(Pattern, page.Document.Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Calendar_OfALongSeries_HasTheNextSixtyExceptForAnySession()
    {
        await Schedule.AddAsync([.. Enumerable.Range(12, 60).Select(week => GetTimes(7 * week))], places: null);
        var ada = await IssueAsync("ada", new());
        await Schedule.CallOffAsync(_weeks[0], site: "", text: null);
        AssertSays(await shared.ReadMailAsync(), "ada", "has been called off");

        var every = await ReadCalendarAsync(ada);
        var any = await ReadCalendarAsync(await IssueAsync("any", new(Scope: SessionScope.Any)));

        Assert.Equal(
            Enumerable.Range(1, 60).Select(week => GetTimes(7 * week).From),
            every.Select(entry => entry.Start)
        );
        Assert.Equal(2, any.Count);
    }

    [Fact]
    public async Task Session_WithATermTicket_IncludesItInAMessageButNotInTheReminder()
    {
        await IssueAsync("ada", new(Scope: SessionScope.Every));
        await IssueAsync("any", new(Scope: SessionScope.Any));
        await IssueAsync("bob", new(SessionId: _weeks[2]));

        await Get<ScheduleNotices>()
            .RequestAsync(_campaign.Slug, new(ScheduleNoticeKind.Reminder, _weeks[1], 0, ""), Cancellation);
        using var response = await _campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/messages/{Guid.NewGuid()}",
            new SendAttendeeMessage(new("News", "Bring a pencil.", "en"), new(SessionId: _weeks[1])),
            Cancellation
        );

        AssertSays(await shared.ReadMailAsync(), "ada", "Bring a pencil.");
        Assert.Equal(1, await CountEmailsAsync());
    }

    private static TimeWindow GetTimes(int days) => new(s_start.AddDays(days), s_start.AddDays(days).AddHours(2));

    private static void AssertSays(JsonNode mail, string name, params string[] texts)
    {
        Assert.Equal($"{name}@example.org", (string?)mail["to"]![0]);
        Assert.All(texts, text => Assert.Contains(text, (string)mail["text"]!, StringComparison.Ordinal));
    }

    private static void AssertUpdates(JsonNode mail, CalendarEntry saved, string method)
    {
        var entry = mail["appointments"]!.AsArray().First(item => (string?)item!["uid"] == saved.Uid)!;
        Assert.Equal(method, (string?)entry["method"]);
        Assert.True((int)entry["sequence"]! > saved.Sequence);
    }

    private T Get<T>()
        where T : notnull => shared.Api.Services.GetRequiredService<T>();

    private async Task<TestTicket> IssueAsync(string name, TicketEdit edit)
    {
        var id = Guid.NewGuid();
        await _campaign.PutAsync(
            $"/certificates/{id}",
            new { data = new { name }, metadata = new { email = $"{name}@example.org" } }
        );
        await Get<Tickets>().ChangeAsync(_campaign.Slug, id, edit);
        return await TestTicket.LoadAsync(_campaign, $"{id}");
    }

    private async Task<List<CalendarEntry>> ReadCalendarAsync(TestTicket ticket)
    {
        var file = await _campaign.AnonymousClient.GetStringAsync(ticket.GetFileUrl("event.ics"), Cancellation);
        return [.. CalendarEntry.Parse(file).OrderBy(entry => entry.Start)];
    }

    /// <summary>Counts the requested emails too, after the pass over the tickets has been repeated.</summary>
    private async Task<int> CountEmailsAsync()
    {
        await shared.Api.Clock.AdvanceAsync(TimeSpan.FromMinutes(2));
        return await Get<Tables>()
            .FindAsync<int>(
                "SELECT count(*) FROM (SELECT DISTINCT message, recipient, mail FROM tally_outbox WHERE campaign = @Slug) AS emails",
                new { _campaign.Slug },
                Cancellation
            );
    }

    private async Task<string> PostAsync(string path, object body)
    {
        var url = $"/api/campaigns/{_campaign.Slug}/{path}";
        using var response = await _campaign.StaffClient.PostAsJsonAsync(url, body, Cancellation);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancellation);
    }
}
