using Actors.Api.Auth;

namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the routes under <c>/api/meetings</c>, and how their errors differ under <c>/bbb</c>.</summary>
[Collection(MeetingCollection.Name)]
public sealed class MeetingEndpointTests(MeetingApi api)
{
    private const string Meetings = "/api/meetings";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Create_RepeatedThroughEitherApi_ReturnsTheSameMeeting()
    {
        var body = new
        {
            slug = "sha256",
            idempotentId = MeetingApi.NewIdempotentId(),
            name = "Interview",
            start = "2099-05-06T10:00:00+02:00",
            duration = 30,
            createParameters = new { record = "true", meetingID = "ignored" },
            metadata = new { form = 12 },
        };

        var path = await CreateAsync(Meetings, body);

        var meeting = await GetAsync(path);
        Assert.Equal(new DateTimeOffset(2099, 5, 6, 8, 0, 0, TimeSpan.Zero), (DateTimeOffset?)meeting["start"]);
        Assert.Equal(path, await CreateAsync(Meetings, body));
        var foreign = await api.CreateMeetingAsync(
            new
            {
                body.name,
                idempotent_id = body.idempotentId,
                create_parameters = new { record = true },
                metadata = new
                {
                    form = 12,
                    start = "2099-05-06T08:00:00Z",
                    body.duration,
                },
            }
        );
        Assert.Equal((string?)foreign["join_agent_url"], (string?)meeting["joinAgentUrl"]);
        using var different = await PostAsync(Meetings, body with { duration = 45 });
        await different.ShouldBeProblemAsync(HttpStatusCode.Conflict, "id_not_unique");
        using var refused = await PostAsync(Meetings, body with { slug = "wrong" });
        await refused.ShouldBeProblemAsync(HttpStatusCode.UnprocessableEntity, "checksumError");
    }

    [Theory]
    [InlineData("slug", """{"slug":"none","idempotentId":"a","name":"Ab"}""")]
    [InlineData("name", """{"slug":"p0","idempotentId":"a","name":""}""")]
    [InlineData("name", """{"slug":"p0","idempotentId":"a","name":"A"}""")]
    [InlineData("name", """{"slug":"p0","idempotentId":"a","name":" é "}""")]
    [InlineData(
        "createParameters",
        """{"slug":"p0","idempotentId":"a","name":"Ab","createParameters":{"record":"oui"}}"""
    )]
    [InlineData(
        "createParameters",
        """{"slug":"p0","idempotentId":"a","name":"Ab","createParameters":{"voiceBridge":"7a"}}"""
    )]
    [InlineData(
        "joinUserParameters",
        """{"slug":"p0","idempotentId":"a","name":"Ab","joinUserParameters":{"guest":"yes"}}"""
    )]
    [InlineData("idempotentId", """{"slug":"p0","idempotentId":"","name":"Ab"}""")]
    [InlineData("start", """{"slug":"p0","idempotentId":"a","name":"Ab","start":"3000-02-01T10:00:00Z"}""")]
    [InlineData("createParameters", """{"slug":"p0","idempotentId":"a","name":"Ab","createParameters":{"":"a"}}""")]
    [InlineData("metadata", """{"slug":"p0","idempotentId":"a","name":"Ab","metadata":{"a":"\ud800"}}""")]
    public async Task Create_WithAnInvalidValue_NamesTheField(string field, string json)
    {
        using var body = new StringContent(json, Encoding.UTF8, "application/json");

        using var response = await api.AdminClient.PostAsync(Meetings.ToUri(), body, Cancellation);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal(field, Assert.Single(problem["errors"]!.AsObject()).Key);
    }

    [Fact]
    public async Task AddLink_WithAReversedPeriod_IsRefusedInTheWordsOfEachApi()
    {
        var meeting = await api.CreateMeetingAsync();
        var link = new
        {
            id = "ada",
            name = "Ada",
            notBefore = "2099-01-02",
            notAfter = "2098-01-01",
        };

        using var own = await PostAsync($"{Meetings}/{meeting["guid"]}/links", link);
        using var foreign = await PostAsync($"{meeting["url"]}links", link);

        var problem = await own.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal("notAfter is before notBefore.", (string?)problem["errors"]!["notAfter"]![0]);
        Assert.Equal(HttpStatusCode.OK, foreign.StatusCode);
        Assert.Equal(
            """{"err":1,"err_class":"Invalid","err_desc":"not_after is before not_before.","data":null}""",
            await foreign.Content.ReadAsStringAsync(Cancellation)
        );
    }

