using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests which sign-up answers reach the desk, scanners and printed lists.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class ShownAnswerTests(ConsoleHost host) : IAsyncLifetime
{
    private const string Question = "Allergies";
    private const string Audience = "staff will see this answer";

    private static readonly string[] s_everywhere = ["feed", "snapshot", "search", "scan", "desk", "print"];

    private readonly PublishedTalk _talk = new(host.Factory);
    private readonly string _reader = $"{Guid.NewGuid()}";

    /// <summary>The details that a phone holds by following the feed, by certificate.</summary>
    private readonly Dictionary<string, string> _phone = [];
    private string? _cursor;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Route => $"/api/campaigns/{_talk.Slug}";

    public async ValueTask InitializeAsync()
    {
        await _talk.PublishAsync(PublishedTalk.Defaults with { Questions = [new(Question), new("Company")] });
        await host.PostAsync(
            $"{Route}/readers",
            new
            {
                name = "Leader",
                secret = _reader,
                nameSearch = "offline",
            }
        );
    }

    public ValueTask DisposeAsync()
    {
        _talk.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Answer_ByDefault_IsPrivateEvenForTheCompany()
    {
        await BookAsync(("answer2", "Zephyrwerk"));

        Assert.DoesNotContain(Audience, (await _talk.OpenAsync(_talk.Path)).Html, StringComparison.Ordinal);
        Assert.Empty(await FindAsync("Sesame"));
        Assert.Empty(await FindAsync("Zephyrwerk"));
    }

    [Fact]
    public async Task Answer_ToAShownQuestion_IsInTheColumnOfThatNameWithoutTheOtherAnswers()
    {
        await ShowAsync("allergies");

        var link = await BookAsync(("answer2", "Zephyrwerk"));

        var form = await _talk.OpenAsync(_talk.Path);
        Assert.Contains(Audience, form.Document.QuerySelector("[for=answer1]")!.TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain(
            Audience,
            form.Document.QuerySelector("[for=answer2]")!.TextContent,
            StringComparison.Ordinal
        );
        Assert.Contains(Audience, (await _talk.OpenAsync(link)).Html, StringComparison.Ordinal);
        Assert.Equal(s_everywhere, await FindAsync("Sesame"));
        Assert.Equal("""{"allergies":"Sesame"}""", Assert.Single(_phone.Values));
        Assert.Empty(await FindAsync("Zephyrwerk"));
    }

    [Fact]
    public async Task Answer_ForSeveralPeople_SaysSo()
    {
        await ShowAsync(Question);

        await BookAsync(("name2", "Max"));

        // The organisation's language is French, and the list is printed in English.
        Assert.Equal(s_everywhere.Except(["print"]), await FindAsync(" 2 personnes)"));
        Assert.Equal(["print"], await FindAsync("(one answer for a group of 2)"));
    }

    [Fact]
    public async Task Answer_FromBeforeTheFormNamedItsAudience_IsShownOnlyAfterAnAuditedConfirmation()
    {
        await BookAsync(("answer2", "Zephyrwerk"));
        await using var page = await host.OpenPageAsync($"/console/campaigns/{_talk.Slug}/sign-up");
        await page.WaitUntilAsync(() => page.ShowsText("Hidden from the desk and scanners: Allergies"));
        await page.ClickAsync("Choose the details to show");
        await page.SetCheckboxAsync(Question);
        await page.SetCheckboxAsync("Company", isChecked: false);
        await page.SubmitAsync();
        await page.WaitUntilAsync(() => page.ShowsText("1 answer to “Allergies” stays private"));
        Assert.Empty(await FindAsync("Sesame"));

        await page.ClickAndConfirmAsync("Show the earlier answers", "their answers to “Allergies”");

        Assert.Equal(s_everywhere, await FindAsync("Sesame"));
        await ShowAsync(Question, "Company");
        Assert.Empty(await FindAsync("Zephyrwerk"));
        var audit = await host.AdminClient.WaitForAuditRecordAsync(Question);
        Assert.Single(audit["items"]!.AsArray(), line => (string?)line!["action"] == TallyAudit.DiscloseAnswers.Code);
    }

    [Fact]
    public async Task Answer_OnAFormOpenedBeforeItWasShown_StaysPrivate()
    {
        var form = await _talk.OpenAsync(_talk.Path);
        await ShowAsync(Question);

        await form.PressAsync("", ("name", "Lea"), ("email", _talk.GetEmail("Lea")), ("answer1", "Sesame"));
        await Get<IGrainFactory>().GetSignUpGrain(_talk.Slug).ConfirmAsync(Assert.Single(await _talk.ListAsync()).Id);

        Assert.Equal(SignUpState.Booked, Assert.Single(await _talk.ListAsync()).State);
        Assert.Empty(await FindAsync("Sesame"));
    }

    [Fact]
    public async Task Answer_GivenWhileItWasHidden_StaysPrivateWhenItIsShownAgain()
    {
        await ShowAsync(Question);
        var link = await BookAsync();
        await ShowAsync();
        Assert.Empty(await FindAsync("Sesame"));

        await (await _talk.OpenAsync($"{link}/answers")).PressAsync("Save", ("answer1", "Insulin"));
        await ShowAsync(Question);

        Assert.Empty(await FindAsync("Insulin"));
    }

    [Fact]
    public async Task Hide_AShownQuestion_MakesPhonesReplaceWhatTheyHold()
    {
        await ShowAsync(Question);
        await BookAsync();
        var before = await ReadConfigurationAsync();

        await ShowAsync();

        var after = await ReadConfigurationAsync();
        Assert.NotEqual((string?)before["snapshotKind"], (string?)after["snapshotKind"]);
        Assert.Null(after["reader"]!["shownDetails"]);
        Assert.Empty(await FindAsync("Sesame"));
    }

    [Theory]
    [InlineData("Nuts", """{"Allergies":"Nuts"}""")]
    [InlineData("", "")]
    public async Task Change_OfAShownAnswer_ReachesThePhone(string answer, string expected)
    {
        await ShowAsync(Question);
        var link = await BookAsync();
        await FollowFeedAsync();

        await (await _talk.OpenAsync($"{link}/answers")).PressAsync("Save", ("answer1", answer));

        await FollowFeedAsync();
        Assert.Equal(expected, Assert.Single(_phone.Values));
    }

    [Fact]
    public async Task Transfer_OfATicket_TakesTheAnswerOffBothCertificates()
    {
        await ShowAsync(Question);
        await BookAsync();
        await FollowFeedAsync();

        await host.PostAsync(
            $"{Route}/certificates/{_phone.Keys.Single()}/transfer",
            new { data = new { name = "Leander" } }
        );

        Assert.Empty(await FindAsync("Sesame"));
        Assert.Equal(2, _phone.Count);
    }

    [Fact]
    public async Task Erase_TheSignUp_TakesItsAnswerOffTheTicketsThatStay()
    {
        await ShowAsync(Question);
        await BookAsync(("name2", "Max"));
        await FollowFeedAsync();
        var handler = Get<IEnumerable<IPersonalDataHandler>>().Single(handler => handler.Kind == "sign-up");

        Assert.True(await handler.EraseAsync($"{_talk.Slug}:{(await _talk.ListAsync())[0].Id:N}", Cancellation));

        Assert.Empty(await FindAsync("Sesame"));
    }

    [Fact]
    public async Task Reader_WithoutThatDetail_GetsNoAnswer()
    {
        await ShowAsync(Question, "bus");
        await BookAsync();
        var other = $"{Guid.NewGuid()}";
        string[] readableMetadata = ["bus"];

        await host.PostAsync(
            $"{Route}/readers",
            new
            {
                name = "Driver",
                secret = other,
                offlineRoster = true,
                readableMetadata,
            }
        );

        Assert.Equal(["feed", "desk", "print"], await FindAsync("Sesame", other));
        var feed = await ReadAsPhoneAsync($"/pointage/certificates?uuid={other}");
        Assert.DoesNotContain("Sesame", feed.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reader_WithoutNames_GetsNoAnswerForATicketThatItHasNotSeen()
    {
        await ShowAsync(Question);
        await BookAsync();
        await FollowFeedAsync();
        await host.PutAsync(Route, new { name = "Poetry", offlineRoster = false });

        using var response = await _talk.Visitor.GetAsync(
            GetScanPath(_reader, _phone.Keys.Single()).ToUri(),
            Cancellation
        );

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
    }

    [Fact]
    public async Task Print_AColumnWithPrivateAnswers_SaysThatTheyAreMissing()
    {
        await BookAsync();
        await using var page = await host.OpenPageAsync($"/console/campaigns/{_talk.Slug}/roll");

        await page.ClickAsync("Print list");
        await page.SetCheckboxAsync(Question);

        page.ShouldShow("1 sign-up answer to “Allergies” is private, so it is not printed.");
    }

    private T Get<T>()
        where T : notnull => host.Factory.Services.GetRequiredService<T>();

    private async Task ShowAsync(params string[] keys)
    {
        await Get<IGrainFactory>()
            .GetCampaignGrain(_talk.Slug)
            .ConfigureAsync(new DoorSettings(Gates: null, keys, OfflineRoster: null, SharesMetadata: true));

        // A phone starts again when the details change.
        _cursor = null;
    }

    private async Task<string> BookAsync(params (string, string)[] fields)
    {
        var link = await _talk.SubmitAsync("Lea", "1", [("answer1", "Sesame"), .. fields]);
        await _talk.ConfirmAsync(link);
        return link;
    }

    private string GetScanPath(string reader, string id) =>
        $"/qrcode/{_talk.Slug}/read-metadata/{reader}?certificate={id}";

    private async Task<JsonNode> ReadAsPhoneAsync(string path) =>
        (await _talk.Visitor.GetFromJsonAsync<JsonNode>(path, Cancellation))!["data"]!;

    private async Task<JsonNode> ReadConfigurationAsync() =>
        (await _talk.Visitor.GetFromJsonAsync<JsonNode>($"/pointage/configuration?uuid={_reader}", Cancellation))!;

    private async Task FollowFeedAsync()
    {
        var page = await ReadAsPhoneAsync($"/pointage/certificates?uuid={_reader}{_cursor}");
        _cursor = $"&cursor={page["cursor"]}";
        foreach (var item in page["certificates"]!.AsArray())
        {
            _phone[$"{item!["certificate"]}"] = item["details"]?.ToJsonString() ?? "";
        }
    }

    /// <summary>Returns those of <see cref="s_everywhere"/> that have a text. The feed is the leader's.</summary>
    private async Task<List<string>> FindAsync(string text, string? reader = null)
    {
        reader ??= _reader;
        await FollowFeedAsync();
        var scans = await Task.WhenAll(_phone.Keys.Select(id => ReadAsPhoneAsync(GetScanPath(reader, id))));
        var campaign = (await Get<IGrainFactory>().GetCampaignGrain(_talk.Slug).GetAsync())!;
        var details = ShownDetails.For(
            (await Get<IGrainFactory>().GetReaderGrain(Guid.Parse(reader)).GetAsync())!,
            campaign.Doors
        );

        // The route may serve an earlier snapshot, which the feed then corrects.
        var snapshot = await Get<SnapshotStore>()
            .ReadCertificatesAsync(_talk.Slug, details, Cancellation)
            .ToListAsync(Cancellation);
        string[] contents =
        [
            string.Concat(_phone.Values),
            string.Concat(snapshot.SelectMany(page => page).SelectMany(ticket => ticket.Details ?? [])),
            await SearchAsync(_talk.Visitor, $"/pointage/search?uuid={reader}"),
            string.Concat(scans.Select(scan => scan.ToJsonString())),
            await SearchAsync(host.AdminClient, $"{Route}/desk/search"),
            await PrintAsync(campaign),
        ];
        return [.. s_everywhere.Where((_, index) => contents[index].Contains(text, StringComparison.Ordinal))];
    }

    private static async Task<string> SearchAsync(HttpClient client, string path)
    {
        using var response = await client.PostAsJsonAsync(path, new { search = "Lea" }, Cancellation);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancellation);
    }

    private async Task<string> PrintAsync(CampaignInfo campaign)
    {
        string[] keys = [Question, "Company"];
        var rules = await Get<EntryRulesLookup>().GetCurrentAsync(_talk.Slug);
        var noon = new DateTimeOffset(2090, 3, 16, 12, 0, 0, TimeSpan.Zero);
        var roll = await Get<RollStore>().SelectCurrentAsync(_talk.Slug, rules, rules.Zones[0], noon, Cancellation);
        var lines = await Get<RollStore>().ReadForPrintingAsync(_talk.Slug, roll, keys, limit: 9, Cancellation);
        var filled = await Get<RollService>().AddAnswersAsync(campaign, lines!, keys, Language.English, Cancellation);
        Assert.NotEmpty(filled);
        return string.Concat(filled.SelectMany(line => line.Details));
    }
}
