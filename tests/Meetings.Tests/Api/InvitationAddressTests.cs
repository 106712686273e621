namespace Actors.Meetings.Tests.Api;

[Collection(MeetingCollection.Name)]
public sealed class InvitationAddressTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("jo@xn--mller-kva.example")]
    [InlineData("Jo <jo@example.org>")]
    public async Task Invitation_ToAnyValidEmailAddress_IsQueued(string email)
    {
        var meeting = await api.CreateMeetingAsync();

        var link = new
        {
            id = "jo",
            name = "Jo",
            email,
            invite = true,
        };
        using var response = await api.AdminClient.PostAsJsonAsync($"{meeting["url"]}links", link, Cancellation);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var attendance = await api.AdminClient.GetFromJsonAsync<JsonNode>($"{meeting["url"]}attendance", Cancellation);
        Assert.Single(attendance!["data"]!["invitations"]!.AsArray());
    }

    [Theory]
    [InlineData("links/jo/invitation")]
    [InlineData("links")]
    public async Task Invitation_ByAnExpiringKeyWithAForgedHost_KeepsTheLinksAddress(string path)
    {
        var route = $"/api/meetings/{(await api.CreateMeetingAsync())["guid"]}";
        var link = new
        {
            id = "jo",
            name = "Jo",
            email = $"{Guid.NewGuid():N}@example.org",
            invite = false,
        };
        using var added = await api.AdminClient.PostAsJsonAsync($"{route}/links", link, Cancellation);
        var key = new Actors.Api.Auth.CreateTokenRequest(
            "Temp",
            ["meetings.write"],
            TimeProvider.System.GetUtcNow().AddHours(1)
        );
        using var created = await api.AdminClient.PostAsJsonAsync("/api/tokens", key, Cancellation);
        using var temporary = api.Server.CreateClient();
        temporary.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            (string?)(await created.ReadJsonAsync())["token"]
        );
        temporary.DefaultRequestHeaders.Host = "evil.example";

        using var body = path is "links" ? JsonContent.Create(link with { invite = true }) : null;
        using var invited = await temporary.PostAsync($"{route}/{path}".ToUri(), body, Cancellation);

        var payload = await api
            .Server.Services.GetRequiredService<Tables>()
            .FindAsync<byte[]>(
                "SELECT payload FROM mail WHERE id LIKE @pattern",
                new { pattern = $"%>{link.email}" },
                Cancellation
            );
        Assert.Contains(api.Server.BaseAddress.Authority, Encoding.UTF8.GetString(payload!), StringComparison.Ordinal);
    }
}
