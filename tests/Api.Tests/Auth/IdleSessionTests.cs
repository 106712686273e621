namespace Actors.Api.Tests.Auth;

public sealed class IdleSessionTests(ClockedApi api) : IClassFixture<ClockedApi>
{
    [Fact]
    public async Task Session_WithOnlyBackgroundRequests_EndsAfterThirtyMinutes()
    {
        var idle = await SessionTests.SignInAsync(api);
        var active = await SessionTests.SignInAsync(api);

        api.Advance(TimeSpan.FromMinutes(20));
        Assert.Equal(HttpStatusCode.OK, await GetConsoleAsync(idle, accept: "*/*"));
        Assert.True(await SessionTests.CanConnectToHubAsync(api, idle));
        Assert.Equal(HttpStatusCode.OK, await GetConsoleAsync(active, accept: "text/html"));
        api.Advance(TimeSpan.FromMinutes(11));

        Assert.Equal(HttpStatusCode.Redirect, await GetConsoleAsync(idle, accept: "text/html"));
        Assert.False(await SessionTests.CanConnectToHubAsync(api, idle));
        Assert.Equal(HttpStatusCode.OK, await GetConsoleAsync(active, accept: "text/html"));
    }

    private async Task<HttpStatusCode> GetConsoleAsync(string cookie, string accept)
    {
        using var client = api.CreateDefaultClient();
        client.DefaultRequestHeaders.Add("Cookie", cookie);
        client.DefaultRequestHeaders.Add("Accept", accept);
        using var response = await client.GetAsync("/console".ToUri(), TestContext.Current.CancellationToken);
        return response.StatusCode;
    }
}
