namespace Actors.Tallying.Tests.Api;

[Collection(nameof(ConsoleHost))]
public sealed class EmbeddedFormTests(ConsoleHost host) : IAsyncDisposable
{
    private const string Route = "/api/organisation/profile";
    private readonly PublishedTalk _talk = new(host.Factory);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        _talk.Dispose();
        await AllowAsync(sites: "");
    }

    [Fact]
    public async Task Framing_AllowedByAnAdministrator_CoversTheFormButNoSecretLink()
    {
        const string Allowed = "https://town.example http://intranet:8080";
        await _talk.PublishAsync();
        var link = await _talk.SubmitAsync("ada");
        var cancel = (await _talk.ConfirmAsync(link)).GetLink("Cancel this ticket");
        Assert.Equal("'none'", await GetAncestorsAsync(HttpMethod.Get, _talk.Path));

        await AllowAsync("https://town.example/, http://intranet:8080");

        Assert.Equal(Allowed, await GetAncestorsAsync(HttpMethod.Get, _talk.Path));
        Assert.Equal(Allowed, await GetAncestorsAsync(HttpMethod.Post, _talk.Path));
        Assert.Equal(Allowed, await GetAncestorsAsync(HttpMethod.Get, "/events/unknown"));
        foreach (var path in (string[])[link, $"{link}/add", $"{link}/cancel", cancel, "/"])
        {
            Assert.Equal("'none'", await GetAncestorsAsync(HttpMethod.Get, path));
        }

        await using var page = await host.OpenPageAsync($"/console/campaigns/{_talk.Slug}/sign-up");
        page.ShouldShow($"<iframe src=\"https://town.example{_talk.Path}\"");
        page.ShouldShow("</iframe>");
    }

    [Fact]
    public async Task Post_FromAnEmbeddingSiteItself_IsStillRefused()
    {
        await AllowAsync("https://partner.example");
        var form = await _talk.PublishAsync();
        _talk.Visitor.DefaultRequestHeaders.Add("Origin", "https://partner.example");

        var page = await form.PressAsync("Sign up", ("name", "Ada"), ("email", _talk.GetEmail("ada")));

        Assert.Equal(HttpStatusCode.Forbidden, page.Status);
    }

    [Fact]
    public async Task Sites_OmittedFromTheProfile_StayUntilTheyAreEmptied()
    {
        await AllowAsync("https://partner.example");
        var profile = (await host.GetAsync(Route)).AsObject();
        profile.Remove("embeddingSites");

        using var response = await host.AdminClient.PutAsJsonAsync(Route, profile, Cancellation);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Equal("https://partner.example", await GetAncestorsAsync(HttpMethod.Get, _talk.Path));
        await AllowAsync(sites: "");
        Assert.Equal("'none'", await GetAncestorsAsync(HttpMethod.Get, _talk.Path));
    }

    [Theory]
    [InlineData("*")]
    [InlineData("https:")]
    [InlineData("https://*.town.example")]
    [InlineData("https://town.example/agenda")]
    [InlineData("https://town.example;sandbox")]
    [InlineData("https://town.example 'self'")]
    [InlineData("https://town.example\r\nSet-Cookie:a")]
    [InlineData("https://évry.example")]
    public async Task Sites_OtherThanExactOrigins_AreRefused(string sites) =>
        Assert.Equal(HttpStatusCode.BadRequest, await AllowAsync(sites));

    private async Task<HttpStatusCode> AllowAsync(string sites)
    {
        var profile = await host.GetAsync(Route);
        profile["embeddingSites"] = sites;
        using var response = await host.AdminClient.PutAsJsonAsync(Route, profile, Cancellation);
        return response.StatusCode;
    }

    private async Task<string> GetAncestorsAsync(HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await _talk.Visitor.SendAsync(request, Cancellation);
        Assert.False(response.Headers.Contains("Set-Cookie"));
        return Assert.Single(response.Headers.GetValues("Content-Security-Policy")).Split("frame-ancestors ")[1];
    }
}
