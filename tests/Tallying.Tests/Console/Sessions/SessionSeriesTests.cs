namespace Actors.Tallying.Tests.StaffConsole;

/// <summary>Tests the extension of series of sessions. In 2037, the clocks go forward on 29 March.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class SessionSeriesTests(ConsoleHost host) : IAsyncLifetime
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");

    private string _slug = $"pool-{Guid.NewGuid():N}";

    private string Route => $"/api/campaigns/{_slug}";

    public async ValueTask InitializeAsync() =>
        await host.PutAsync(Route, new { name = "Pool", timeZone = s_paris.Id });

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task Extend_TwoSeriesWithOtherHours_ContinuesEach_ButNotLastSeasons()
    {
        await AddAsync("2036-07-01T08:00", "2036-07-01T09:00", "FREQ=DAILY;COUNT=1");
        await AddAsync("2037-01-07T10:00", "2037-01-07T12:00", "FREQ=WEEKLY;COUNT=2");
        await AddAsync("2037-01-10T14:00", "2037-01-10T16:00", "FREQ=WEEKLY;COUNT=2");
        await using var page = await OpenDialogAsync();

        await page.FillAsync("Last day", "2037-01-31");
        await page.SetCheckboxAsync("Wednesday 28 January 2037, 10:00–12:00", isChecked: false);
        await page.SubmitAsync();

        Assert.Equal(["01-21 10:00–12:00", "01-24 14:00–16:00", "01-31 14:00–16:00"], (await ListTimesAsync())[5..]);
    }

    [Theory]
    [InlineData("PATCH", "", """{"start":"2037-02-01T09:00","places":1}""")]
    [InlineData("POST", "/call-off", "{}")]
    [InlineData("DELETE", "", null)]
    public async Task Extend_AfterTheFirstAndLastDatesChanged_AddsOnlyLaterDatesOfTheRule(
        string method,
        string path,
        string? json
    )
    {
        var sessions = await AddAsync("2037-01-04T18:00", "2037-01-04T19:00", "FREQ=WEEKLY;INTERVAL=2;COUNT=3");
        await ChangeAsync(sessions[0], "PATCH", "", """{"start":"2037-01-05T18:00"}""");
        await ChangeAsync(sessions[2], method, path, json);

        var added = await ExtendAsync("2037-03-01");

        Assert.Equal(["02-15 18:00–19:00", "03-01 18:00–19:00"], added.Select(Format));
        Assert.All(added, session => Assert.Equal(12, (int)session["places"]!));
        Assert.Empty(await ExtendAsync("2037-03-01"));
    }

    [Fact]
    public async Task Add_AgainAfterAMoveAndAnExtension_ChangesNothing()
    {
        var sessions = await AddAsync("2037-01-07T10:00", "2037-01-07T12:00", "FREQ=WEEKLY;COUNT=2");
        await ChangeAsync(sessions[1], "PATCH", "", """{"start":"2037-01-15T10:00"}""");
        await ExtendAsync("2037-01-21");

        var moved = (await AddAsync("2037-01-07T10:00", "2037-01-07T12:00", "FREQ=WEEKLY;COUNT=2"))[1];

        Assert.Equal(["01-07 10:00–12:00", "01-15 10:00–12:00", "01-21 10:00–12:00"], await ListTimesAsync());
        Assert.Equal($"{sessions[1]["start"]} true", $"{moved["originalStart"]} {moved["edited"]}");
        Assert.Empty(await ExtendAsync("2037-01-21"));
    }

    [Theory]
    [InlineData("2037-03-28T22:00", "2037-03-29T02:00", "04-04 22:00–02:00")]
    [InlineData("2037-03-28T22:00+01:00", "2037-03-29T02:00+01:00", "04-04 22:00–02:00")]
    [InlineData("2037-03-29T02:30", "2037-03-29T03:00", "04-05 02:30–03:00")]
    public async Task Add_WithATimeThatTheClocksSkip_KeepsItForLaterDates(string start, string end, string second) =>
        Assert.Equal(second, Format((await AddAsync(start, end, "FREQ=WEEKLY;COUNT=2"))[1]));

    [Fact]
    public async Task Extend_InACopy_ContinuesTheMovedSeries()
    {
        await AddAsync("2037-02-28T22:00", "2037-03-01T02:00", "FREQ=MONTHLY;BYDAY=-1SA;COUNT=2");
        var copy = await host.PostAsync($"{Route}/copy", new { name = $"Copy of {_slug}", startDate = "2037-03-01" });
        _slug = (string)copy["slug"]!;

        await ExtendAsync("2037-05-31");

        Assert.Equal(
            ["03-01 22:00–02:00", "03-29 22:00–02:00", "04-26 22:00–02:00", "05-31 22:00–02:00"],
            await ListTimesAsync()
        );
    }

    [Fact]
    public async Task Extend_RegularSessionsWithoutARule_ProposesOneAndStoresIt()
    {
        await AddAsync("2037-01-07T10:00", "2037-01-07T12:00", repeat: null);
        await AddAsync("2037-01-14T10:00", "2037-01-14T12:00", repeat: null);
        await using var page = await OpenDialogAsync();
        page.ShouldShow("No rule was stored");

        await page.FillAsync("Last day", "2037-01-21");
        await page.SubmitAsync();

        var series = Assert.Single(await host.ListItemsAsync($"{Route}/series"));
        Assert.Equal(
            3,
            (await host.ListItemsAsync($"{Route}/sessions")).Count(session =>
                $"{session["seriesId"]}" == $"{series["id"]}"
            )
        );
    }

    [Fact]
    public async Task Extend_SessionsThatShowNoRule_AsksForOne()
    {
        await AddAsync("2037-01-07T10:00", "2037-01-07T12:00", repeat: null);
        await using var page = await OpenDialogAsync();
        page.ShouldShow("enter how they continue");

        await page.FillAsync("First day", "2037-01-30");
        await page.FillAsync("Start time", "10:00");
        await page.FillAsync("End time", "12:00");
        await page.SelectAsync("Repeat", "Every month, on the same date");
        await page.FillAsync("Last day", "2037-03-31");
        page.ShouldShow("the series falls on the last day");
        await page.SubmitAsync();

        Assert.Equal(["01-30 10:00–12:00", "02-28 10:00–12:00", "03-30 10:00–12:00"], (await ListTimesAsync())[1..]);
    }

    private static string Format(JsonNode session) =>
        $"{s_paris.ToLocalTime((DateTimeOffset)session["start"]!):MM-dd HH:mm}–{s_paris.ToLocalTime((DateTimeOffset)session["end"]!):HH:mm}";

    private static List<JsonNode> ReadItems(JsonNode page) => [.. page["items"]!.AsArray().OfType<JsonNode>()];

    private async Task<List<JsonNode>> AddAsync(string start, string end, string? repeat) =>
        ReadItems(await host.PostAsync($"{Route}/sessions", new AddSessionsRequest(start, end, 12, repeat)));

    private async Task ChangeAsync(JsonNode session, string method, string path, string? json)
    {
        using var request = new HttpRequestMessage(new(method), $"{Route}/sessions/{session["id"]}{path}");
        request.Content = json is null ? null : TallyCampaign.CreateJsonContent(json);
        using var response = await host.AdminClient.SendAsync(request, TestContext.Current.CancellationToken);
        response.EnsureSuccessStatusCode();
    }

    private async Task<List<JsonNode>> ExtendAsync(string lastDay)
    {
        var series = Assert.Single(await host.ListItemsAsync($"{Route}/series"));
        return ReadItems(await host.PostAsync($"{Route}/series/{series["id"]}/extend", new { lastDay }));
    }

    private async Task<List<string>> ListTimesAsync() =>
        [.. (await host.ListItemsAsync($"{Route}/sessions")).Select(Format)];

    private async Task<ConsolePage> OpenDialogAsync()
    {
        var page = await host.OpenPageAsync($"/console/campaigns/{_slug}/sessions");
        await page.ClickAsync("Extend the series");
        return page;
    }
}
