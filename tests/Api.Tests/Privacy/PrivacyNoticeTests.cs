using Actors.Api.Pages;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tests.Privacy;

public sealed class PrivacyNoticeTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("index")]
    [InlineData("meeting")]
    [InlineData("notifications")]
    [InlineData("permit")]
    [InlineData("print")]
    public async Task PublicPage_LinksToTheNotice(string page)
    {
        var html = await File.ReadAllTextAsync(Repository.PathOf($"web/{page}.html"), Cancellation);

        Assert.Contains("href=\"/privacy\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public void Notice_WithAUrl_RedirectsToIt()
    {
        var organisation = new PublicOptions { PrivacyUrl = new Uri("https://example.org/privacy?site=1") };

        var result = PrivacyNotice.Show(new DefaultHttpContext(), organisation);

        Assert.Equal("https://example.org/privacy?site=1", Assert.IsType<RedirectHttpResult>(result).Url);
    }

    [Fact]
    public async Task Notice_WithoutAUrl_SaysWhomToContact()
    {
        using var visitor = api.CreateClient();

        var html = await visitor.GetStringAsync("/privacy?language=en".ToUri(), Cancellation);

        Assert.Contains("Contact the organisation", html, StringComparison.Ordinal);
    }
}
