namespace Actors.Platform.Tests.Auth;

[Collection(ExpiryCollection.Name)]
public sealed class IdleSessionTests(AdjustableClockApi api)
{
    [Fact]
    public async Task Session_WithOnlyBackgroundRequests_EndsAfterThirtyMinutes()
    {
        var idle = await SessionTests.SignInAsync(api);
        var active = await SessionTests.SignInAsync(api);

        api.AdvanceClock(TimeSpan.FromMinutes(20));
        Assert.Equal(HttpStatusCode.OK, await GetConsoleStatusCodeAsync(idle, accept: "*/*"));
        Assert.True(await SessionTests.CanConnectToConsoleHubAsync(api, idle));
        Assert.Equal(HttpStatusCode.OK, await GetConsoleStatusCodeAsync(active, accept: "text/html"));
        api.AdvanceClock(TimeSpan.FromMinutes(11));

        Assert.Equal(HttpStatusCode.Redirect, await GetConsoleStatusCodeAsync(idle, accept: "text/html"));
        Assert.False(await SessionTests.CanConnectToConsoleHubAsync(api, idle));
        Assert.Equal(HttpStatusCode.OK, await GetConsoleStatusCodeAsync(active, accept: "text/html"));
    }

    private async Task<HttpStatusCode> GetConsoleStatusCodeAsync(string cookie, string accept)
    {
        using var client = api.CreateDefaultClient();
        client.DefaultRequestHeaders.Add("Cookie", cookie);
        client.DefaultRequestHeaders.Add("Accept", accept);
        using var response = await client.GetAsync("/console".ToUri(), TestContext.Current.CancellationToken);
        return response.StatusCode;
    }
}
