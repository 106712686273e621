namespace Actors.Meetings.Tests.Api;

/// <summary>Tests that a link that no longer works, or a part of it, reveals nothing about the meeting.</summary>
[Collection(MeetingCollection.Name)]
public sealed class FormerGuestTests(MeetingApi api) : IDisposable
{
    /// <summary>The subject, place and year that the meeting gets, its metadata, and its dial-in details.</summary>
    private static readonly string[] s_secrets = ["Hearing", "Shelter", "2098-", "Case 7", "\"70757\"", "613-555"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => api.StandaloneBbb.RemoveEmptyConferences();

    [Theory]
    [InlineData("revoked", null)]
    [InlineData("revoked", "cancel")]
    [InlineData("used", null)]
    [InlineData("used", "cancel")]
    [InlineData("used", "end?close=true")]
    [InlineData("expired", null)]
    [InlineData("former host", null)]
    public async Task Link_ThatNoLongerWorks_RevealsNothingOnAnyRoute(string state, string? finish)
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                metadata = new { start = "2097-12-31T10:00:00Z", file = "Case 7" },
            }
        );
        var link = await AddEndedLinkAsync(meeting, state);
        using var moved = await api.AdminClient.PostAsJsonAsync(
            $"/api/meetings/{meeting["guid"]}/reschedule",
            new
            {
                start = "2098-01-01T10:00:00Z",
                notBefore = "2098-01-01T09:00:00Z",
                name = "Hearing",
                place = "Shelter",
            },
            Cancellation
        );
        moved.EnsureSuccessStatusCode();
        if (finish is not null)
        {
            await api.PostAsync($"{meeting["url"]}{finish}");
        }

        var lobby = $"/api/meetings/{meeting["guid"]}/lobby";
        var key = link.Split('/')[^2];
        string[] answers =
        [
            await ReadAsync(HttpMethod.Get, link[..(link.IndexOf("/join/", StringComparison.Ordinal) + 1)]),
            await ReadAsync(HttpMethod.Get, link),
            await ReadAsync(HttpMethod.Get, lobby),
            await ReadAsync(HttpMethod.Get, lobby, key),
            await ReadAsync(HttpMethod.Put, $"{lobby}/{Guid.NewGuid()}", key),
            await ReadHubStateAsync(meeting),
        ];

        Assert.All(answers, answer =>
            Assert.DoesNotContain(s_secrets, secret => answer.Contains(secret, StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Get_AMeetingWithInvitees_KeepsItsShapeForStrangersAndItsContentForThePortal()
    {
        var meeting = await api.CreateMeetingAsync();
        await api.PostAsync($"{meeting["url"]}links", new { id = "m", name = "Marie" });

        var anonymous = await api.GetDataAsync(meeting["url"]!);
        var portal = await api.AdminClient.GetFromJsonAsync<JsonNode>($"{meeting["url"]}", Cancellation);

        Assert.Equal(
            ["join_user_url", "join_agent_url"],
            meeting.AsObject().Select(member => member.Key).Where(name => !anonymous.AsObject().ContainsKey(name))
        );
        Assert.Equal("70757", (string?)portal!["data"]!["bbb_meeting_info"]!["voice_bridge"]);
    }

    private async Task<string> AddEndedLinkAsync(JsonNode meeting, string state)
    {
        var id = state is "former host" ? LinkDefinition.GetOwnHostId("Marie") : "m";
        var link = await api.PostAsync(
            $"{meeting["url"]}links",
            new
            {
                id,
                name = "Marie",
                role = state is "former host" ? "agent" : "user",
                use = state is "used" ? "single" : "multi",
                not_after = state is "expired" ? "2020-01-01T00:00:00Z" : null,
            }
        );
        var url = (string)link!["url"]!;
        if (state is "used")
        {
            await ReadAsync(HttpMethod.Post, url);
        }
        else if (state is not "expired")
        {
            using var revoked = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/{id}", Cancellation);
            revoked.EnsureSuccessStatusCode();
        }

        return url;
    }

    private async Task<string> ReadAsync(HttpMethod method, string url, string key = "")
    {
        using var request = new HttpRequestMessage(method, url) { Headers = { { "X-Meeting-Link", key } } };
        using var response = await api.AnonymousClient.SendAsync(request, Cancellation);
        return await response.Content.ReadAsStringAsync(Cancellation);
    }

    private async Task<string> ReadHubStateAsync(JsonNode meeting)
    {
        await using var page = await HubClient.ConnectAsync(
            new Uri(api.Server.BaseAddress, $"/hubs/meetings?guid={meeting["guid"]}"),
            Cancellation
        );
        return (await page.Events.ReadAsync(Cancellation)).Argument.GetRawText();
    }
}
