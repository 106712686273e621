namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the simulated BigBlueButton server of the demo, from join links to the conference room.</summary>
public sealed class DemoConferenceTests(DemoConferenceTests.Fixture server) : IClassFixture<DemoConferenceTests.Fixture>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DemoConference_CanBeJoinedByLink_AndOnlyTheAgentCanEndIt()
    {
        using var admin = server.Api.CreateClient();
        using var visitor = new HttpClient(new ContractHandler()) { BaseAddress = server.Api.BaseAddress };
        visitor.DefaultRequestHeaders.AcceptLanguage.ParseAdd("en");
        using var created = await admin.PostAsJsonAsync(
            "/bbb/demo/meeting/".ToUri(),
            new
            {
                name = "Demo",
                idempotent_id = "1",
                create_parameters = new { record = true },
            },
            Cancellation
        );
        var meeting = (await created.ReadJsonAsync())["data"]!;

        var agent = await OpenJoinLinkAsync(visitor, (string)meeting["join_agent_url"]!);
        var user = await OpenJoinLinkAsync(visitor, (string)meeting["join_user_url"]! + "?fullName=Ada%20%3Cb%3E");

        Assert.Contains("Ada &lt;b&gt;", user.Page, StringComparison.Ordinal);
        Assert.Contains("<li>Agent <small>(host)", user.Page, StringComparison.Ordinal);
        Assert.Contains("End for all", agent.Page, StringComparison.Ordinal);
        Assert.DoesNotContain("End for all", user.Page, StringComparison.Ordinal);
        await WaitForRunningStateAsync(visitor, meeting, running: true);

        // An ordinary participant cannot end the conference.
        using var refused = await visitor.PostAsync(user.Address.AbsolutePath + "/end", content: null, Cancellation);
        Assert.Contains(
            "You have left",
            await refused.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        Assert.Contains("Ada", await visitor.GetStringAsync(user.Address, Cancellation), StringComparison.Ordinal);

        using var ended = await visitor.PostAsync(agent.Address.AbsolutePath + "/end", content: null, Cancellation);
        Assert.Contains(
            "You have left",
            await visitor.GetStringAsync(user.Address, Cancellation),
            StringComparison.Ordinal
        );
        await WaitForRunningStateAsync(visitor, meeting, running: false);

        var list = await admin.GetFromJsonAsync<JsonNode>($"{meeting["url"]}recordings", Cancellation);
        var playback = (string)list!["data"]!["recordings"]![0]!["playbacks"]![0]!["url"]!;
        var player = await visitor.GetStringAsync(playback, Cancellation);
        Assert.Contains("Demo recording", player, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/demo/bbb/api/join?meetingID=1&fullName=a&checksum=00")]
    [InlineData("/demo/bbb/api/join")]
    [InlineData("/demo/bbb/room/nobody")]
    public async Task Room_WithoutASignedLink_CannotBeJoined(string path)
    {
        using var visitor = new HttpClient(new ContractHandler()) { BaseAddress = server.Api.BaseAddress };
        visitor.DefaultRequestHeaders.AcceptLanguage.ParseAdd("en");

        Assert.Contains("You have left", await visitor.GetStringAsync(path, Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public async Task DemoServer_WhenDisabled_ReturnsNotFound()
    {
        await using var api = await ApiServer.StartAsync("--Bbb:Demo=false");
        using var admin = api.CreateClient();

        using var created = await admin.PostAsJsonAsync(
            "/bbb/demo/meeting/".ToUri(),
            new { name = "Demo", idempotent_id = "1" },
            Cancellation
        );
        using var room = await admin.GetAsync("/demo/bbb/room/x".ToUri(), Cancellation);

        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.NotFound), (created.StatusCode, room.StatusCode));
    }

    [Fact]
    public async Task DemoServer_BeforeTheDemoHasRun_TakesNoMeetings()
    {
        await using var api = await ApiServer.StartAsync();
        using var admin = api.CreateClient();
        var meeting = new
        {
            slug = "demo",
            idempotentId = "1",
            name = "Demo",
        };

        using var created = await admin.PostAsJsonAsync("/api/meetings", meeting, Cancellation);

        var problem = await created.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]!["slug"]);
    }

    private static async Task<(Uri Address, string Page)> OpenJoinLinkAsync(HttpClient visitor, string link)
    {
        using var page = await visitor.GetAsync(link, Cancellation);
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        return (page.RequestMessage!.RequestUri!, await page.Content.ReadAsStringAsync(Cancellation));
    }

    private static Task<JsonNode> WaitForRunningStateAsync(HttpClient visitor, JsonNode meeting, bool running) =>
        visitor.GetUntilAsync((string)meeting["is_running_url"]!, response => (bool)response["data"]! == running);

    /// <summary>The API that the tests of this class share.</summary>
    public sealed class Fixture : IAsyncLifetime
    {
        public ApiServer Api { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Api = await ApiServer.StartAsync("--Bbb:Demo=true", "--Bbb:PollInterval=00:00:00.2");

        public ValueTask DisposeAsync() => Api.DisposeAsync();
    }
}
