using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests what attendees and the waiting list read about a session that has two places.</summary>
public sealed class SessionMailTests(MailFixture shared) : IClassFixture<MailFixture>, IAsyncLifetime
{
    private const string FirstDate = "Wednesday 9 January 2036, 14:30–15:30";
    private const string SecondDate = "Wednesday 16 January 2036, 14:30–15:30";

    private static readonly DateTimeOffset s_start = new(2036, 1, 9, 13, 30, 0, TimeSpan.Zero);

    private TallyCampaign _campaign = null!;
    private Guid _first;
    private Guid _second;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => shared.Api.Services.GetRequiredService<IGrainFactory>();

    private IEventSessionsGrain Schedule => Grains.GetEventSessionsGrain(_campaign.Slug);

    private Tickets Tickets => shared.Api.Services.GetRequiredService<Tickets>();

    private ISignUpGrain SignUps => Grains.GetSignUpGrain(_campaign.Slug);

    public async ValueTask InitializeAsync()
    {
        shared.Api.Settings["Public:Language"] = "en";
        _campaign = await shared.Api.NewCampaignAsync();
        await _campaign.PutAsync("", new { name = "Clay", timeZone = "Europe/Paris" });
        var added = await Schedule.AddAsync([GetTimes(days: 0), GetTimes(days: 7)], places: 2);
        _first = added.Sessions[0].Id;
        _second = added.Sessions[1].Id;
        await SignUps.SaveSettingsAsync(new(IsPublished: true), "http://localhost");
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Tickets_ForTwoDates_ShareAnEmailAndShowTheSessionWithoutItsMargins()
    {
        var ticket = await IssueAsync("ada", _first);
        await IssueAsync("ada", _second);

        using var response = await _campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/mailing",
            new TicketMessage("{date}", "Hello"),
            Cancellation
        );

        var mail = await shared.ReadMailAsync();
        Assert.Equal($"{FirstDate} · {SecondDate} (Europe/Paris)", (string?)mail["subject"]);
        AssertSays(mail, FirstDate, SecondDate);
        var page = (await OpenAsync(ticket.Page.AbsoluteUri)).Document.Body!.TextContent;
        Assert.Contains(FirstDate, page, StringComparison.Ordinal);
        Assert.DoesNotContain("not valid yet", page, StringComparison.Ordinal);
        Assert.DoesNotContain("14:00", page, StringComparison.Ordinal);
        Assert.Equal("20360109T133000Z", await ReadCalendarAsync(ticket, "DTSTART"));
    }

    [Fact]
    public async Task CallOff_OfASession_CancelsTheCalendarEntriesAndTellsTheWaitingListInItsLanguage()
    {
        var ticket = await IssueAsync("ada", _first);
        await IssueAsync("ada", _first);
        await SignUpAsync("bob", "fr");
        var uid = await ReadCalendarAsync(ticket, "UID");
        var sequence = int.Parse(await ReadCalendarAsync(ticket, "SEQUENCE"), CultureInfo.InvariantCulture);

        await Schedule.CallOffAsync(_first, site: "", "The {kiln} is broken.");

        var (ada, bob) = await ReadTwoMailsAsync();
        Assert.Equal($"Called off – Clay, {FirstDate}", (string?)ada["subject"]);
        AssertSays(ada, "The {kiln} is broken.", "no longer valid", $"/events/{_campaign.Slug}");
        var entries = ada["appointments"]!.AsArray().ToLookup(item => (string?)item!["uid"], StringComparer.Ordinal);
        var entry = entries[uid].First()!;
        Assert.Equal((2, "CANCEL", "CANCELLED"), (entries.Count, (string?)entry["method"], (string?)entry["status"]));
        Assert.True((int)entry["sequence"]! > sequence);
        AssertSays(bob, "Cette séance a été annulée", "9 janvier 2036", "liste d’attente");
        Assert.Empty(bob["appointments"]!.AsArray());
        var page = await OpenAsync(ticket.Page.AbsoluteUri);
        Assert.Equal((HttpStatusCode.Gone, "This session has been called off"), (page.Status, page.Heading));
        Assert.Equal("calledOff", (string?)(await _campaign.GetAsync("/messages"))["items"]![0]!["notice"]);
    }

