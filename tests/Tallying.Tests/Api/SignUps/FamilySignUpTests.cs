namespace Actors.Tallying.Tests.Api;

/// <summary>Signs up for sessions, and comes back with the emailed link, as a parent without scripts does.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class FamilySignUpTests(ConsoleHost host) : IAsyncLifetime
{
    private static readonly DateTimeOffset s_start = new(2090, 3, 16, 10, 0, 0, TimeSpan.Zero);
    private readonly PublishedTalk _talk = new(host.Factory);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IEventSessionsGrain Schedule =>
        host.Factory.Services.GetRequiredService<IGrainFactory>().GetEventSessionsGrain(_talk.Slug);

    public async ValueTask InitializeAsync() =>
        await _talk.PublishAsync(PublishedTalk.Defaults with { Questions = [new("Allergies")] });

    public ValueTask DisposeAsync()
    {
        _talk.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Owner_WithOneLink_BooksTwoDatesAddsAChildChangesAnAnswerAndCancelsOnePlace()
    {
        var weeks = await AddWeeksAsync(2);
        var link = await _talk.SubmitAsync("Lea", "1", weeks[0], weeks[1], ("answer1", "Nuts"));
        var places = await _talk.ConfirmAsync(link);
        Assert.Equal(["Lea", "Lea"], ListTexts(places, ".place p > bdi"));
        Assert.Contains("23 March", ListTexts(places, ".place h3")[1], StringComparison.Ordinal);

        places = await (await places.FollowAsync("Change your answers")).PressAsync("Save", ("answer1", "Eggs"));
        Assert.Equal(["Eggs", "Eggs"], (await _talk.ListAsync()).Select(row => row.Answers[0].Value));

        var addition = await places.FollowAsync("Add a person or a date");
        places = await addition.PressAsync(
            "Sign up",
            weeks[1],
            ("name", "Lea"),
            ("name2", "Tom"),
            ("email", "x@y.org")
        );
        Assert.Equal(["Lea", "Lea", "Tom"], ListTexts(places, ".place p > bdi").Order(StringComparer.Ordinal));
        Assert.All(await _talk.ListAsync(), row => Assert.Equal(_talk.GetEmail("Lea"), row.Email));
        Assert.Equal(["1 place left", "Waiting list only"], await ListFreeAsync());

        var question = await places.FollowAsync("Cancel tickets");
        await question.PressAsync("Cancel", ("ticket", question.GetValue("ticket")!));
        Assert.Equal(["2 places left", "Waiting list only"], await ListFreeAsync());
    }

    [Fact]
    public async Task Answers_SavedUneditedAfterAChangeOnAnotherDevice_KeepThatChange()
    {
        var weeks = await AddWeeksAsync(2);
        var link = await _talk.SubmitAsync("Lea", "1", weeks[0], ("answer1", "Nuts"));
        await _talk.ConfirmAsync(link);
        var leftOpen = await _talk.OpenAsync($"{link}/answers");
        await (await _talk.OpenAsync($"{link}/answers")).PressAsync("Save", ("answer1", "Eggs"));

        await leftOpen.PressAsync("Save", ("answer1", "Nuts"));

        Assert.Equal("Eggs", Assert.Single(await _talk.ListAsync()).Answers[0].Value);
    }

    [Theory]
    [InlineData("")]
    [InlineData("/cancel")]
    [InlineData("/add")]
    [InlineData("/answers")]
    public async Task Link_AfterATicketOfItsAddressIsReplaced_EndsAndANewOneIsEmailed(string page)
    {
        var weeks = await AddWeeksAsync(2);
        var otherDate = await _talk.SubmitAsync("Lea", "1", weeks[1]);
        await _talk.ConfirmAsync(otherDate);
        var places = await (await _talk.OpenAsync($"{otherDate}/add")).PressAsync("Sign up", weeks[0], ("name", "Tom"));
        var route = _talk.GetTicketRoute(places.GetLink("View ticket"));
        var seen = new List<string> { otherDate };

        for (var round = 0; round < 2; round++)
        {
            using var replaced = await host.AdminClient.PostAsync(
                $"{route}/replace".ToUri(),
                content: null,
                Cancellation
            );
            route = replaced.Headers.Location!.OriginalString;

            foreach (var ended in seen)
            {
                using var refused = await _talk.Visitor.GetAsync((ended + page).ToUri(), Cancellation);
                Assert.Equal(HttpStatusCode.Gone, refused.StatusCode);
            }

            seen.Add(Assert.Single((await ListEmailedLinksAsync()).Except(seen)));
            Assert.Equal(
                ["Lea", "Tom"],
                ListTexts(await _talk.OpenAsync(seen[^1]), ".place p > bdi").Order(StringComparer.Ordinal)
            );
        }

        var attendees = host
            .Factory.Services.GetServices<Actors.Privacy.IPersonalDataHandler>()
            .Single(handler => handler.Kind == "attendee");
        await Eventually.TrueAsync(() => attendees.EraseAsync(route.Split('/')[^1], Cancellation));
        using var revived = await _talk.Visitor.GetAsync(otherDate.ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.Gone, revived.StatusCode);
        Assert.Matches("<h1[^>]*>This link is no longer valid", await revived.Content.ReadAsStringAsync(Cancellation));
    }

    [Theory]
    [InlineData("sign-up-companion")]
    [InlineData("attendee")]
    public async Task Erasure_OfAChildWhoWaitsForOneDate_TakesOnlyHerOffTheList(string kind)
    {
        var child = $"Mia{new string([.. Guid.NewGuid().ToByteArray().Select(value => (char)('a' + value % 26))])}";
        var weeks = await AddWeeksAsync(2, places: 2);
        await _talk.ConfirmAsync(await _talk.SubmitAsync("Other", "1", weeks[1]));
        await _talk.ConfirmAsync(await _talk.SubmitAsync("Lea", "2", weeks[0], weeks[1], ("name2", child)));
        var handler = host
            .Factory.Services.GetServices<Actors.Privacy.IPersonalDataHandler>()
            .Single(found => found.Kind == kind);

        var record = Assert.Single(await handler.FindAsync(new(child), Cancellation));
        var export = JsonSerializer.Serialize(await handler.ExportAsync(record.Id, Cancellation));
        await Eventually.TrueAsync(() => handler.EraseAsync(record.Id, Cancellation));

        Assert.Contains(child, export, StringComparison.Ordinal);
        var waiting = Assert.Single(await _talk.ListAsync(), row => row.State < SignUpState.Issuing);
        Assert.Equal((1, "Lea"), (waiting.Places, Assert.Single(waiting.Names)));
    }

    [Fact]
    public async Task Link_AfterLeavingOneWaitingListTwice_KeepsTheOther()
    {
        var weeks = await AddWeeksAsync(2, places: 0);
        var link = await _talk.SubmitAsync("Lea", "1", weeks);
        var waiting = await _talk.ConfirmAsync(link);

        await waiting.PressAsync("Leave the waiting list");
        await waiting.PressAsync("Leave the waiting list");

        var left = Assert.Single(ListTexts(await _talk.OpenAsync(link), ".place h3"));
        Assert.Contains("23 March 2090", left, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Link_OnceTheAwaitedSessionHasStarted_ClosesOnlyItsWaitingList()
    {
        var weeks = await AddWeeksAsync(2, places: 0);
        var link = await _talk.SubmitAsync("Lea", "1", weeks[0]);
        await _talk.ConfirmAsync(link);
        var now = host.Factory.Services.GetRequiredService<TimeProvider>().GetUtcNow();
        var start = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()).AddHours(-1);

        await Schedule.ChangeAsync(Guid.Parse(weeks[0].Id), new(new TimeWindow(start, start.AddHours(2))));

        var page = await _talk.OpenAsync(link);
        Assert.Equal("This waiting list is closed", page.Heading);
        Assert.DoesNotContain("Sign-up is closed", page.Html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Form_ForTwoPeopleInASlotForOne_SaysWhy()
    {
        var slots = await AddWeeksAsync(1, places: 1);
        var form = await _talk.OpenAsync(_talk.Path);

        var refused = await form.PressAsync("Sign up", slots[0], ("places", "2"));

        Assert.Contains("room for only one person", ListTexts(refused, "#places-error")[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public async Task Form_OnceSent_MentionsTheWaitingListOnlyIfTheSlotWasFull(int places, bool isMentioned)
    {
        var slots = await AddWeeksAsync(1, places);
        var form = await _talk.OpenAsync(_talk.Path);

        var sent = await form.PressAsync("Sign up", slots[0], ("name", "Lea"), ("email", _talk.GetEmail("Lea")));

        Assert.Equal("Check your email", sent.Heading);
        Assert.Equal(isMentioned, sent.Html.Contains("join the waiting list", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Link_OfARepeatedForm_EndsItsHoldAndShowsTheEarlierPlace()
    {
        var weeks = await AddWeeksAsync(1);
        await _talk.ConfirmAsync(await _talk.SubmitAsync("Lea", "1", weeks));
        var link = await _talk.SubmitAsync("LEA", "1", weeks);
        Assert.Equal(["Waiting list only"], await ListFreeAsync());

        var page = await _talk.OpenAsync(link);

        Assert.Equal("You have already asked for this place", page.Heading);
        Assert.Single(ListTexts(page, "a[href^='/ticket/']"));
        Assert.Equal(["1 place left"], await ListFreeAsync());
    }

    [Fact]
    public async Task Additions_BeyondTheDailyQuota_NeedAnEmailAgain()
    {
        var weeks = await AddWeeksAsync(5);
        var places = await _talk.ConfirmAsync(await _talk.SubmitAsync("Lea", "2", weeks[0]));
        var form = await places.FollowAsync("Add a person or a date");

        List<string?> headings = [];
        foreach (var week in weeks[1..])
        {
            headings.Add((await form.PressAsync("Sign up", week, ("name", "Lea"))).Heading);
        }

        Assert.Equal(["Your places", "Your places", "Your places", "Check your email"], headings);
    }

    [Fact]
    public async Task Link_OfAnOldCancelledForm_NeitherShowsNorAddsOtherPlaces()
    {
        var old = await _talk.SubmitAsync("Lea");
        await (await (await _talk.ConfirmAsync(old)).FollowAsync("Cancel this ticket")).PressAsync("Cancel");
        await _talk.ConfirmAsync(await _talk.SubmitAsync("LEA"));
        Assert.Equal("Your places", (await _talk.OpenAsync(old)).Heading);

        var tables = host.Factory.Services.GetRequiredService<Tables>();
        await tables.WriteAsync(
            "UPDATE tally_sign_up SET created_at = @longAgo WHERE campaign = @Slug",
            new { _talk.Slug, longAgo = DateTimeOffset.UnixEpoch },
            TestContext.Current.CancellationToken
        );

        Assert.Equal("This booking has no tickets left", (await _talk.OpenAsync(old)).Heading);
        Assert.NotNull((await _talk.OpenAsync($"{old}/add")).Document.GetElementById("email"));
    }

    [Fact]
    public async Task Link_AfterStaffMovedATicketAndCalledOffADate_ShowsBoth()
    {
        var weeks = await AddWeeksAsync(3);
        var link = await _talk.SubmitAsync("Lea", "2", weeks[1], weeks[2]);
        var places = await _talk.ConfirmAsync(link);
        var ids = places
            .Document.QuerySelectorAll("a[href^='/ticket/']")
            .Select(ticket => Guid.Parse(ticket.GetAttribute("href")!.Split('/', '?')[3]))
            .ToList();
        var tickets = host.Factory.Services.GetRequiredService<Tickets>();

        await tickets.ChangeAsync(_talk.Slug, ids[1], new(SessionId: Guid.Parse(weeks[0].Id)));
        await host.PostAsync($"/api/campaigns/{_talk.Slug}/sessions/{weeks[2].Id}/call-off", new { });

        // The call-off does the same in the background.
        await Task.WhenAll(ids[2..].Select(id => tickets.RevokeAsync(_talk.Slug, id)));
        places = await _talk.OpenAsync(link);
        Assert.Equal(["16 March", "23 March", "Thursday 30 March 2090, 12:00–12:30"], ListTexts(places, ".place h3"));
        Assert.Equal(["This session has been called off"], ListTexts(places, ".problem b"));
    }

    [Fact]
    public async Task BlockedPerson_IsNeitherInvitedNorAbleToSignUpAgain()
    {
        var places = await _talk.ConfirmAsync(await _talk.SubmitAsync("Lea", "1", ("name2", "Tom")));
        var links = places
            .Document.QuerySelectorAll("a[href^='/ticket/']")
            .Select(link => link.GetAttribute("href")!)
            .ToList();
        var tickets = host.Factory.Services.GetRequiredService<Tickets>();
        await tickets.ChangeAsync(_talk.Slug, Guid.Parse(links[0].Split('/', '?')[3]), new(Blocked: true));

        var question = await (await _talk.OpenAsync(links[1])).FollowAsync("Cancel this ticket");
        var cancelled = await question.PressAsync("Cancel");
        var refused = await (await places.FollowAsync("Add a person")).PressAsync("Sign up", ("name", "Leah"));

        Assert.DoesNotContain("sign up again", cancelled.Html, StringComparison.OrdinalIgnoreCase);
        Assert.Equal("A ticket for this address is blocked", refused.Heading);
        Assert.DoesNotContain("Add a person", refused.Html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_WithManyDates_ShowsTheNextOnesAndBooksNoPastOne()
    {
        var past = await AddAsync([s_start.AddYears(-70)], places: 2);
        var weeks = await AddWeeksAsync(20);

        var page = await _talk.OpenAsync($"{_talk.Path}?day=2020-03-16");
        var later = await page.FollowAsync("Later dates");
        var refused = await later.PressAsync("Sign up", past[0], ("name", "Lea"), ("email", "lea@example.org"));

        Assert.Equal(weeks[0].Id, page.GetValue("session"));
        Assert.Equal((HttpStatusCode.BadRequest, weeks[16].Id), (refused.Status, refused.GetValue("session")));
    }

    [Fact]
    public async Task Page_WithWeeklyDates_SaysOnceWhatTheyShareAndCountsOnlyFewPlaces()
    {
        await AddAsync([s_start], places: 3);
        await AddAsync([s_start.AddDays(7)], places: 12);
        var weekly = await _talk.OpenAsync(_talk.Path);
        await AddAsync([s_start.AddDays(8).AddHours(1)], places: 12);
        var mixed = await _talk.OpenAsync(_talk.Path);

        Assert.Equal(["Thursday, 11:00–11:30"], ListTexts(weekly, ".shared"));
        Assert.Equal(["16 Mar", "23 Mar"], ListTexts(weekly, ".check span"));
        Assert.Equal(["3 places left", ""], ListTexts(weekly, ".check small"));
        Assert.Equal([""], ListTexts(mixed, ".shared"));
        Assert.Equal("Fri 24 Mar, 12:00–12:30", ListTexts(mixed, ".check span")[^1]);
    }

    [Fact]
    public async Task Page_WhenItsOnlySessionIsFullAndHasStarted_HasNoForm()
    {
        var now = host.Factory.Services.GetRequiredService<TimeProvider>().GetUtcNow();
        await AddAsync([DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()).AddMinutes(-5)], places: 0);

        var page = await _talk.OpenAsync(_talk.Path);

        Assert.Equal("No places left", page.Heading);
        Assert.Null(page.Document.QuerySelector("form"));
    }

    [Fact]
    public async Task Link_OfTwoPlacesOnTwoDates_AsksOnceAndNamesTheChildOnceForEachDate()
    {
        var link = await _talk.SubmitAsync("Lea", "2", await AddWeeksAsync(2, places: 12));
        var question = await _talk.OpenAsync(link);
        var places = await question.PressAsync("Confirm");
        var cancellation = await places.FollowAsync("Cancel tickets");

        Assert.Single(ListTexts(question, ".place"));
        Assert.Empty(ListTexts(places, ".button-primary"));
        Assert.Equal(
            ["Companion", "Companion", "Lea", "Lea"],
            ListTexts(cancellation, ".check span > bdi").Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Page_WithSlots_ShowsOneDayAndSkipsClosedDays()
    {
        var starts = Enumerable.Range(0, 6).Select(slot => s_start.AddMinutes(30 * slot)).ToList();
        await AddAsync([.. starts, .. starts.Select(start => start.AddDays(3))], places: 2);

        var next = await (await _talk.OpenAsync(_talk.Path)).FollowAsync("Next day");

        Assert.Equal(6, (await ListFreeAsync()).Count);
        Assert.EndsWith("19 March 2090", ListTexts(next, "legend")[0], StringComparison.Ordinal);
        Assert.DoesNotContain("Next day", next.Html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ChangeDate_OfTwoChildren_KeepsNamesAndAnswersUnlessTheNewDateIsFull()
    {
        var weeks = await AddWeeksAsync(3);
        var link = await _talk.SubmitAsync("Lea", "2", weeks[0], ("name2", "Max"), ("answer1", "Nuts"));
        var form = await (await _talk.ConfirmAsync(link)).FollowAsync("Change the date");
        var children = form
            .Document.QuerySelectorAll("[name=ticket]:checked")
            .Select(box => ("ticket", box.GetAttribute("value")!))
            .ToList();
        await _talk.ConfirmAsync(await _talk.SubmitAsync("Zoe", "1", weeks[1]));

        var refused = await form.PressAsync("Change the date", [weeks[1], .. children]);
        var changed = await refused.PressAsync("Change the date", [weeks[2], .. children]);
        var repeated = await refused.PressAsync("Change the date", [weeks[2], .. children]);

        Assert.EndsWith("You keep your current date.", ListTexts(refused, "[role=alert]")[0], StringComparison.Ordinal);
        Assert.All([changed, repeated], page => Assert.Equal("Your date has been changed", page.Heading));
        var places = await changed.FollowAsync("Your places");
        Assert.Contains("30 March 2090", Assert.Single(ListTexts(places, ".place h3")), StringComparison.Ordinal);
        Assert.Equal(["Lea", "Max"], ListTexts(places, ".place p > bdi"));
        Assert.Contains("Nuts", places.Html, StringComparison.Ordinal);
        Assert.Equal(["2 places left", "1 place left", "Waiting list only"], await ListFreeAsync());
        Assert.Equal(weeks[2].Id, $"{(await _talk.ListAsync()).Single(row => row.Name == "Lea").SessionId}");
    }

    private static List<string> ListTexts(VisitedPage page, string selector) =>
        [.. page.Document.QuerySelectorAll(selector).Select(element => element.TextContent.Trim())];

    private async Task<List<string>> ListFreeAsync() => ListTexts(await _talk.OpenAsync(_talk.Path), ".check small");

    private async Task<List<string>> ListEmailedLinksAsync()
    {
        var services = host.Factory.Services;
        var ids = await services
            .GetRequiredService<Tables>()
            .ListAsync<string>(
                "SELECT id FROM mail WHERE id LIKE @pattern",
                new { pattern = $"sign-up:{_talk.Slug}:%:NewLink:%" },
                Cancellation
            );
        List<string> links = [];
        foreach (var id in ids)
        {
            var mail = await services.GetRequiredService<MailStore>().ReadAsync(id, Cancellation);
            var text = (string)JsonNode.Parse(mail!.Payload)!["Mail"]!["Text"]!;
            var start = text.IndexOf(_talk.Path, StringComparison.Ordinal);
            links.Add(text[start..text.IndexOf('?', start)]);
        }

        return links;
    }

    private Task<(string Field, string Id)[]> AddWeeksAsync(int count, int places = 2) =>
        AddAsync(Enumerable.Range(0, count).Select(week => s_start.AddDays(7 * week)), places);

    private async Task<(string Field, string Id)[]> AddAsync(IEnumerable<DateTimeOffset> starts, int places)
    {
        var added = await Schedule.AddAsync(
            [.. starts.Select(start => new TimeWindow(start, start.AddMinutes(30)))],
            places
        );
        return [.. added.Sessions.Select(session => ("session", $"{session.Id}"))];
    }
}
