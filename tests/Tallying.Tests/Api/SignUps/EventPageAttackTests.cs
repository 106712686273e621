namespace Actors.Tallying.Tests.Api;

/// <summary>Attacks an event's public pages over HTTP.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class EventPageAttackTests(ConsoleHost host) : IDisposable
{
    private static readonly (string, string)[] s_valid = [("name", "Ada \"><script>"), ("email", "eve@example.org")];
    private readonly PublishedTalk _talk = new(host.Factory);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _talk.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("/lost-ticket")]
    [InlineData("/sign-ups/guess")]
    public async Task Page_OfAnUnpublishedEvent_LooksLikeThatOfAnUnknownOne(string path)
    {
        await _talk.PublishAsync(new());

        var hidden = await _talk.OpenAsync(_talk.Path + path);
        var unknown = await _talk.OpenAsync($"/events/unknown{path}");

        Assert.Equal((HttpStatusCode.NotFound, unknown.Html), (hidden.Status, hidden.Html));
    }

    [Theory]
    [InlineData("")]
    [InlineData("/lost-ticket")]
    public async Task Form_ForAnAttendeeAndAStranger_AnswersAlike(string path)
    {
        await _talk.PublishAsync();
        await _talk.ConfirmAsync(await _talk.SubmitAsync("ada"));
        var form = await _talk.OpenAsync(_talk.Path + path);

        var known = await form.PressAsync("", ("name", "Eve"), ("email", _talk.GetEmail("ada")));
        var unknown = await form.PressAsync("", ("name", "Eve"), ("email", _talk.GetEmail("bob")));

        Assert.Equal("Check your email", known.Heading);
        Assert.Equal(known.Html, unknown.Html.Replace("bob@", "ada@", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Form_WithAHostileValue_NamesTheFieldAndKeepsTheRest()
    {
        await _talk.PublishAsync();
        await host.PutAsync($"/api/campaigns/{_talk.Slug}/ticket-types/guest", new { name = "Guest" });
        await host.PutAsync($"/api/campaigns/{_talk.Slug}/ticket-types/staff", new { name = "Staff" });
        await _talk.SaveAsync(
            PublishedTalk.Defaults with
            {
                Types = [new("guest", Limit: 2)],
                Questions = [new("A"), new("B")],
            }
        );
        var form = await _talk.OpenAsync(_talk.Path);
        (string Field, string Value)[] attacks =
        [
            ("name", "A\0da"),
            ("name", "\u200B"),
            ("name", new('a', 101)),
            ("email", "a@example.org\r\nBcc: b@example.org"),
            ("email", "Buy pills <a@example.org>"),
            ("email", "a@example.org,b@example.org"),
            ("type", "staff"),
            ("places", "-1"),
            ("places", "3"),
            ("places", "99999999999"),
            ("answer1", "a\nb"),
        ];
        foreach (var attack in attacks)
        {
            var page = await form.PressAsync("Sign up", [.. s_valid, ("type", "guest"), ("answer2", "\"&"), attack]);

            Assert.Equal((HttpStatusCode.BadRequest, "\"&"), (page.Status, page.GetValue("answer2")));
            Assert.Equal(attack.Field, page.Document.QuerySelector("[aria-invalid][autofocus]")?.GetAttribute("name"));
            Assert.Empty(page.Document.Scripts);
        }

        var huge = await form.PressAsync("Sign up", ("name", new('a', 30_000)));
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, huge.Status);
        Assert.Empty(await _talk.ListAsync());
    }

    [Theory]
    [InlineData("Sec-Fetch-Site", "cross-site")]
    [InlineData("Origin", "https://evil.example")]
    [InlineData("Origin", "null")]
    public async Task Post_FromAnotherSite_IsRefusedWithAPage(string header, string value)
    {
        var form = await _talk.PublishAsync();
        var link = await _talk.SubmitAsync("ada");
        _talk.Visitor.DefaultRequestHeaders.Add(header, value);

        VisitedPage[] answers = [await form.PressAsync("Sign up", s_valid), await _talk.ConfirmAsync(link)];

        Assert.All(answers, page => Assert.Equal("Access denied", page.Document.QuerySelector("h1")?.TextContent));
        Assert.Equal(SignUpState.Held, Assert.Single(await _talk.ListAsync()).State);
    }

    [Fact]
    public async Task Links_OpenedByAMailScanner_ChangeAndLeakNothing()
    {
        await _talk.PublishAsync();
        var held = await _talk.SubmitAsync("ada");
        var booked = await _talk.SubmitAsync("bob");
        var cancel = (await _talk.ConfirmAsync(booked)).GetLink("Cancel this ticket");
        _talk.Visitor.DefaultRequestHeaders.Host = "evil.example";

        await _talk.OpenAsync($"{held}/withdraw");
        foreach (var link in (string[])[held, booked, $"{booked}/cancel", cancel])
        {
            using var request = new HttpRequestMessage(HttpMethod.Head, link);
            using var head = await _talk.Visitor.SendAsync(request, Cancellation);
            var page = await _talk.OpenAsync(link);

            Assert.Equal("strict-origin", Assert.Single(head.Headers.GetValues("Referrer-Policy")));
            Assert.True(head.Headers.CacheControl!.NoStore);
            Assert.Empty(page.Document.Scripts);
            Assert.DoesNotContain("evil.example", page.Html, StringComparison.Ordinal);
        }

        Assert.Equal(
            [SignUpState.Held, SignUpState.Booked],
            (await _talk.ListAsync()).Select(row => row.State).Order()
        );
    }

    [Fact]
    public async Task BookingLink_AfterATransfer_NeitherShowsNorCancelsTheNewTicket()
    {
        await _talk.PublishAsync();
        var link = await _talk.SubmitAsync("ada");
        var question = await (await _talk.ConfirmAsync(link)).FollowAsync("Cancel this ticket");
        var holder = new { data = new { name = "Bob" }, metadata = new { email = _talk.GetEmail("bob") } };
        await host.PostAsync($"{_talk.GetTicketRoute(question.GetLink("Back"))}/transfer", holder);

        Assert.Equal("This ticket has been transferred", (await question.PressAsync("Cancel")).Heading);
        Assert.Equal("This booking has no tickets left", (await _talk.OpenAsync($"{link}/cancel")).Heading);
    }

    [Fact]
    public async Task LostTicket_ForManyAddresses_IsLimited()
    {
        var form = await (await _talk.PublishAsync()).FollowAsync("Lost your ticket?");

        var answers = await Task.WhenAll(
            Enumerable
                .Range(0, ResendHandler.MaxRequests + 10)
                .Select(number => form.PressAsync("Email me", ("email", $"{number}@example.org")))
        );

        Assert.Contains(answers, page => page.Status is HttpStatusCode.TooManyRequests);
    }
}
