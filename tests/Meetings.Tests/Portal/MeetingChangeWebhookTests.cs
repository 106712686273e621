namespace Actors.Meetings.Tests.Portal;

public sealed class MeetingChangeWebhookTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Changes_ThroughEachRoute_ReachThePortalWithAnIdThatFetchesTheMeeting()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var portal = await WebhookReceiver.StartAsync();
        await using var api = await ApiServer.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Webhooks:InternalHosts=127.0.0.1"
        );
        using var admin = api.CreateClient();
        using var guest = api.CreateClient(admin: false);
        var events = MeetingEventTypes.Changes.Select(type => type.Name);
        await PostAsync(
            "/api/webhooks",
            new
            {
                name = "Portal",
                url = portal.Url,
                email = "it@example.org",
                events,
            }
        );
        var body = new
        {
            slug = "visio",
            idempotentId = "form-1",
            name = "RDV",
            start = "2099-01-01T09:00:00Z",
            allowDecline = true,
        };

        var created = await PostAsync("/api/meetings", body);
        var id = (string)created["id"]!;
        var publicPath = $"/api/meetings/by-public-id/{created["publicId"]}";
        await ExpectAsync("meeting.created apiKey");
        await PostAsync("/api/meetings", body);
        var link = await PostAsync($"/api/meetings/{id}/links", new { id = "marie", name = "Marie" });
        await ExpectAsync("meeting.changed apiKey");
        guest.DefaultRequestHeaders.Add("X-Meeting-Link", ((string)link["url"]!).Split('/')[^2]);
        using var declined = await guest.PostAsync($"/api/meetings/{id}/decline".ToUri(), content: null, Cancellation);
        await ExpectAsync("meeting.changed guest");
        await PostAsync($"/bbb/visio/meeting/{id}/reschedule", new { start = "2099-01-02T09:00:00Z" });
        await PostAsync($"/bbb/visio/meeting/{id}/reschedule", new { start = "2099-01-02T09:00:00Z" });
        await ExpectAsync("meeting.moved apiKey");
        await PostAsync($"/bbb/visio/meeting/{id}/cancel", new { });
        await ExpectAsync("meeting.cancelled apiKey");

        using var anonymous = await guest.GetAsync(publicPath.ToUri(), Cancellation);
        using var byGuid = await admin.GetAsync($"/api/meetings/by-public-id/{id}".ToUri(), Cancellation);
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.NotFound), (anonymous.StatusCode, byGuid.StatusCode));

        async Task ExpectAsync(string expected)
        {
            var received = await portal.WaitForNextWebhookAsync();
            Assert.Equal(expected, $"{received.Type} {received.Data["actor"]}");
            Assert.Equal(
                $$"""[{"publicId":"{{created["publicId"]}}","slug":"visio","idempotentId":"form-1"}]""",
                received.Data["items"]!.ToJsonString()
            );
            Assert.Equal(id, (string?)(await admin.GetFromJsonAsync<JsonNode>(publicPath, Cancellation))!["id"]);
        }

        async Task<JsonNode> PostAsync(string path, object value)
        {
            using var response = await admin.PostAsJsonAsync(path, value, Cancellation);
            return await response.EnsureSuccessStatusCode().ReadJsonAsync();
        }
    }
}