    [Fact]
    public async Task Move_OfASession_SendsTheNewTicketsAndTellsTheWaitingList()
    {
        var ticket = await IssueAsync("ada", _first);
        await IssueAsync("ada", _first);
        await SignUpAsync("bob");

        await Schedule.ChangeAsync(_first, new(GetTimes(days: 1)));

        var (ada, bob) = await ReadTwoMailsAsync();
        AssertSays(ada, "has changed", "Thursday 10 January 2036, 14:30–15:30", ticket.Page.PathAndQuery);
        Assert.Contains(ada["attachments"]!.AsArray(), file => (string?)file!["type"] == "application/pdf");
        AssertSays(bob, "Thursday 10 January 2036, 14:30–15:30", "waiting list");
        Assert.All([ada, bob], mail => AssertSays(mail, $"This replaces the session of {FirstDate}."));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Move_OfAReplacedTicketAtANewVenue_NamesTheFormerTimesOnlyIfTheyWereSent(bool changesSession)
    {
        var ticket = await IssueAsync("ada", changesSession ? _second : _first);
        await PostAsync("mailing", new TicketMessage("Clay", "Hello"));
        await shared.ReadMailAsync();
        await Poll.UntilAsync(
            async () => (int)(await _campaign.GetAsync("/mailing"))["counts"]!["sent"]! == 1,
            Cancellation
        );
        await Tickets.ChangeAsync(_campaign.Slug, Guid.Parse(ticket.Uuid), new(SessionId: _first));
        await Tickets.ReplaceAsync(_campaign.Slug, Guid.Parse(ticket.Uuid));
        await Grains.GetEntryRulesGrain(_campaign.Slug).ChangeAsync(new(Event: new("Europe/Paris", Venue: "Annex")));

        await Schedule.ChangeAsync(_first, new(GetTimes(days: 1)));

        var text = (string)(await shared.ReadMailAsync())["text"]!;
        Assert.Equal(!changesSession, text.Contains("This replaces", StringComparison.Ordinal));
    }

    [Fact]
    public async Task ReplacedLink_AfterAChangeOfSession_IsCalledOffOnlyWithTheNewSession()
    {
        var lost = await IssueAsync("ada", _first);
        var id = await Tickets.ReplaceAsync(_campaign.Slug, Guid.Parse(lost.Uuid));
        await Tickets.ChangeAsync(_campaign.Slug, id!.Value, new(SessionId: _second));

        await Schedule.CallOffAsync(_first, site: "", "");
        Assert.Equal("This ticket has been replaced", (await OpenAsync(lost.Page.PathAndQuery)).Heading);

        await Schedule.CallOffAsync(_second, site: "", "");
        await shared.ReadMailAsync();
        Assert.Equal("This session has been called off", (await OpenAsync(lost.Page.PathAndQuery)).Heading);
    }

    [Fact]
    public async Task Move_WhileAPlaceIsOffered_RepeatsTheDeadline()
    {
        await IssueAsync("ada", _first);
        await IssueAsync("ada", _first);
        await SignUpAsync("bob");
        await Schedule.ChangeAsync(_first, new(Places: new(3)));
        AssertSays(await shared.ReadMailAsync(), "Accept by");

        await Schedule.ChangeAsync(_first, new(GetTimes(days: 1)));

        var (_, bob) = await ReadTwoMailsAsync();
        AssertSays(bob, "Thursday 10 January 2036", "A place is still offered to you. Accept by");
    }

    [Fact]
    public async Task Move_OfAReplacedTicketAndBack_UpdatesTheSameEntryEachTime()
    {
        var ticket = await IssueAsync("ada", _first);
        await Tickets.ChangeAsync(_campaign.Slug, Guid.Parse(ticket.Uuid), new(Note: "Raises the revision"));
        var saved = await ReadEntryAsync(ticket);
        await Tickets.ReplaceAsync(_campaign.Slug, Guid.Parse(ticket.Uuid));

        await Schedule.ChangeAsync(_first, new(GetTimes(days: 1)));
        var moved = await ReadUpdateAsync(saved);
        await Schedule.ChangeAsync(_first, new(GetTimes(days: 0)));

        await ReadUpdateAsync(moved);
    }

    [Fact]
    public async Task TicketEmail_AfterAChangeOfSession_UpdatesTheEntry()
    {
        var ticket = await IssueAsync("ada", _first);
        var saved = await ReadEntryAsync(ticket);
        await PostAsync("mailing", new TicketMessage("Clay", "Hello"));
        Assert.Empty((await shared.ReadMailAsync())["appointments"]!.AsArray());
        await Poll.UntilAsync(
            async () => (int)(await _campaign.GetAsync("/mailing"))["counts"]!["sent"]! == 1,
            Cancellation
        );

        await Tickets.ChangeAsync(_campaign.Slug, Guid.Parse(ticket.Uuid), new(SessionId: _second));
        await PostAsync("mailing/outdated", new { });

        await ReadUpdateAsync(saved);
    }

    [Fact]
    public async Task Calendar_OfATransferredTicket_HasAnotherUid()
    {
        var ticket = await IssueAsync("ada", _first);
        var uid = await ReadCalendarAsync(ticket, "UID");

        var transfer = await Tickets.TransferAsync(_campaign.Slug, Guid.Parse(ticket.Uuid), new(Name: "Bob"));

        var transferred = await TestTicket.LoadAsync(_campaign, $"{transfer.Certificate!.Id}");
        Assert.NotEqual(uid, await ReadCalendarAsync(transferred, "UID"));
    }

    [Fact]
    public async Task CallOff_OfAReplacementWithItsOwnDocumentId_CancelsBothUids()
    {
        var lost = await IssueAsync("ada", _first);
        var firstUid = await ReadCalendarAsync(lost, "UID");
        var id = await Tickets.ReplaceAsync(_campaign.Slug, Guid.Parse(lost.Uuid));
        await shared
            .Api.Services.GetRequiredService<Tables>()
            .WriteAsync(
                "UPDATE tally_certificate SET has_own_document_id = TRUE WHERE certificate = @id",
                new { id },
                Cancellation
            );
        var secondUid = await ReadCalendarAsync(await TestTicket.LoadAsync(_campaign, $"{id}"), "UID");

        await Schedule.CallOffAsync(_first, site: "", "");

        var entries = (await shared.ReadMailAsync())["appointments"]!.AsArray();
        Assert.Equal([secondUid, firstUid], entries.Select(entry => (string?)entry!["uid"]).Distinct());
        Assert.All(entries, entry => Assert.Equal("CANCEL", (string?)entry!["method"]));
    }

    [Fact]
    public async Task Confirmation_OfAFormThatIsNotHeldInFull_NamesTheOtherDates()
    {
        await IssueAsync("ada", _first);
        var later = await Schedule.AddAsync([GetTimes(days: 14), GetTimes(days: 21)], places: 2);
        var form = SignUpForms.Create(email: "eve@example.org") with { Places = 2, Language = "en" };

        await SignUps.SubmitAsync(form with { Sessions = [_first, _second, .. later.Sessions.Select(row => row.Id)] });
        var mixed = await shared.ReadMailAsync();
        await SignUps.SubmitAsync(form with { Id = Guid.NewGuid(), Sessions = [_first] });
        var full = await shared.ReadMailAsync();

        AssertSays(
            mixed,
            "your reservation ends",
            "Not reserved until you confirm: Wednesday 30 January 2036, 14:30–15:30.",
            $"Waiting list only: {FirstDate}."
        );
        AssertSays(full, "to join the waiting list.");

        // Each deadline ends with its time zone.
        Assert.All([mixed, full], mail => Assert.Equal(1, ((string)mail["text"]!).Count('(')));
    }

    [Fact]
    public async Task Reminder_OfASignUp_HasALinkThatCancelsThePlace()
    {
        await SignUpAsync("ada");
        var notices = shared.Api.Services.GetRequiredService<ScheduleNotices>();

        await notices.RequestAsync(_campaign.Slug, new(ScheduleNoticeKind.Reminder, _first, 0, ""), Cancellation);

        var mail = await shared.ReadMailAsync();
        Assert.Equal($"Reminder – Clay, {FirstDate}", (string?)mail["subject"]);
        var link = ((string)mail["text"]!).Split().Single(word => word.Contains("/cancel", StringComparison.Ordinal));
        await (await OpenAsync(link)).PressAsync("");
        var cancelled = await shared.ReadMailAsync();
        Assert.Equal($"This ticket has been cancelled – Clay, {FirstDate}", (string?)cancelled["subject"]);
        Assert.Equal("CANCEL", (string?)cancelled["appointments"]![0]!["method"]);
        Assert.Empty((await _campaign.GetAsync("/messages"))["items"]!.AsArray());
        Assert.Empty(
            await notices.ListAudienceAsync(_campaign.Slug, ScheduleNoticeKind.Reminder, _first, Cancellation)
        );
    }

    [Fact]
    public async Task Message_ToTheWaitingList_FillsItsPlaceholdersAndIsErasedWithTheSignUp()
    {
        await IssueAsync("ada", _first);
        await IssueAsync("ada", _first);
        var bob = await SignUpAsync("bob");
        var waiting = new MessageAudience("waiting", SessionId: _first);

        Assert.Equal(HttpStatusCode.BadRequest, await WriteAsync("{ticket_link}", waiting));
        Assert.Equal(HttpStatusCode.BadRequest, await WriteAsync("Hello", waiting with { Search = "eve" }));
        Assert.Equal(HttpStatusCode.Conflict, await WriteAsync("Hello", waiting with { SessionId = _second }));
        Assert.Equal(HttpStatusCode.Conflict, await WriteAsync("Hello", new(SessionId: _second)));
        Assert.Equal(HttpStatusCode.Accepted, await WriteAsync("{name} waits for {date}", waiting));

        AssertSays(await shared.ReadMailAsync(), $"bob waits for {FirstDate}");
        var handler = shared.Api.Services.GetServices<IPersonalDataHandler>().OfType<SignUpDataHandler>().Single();
        Assert.True(await handler.EraseAsync($"{_campaign.Slug}:{bob:N}", Cancellation));
        Assert.Empty((await _campaign.GetAsync("/messages"))["items"]!.AsArray());
    }

    private static TimeWindow GetTimes(int days) => new(s_start.AddDays(days), s_start.AddDays(days).AddHours(1));

    private static void AssertSays(JsonNode mail, params string[] texts) =>
        Assert.All(texts, text => Assert.Contains(text, (string)mail["text"]!, StringComparison.Ordinal));

    private Task<VisitedPage> OpenAsync(string url) =>
        VisitedPage.OpenAsync(_campaign.AnonymousClient, $"{url}&language=en");

    private async Task<TestTicket> IssueAsync(string name, Guid sessionId)
    {
        var id = Guid.NewGuid();
        await _campaign.PutAsync(
            $"/certificates/{id}",
            new
            {
                data = new { name },
                metadata = new { email = $"{name}@example.org" },
                sessionId,
            }
        );
        return await TestTicket.LoadAsync(_campaign, $"{id}");
    }

    /// <summary>Signs up for the first session, and reads the two emails that this causes.</summary>
    private async Task<Guid> SignUpAsync(string name, string language = "en")
    {
        var form = SignUpForms.Create(email: $"{name}@example.org") with
        {
            Name = name,
            Language = language,
            Sessions = [_first],
        };
        await SignUps.SubmitAsync(form);
        await shared.ReadMailAsync();
        await SignUps.ConfirmAsync(form.Id);
        await shared.ReadMailAsync();
        return form.Id;
    }

    private async Task<(JsonNode Ada, JsonNode Bob)> ReadTwoMailsAsync()
    {
        JsonNode[] mails = [await shared.ReadMailAsync(), await shared.ReadMailAsync()];
        var byAddress = mails.ToDictionary(mail => (string)mail["to"]![0]!, StringComparer.Ordinal);
        return (byAddress["ada@example.org"], byAddress["bob@example.org"]);
    }

    private async Task<string> ReadCalendarAsync(TestTicket ticket, string property)
    {
        var file = await _campaign.AnonymousClient.GetStringAsync(ticket.GetFileUrl("event.ics"), Cancellation);
        return file.Split("\r\n").Select(line => line.Split(':')).Single(parts => parts[0] == property)[1];
    }

    private async Task<(string Uid, int Sequence)> ReadEntryAsync(TestTicket ticket) =>
        (
            await ReadCalendarAsync(ticket, "UID"),
            int.Parse(await ReadCalendarAsync(ticket, "SEQUENCE"), CultureInfo.InvariantCulture)
        );

    /// <summary>Reads the next email, which must have a newer version of a calendar entry.</summary>
    private async Task<(string Uid, int Sequence)> ReadUpdateAsync((string Uid, int Sequence) saved)
    {
        var entry = (await shared.ReadMailAsync())["appointments"]![0]!;
        Assert.Equal((saved.Uid, "PUBLISH"), ((string?)entry["uid"], (string?)entry["method"]));
        Assert.True((int)entry["sequence"]! > saved.Sequence);
        return (saved.Uid, (int)entry["sequence"]!);
    }

    private async Task PostAsync(string path, object body)
    {
        var url = $"/api/campaigns/{_campaign.Slug}/{path}";
        using var response = await _campaign.StaffClient.PostAsJsonAsync(url, body, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private async Task<HttpStatusCode> WriteAsync(string text, MessageAudience audience)
    {
        using var response = await _campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/messages/{Guid.NewGuid()}",
            new SendAttendeeMessage(new("News", text, "en"), audience),
            Cancellation
        );
        return response.StatusCode;
    }
}
