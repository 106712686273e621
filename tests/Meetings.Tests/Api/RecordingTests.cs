namespace Actors.Meetings.Tests.Api;

/// <summary>Tests a meeting's recordings and attendance, and their erasure.</summary>
[Collection(MeetingCollection.Name)]
public sealed class RecordingTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Recordings_OfSessionsOnTwoServers_AreListedAndDeleted()
    {
        await using var first = await BbbDouble.StartAsync();
        await using var second = await BbbDouble.StartAsync();
        await AddServerAsync("recorder-1", first);
        var meeting = await CreateRecordedMeetingAsync("recorders");
        var guid = (string)meeting["guid"]!;
        await HoldConferenceAsync(meeting);
        await AddServerAsync("recorder-2", second);
        using var drained = await api.AdminClient.PatchAsJsonAsync(
            "/api/meetings/servers/recorder-1",
            new { weight = 0 },
            Cancellation
        );
        await HoldConferenceAsync(meeting);

        var recordings = (await GetAsync($"{meeting["url"]}recordings"))["recordings"]!.AsArray();
        Assert.Equal(["recorder-1", "recorder-2"], recordings.Select(item => (string)item!["server"]!).Order());
        var old = recordings.Single(item => (string?)item!["server"] == "recorder-1")!;
        Assert.Contains("/playback/", (string)old["playbacks"]![0]!["url"]!, StringComparison.Ordinal);
        var url = $"{meeting["url"]}recordings/{old["id"]}".ToUri();

        first.Fault = BbbFault.Status500;
        var partial = await GetAsync($"{meeting["url"]}recordings");
        Assert.Single(partial["recordings"]!.AsArray());
        Assert.Equal("recorder-1", (string?)partial["unreachable_servers"]![0]);
        await AssertDeleteFailsAsync(url, HttpStatusCode.ServiceUnavailable, "Unavailable");
        first.Fault = BbbFault.None;
        first.Recordings.SetState(guid, "processing");
        await AssertDeleteFailsAsync(url, HttpStatusCode.ServiceUnavailable, "Processing");
        first.Recordings.SetState(guid, "unpublished");

        using var deleted = await api.AdminClient.DeleteAsync(url, Cancellation);

        Assert.Equal("deleted", Assert.Single(first.Recordings.GetStates(guid)));
        Assert.Equal("published", Assert.Single(second.Recordings.GetStates(guid)));
        await AssertDeleteFailsAsync(url, HttpStatusCode.NotFound, "UnknownRecording");
        using var removedFirst = await RemoveServerAsync("recorder-1");
        using var removedSecond = await RemoveServerAsync("recorder-2");
    }

    [Fact]
    public async Task ListRecordings_WhileTheServerIsDown_FailsUnlessAskedToSkipIt()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await AddServerAsync("recorder-3", bbb, pool: "lone-recorder");
        var meeting = await CreateRecordedMeetingAsync("lone-recorder");
        await HoldConferenceAsync(meeting);
        var path = $"/api/meetings/{meeting["guid"]}/recordings";

        bbb.Fault = BbbFault.Status500;
        using var refused = await api.AdminClient.GetAsync(path.ToUri(), Cancellation);
        await refused.ShouldBeProblemAsync(HttpStatusCode.ServiceUnavailable, "unavailable");
        Assert.Empty(await ListAsync("?skipUnreachable=true"));

        bbb.Fault = BbbFault.None;
        var recording = Assert.Single(await ListAsync(""))!;
        using var deleted = await api.AdminClient.DeleteAsync($"{path}/{recording["id"]}".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        Assert.Empty(await ListAsync(""));
        using var removed = await RemoveServerAsync("recorder-3");

        async Task<JsonArray> ListAsync(string query) =>
            (await api.AdminClient.GetFromJsonAsync<JsonNode>(path + query, Cancellation))!["items"]!.AsArray();
    }

    [Fact]
    public async Task DeleteRecording_WithBreakoutRooms_DeletesTheMainConferenceLast()
    {
        var meeting = await CreateRecordedMeetingAsync("sha256");
        var guid = (string)meeting["guid"]!;
        var stored = api.StandaloneBbb.Recordings;
        await HoldConferenceAsync(meeting);
        var published = stored.AddBreakoutRoom(guid);
        var late = stored.AddBreakoutRoom(guid);
        stored.SetState(late, "processing");

        var recordings = (await GetAsync($"{meeting["url"]}recordings"))["recordings"]!.AsArray();
        Assert.Equal(3, recordings.Count);
        var main = recordings.Single(item => !(bool)item!["breakout"]!)!;
        var url = $"{meeting["url"]}recordings/{main["id"]}".ToUri();
        await AssertDeleteFailsAsync(url, HttpStatusCode.ServiceUnavailable, "Processing");
        Assert.Equal("deleted", Assert.Single(stored.GetStates(published)));
        Assert.Equal("published", Assert.Single(stored.GetStates(guid)));
        stored.SetState(late, "published");

        using var deleted = await api.AdminClient.DeleteAsync(url, Cancellation);

        Assert.Equal("deleted", Assert.Single(stored.GetStates(late)));
        Assert.Equal("deleted", Assert.Single(stored.GetStates(guid)));
    }

    [Theory]
    [InlineData("Quillfeather", true)]
    [InlineData("Thornberry", false)]
    public async Task Attendee_OnlyGuestOfAMeeting_IsExportedAndErasedWithTheRecording(string name, bool hasLink)
    {
        var meeting = await CreateRecordedMeetingAsync("sha256");
        var guid = (string)meeting["guid"]!;
        var link = hasLink ? await api.PostAsync($"{meeting["url"]}links", new { id = "guest", name }) : null;
        await api.JoinConferenceAsync(link?["url"] ?? meeting["join_user_url"]!, $"?fullName={name}");
        await WaitForHistoryAsync(meeting, history => history.Count == 1);
        api.StandaloneBbb.Conferences[guid].Leave(name);
        await WaitForHistoryAsync(meeting, history => !(bool)history[0]!["is_present"]!);
        var entry = (await GetAsync($"{meeting["url"]}attendance"))["history"]![0]!;
        Assert.Equal(name, (string?)entry["name"]);
        Assert.Equal(hasLink ? "guest" : null, (string?)entry["link_id"]);
        await api.PostAsync($"{meeting["url"]}end");

        var found = await PostPrivacyAsync("search", new { term = name });
        var matches = found["groups"]!.AsArray().Single(item => (string?)item!["kind"] == "meeting-participant")!;
        var id = (string?)Assert.Single(matches["records"]!.AsArray())!["id"];
        var selection = new { records = new[] { new { kind = "meeting-participant", id } } };
        var export = await PostPrivacyAsync("export", selection);
        Assert.Contains("durationSeconds", export.ToJsonString(), StringComparison.Ordinal);
        await PostPrivacyAsync("erasures", selection);

        await WaitForHistoryAsync(meeting, history => history.Count == 0);
        Assert.True((bool)(await PostPrivacyAsync("erasures/status", selection))["recordingsPending"]!);
        await Eventually.TrueAsync(async () =>
        {
            await api.Server.Services.RunJobAsync<RecordingDeletionJob>();
            return api.StandaloneBbb.Recordings.GetStates(guid) is ["deleted"];
        });
    }

    private Task<JsonNode> CreateRecordedMeetingAsync(string slug) =>
        api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                create_parameters = new { record = true },
            },
            slug
        );

    private async Task AddServerAsync(string name, BbbDouble bbb, string pool = "recorders")
    {
        var server = new
        {
            name,
            url = bbb.Address,
            bbb.Secret,
            pool,
        };
        using var added = await api.AdminClient.PostAsJsonAsync("/api/meetings/servers", server, Cancellation);
        added.EnsureSuccessStatusCode();
    }

    private Task<HttpResponseMessage> RemoveServerAsync(string name) =>
        api.AdminClient.DeleteAsync($"/api/meetings/servers/{name}".ToUri(), Cancellation);

    private async Task HoldConferenceAsync(JsonNode meeting)
    {
        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        await api.PostAsync($"{meeting["url"]}end");
    }

    private async Task AssertDeleteFailsAsync(Uri url, HttpStatusCode status, string kind)
    {
        using var response = await api.AdminClient.DeleteAsync(url, Cancellation);
        await MeetingApi.AssertErrorAsync(response, status, kind);
    }

    private Task<JsonNode> WaitForHistoryAsync(JsonNode meeting, Func<JsonArray, bool> condition) =>
        api.AdminClient.GetUntilAsync($"{meeting["url"]}attendance", response =>
            condition(response["data"]!["history"]!.AsArray())
        );

    private async Task<JsonNode> GetAsync(string url) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>(url, Cancellation))!["data"]!;

    private async Task<JsonNode> PostPrivacyAsync(string route, object body)
    {
        using var response = await api.AdminClient.PostAsJsonAsync($"/api/privacy/{route}", body, Cancellation);
        response.EnsureSuccessStatusCode();
        return await response.ReadJsonAsync();
    }
}
