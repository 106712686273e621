namespace Actors.Meetings.Tests.Api;

public sealed class DeclineWebhookTests
{
    private static readonly string[] s_events = ["meeting.declined", "meeting.decline_withdrawn"];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Answers_OfAMeetingWithoutAHost_ReachThePortalWithoutCredentials()
    {
        await using var bbb = await BbbDouble.StartAsync();
        await using var portal = await WebhookReceiver.StartAsync();
        await using var api = await ApiServer.StartAsync(
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Webhooks:InternalHosts=127.0.0.1"
        );
        using var admin = api.CreateClient();
        await PostAsync(
            "/api/webhooks",
            new
            {
                name = "Portal",
                url = portal.Url,
                email = "it@example.org",
                events = s_events,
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
        var id = (string)(await PostAsync("/api/meetings", body))["id"]!;
        var link = await PostAsync($"/api/meetings/{id}/links", new { id = "marie", name = "Marie Dupont" });
        var key = ((string)link["url"]!).Split('/')[^2];

        Assert.Equal(HttpStatusCode.NotFound, await AnswerAsync(HttpMethod.Post, "1-wrong"));
        foreach (var (method, type) in new[] { HttpMethod.Post, HttpMethod.Delete }.Zip(s_events))
        {
            Assert.Equal(HttpStatusCode.NoContent, await AnswerAsync(method, key));
            Assert.Equal(HttpStatusCode.NoContent, await AnswerAsync(method, key));

            var received = await portal.WaitForNextWebhookAsync();
            Assert.Equal(type, received.Type);
            Assert.Equal("form-1 marie", $"{received.Data["idempotentId"]} {received.Data["linkId"]}");
            Assert.DoesNotMatch($"{id}|{Guid.Parse(id):N}|{key}|Dupont", $"{received.Data}");
        }

        async Task<JsonNode> PostAsync(string path, object value)
        {
            using var response = await admin.PostAsJsonAsync(path, value, Cancellation);
            return await response.EnsureSuccessStatusCode().ReadJsonAsync();
        }

        async Task<HttpStatusCode> AnswerAsync(HttpMethod method, string linkKey)
        {
            using var guest = api.CreateClient(admin: false);
            using var request = new HttpRequestMessage(method, $"/api/meetings/{id}/decline");
            request.Headers.Add("X-Meeting-Link", linkKey);
            using var response = await guest.SendAsync(request, Cancellation);
            return response.StatusCode;
        }
    }
}
