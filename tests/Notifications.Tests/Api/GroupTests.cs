namespace Actors.Notifications.Tests.Api;

/// <summary>Tests the routes that list and change the members of a group.</summary>
[Collection(PushCollection.Name)]
public sealed class GroupTests(PushApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("push.send")]
    [InlineData("push.manage")]
    public async Task ListMembers_AsASenderOrAsStaff_ReturnsThePage(string scope)
    {
        var members = await CreateGroupAsync("lin", "ada", "grace");
        var token = new { name = scope, scopes = new[] { scope } };
        using var created = await api.PortalClient.PostAsJsonAsync("/api/tokens".ToUri(), token, Cancellation);
        using var client = api.CreateClient((string)(await created.ReadJsonAsync())["token"]!);

        var page = await api.GetJsonAsync(client, $"{members}?offset=1&limit=1");

        Assert.Equal("grace", (string?)Assert.Single(page["items"]!.AsArray())!["user"]);
        Assert.Equal(3, (int)page["total"]!);
    }

    [Theory]
    [InlineData("/api/groups/a/members?sort=none", "sort")]
    [InlineData("/api/groups/a%01b/members", "id")]
    public async Task ListMembers_WithAnInvalidParameter_NamesIt(string path, string field)
    {
        using var response = await api.PortalClient.GetAsync(path.ToUri(), Cancellation);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.NotNull(problem["errors"]?[field]);
    }

    [Fact]
    public async Task Clear_WithoutABody_RemovesAllMembers()
    {
        var members = await CreateGroupAsync("ada", "grace");

        using var response = await api.PortalClient.DeleteAsync(members.ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
        Assert.Equal(0, (int)(await api.GetJsonAsync(api.PortalClient, members))["total"]!);
    }

    [Theory]
    [InlineData("null")]
    [InlineData("""{"users":["ada"]}""")]
    public async Task Clear_WithABody_IsRefusedAndKeepsTheMembers(string body)
    {
        var members = await CreateGroupAsync("ada", "grace");
        using var request = new HttpRequestMessage(HttpMethod.Delete, members);
        request.Content = new StringContent(body, Encoding.UTF8, "application/json");

        using var response = await api.PortalClient.SendAsync(request, Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal(2, (int)(await api.GetJsonAsync(api.PortalClient, members))["total"]!);
    }

    /// <summary>Creates a group whose ID contains a slash, and returns the path of its members.</summary>
    private async Task<string> CreateGroupAsync(params string[] users)
    {
        var id = $"friends/{PushApi.NewUserId()}";
        var path = $"/api/groups/{Uri.EscapeDataString(id)}/members";
        using var response = await api.PortalClient.PutAsJsonAsync(path.ToUri(), new { users }, Cancellation);
        Assert.Equal(id, (string?)(await response.ReadJsonAsync())["id"]);
        return path;
    }
}
