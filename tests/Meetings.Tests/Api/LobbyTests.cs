using Microsoft.AspNetCore.SignalR;

namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the data and hub notifications for a meeting's lobby page.</summary>
[Collection(MeetingCollection.Name)]
public sealed class LobbyTests(MeetingApi api) : IDisposable
{
    private static readonly TimeSpan s_eventTimeout = TimeSpan.FromMinutes(2);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Removes this test's empty conferences from the fake BigBlueButton server. Otherwise, they would slow down the
    /// polling of that server in later tests.
    /// </summary>
    public void Dispose() => api.StandaloneBbb.RemoveEmptyConferences();

    [Theory]
    [InlineData("2031-05-06T10:00:00+02:00")]
    [InlineData("2031-05-06 10:00:00 +0200")]
    public async Task Lobby_ShowsTheMeetingMetadata(string start)
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                metadata = new
                {
                    start,
                    duration = 45,
                    place = "Bureau 4",
                    prepare = (string[])["CNI", "Photo"],
                    other = new { },
                },
            }
        );

        var lobby = await GetLobbyAsync(meeting);

        Assert.Equal(
            ("RDV", "2031-05-06T08:00:00+00:00", 45.0, "Bureau 4", "2031-05-06T07:50:00+00:00", false, false, true),
            (
                (string)lobby["name"]!,
                (string)lobby["start"]!,
                (double)lobby["duration"]!,
                (string)lobby["place"]!,
                (string)lobby["opens"]!,
                (bool)lobby["running"]!,
                (bool)lobby["over"]!,
                (bool)lobby["asksName"]!
            )
        );
        Assert.Equal(["CNI", "Photo"], lobby["prepare"]!.AsArray().Select(item => (string)item!));
        Assert.Equal((string)meeting["join_user_url"]!, (string)lobby["joinUrl"]!);
    }

    [Theory]
    [InlineData("""{"start":"soon","duration":-1,"place":7,"prepare":{"a":1}}""", "7")]
    [InlineData("""{"start":[],"duration":"1e9","place":[],"prepare":"x"}""", null)]
    [InlineData("{}", null)]
    public async Task Lobby_WithUnusableMetadata_OmitsIt(string metadata, string? place)
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                metadata = JsonNode.Parse(metadata),
            }
        );

        var lobby = await GetLobbyAsync(meeting);

        Assert.Equal(
            (null, null, place),
            ((string?)lobby["start"], (double?)lobby["duration"], (string?)lobby["place"])
        );
    }

    [Theory]
    [InlineData("1999")]
    [InlineData("3f2504e0-4f89-11d3-9a0c-0305e82c3301")]
    public async Task Lobby_ForAnUnknownMeeting_ReturnsNotFound(string id)
    {
        using var response = await api.AnonymousClient.GetAsync($"/api/meetings/{id}/lobby".ToUri(), Cancellation);
        await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "meeting_unknown");
    }

    [Fact]
    public async Task Hub_WhenTheConferenceStartsAndEnds_NotifiesThePage()
    {
        var meeting = await api.CreateMeetingAsync();
        await using var page = await HubClient.ConnectAsync(
            new Uri(api.Server.BaseAddress, $"/hubs/meetings?guid={meeting["guid"]}"),
            Cancellation
        );
        Assert.False((await WaitForStateAsync(page, _ => true)).GetProperty("running").GetBoolean());

        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        var running = await WaitForStateAsync(page, state => state.GetProperty("running").GetBoolean());
        Assert.Equal(
            (1, false),
            (running.GetProperty("participants").GetInt32(), running.GetProperty("over").GetBoolean())
        );

        await api.StandaloneBbb.EndAsync((string)meeting["guid"]!);
        await WaitForStateAsync(page, state => !state.GetProperty("running").GetBoolean());
    }

    [Fact]
    public async Task Hub_WhenOtherPagesConnect_SendsTheStateOnlyToThem()
    {
        var meeting = await api.CreateMeetingAsync();
        var address = new Uri(api.Server.BaseAddress, $"/hubs/meetings?guid={meeting["guid"]}");
        await using var first = await HubClient.ConnectAsync(address, Cancellation);
        await WaitForStateAsync(first, _ => true);

        for (var i = 0; i < 20; i++)
        {
            await using var other = await HubClient.ConnectAsync(address, Cancellation);
            await WaitForStateAsync(other, _ => true);
        }

        // The first state is repeated if the periodic renewal runs while the first page subscribes.
        await Assert.ThrowsAsync<HubException>(() => first.InvokeAsync("NoSuchMethod", Cancellation));
        Assert.InRange(first.Events.Count, 0, 1);
    }

    [Fact]
    public async Task User_CanJoinBeforeTheOpeningTime_OnceTheAgentHasJoined()
    {
        var opens = TimeProvider
            .System.GetUtcNow()
            .AddHours(3)
            .ToString("O", System.Globalization.CultureInfo.InvariantCulture);
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                not_before = opens,
            }
        );
        using var early = await api.RequestJoinLinkAsync(meeting["join_user_url"]!, "*/*");
        await MeetingApi.AssertErrorAsync(early, HttpStatusCode.Forbidden, "TooEarly");

        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        await api.WaitForRunningStateAsync(meeting, running: true);

        await api.JoinConferenceAsync(meeting["join_user_url"]!);
    }

    private async Task<JsonNode> GetLobbyAsync(JsonNode meeting)
    {
        using var response = await api.AnonymousClient.GetAsync(
            $"/api/meetings/{meeting["guid"]}/lobby".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    private static async Task<JsonElement> WaitForStateAsync(HubClient page, Func<JsonElement, bool> predicate)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(s_eventTimeout);
        while (true)
        {
            var hubEvent = await page.Events.ReadAsync(timeout.Token);
            if (hubEvent.Method == "State" && predicate(hubEvent.Argument))
            {
                return hubEvent.Argument;
            }
        }
    }
}
