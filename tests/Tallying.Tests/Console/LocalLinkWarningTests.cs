using Actors.Api.Auth;

namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class LocalLinkWarningTests(ConsoleHost host)
{
    private const string Warning = "works only on this computer";

    [Theory]
    [InlineData("http://localhost:5080", true)]
    [InlineData("https://127.0.0.1", true)]
    [InlineData("http://[::1]:5080", true)]
    [InlineData("https://actors.example.org", false)]
    public async Task Invitation_ByBaseUrl_WarnsOnlyAboutLoopback(string baseUrl, bool warns)
    {
        var user = await host.SignInAsync(ApiFactory.AdminToken);
        var identity = user.Identities.First();
        identity.RemoveClaim(identity.FindFirst(SessionService.BaseUrlClaim));
        identity.AddClaim(new(SessionService.BaseUrlClaim, baseUrl));
        await using var page = await host.OpenPageAsync("/console/team", user: user);

        await page.ClickAsync("Invite a colleague");

        Assert.Equal(warns, page.ShowsText(Warning));
    }

    [Fact]
    public async Task TicketsPage_OnLocalhost_Warns()
    {
        await host.PutAsync("/api/campaigns/local-links", new { name = "Local links" });

        await using var page = await host.OpenPageAsync("/console/campaigns/local-links/tickets");

        page.ShouldShow(Warning);
    }
}
