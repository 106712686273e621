using Actors.Api.Pages;
using Actors.Organisations;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Platform.Tests.Privacy;

public sealed class PrivacyNoticeTests(SharedApiFactory api)
{
    public static TheoryData<string> PublicPages => new(ModuleFacts.All.SelectMany(module => module.PublicPages));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/")]
    [MemberData(nameof(PublicPages))]
    public async Task PublicPage_LinksToTheNotice(string page)
    {
        using var visitor = api.CreateClient();

        var html = await visitor.GetStringAsync(page.ToUri(), Cancellation);

        Assert.Contains("href=\"/privacy\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public void Notice_WithAUrl_RedirectsToIt()
    {
        var organisation = new OrganisationProfile { PrivacyUrl = new Uri("https://example.org/privacy?site=1") };

        var result = PrivacyNotice.Show(new DefaultHttpContext(), OrganisationProvider.Fixed(organisation));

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
