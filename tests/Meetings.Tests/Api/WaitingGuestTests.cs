namespace Actors.Meetings.Tests.Api;

/// <summary>Tests which visitors staff see as waiting.</summary>
[Collection(MeetingCollection.Name)]
public sealed class WaitingGuestTests(MeetingApi api)
{
    private readonly Guid _visit = Guid.NewGuid();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("user", null, "Marie")]
    [InlineData("agent", null, null)]
    [InlineData("user", "2099-01-01T10:00:00Z", null)]
    public async Task Visitor_OnlyIfAGuestWhoIsDue_WaitsUntilTheLinkIsRevoked(
        string role,
        string? opens,
        string? listed
    )
    {
        var meeting = await api.CreateMeetingAsync();
        var link = await api.PostAsync(
            $"{meeting["url"]}links",
            new
            {
                id = "m",
                name = "Marie",
                role,
                not_before = opens,
            }
        );
        var key = ((string)link!["url"]!).Split('/')[^2];

        await ReportVisitAsync(meeting, key);
        Assert.Equal(listed, (string?)(await FindWaitingAsync(meeting))?["guestNames"]![0]);

        using var revoked = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/m", Cancellation);
        await ReportVisitAsync(meeting, key);
        Assert.Null(await FindWaitingAsync(meeting));
    }

    [Fact]
    public async Task Guests_InTheConferenceAndTheLobby_WaitUntilAHostJoins()
    {
        var meeting = await api.CreateMeetingAsync();
        await api.AnonymousClient.GetStringAsync($"/api/meetings/{meeting["guid"]}/lobby", Cancellation);
        Assert.Null(await FindWaitingAsync(meeting));

        await api.JoinConferenceAsync(meeting["join_user_url"]!);
        await Eventually.TrueAsync(async () => await FindWaitingAsync(meeting) is not null);
        await ReportVisitAsync(meeting);

        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        await Eventually.TrueAsync(async () => await FindWaitingAsync(meeting) is null);
    }

    [Fact]
    public async Task Guest_OfACancelledMeeting_NoLongerWaits()
    {
        var meeting = await api.CreateMeetingAsync();
        await ReportVisitAsync(meeting);
        Assert.NotNull(await FindWaitingAsync(meeting));

        await api.PostAsync($"{meeting["url"]}cancel");

        Assert.Null(await FindWaitingAsync(meeting));
    }

    [Fact]
    public async Task Stranger_WhileTheMeetingIsByInvitationOnly_CannotReadWaitOrJoin()
    {
        var meeting = await api.CreateMeetingAsync();
        var invited = await api.PostAsync(
            $"{meeting["url"]}links",
            new
            {
                id = "m",
                name = "Marie",
                role = "user",
            }
        );
        var path = $"/api/meetings/{meeting["guid"]}";

        using var set = await api.AdminClient.PutAsync($"{path}/invitation-only", content: null, Cancellation);

        foreach (var url in new[] { $"{path}/lobby", $"{meeting["url"]}", $"{meeting["join_user_url"]}" })
        {
            using var refused = await api.AnonymousClient.GetAsync(url, Cancellation);
            Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        }

        await ReportVisitAsync(meeting, $"{meeting["join_user_url"]}".Split('/')[^2]);
        await ReportVisitAsync(meeting);
        Assert.Null(await FindWaitingAsync(meeting));
        await api.JoinConferenceAsync(meeting["join_agent_url"]!);
        await api.JoinConferenceAsync(invited!["url"]!);

        using var undone = await api.AdminClient.DeleteAsync($"{path}/invitation-only", Cancellation);
        await api.JoinConferenceAsync(meeting["join_user_url"]!);
    }

    private async Task ReportVisitAsync(JsonNode meeting, string key = "")
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, $"/api/meetings/{meeting["guid"]}/lobby/{_visit:N}");
        request.Headers.Add("X-Meeting-Link", key);
        using var response = await api.AnonymousClient.SendAsync(request, Cancellation);
    }

    private async Task<JsonNode?> FindWaitingAsync(JsonNode meeting)
    {
        var page = await api.AdminClient.GetFromJsonAsync<JsonNode>("/api/meetings/waiting?limit=1000", Cancellation);
        return page!["items"]!.AsArray().SingleOrDefault(item => (Guid)item!["id"]! == (Guid)meeting["guid"]!);
    }
}
