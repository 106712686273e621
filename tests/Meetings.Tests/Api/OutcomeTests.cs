using Actors.ApiKit.Simulation;

namespace Actors.Meetings.Tests.Api;

/// <summary>Tests what requests leave as evidence. Each meeting has no date, and is over once it is closed.</summary>
[Collection(MeetingCollection.Name)]
public sealed class OutcomeTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("portal/1.0", false, "hostDidNotCome", 1)]
    [InlineData("curl/8.0", true, "unknown", 0)]
    [InlineData("Mozilla/5.0 (compatible; Proofpoint)", false, "noOneCame", 0)]
    public async Task Link_TurnsARequestAwayForLackOfAHost_CountsUnlessItIsAScanner(
        string agent,
        bool isEmailed,
        string outcome,
        int waits
    )
    {
        var (path, link) = await CreateMeetingAsync(waitsForHost: true, isEmailed: isEmailed);
        using var request = new HttpRequestMessage(HttpMethod.Get, link);
        request.Headers.TryAddWithoutValidation("User-Agent", agent);
        using var response = await api.AnonymousClient.SendAsync(request, Cancellation);

        Assert.Equal(outcome, await CloseAsync(path));
        Assert.Equal(waits, (await GetAsync($"{path}/attendance"))["waits"]!.AsArray().Count);
    }

    [Fact]
    public async Task Join_RefusedByBigBlueButton_CouldNotConnect()
    {
        var (path, link) = await CreateMeetingAsync(waitsForHost: false);
        await api.JoinConferenceAsync((await GetAsync(path))["joinAgentUrl"]!);
        using var browser = new HttpClient { DefaultRequestHeaders = { { "Accept", "text/html" } } };
        api.StandaloneBbb.Refuse = (call, _) => call is "join" ? "maxParticipantsReached" : null;
        try
        {
            using var page = await browser.GetAsync(link, Cancellation);
        }
        finally
        {
            api.StandaloneBbb.Refuse = (_, _) => null;
        }

        Assert.Equal("couldNotConnect", await CloseAsync(path));
    }

    [Fact]
    public async Task Refusal_ReportedByAGuestWhoNeverJoined_IsNoEvidence()
    {
        var (path, link) = await CreateMeetingAsync(waitsForHost: false);
        var attempt = Uri.EscapeDataString($"?slug=x&key={$"{link}".Split('/')[^2]}");
        using var request = new HttpRequestMessage(
            HttpMethod.Get,
            $$"""/meeting/{{path.Split('/')[^1]}}/refused?errors=[{"key":"maxParticipantsReached"}]"""
        );
        request.Headers.Add("Cookie", $"actors-join={attempt}");

        using var page = await api.AnonymousClient.SendAsync(request, Cancellation);

        Assert.NotEqual(HttpStatusCode.NotFound, page.StatusCode);
        Assert.Equal("noOneCame", await CloseAsync(path));
    }

    [Fact]
    public async Task Waits_OfAGuest_AreInHerExportAndGoWithHerErasure()
    {
        var (path, link) = await CreateMeetingAsync(waitsForHost: true, guest: "Ottilie Quenneville");
        using var turnedAway = await api.AnonymousClient.GetAsync(link, Cancellation);
        Assert.Equal("hostDidNotCome", await CloseAsync(path));
        var handler = api
            .Server.Services.GetServices<Actors.Privacy.IPersonalDataHandler>()
            .OfType<ParticipantDataHandler>()
            .Single();
        var record = Assert.Single(await handler.FindAsync(new("Quenneville"), Cancellation));

        var sections = await handler.ExportAsync(record.Id, Cancellation);
        await handler.EraseAsync(record.Id, Cancellation);

        Assert.Contains(sections!, section => section.Name == "waits");
        Assert.Empty((await GetAsync($"{path}/attendance"))["waits"]!.AsArray());
        Assert.Equal("unknown", (string?)(await GetAsync(path))["outcome"]);
    }

    [Fact]
    public async Task Export_OfOneOutcome_HasTheTotalOfTheList()
    {
        var (path, _) = await CreateMeetingAsync(waitsForHost: true);
        await CloseAsync(path);

        var list = await GetAsync("/api/meetings?outcome=noOneCame&from=2020-01-01");
        var file = await api.AdminClient.GetByteArrayAsync(
            "/api/meetings.xlsx?outcome=noOneCame&from=2020-01-01&language=en",
            Cancellation
        );

        Assert.All(list["items"]!.AsArray(), row => Assert.Equal("noOneCame", (string?)row!["outcome"]));
        Assert.Equal(["No one came", $"{list["total"]}"], Workbooks.ReadRows(file)[^2]);
        Assert.Empty((await GetAsync("/api/meetings?outcome=noOneCame&to=2020-01-01"))["items"]!.AsArray());
    }

    [Theory]
    [InlineData("outcome=lost")]
    [InlineData("from=2027-02-01&to=2027-01-01")]
    [InlineData("to=9999-12-31")]
    public async Task List_InvalidFilter_IsRejected(string query)
    {
        using var response = await api.AdminClient.GetAsync($"/api/meetings?{query}", Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    private async Task<(string Path, string Link)> CreateMeetingAsync(
        bool waitsForHost,
        string guest = "Marie",
        bool isEmailed = false
    )
    {
        // An earlier test may have left the server unreachable, and the first poll may be yet to come.
        await api.Server.Services.GetRequiredService<IGrainFactory>().GetBbbServerGrain("sha256").ForcePollAsync();
        var body = new
        {
            name = "Housing",
            idempotent_id = MeetingApi.NewIdempotentId(),
            wait_for_agent = waitsForHost,
        };
        var meeting = await api.CreateMeetingAsync(body);
        var link = await api.PostAsync(
            $"{meeting["url"]}links",
            new
            {
                id = "m",
                name = guest,
                email = "marie@example.org",
                invite = isEmailed,
            }
        );
        return ($"/api/meetings/{meeting["guid"]}", (string)link!["url"]!);
    }

    private async Task<string?> CloseAsync(string path)
    {
        using var closed = await api.AdminClient.PostAsync($"{path}/close", content: null, Cancellation);
        return (string?)(await GetAsync(path))["outcome"];
    }

    private async Task<JsonNode> GetAsync(string path) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!;
}
