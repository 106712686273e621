namespace Actors.Tallying.Tests.Api;

/// <summary>Attacks the form of an event with sessions, and the pages behind its emailed link.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class SessionFormAttackTests(ConsoleHost host) : IDisposable
{
    private readonly PublishedTalk _talk = new(host.Factory);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _talk.Dispose();

    [Theory]
    [InlineData("ada")]
    [InlineData("bob")]
    public async Task PlacesLeft_AfterAMailScannerOpensAStrangersForm_DoNotShowWhoHasAPlace(string victim)
    {
        await _talk.PublishAsync();
        var session = (await AddSessionsAsync(_talk, "2090-03-16", places: 5))[0];
        await BookAsync("ada", session);

        var sent = await PostAsync(_talk.Path, victim, ("session", session));
        var probe = Assert.Single(await _talk.ListAsync(), signUp => signUp.State == SignUpState.Held);
        var before = await ReadPlacesLeftAsync();
        var secret = await host.Factory.Services.GetRequiredService<CertificateSecrets>().FindAsync(_talk.Slug);
        await _talk.OpenAsync(SignUpLinks.GetPath(_talk.Slug, secret!, probe.Id));

        Assert.Equal("Check your email", sent.Heading);
        Assert.Equal(("4 places left", "4 places left"), (before, await ReadPlacesLeftAsync()));
    }

    [Fact]
    public async Task Form_WithHostileSessions_StoresNothing()
    {
        using var other = new PublishedTalk(host.Factory);
        var foreign = (await PublishAsync(other))[0];
        var own = await PublishAsync(_talk);
        var past = (await AddSessionsAsync(_talk, "2020-01-01"))[0];
        string[][] attacks =
        [
            [],
            ["' OR 1=1"],
            [$"{Guid.Empty}"],
            [foreign],
            [past],
            [own[0], foreign],
            own,
        ];

        foreach (var attack in attacks)
        {
            var page = await PostAsync(_talk.Path, "eve", [.. attack.Select(id => ("session", id))]);

            Assert.Equal(HttpStatusCode.BadRequest, page.Status);
            Assert.NotNull(page.Document.QuerySelector("#session-error"));
        }

        Assert.Empty(await _talk.ListAsync());
    }

    [Theory]
    [InlineData("name2", "Bob\nCy")]
    [InlineData("answer1", "")]
    [InlineData("answer1", "Adult")]
    [InlineData("answer2", "")]
    [InlineData("answer2", "no")]
    public async Task Form_WithAForgedNameOrAnswer_NamesTheField(string field, string value)
    {
        var session = (await PublishAsync(_talk))[0];
        var age = new SignUpQuestion("Age", IsRequired: true, SignUpQuestionKind.Choice)
        {
            Choices = ["<script>", "7"],
        };
        var consent = new SignUpQuestion("I agree", IsRequired: true, SignUpQuestionKind.Checkbox);
        await _talk.SaveAsync(PublishedTalk.Defaults with { Questions = [age, consent] });
        (string, string)[] valid = [("session", session), ("answer1", "7"), ("answer2", SignUpAnswers.Ticked)];

        var forged = await PostAsync(_talk.Path, "eve", [(field, value), .. valid]);
        await PostAsync(_talk.Path, "eve", valid);

        Assert.Equal(field, forged.Document.QuerySelector("[aria-invalid]")?.GetAttribute("name"));
        Assert.Empty(forged.Document.Scripts);
        var stored = Assert.Single(await _talk.ListAsync());
        Assert.Equal(["7", SignUpAnswers.Ticked], stored.Answers.Select(answer => answer.Value));
    }

    [Theory]
    [InlineData("0001-01-01")]
    [InlineData("9998-12-31")]
    [InlineData("9999-12-31")]
    [InlineData("%22%3E%3Cscript%3E")]
    public async Task Page_ForAHostileDay_StillAnswers(string day)
    {
        await PublishAsync(_talk);

        var page = await _talk.OpenAsync($"{_talk.Path}?day={day}");

        Assert.Equal(HttpStatusCode.OK, page.Status);
        Assert.Empty(page.Document.Scripts);
    }

    [Fact]
    public async Task Addition_ForAnotherAddress_BooksOnlyForTheOwner()
    {
        var sessions = await PublishAsync(_talk);
        var link = await BookAsync("eve", sessions[0]);

        await PostAsync($"{link}/add", "ada", ("session", sessions[1]));

        Assert.Equal(_talk.GetEmail("eve"), (await _talk.ListAsync()).Single(signUp => signUp.Name == "ada").Email);
    }

    [Fact]
    public async Task Additions_AllAtOnce_StayWithinTheLimitOfTheAddress()
    {
        var sessions = await PublishAsync(_talk);
        await _talk.SaveAsync(PublishedTalk.Defaults with { MaxPlaces = 1, MaxUpcomingPlaces = 3 });
        var link = await BookAsync("eve", sessions[0]);

        await Task.WhenAll(sessions[1..].Select(id => PostAsync($"{link}/add", "eve", ("session", id))));

        Assert.Equal(3, (await host.ListItemsAsync($"/api/campaigns/{_talk.Slug}/certificates")).Count);
    }

    [Fact]
    public async Task Link_OfAnAliasOfTheAddress_ShowsNoneOfItsTickets()
    {
        var sessions = await PublishAsync(_talk);
        var own = await BookAsync("ada", sessions[0]);

        var alias = await _talk.SubmitAsync("ada+eve", "1", ("session", sessions[1]));

        Assert.Contains("href=\"/ticket/", (await _talk.OpenAsync(own)).Html, StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"/ticket/", (await _talk.OpenAsync(alias)).Html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Forms_FromOneNetworkForManySessions_ShareItsLimits()
    {
        var sessions = await PublishAsync(_talk);

        var pages = await Task.WhenAll(
            sessions
                .Concat(sessions)
                .Select((id, index) => PostAsync(_talk.Path, $"eve{index}", ("session", id), ("places", "4")))
        );

        Assert.Contains(pages, page => page.Status is HttpStatusCode.TooManyRequests);
        Assert.Single(await _talk.ListAsync(), signUp => signUp.State == SignUpState.Held);
    }

    private async Task<string[]> PublishAsync(PublishedTalk talk)
    {
        await talk.PublishAsync();
        return await AddSessionsAsync(talk, "2090-03-16");
    }

    private async Task<string[]> AddSessionsAsync(PublishedTalk talk, string day, int places = 12)
    {
        var series = new
        {
            start = $"{day}T14:30",
            end = $"{day}T16:00",
            places,
            repeat = "FREQ=WEEKLY;COUNT=20",
        };
        var added = await host.PostAsync($"/api/campaigns/{talk.Slug}/sessions", series);
        return [.. added["items"]!.AsArray().Select(session => (string)session!["id"]!)];
    }

    private async Task<string> BookAsync(string name, string session)
    {
        var link = await _talk.SubmitAsync(name, "1", ("session", session));
        await _talk.ConfirmAsync(link);
        return link;
    }

    private async Task<string?> ReadPlacesLeftAsync() =>
        (await _talk.OpenAsync(_talk.Path)).Document.QuerySelector("[name=session] ~ small")?.TextContent;

    /// <summary>Posts fields that no page has offered. Of a repeated field with one value, the first counts.</summary>
    private async Task<VisitedPage> PostAsync(string path, string name, params (string, string)[] fields)
    {
        (string Name, string Value)[] all = [("name", name), ("email", _talk.GetEmail(name)), .. fields];
        using var body = new FormUrlEncodedContent(all.Select(field => KeyValuePair.Create(field.Name, field.Value)));
        using var response = await _talk.Visitor.PostAsync(path.ToUri(), body, Cancellation);
        return new(_talk.Visitor, response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }
}
