namespace Actors.Meetings.Tests.Api;

/// <summary>Tests servers that behave like Scalelite, which stands in front of several BigBlueButton servers.</summary>
public sealed class LoadBalancerTests(MeetingApi api) : IClassFixture<MeetingApi>, IDisposable
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private BbbDouble Bbb => api.StandaloneBbb;

    public void Dispose()
    {
        foreach (var server in api.BbbPool.Append(Bbb))
        {
            server.HidesConferences = false;
            server.Refuse = (_, _) => null;
            server.RemoveEmptyConferences();
        }
    }

    [Theory]
    [InlineData("internalError", HttpStatusCode.ServiceUnavailable)]
    [InlineData("serverTagUnavailable", HttpStatusCode.ServiceUnavailable)]
    [InlineData("neverSeenBefore", HttpStatusCode.ServiceUnavailable)]
    [InlineData("", HttpStatusCode.ServiceUnavailable)]
    [InlineData("validationError", HttpStatusCode.OK)]
    [InlineData("missingParamMeetingID", HttpStatusCode.OK)]
    public async Task CreateAndJoin_WhenRefused_ArePermanentOnlyIfTheRequestIsAtFault(string key, HttpStatusCode status)
    {
        var meeting = await api.CreateMeetingAsync();
        await Bbb.EndAsync((string)meeting["guid"]!);
        Bbb.Refuse = (call, _) => call is "create" ? key : null;

        using var created = await api.PostMeetingAsync(
            new { name = "RDV", idempotent_id = MeetingApi.NewIdempotentId() }
        );
        using var joined = await api.RequestJoinLinkAsync(meeting["join_user_url"]!, "*/*");

        Assert.Equal((status, status), (created.StatusCode, joined.StatusCode));
        Assert.Equal($"Refused with {key}.", (string?)(await created.ReadJsonAsync())["err_desc"]);
    }

    [Fact]
    public async Task Create_InAPoolWhoseIdlestServerHasNoBackEnd_UsesAnotherServer()
    {
        api.BbbPool[0].Refuse = (call, _) => call is "create" ? "internalError" : null;

        for (var i = 0; i < 3; i++)
        {
            var meeting = await api.CreateMeetingAsync("pool");
            Assert.Contains((string)meeting["guid"]!, api.BbbPool[1].Conferences.Keys);
        }
    }

    [Fact]
    public async Task Guest_WhileTheListIsOff_JoinsOnceTheHostIsThere()
    {
        Bbb.HidesConferences = true;
        var broken = (string)(await api.CreateMeetingAsync())["guid"]!;
        Bbb.Refuse = (_, id) => id == broken ? "internalError" : null;
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                wait_for_agent = true,
            }
        );

        await api.JoinConferenceAsync(meeting["join_agent_url"]!);

        await api.WaitForLobbyAsync(meeting, lobby => (bool)lobby["agentPresent"]!);
        await api.JoinConferenceAsync(meeting["join_user_url"]!);
        await api.AdminClient.GetUntilAsync($"/api/meetings/{meeting["guid"]}/attendance", attendance =>
            attendance["history"]!.AsArray().Count == 2
        );
        await Bbb.EndAsync((string)meeting["guid"]!);
        await api.WaitForRunningStateAsync(meeting, running: false);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("internalError")]
    public async Task Conference_MissingFromAnEmptyList_HasNotEnded(string? refusal)
    {
        var meeting = await api.CreateMeetingAsync();
        var id = (Guid)meeting["guid"]!;
        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        await api.WaitForRunningStateAsync(meeting, running: true);
        var server = api.Server.Services.GetRequiredService<IGrainFactory>().GetBbbServerGrain("sha256");

        Bbb.Refuse = (call, _) => call is "getMeetingInfo" ? refusal : null;
        Bbb.HidesConferences = true;

        Assert.False(await server.PollWhetherConferenceEndedAsync(id));
        Assert.True((bool)await api.GetDataAsync(meeting["is_running_url"]!));
        Assert.Single(await server.GetAttendeesAsync(id));
    }

    [Fact]
    public async Task Conference_AfterARestartWhileTheListIsOff_IsFoundAgain()
    {
        await using var bbb = await BbbDouble.StartAsync();
        bbb.HidesConferences = true;
        string[] settings =
        [
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Bbb:PollInterval=00:00:00.2",
        ];
        await using var own = await ApiServer.StartAsync(new ManualBbbTimeouts().RegisterServices, settings);
        using var admin = own.CreateClient();
        var body = new { name = "RDV", idempotent_id = "1" };
        using var created = await admin.PostAsJsonAsync("/bbb/visio/meeting/", body, Cancellation);
        var meeting = (await created.ReadJsonAsync())["data"]!;
        bbb.Conferences[(string)meeting["guid"]!].Participants.Enqueue(("Agent", "MODERATOR"));

        await own.RestartAsync(settings);

        using var portal = own.CreateClient();
        await portal.GetUntilAsync($"/bbb/visio/meeting/{meeting["guid"]}/is-running/", json => (bool)json["data"]!);
    }

    [Theory]
    [InlineData("sha256", false, null, true, true)]
    [InlineData("sha256", true, null, true, false)]
    [InlineData("rolling", true, null, true, false)]
    [InlineData("wrong", true, null, false, null)]
    [InlineData("sha256", false, "create", false, null)]
    [InlineData("sha256", true, "getMeetingInfo", false, null)]
    public async Task ServerTest_ReportsWhatWorks_AndLeavesNoConference(
        string name,
        bool hidesConferences,
        string? failingCall,
        bool isGood,
        bool? listsMeetings
    )
    {
        Bbb.HidesConferences = hidesConferences;
        Bbb.Refuse = (call, _) => call == failingCall ? "internalError" : null;
        var conferences = Bbb.Conferences.Count;

        using var tested = await api.AdminClient.PostAsync(
            $"/api/meetings/servers/{name}/test",
            content: null,
            Cancellation
        );

        var result = await tested.ReadJsonAsync();
        Assert.Equal((isGood, listsMeetings), ((bool)result["good"]!, (bool?)result["listsMeetings"]));
        Assert.Equal(conferences, Bbb.Conferences.Count);
    }
}
