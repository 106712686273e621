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

    [Fact]
    public async Task SignInPage_KeepsTheDraftsOfATab_OnlyAfterATimeOut()
    {
        var cookie = await SessionTests.SignInAsync(api);
        Assert.False(await KeepsDraftsAsync(cookie));

        api.AdvanceClock(TimeSpan.FromMinutes(31));
        Assert.True(await KeepsDraftsAsync(cookie));
        Assert.False(await KeepsDraftsAsync("actors-session=unknown"));

        // Any sign-in deletes the rows of expired sessions.
        api.AdvanceClock(TimeSpan.FromHours(12));
        await SessionTests.SignInAsync(api);
        Assert.True(await KeepsDraftsAsync(cookie));
    }

    private async Task<bool> KeepsDraftsAsync(string cookie)
    {
        using var client = api.CreateDefaultClient();
        client.DefaultRequestHeaders.Add("Cookie", cookie);
        var page = await client.GetStringAsync("/console/sign-in".ToUri(), TestContext.Current.CancellationToken);
        return page.Contains("data-timed-out", StringComparison.Ordinal);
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
