using Actors.Api.Auth;
using Actors.Api.Problems;
using Actors.Api.Samples;
using Actors.ApiKit.Simulation;
using Actors.Organisations;

namespace Actors.Platform.Tests.Operations;

public sealed class SampleDataTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("sample-2027")]
    [InlineData("sample-123456123456")]
    [InlineData("sample-conference27")]
    public void IsSample_NameThatAPersonChose_IsFalse(string id) => Assert.False(SampleIds.IsSample(id));

    [Fact]
    public async Task Samples_InterruptedAndRestarted_WorkBesideARealServerUntilTheyAreRemoved()
    {
        string[] settings =
        [
            "--Bbb:Servers:real:Url=http://127.0.0.1:1/bigbluebutton/",
            "--Bbb:Servers:real:Secret=the-secret-of-a-real-server",
        ];
        var faulty = new FaultySample();
        await using var api = await ApiServer.StartAsync(
            services => services.AddSingleton<IModuleSample>(faulty),
            settings
        );
        using var admin = api.CreateClient();
        using var visitor = api.CreateClient(admin: false);
        visitor.DefaultRequestHeaders.AcceptLanguage.ParseAdd("en");

        using var interrupted = await admin.PutAsync(SampleLinks.Route, content: null, Cancellation);
        var partial = (await admin.GetFromJsonAsync<JsonNode>(SampleLinks.Route, Cancellation))!;
        Assert.Equal(HttpStatusCode.Conflict, interrupted.StatusCode);
        Assert.False((bool)partial["isComplete"]!);
        Assert.Equal(5, partial["samples"]!.AsArray().Count);

        await api.RestartAsync(settings);
        faulty.IsBroken = false;
        var links = await SampleLinks.AddAsync(admin);
        Assert.Equal(links, await SampleLinks.AddAsync(admin));

        var room = await TryMeetingAsync(admin, visitor, links);
        await Poll.UntilAsync(
            async () =>
                (await visitor.GetStringAsync(links["device"], Cancellation)).Contains(
                    "document is ready",
                    StringComparison.Ordinal
                ),
            Cancellation
        );
        await TryDeviceAsync(visitor, links["device"]);
        using var check = await visitor.GetAsync(
            $"/api/v1/apt_validity_check/{links["check"].Split('#')[1]}".ToUri(),
            Cancellation
        );
        Assert.Equal("invalid", (string?)(await check.ReadJsonAsync())["status"]);
        const string Reports = "/api/permits/reports";
        await admin.GetUntilAsync("/api/alerts", page => (int)page["total"]! == 6);
        await admin.GetUntilAsync(Reports, page => (int)page["total"]! == 6);
        await admin.GetUntilAsync("/api/permits/overview", overview => overview["groups"]!.AsArray().Count == 2);

        await SampleLinks.RemoveAsync(admin);
        await SampleLinks.RemoveAsync(admin);

        foreach (var url in (Uri[])[room, new(links["host"]), new(links["device"])])
        {
            using var gone = await visitor.GetAsync(url, Cancellation);
            Assert.Equal(HttpStatusCode.NotFound, gone.StatusCode);
        }

        await admin.GetUntilAsync("/api/permits/overview", overview => overview["groups"]!.AsArray().Count == 0);
        string[] lists =
        [
            "/api/campaigns",
            "/api/meetings",
            "/api/print/terminals",
            "/api/print/members",
            "/api/permits",
            "/api/alerts",
            Reports,
        ];
        foreach (var path in lists)
        {
            await admin.GetUntilAsync(path, page => (int)page["total"]! == 0);
        }
    }

    [Fact]
    public async Task Samples_WithAYearOfFiguresAndOutcomes_CountOnlyUntilThereIsRealData()
    {
        var clock = new HostClock(new DateTimeOffset(2027, 6, 14, 8, 0, 0, TimeSpan.Zero));
        await using var portal = await WebhookReceiver.StartAsync();
        await using var api = await ApiServer.StartAsync(
            clock.AddTo,
            "--Bbb:Servers:real:Url=http://127.0.0.1:1/bigbluebutton/",
            "--Bbb:Servers:real:Secret=the-secret-of-a-real-server",
            "--Webhooks:InternalHosts=127.0.0.1"
        );
        using var admin = api.CreateClient();
        string[] events = ["meeting.outcome"];
        await SendAsync(
            HttpMethod.Post,
            "/api/webhooks",
            new
            {
                name = "Portal",
                url = portal.Url,
                email = "it@example.org",
                events,
            }
        );

        await SampleLinks.AddAsync(admin);
        await clock.SettleAsync();

        Assert.Empty(await ListOutcomesAsync());
        var held = await admin.GetFromJsonAsync<JsonNode>("/api/meetings?outcome=held", Cancellation);
        Assert.Equal(4, (int)held!["total"]!);
        Assert.All((await GetOverviewAsync())["months"]!.AsArray(), month =>
            Assert.NotEqual(0, (int)month!["submitted"]!)
        );
        await clock.AdvanceAsync(TimeSpan.FromHours(20));
        Assert.Equal(0, portal.UnreadCount);

        var meeting = await SendAsync(
            HttpMethod.Post,
            "/api/meetings",
            new
            {
                slug = "real",
                idempotentId = "1",
                name = "Advice",
                start = "2027-06-20T09:00:00Z",
            }
        );
        await SendAsync(HttpMethod.Post, $"/api/meetings/{meeting["id"]}/cancel", new { });
        await SendAsync(
            HttpMethod.Put,
            "/api/dossiers/123-456789",
            new SampleDossier().WithState("initiated", clock.GetUtcNow()).Json
        );
        await clock.SettleAsync();

        Assert.Equal(["Cancelled 1", "Total 1"], await ListOutcomesAsync());
        Assert.Equal("real", (string?)(await portal.WaitForNextWebhookAsync()).Data["slug"]);
        Assert.Equal(1, (await GetOverviewAsync())["months"]!.AsArray().Sum(month => (int)month!["submitted"]!));

        // A day on which there were only samples was not observed, so it has no number of open alerts.
        Assert.Null(
            (await GetOverviewAsync("?period=2027-06-14..2027-06-14"))["current"]!
                .AsObject()
                .Single(pair => pair.Key == "openAlerts")
                .Value
        );

        async Task<JsonNode> SendAsync(HttpMethod method, string path, object body)
        {
            using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(body) };
            using var response = await admin.SendAsync(request, Cancellation);
            var text = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancellation);
            return JsonNode.Parse(text.Length == 0 ? "{}" : text)!;
        }

        async Task<JsonNode> GetOverviewAsync(string query = "") =>
            (await admin.GetFromJsonAsync<JsonNode>($"/api/permits/overview{query}", Cancellation))!;

        async Task<IEnumerable<string>> ListOutcomesAsync()
        {
            var file = await admin.GetByteArrayAsync("/api/meetings.xlsx?language=en".ToUri(), Cancellation);
            return Workbooks
                .ReadRows(file)
                .Where(row => row is [_, [>= '1' and <= '9', ..]])
                .Select(row => string.Join(' ', row));
        }
    }

    /// <summary>Joins as the host and as a guest, and returns the guest's page.</summary>
    private static async Task<Uri> TryMeetingAsync(
        HttpClient admin,
        HttpClient visitor,
        Dictionary<string, string> links
    )
    {
        Assert.Contains(
            "End for all",
            await visitor.GetStringAsync(links["host"], Cancellation),
            StringComparison.Ordinal
        );
        using var joined = await visitor.GetAsync(new Uri(links["guest"] + "?fullName=Ada%20%3Cb%3E"), Cancellation);
        var room = joined.RequestMessage!.RequestUri!;

        // A guest cannot end the conference, and a stranger cannot enter it.
        using var refused = await visitor.PostAsync(new Uri($"{room}/end"), content: null, Cancellation);
        Assert.Contains("Ada &lt;b&gt;", await visitor.GetStringAsync(room, Cancellation), StringComparison.Ordinal);
        Assert.Contains(
            "You have left",
            await visitor.GetStringAsync("/sample/join?fullName=Eve", Cancellation),
            StringComparison.Ordinal
        );

        var segments = new Uri(links["host"]).AbsolutePath.Split('/');
        var lobby = (await visitor.GetFromJsonAsync<JsonNode>($"/api/meetings/{segments[4]}/lobby", Cancellation))!;

        // With a duration, or without a closing time, the lobby would soon say that the meeting has ended.
        Assert.Null(lobby["duration"]);
        Assert.True((DateTimeOffset)lobby["closes"]! > ((DateTimeOffset)lobby["now"]!).AddYears(5));
        await TryOwnMeetingAsync(admin, visitor, segments[2], runningMeeting: segments[4]);
        var link = new
        {
            id = "ada",
            name = "Ada",
            email = "ada@example.org",
        };
        using var invited = await admin.PostAsJsonAsync($"/api/meetings/{segments[4]}/links", link, Cancellation);
        Assert.NotNull((await invited.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid"))["errors"]!["email"]);
        return room;
    }

    /// <summary>Sends the request of the specification, and joins that meeting beside one that is running.</summary>
    private static async Task TryOwnMeetingAsync(
        HttpClient admin,
        HttpClient visitor,
        string slug,
        string runningMeeting
    )
    {
        var request = new { name = "Nom de la conf", idempotent_id = "1" };
        using var created = await admin.PostAsJsonAsync($"/bbb/{slug}/meeting/", request, Cancellation);
        var meeting = (await created.ReadJsonAsync())["data"]!;
        Assert.True((bool?)meeting["simulated"]);

        await visitor.GetStringAsync($"{meeting["join_agent_url"]}?fullName=Sofia", Cancellation);

        await visitor.GetUntilAsync($"/bbb/{slug}/meeting/{meeting["guid"]}/is-running/", state =>
            (bool)state["data"]!
        );
        Assert.Equal(
            2,
            (int?)
                (await admin.GetFromJsonAsync<JsonNode>($"/api/meetings/{runningMeeting}", Cancellation))![
                    "participants"
                ]
        );
        var otherSet = SampleIds.Create(Guid.NewGuid());
        using var refused = await admin.PostAsJsonAsync($"/bbb/{otherSet}/meeting/", request, Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
    }

    /// <summary>Acknowledges and then forgets the device's notification, with the buttons of its page.</summary>
    private static async Task TryDeviceAsync(HttpClient visitor, string device)
    {
        foreach (var verb in (string[])["ack", "forget"])
        {
            var page = await visitor.GetStringAsync(device, Cancellation);
            var action = page.Split('"').Single(part => part.EndsWith($"/{verb}", StringComparison.Ordinal));
            using var marked = await visitor.PostAsync(action.ToUri(), content: null, Cancellation);
            Assert.DoesNotContain(
                action,
                await marked.Content.ReadAsStringAsync(Cancellation),
                StringComparison.Ordinal
            );
        }
    }

    private sealed class FaultySample : IModuleSample
    {
        public bool IsBroken { get; set; } = true;

        public ProductModule Product { get; } = new("faulty");

        public Task AddAsync(Caller caller, SampleSet samples) =>
            IsBroken ? Task.FromException(new ProblemException(Problem.Conflict)) : Task.CompletedTask;

        public Task RemoveAsync(SampleSet samples) => Task.CompletedTask;

        public Task<SampleGuide?> DescribeAsync(
            Caller caller,
            SampleSet samples,
            Language language,
            CancellationToken cancellationToken
        ) => Task.FromResult<SampleGuide?>(null);
    }
}