    [Fact]
    public async Task Link_WithASlashInItsId_IsInvitedUsedAndRevokedAtItsLocation()
    {
        var meeting = await CreateMeetingAsync();
        var link = await CreateAsync(
            $"{meeting}/links",
            new
            {
                id = "form/1 é",
                name = "Ada",
                email = "ada@example.org",
            }
        );

        using var invited = await PostAsync($"{link}/invitation");
        Assert.NotNull((await invited.ReadJsonAsync())["invited"]);
        await api.JoinConferenceAsync((await GetAsync(link))["url"]!);
        var attendance = await api.AdminClient.GetUntilAsync($"{meeting}/attendance", body =>
            body["history"]!.AsArray().Count == 1
        );
        Assert.Equal("form/1 é", (string?)attendance["history"]![0]!["linkId"]);

        using var revoked = await api.AdminClient.DeleteAsync(link.ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
        var listed = Assert.Single((await GetAsync($"{meeting}/links"))["items"]!.AsArray())!;
        Assert.NotNull(listed["revoked"]);
        Assert.Null(listed["url"]);
    }

    [Theory]
    [InlineData("end", false, HttpStatusCode.OK)]
    [InlineData("close", false, HttpStatusCode.Conflict)]
    [InlineData("cancel", true, HttpStatusCode.Conflict)]
    public async Task Reschedule_AfterTheConference_WorksOnlyIfTheMeetingIsOpen(
        string action,
        bool isCancelled,
        HttpStatusCode status
    )
    {
        var path = await CreateMeetingAsync();
        using var ended = await PostAsync($"{path}/{action}");
        Assert.Equal(HttpStatusCode.NoContent, ended.StatusCode);

        using var moved = await PostAsync($"{path}/reschedule", new { start = "2099-05-06T10:00:00Z" });

        Assert.Equal(status, moved.StatusCode);
        var meeting = await GetAsync(path);
        Assert.Equal(isCancelled, (bool)meeting["cancelled"]!);
        Assert.False(api.StandaloneBbb.Conferences.ContainsKey((string)meeting["id"]!));
    }

    [Fact]
    public async Task Reschedule_WithoutTheReadScope_HidesTheAgentLink()
    {
        var path = await CreateMeetingAsync();
        string[] scopes = ["meetings.write"];
        using var key = await PostAsync("/api/tokens", new { name = "writer", scopes });
        using var writer = api.Server.CreateClient(admin: false);
        writer.DefaultRequestHeaders.Authorization = new("Bearer", (string?)(await key.ReadJsonAsync())["token"]);

        using var moved = await writer.PostAsJsonAsync(
            $"{path}/reschedule",
            new { start = "2099-05-06T10:00:00Z", place = "Annex" },
            Cancellation
        );

        var meeting = await moved.ReadJsonAsync();
        Assert.Equal("Annex", (string?)meeting["place"]);
        Assert.Null(meeting["joinAgentUrl"]);
    }

    [Fact]
    public async Task Get_AMeeting_IsAuditedWithoutItsWholeId()
    {
        var id = (string)(await GetAsync(await CreateMeetingAsync()))["id"]!;

        await api.Server.Services.GetRequiredService<AuditTrail>().FlushSummariesAsync();

        var records = await api.AdminClient.WaitForAuditRecordAsync(id[..8]);
        Assert.DoesNotContain(id, records.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task RemovedServer_WithPendingDeletions_IsListedUntilTheyAreConfirmed()
    {
        const string Removed = $"{Meetings}/removed-servers";
        var now = TimeProvider.System.GetUtcNow();
        var queue = api.Server.Services.GetRequiredService<RecordingDeletionQueue>();
        await queue.AddAsync(
            [new(Guid.NewGuid(), "scrapped", now, now)],
            isErasure: false,
            now.AddDays(1),
            Cancellation
        );
        Assert.Contains("scrapped", await ListNamesAsync());

        using var confirmed = await api.AdminClient.DeleteAsync($"{Removed}/scrapped".ToUri(), Cancellation);

        Assert.DoesNotContain("scrapped", await ListNamesAsync());

        async Task<IEnumerable<string?>> ListNamesAsync() =>
            (await GetAsync(Removed))["items"]!.AsArray().Select(server => (string?)server!["name"]);
    }

    private Task<string> CreateMeetingAsync() =>
        CreateAsync(
            Meetings,
            new
            {
                slug = "sha256",
                idempotentId = MeetingApi.NewIdempotentId(),
                name = "Advice",
            }
        );

    /// <summary>Creates a resource and returns its location.</summary>
    private async Task<string> CreateAsync(string path, object body)
    {
        using var response = await PostAsync(path, body);
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return response.Headers.Location!.OriginalString;
    }

    private Task<HttpResponseMessage> PostAsync(string path, object? body = null) =>
        api.AdminClient.PostAsJsonAsync(path, body, Cancellation);

    private async Task<JsonNode> GetAsync(string path) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!;
}
