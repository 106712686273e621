namespace Actors.Meetings.Tests.Api;

/// <summary>Tests listing and ending meetings, and adding BigBlueButton servers at run time.</summary>
[Collection(MeetingCollection.Name)]
public sealed class MeetingStaffTests(MeetingApi api)
{
    private const string Servers = "/api/meetings/servers";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EndConference_KeepsJoinLinksValidUntilTheMeetingIsClosed()
    {
        var meeting = await api.CreateMeetingAsync(
            new { name = "Réunion de clôture", idempotent_id = MeetingApi.NewIdempotentId() }
        );
        await api.JoinConferenceAsync(meeting["join_user_url"]!, "?fullName=Ada");
        await api.WaitForRunningStateAsync(meeting, running: true);
        Assert.Equal(
            1,
            (int)(await GetAsync("/api/meetings?search=cloture&running=true"))["items"]![0]!["participants"]!
        );
        Assert.Equal(
            "Ada",
            (string?)(await GetAsync($"{meeting["url"]}attendance"))["data"]!["attendees"]![0]!["name"]
        );

        Assert.Equal(200, await SendAndGetStatusAsync("POST", $"{meeting["url"]}end"));
        Assert.False(api.StandaloneBbb.Conferences.ContainsKey((string)meeting["guid"]!));
        await api.JoinConferenceAsync(meeting["join_user_url"]!);
        Assert.Equal(200, await SendAndGetStatusAsync("POST", $"{meeting["url"]}end?close=true"));
        Assert.Equal(200, await SendAndGetStatusAsync("POST", $"{meeting["url"]}end?close=true"));

        using var join = await api.RequestJoinLinkAsync(meeting["join_agent_url"]!, "application/json");
        await MeetingApi.AssertErrorAsync(join, HttpStatusCode.Forbidden, "TooLate");
        using var link = await api.AdminClient.PostAsJsonAsync(
            $"{meeting["url"]}links",
            new { id = "late", name = "Late" },
            Cancellation
        );
        await MeetingApi.AssertErrorAsync(link, HttpStatusCode.OK, "Closed");
        Assert.Equal(
            "409",
            (string?)(await api.AdminClient.WaitForAuditRecordAsync("links+late"))["items"]![0]!["outcome"]
        );
        await api.WaitForLobbyAsync(meeting, lobby => (bool)lobby["over"]!);
        Assert.NotNull((await GetAsync("/api/meetings?search=cloture"))["items"]![0]!["closed"]);
    }

    [Fact]
    public async Task BbbServer_WithANewSecretThatItLacks_WorksOnlyWhileThePreviousOneIsKept()
    {
        const string Server = "/api/meetings/servers/rotating";
        await using var bbb = await BbbDouble.StartAsync();
        var rotation = new { secret = "the-next-one", keepPreviousSecret = true };
        Assert.Equal(
            201,
            await SendAndGetStatusAsync(
                "POST",
                Servers,
                new
                {
                    name = "rotating",
                    url = bbb.Address,
                    bbb.Secret,
                }
            )
        );

        // Repeating the request must not replace the previous secret with the new one.
        Assert.Equal(200, await SendAndGetStatusAsync("PATCH", Server, rotation));
        Assert.Equal(200, await SendAndGetStatusAsync("PATCH", Server, rotation));
        Assert.Equal("previous", (string?)(await TestAsync())["secret"]);

        Assert.Equal(200, await SendAndGetStatusAsync("PATCH", Server, new { keepPreviousSecret = false }));
        Assert.NotNull((await TestAsync())["problem"]);
        Assert.Equal(204, await SendAndGetStatusAsync("DELETE", Server));

        async Task<JsonNode> TestAsync()
        {
            using var response = await api.AdminClient.PostAsync($"{Server}/test".ToUri(), content: null, Cancellation);
            return await response.ReadJsonAsync();
        }
    }

    [Fact]
    public async Task BbbServer_WhenDrainedAndRemoved_ItsMeetingsMoveToAnotherServerOfThePool()
    {
        const string Old = "/api/meetings/servers/old";
        await using var old = await BbbDouble.StartAsync();
        await using var next = await BbbDouble.StartAsync();
        old.Secret = "never-shown-again";
        Assert.Equal(
            201,
            await SendAndGetStatusAsync(
                "POST",
                Servers,
                new
                {
                    name = "old",
                    url = old.Address,
                    old.Secret,
                    pool = "added",
                }
            )
        );
        var meeting = await api.CreateMeetingAsync("added");
        Assert.Equal(old.Address.Port, (await api.JoinConferenceAsync(meeting["join_user_url"]!)).Port);
        await api.WaitForRunningStateAsync(meeting, running: true);

        Assert.Equal(
            201,
            await SendAndGetStatusAsync(
                "POST",
                Servers,
                new
                {
                    name = "next",
                    url = next.Address,
                    next.Secret,
                    pool = "added",
                    weight = 0.001,
                }
            )
        );
        Assert.Equal(200, await SendAndGetStatusAsync("PATCH", Old, new { weight = 0 }));
        Assert.True(next.Conferences.ContainsKey((string)(await api.CreateMeetingAsync("added"))["guid"]!));
        foreach (var path in (string[])[Servers, Old, "/api/audit?descending=true"])
        {
            var text = (await GetAsync(path)).ToJsonString();
            Assert.Contains(old.Address.Authority, text, StringComparison.Ordinal);
            Assert.DoesNotContain(old.Secret, text, StringComparison.Ordinal);
        }

        Assert.Equal(409, await SendAndGetStatusAsync("DELETE", Old));
        Assert.Equal(200, await SendAndGetStatusAsync("POST", $"{meeting["url"]}end"));
        Assert.Equal(204, await SendAndGetStatusAsync("DELETE", Old));
        Assert.Equal(next.Address.Port, (await api.JoinConferenceAsync(meeting["join_user_url"]!)).Port);
    }

    [Theory]
    [InlineData(400, "POST", "/servers", """{"name":"a.b","url":"https://a.example/","secret":"s"}""")]
    [InlineData(400, "POST", "/servers", """{"name":"a","url":"file:///etc/passwd","secret":"s"}""")]
    [InlineData(400, "POST", "/servers", """{"name":"a","url":"https://a.example/"}""")]
    [InlineData(400, "POST", "/servers", """{"name":"a","url":"https://a.example/","secret":"s","weight":-1}""")]
    [InlineData(409, "POST", "/servers", """{"name":"pool","url":"https://a.example/","secret":"s"}""")]
    [InlineData(409, "PATCH", "/servers/p0", """{"weight":0}""")]
    [InlineData(409, "DELETE", "/servers/p0", "null")]
    [InlineData(404, "GET", "/servers/none", "null")]
    [InlineData(404, "DELETE", "/removed-servers/p0", "null")]
    [InlineData(404, "POST", "/servers/none/test", "null")]
    [InlineData(400, "GET", "?sort=guid", "null")]
    public async Task InvalidRequest_ReturnsTheExpectedErrorStatus(
        int status,
        string method,
        string path,
        string body
    ) => Assert.Equal(status, await SendAndGetStatusAsync(method, $"/api/meetings{path}", JsonNode.Parse(body)));

    private async Task<JsonNode> GetAsync(string path) =>
        (await api.AdminClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!;

    private async Task<int> SendAndGetStatusAsync(string method, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        using var response = await api.AdminClient.SendAsync(request, Cancellation);
        return (int)response.StatusCode;
    }
}
