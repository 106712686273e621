namespace Actors.Meetings.Tests.Api;

[Collection(MeetingCollection.Name)]
public sealed class HistoryTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task History_OfAPortalsMeetingWithAnUndecidedGuest_NamesEachAndKeepsHerLatestAnswers()
    {
        var request = new
        {
            slug = "sha256",
            idempotentId = MeetingApi.NewIdempotentId(),
            name = "Housing",
            start = "2099-05-06T10:00:00Z",
            allowDecline = true,
        };
        var id = (await PostAsync("/api/meetings", request))["id"];
        var link = await PostAsync($"/api/meetings/{id}/links", new { id = "marie", name = "Marie" });
        for (var answer = 0; answer < 25; answer++)
        {
            var method = answer % 2 == 0 ? HttpMethod.Post : HttpMethod.Delete;
            using var decline = new HttpRequestMessage(method, $"/api/meetings/{id}/decline");
            decline.Headers.Add("X-Meeting-Link", new Uri($"{link["url"]}").Segments[^1].TrimEnd('/'));
            using var response = await api.AnonymousClient.SendAsync(decline, Cancellation);
            response.EnsureSuccessStatusCode();
        }

        await api.PostAsync($"/bbb/sha256/meeting/{id}/reschedule", new { start = "2099-05-07T10:00:00Z" });

        var history = await api.AdminClient.GetFromJsonAsync<JsonNode>($"/api/meetings/{id}/history", Cancellation);
        var lines = history!["items"]!
            .AsArray()
            .Select(line => $"{line!["kind"]} {line["actor"]!["kind"]} {line["participant"]}".TrimEnd())
            .ToList();
        Assert.Equal(23, lines.Count);
        Assert.Equal(["moved apiKey", "declined guest Marie", "declineWithdrawn guest Marie"], lines[..3]);
        Assert.Equal(["guestAdded apiKey Marie", "created apiKey"], lines[^2..]);
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await api.AdminClient.PostAsJsonAsync(path, body, Cancellation);
        response.EnsureSuccessStatusCode();
        return await response.ReadJsonAsync();
    }
}
