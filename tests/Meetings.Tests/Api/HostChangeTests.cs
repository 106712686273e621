namespace Actors.Meetings.Tests.Api;

[Collection(MeetingCollection.Name)]
public sealed class HostChangeTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SharedHostLink_AfterAPortalRemovesTheHost_SaysWhyAndTheSameRequestReturnsTheNewOne()
    {
        var request = new { name = "Housing", idempotent_id = MeetingApi.NewIdempotentId() };
        var meeting = await api.CreateMeetingAsync(request);
        await api.PostAsync(
            $"{meeting["url"]}links",
            new
            {
                id = "anna",
                name = "Anna",
                role = "agent",
            }
        );

        using var revoked = await api.AdminClient.DeleteAsync($"{meeting["url"]}links/anna", Cancellation);

        using var answer = await api.RequestJoinLinkAsync(meeting["join_agent_url"]!, "application/json");
        await MeetingApi.AssertErrorAsync(answer, HttpStatusCode.Gone, "HostChanged");
        using var page = await api.RequestJoinLinkAsync(meeting["join_agent_url"]!, query: "?language=en");
        Assert.Equal(HttpStatusCode.Gone, page.StatusCode);
        Assert.Contains(
            "host has changed",
            await page.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
        var again = await api.CreateMeetingAsync(request);
        var read = await api.AdminClient.GetFromJsonAsync<JsonNode>($"/api/meetings/{meeting["guid"]}", Cancellation);
        Assert.Equal((string?)again["join_agent_url"], (string?)read!["joinAgentUrl"]);
        await api.JoinConferenceAsync(again["join_agent_url"]!);
    }
}
