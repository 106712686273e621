namespace Actors.Meetings.Tests.Api;

/// <summary>Tests joining a meeting, its running status, and BigBlueButton failures.</summary>
[Collection(MeetingCollection.Name)]
public sealed class JoinTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Join_WithoutNames_UsesTheDefaultNames()
    {
        var meeting = await api.CreateMeetingAsync();
        await api.JoinConferenceAsync(meeting["join_user_url"]!);
        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        await api.JoinConferenceAsync(meeting["join_user_url"]!, "?fullName=%20Ada%20%0A%3Cb%3E");

        Assert.Equal([("Usager", "VIEWER"), ("Agent", "MODERATOR"), ("Ada <b>", "VIEWER")], GetParticipants(meeting));
    }

    [Fact]
    public async Task Join_WhenTheMeetingSetsParticipantNames_IgnoresTheNameInTheUrl()
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                user_full_name = "Zoé",
                agent_full_name = "Guichet 4",
            }
        );
        await api.JoinConferenceAsync(meeting["join_user_url"]!, "?fullName=Ada");
        await api.JoinConferenceAsync(meeting["join_agent_url"]!, "?fullName=Ada");

        Assert.Equal([("Zoé", "VIEWER"), ("Guichet 4", "MODERATOR")], GetParticipants(meeting));
    }

    [Fact]
    public async Task IsRunningRoute_ReturnsTrueWhileAParticipantIsPresent_AndAllowsAnyOrigin()
    {
        var meeting = await api.CreateMeetingAsync();
        Assert.False((bool)await api.GetDataAsync(meeting["is_running_url"]!));
        await api.JoinConferenceAsync(meeting["join_agent_url"]!);

        await api.WaitForRunningStateAsync(meeting, running: true);
        using var request = new HttpRequestMessage(HttpMethod.Get, (string)meeting["is_running_url"]!)
        {
            Headers = { { "Origin", "https://portal.example.org" } },
        };
        using var response = await api.AnonymousClient.SendAsync(request, Cancellation);
        Assert.Equal("*", response.Headers.GetValues("Access-Control-Allow-Origin").Single());
        Assert.NotNull((string?)(await api.GetDataAsync(meeting["url"]!))["last_time_running"]);

        await api.StandaloneBbb.EndAsync((string)meeting["guid"]!);
        await api.WaitForRunningStateAsync(meeting, running: false);
        Assert.NotNull((string?)(await api.GetDataAsync(meeting["url"]!))["last_time_running"]);
    }

    [Fact]
    public async Task Join_AfterTheConferenceEnded_RecreatesIt()
    {
        var meeting = await api.CreateMeetingAsync();
        var first = await api.JoinConferenceAsync(meeting["join_user_url"]!);
        await api.StandaloneBbb.EndAsync((string)meeting["guid"]!);

        var second = await api.JoinConferenceAsync(meeting["join_user_url"]!);

        Assert.NotEqual(GetCreateTime(first), GetCreateTime(second));
        using var old = await api.AnonymousClient.GetAsync(first, Cancellation);
        Assert.Contains("mismatchCreateTimeParam", old.Headers.Location!.Query, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Join_TooEarly_ReadsTheOpeningTimeInTheOrganisationsTimeZone()
    {
        using var ambiguousDate = await api.PostMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                not_before = "01/07/2127 10:00",
            }
        );
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                not_before = "2127-07-01T10:00",
            }
        );

        using var jsonResponse = await api.RequestJoinLinkAsync(meeting["join_user_url"]!, "*/*");
        using var browser = await api.RequestJoinLinkAsync(meeting["join_user_url"]!, query: "?fullName=Ada");

        Assert.Contains(
            "not_before. Use ISO 8601 for times",
            await ambiguousDate.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "2127-07-01T08:00:00Z",
            await jsonResponse.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        var key = $"{meeting["join_user_url"]}".Split('/')[^2];
        Assert.Equal($"/meeting/{meeting["guid"]}#link={key}&name=Ada", browser.Headers.Location!.OriginalString);
        var lobby = await api.AnonymousClient.GetStringAsync($"/api/meetings/{meeting["guid"]}/lobby", Cancellation);
        Assert.Equal(
            new DateTimeOffset(2127, 7, 1, 8, 0, 0, TimeSpan.Zero),
            (DateTimeOffset?)JsonNode.Parse(lobby)!["opens"]
        );
    }

    [Theory]
    [InlineData("-2", "-1", HttpStatusCode.Forbidden, "text/html", "TooLate")]
    [InlineData("1", "2", HttpStatusCode.Redirect, null, "TooEarly")]
    public async Task Join_OutsideTheTimeWindow_IsForbidden(
        string opens,
        string closes,
        HttpStatusCode browserStatus,
        string? browserType,
        string kind
    )
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                not_before = FormatTimeHoursFromNow(opens),
                not_after = FormatTimeHoursFromNow(closes),
            }
        );

        using var jsonResponse = await api.RequestJoinLinkAsync(meeting["join_user_url"]!, "*/*");
        using var browser = await api.RequestJoinLinkAsync(meeting["join_user_url"]!);

        await MeetingApi.AssertErrorAsync(jsonResponse, HttpStatusCode.Forbidden, kind);
        Assert.Equal(
            (browserStatus, browserType),
            (browser.StatusCode, browser.Content.Headers.ContentType?.MediaType)
        );
    }

    [Theory]
    [InlineData(BbbFault.NoResponse)]
    [InlineData(BbbFault.HtmlErrorPage)]
    [InlineData(BbbFault.RandomBytes)]
    [InlineData(BbbFault.EmptyBody)]
    [InlineData(BbbFault.Status500)]
    [InlineData(BbbFault.AbortConnection)]
    [InlineData(BbbFault.EndlessResponse)]
    public async Task CreateAndJoin_WhileBigBlueButtonFails_ReturnUnavailableAndThenRecover(BbbFault fault)
    {
        var meeting = await api.CreateMeetingAsync();
        var id = MeetingApi.NewIdempotentId();
        await api.StandaloneBbb.EndAsync((string)meeting["guid"]!);
        api.StandaloneBbb.Fault = fault;
        try
        {
            var creating = api.PostMeetingAsync(new { name = "RDV", idempotent_id = id });
            var opening = api.RequestJoinLinkAsync(meeting["join_user_url"]!);
            if (fault is BbbFault.NoResponse)
            {
                await api.BbbTimeouts.TimeOutCallsUntilAsync(() => creating.IsCompleted && opening.IsCompleted);
            }

            using var created = await creating;
            using var browser = await opening;
            using var running = await api.AnonymousClient.GetAsync((string)meeting["is_running_url"]!, Cancellation);

            await MeetingApi.AssertErrorAsync(created, HttpStatusCode.ServiceUnavailable, "Unavailable");
            Assert.NotNull(created.Headers.RetryAfter);
            Assert.Equal(
                (HttpStatusCode.ServiceUnavailable, "text/html"),
                (browser.StatusCode, browser.Content.Headers.ContentType!.MediaType)
            );
            Assert.Contains(
                "http-equiv=\"refresh\"",
                await browser.Content.ReadAsStringAsync(Cancellation),
                StringComparison.Ordinal
            );
            Assert.False((bool)(await running.ReadJsonAsync())["data"]!);
        }
        finally
        {
            api.StandaloneBbb.Fault = BbbFault.None;
            // Time out any background poll that is still waiting for the unresponsive BigBlueButton server.
            api.BbbTimeouts.TimeOutPendingCalls();
        }

        await RetryCreateAsync(new { name = "RDV", idempotent_id = id });
        await RetryJoinAsync(meeting["join_user_url"]!);
    }

    [Fact]
    public async Task Join_AfterTheServerDiesDuringAMeeting_FailsOverWithTheSameLinks()
    {
        var meeting = await api.CreateMeetingAsync("pool");
        var first = await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        await api.WaitForRunningStateAsync(meeting, running: true);
        var dead = api.BbbPool.Single(server => server.Address.Port == first.Port);
        await dead.KillAsync();
        try
        {
            var agent = await RetryJoinAsync(meeting["join_agent_url"]!, deadPort: first.Port);
            var user = await api.JoinConferenceAsync(meeting["join_user_url"]!);

            Assert.NotEqual(first.Port, agent.Port);
            Assert.Equal(agent.Port, user.Port);
            var other = api.BbbPool.Single(server => server != dead);
            Assert.Equal(
                ["MODERATOR", "VIEWER"],
                other.Conferences[(string)meeting["guid"]!].Participants.Select(person => person.Role)
            );
            await api.WaitForRunningStateAsync(meeting, running: true);
        }
        finally
        {
            await dead.StartAgainAsync();
        }
    }

    private static string FormatTimeHoursFromNow(string hours) =>
        TimeProvider
            .System.GetUtcNow()
            .AddHours(int.Parse(hours, System.Globalization.CultureInfo.InvariantCulture))
            .ToString("O", System.Globalization.CultureInfo.InvariantCulture);

    private static string GetCreateTime(Uri joined) =>
        joined.Query.Split('&').Single(part => part.StartsWith("createTime=", StringComparison.Ordinal));

    private (string Name, string Role)[] GetParticipants(JsonNode meeting) =>
        [.. api.StandaloneBbb.Conferences[(string)meeting["guid"]!].Participants];

    /// <summary>
    /// Retries until the meeting is created. After a BigBlueButton call has failed, the API keeps returning 503 for
    /// about one second.
    /// </summary>
    private Task RetryCreateAsync(object body) =>
        Eventually.TrueAsync(async () =>
        {
            using var response = await api.PostMeetingAsync(body);
            if (response.StatusCode is HttpStatusCode.ServiceUnavailable)
            {
                return false;
            }

            Assert.Equal((HttpStatusCode.OK, 0), (response.StatusCode, (int)(await response.ReadJsonAsync())["err"]!));
            return true;
        });

    /// <summary>
    /// Retries a join link until it redirects to a running BigBlueButton server, and then enters the conference.
    /// </summary>
    /// <param name="deadPort">
    /// The port of a stopped BigBlueButton server. Redirects to it are retried, because the API may take a second to
    /// notice that it has stopped.
    /// </param>
    private async Task<Uri> RetryJoinAsync(JsonNode link, int? deadPort = null)
    {
        Uri? conference = null;
        await Eventually.TrueAsync(async () =>
        {
            using var response = await api.RequestJoinLinkAsync(link);
            Assert.Contains(
                response.StatusCode,
                (HttpStatusCode[])[HttpStatusCode.Redirect, HttpStatusCode.ServiceUnavailable]
            );
            conference = response.Headers.Location;
            return conference is not null && conference.Port != deadPort;
        });

        Assert.Contains(
            "id=\"person\"",
            await api.AnonymousClient.GetStringAsync(conference, Cancellation),
            StringComparison.Ordinal
        );
        return conference!;
    }
}
