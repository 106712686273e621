using Actors.Api.Auth;
using Actors.Api.Hosting;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class PublicAddressConsoleTests(ConsoleHost host) : IAsyncDisposable
{
    private const string Route = "/api/organisation/public-address";

    public async ValueTask DisposeAsync()
    {
        using var removed = await host.AdminClient.DeleteAsync(Route.ToUri(), TestContext.Current.CancellationToken);
        removed.EnsureSuccessStatusCode();
    }

    [Theory]
    [InlineData(" Town.Example ", "https://town.example")]
    [InlineData("http://192.0.2.7:5080/", "http://192.0.2.7:5080")]
    [InlineData("https://orléans.example:443", "https://xn--orlans-dva.example")]
    public async Task Save_AfterTheWarning_ChangesLinksAtOnceAndCanBeTakenBack(string entered, string expected)
    {
        await using var page = await host.OpenPageAsync("/console/settings/address");
        await page.ClickAsync("Set the public address");
        page.ShouldShow("Passkeys work only at the public address");

        await page.FillAsync("Public address", entered);
        await page.SubmitAsync();

        page.ShouldShow(expected);
        Assert.Equal(expected, (string?)(await host.GetAsync(Route))["url"]);
        await page.ClickAndConfirmAsync("Remove", "Links will use the address in the browser");
        Assert.False(page.ShowsText(expected));
    }

    [Fact]
    public async Task PhoneLink_OffersTheLocalNetwork_OnlyToAdministratorsWithoutAPublicAddress()
    {
        const string Offer = "Open to the local network";
        const string Scanners = "/console/campaigns/phone-link/readers";
        await host.PutAsync("/api/campaigns/phone-link", new { name = "Fête" });
        var organiser = await host.SignInWithScopesAsync("tally.read", "tally.write");
        await using var ofOrganiser = await host.OpenPageAsync(Scanners, user: organiser);
        await using var ofAdministrator = await host.OpenPageAsync(Scanners);

        await ofOrganiser.ClickAsync("Test a phone");
        await ofAdministrator.ClickAsync("Test a phone");

        ofOrganiser.ShouldShow("Ask an administrator");
        Assert.DoesNotContain(Offer, ofOrganiser.GetTexts("dialog button"));
        Assert.Contains(Offer, ofAdministrator.GetTexts("dialog button"));
        await host.PutAsync(Route, new { url = "https://town.example" });
        await using var published = await host.OpenPageAsync(Scanners);
        await published.ClickAsync("Test a phone");
        published.ShouldShow("https://town.example/scanner-check");
        Assert.DoesNotContain(Offer, published.GetTexts("dialog button"));
    }

    [Theory]
    [InlineData("https://town.example/console")]
    [InlineData("https://town.example@attacker.example")]
    [InlineData("javascript://town.example")]
    [InlineData("https:/town.example")]
    public async Task Save_NotAnOrigin_IsRefused(string entered)
    {
        await using var page = await host.OpenPageAsync("/console/settings/address");
        await page.ClickAsync("Set the public address");

        await page.FillAsync("Public address", entered);

        await page.SubmitExpectingErrorAsync("Enter an address such as");
    }

    [Theory]
    [InlineData("town.example", "X-Forwarded-Proto", "https", "https")]
    [InlineData("town.example", "Origin", "https://town.example", "https")]
    [InlineData("town.example", "Referer", "https://town.example/console/sign-in", "https")]
    [InlineData("town.example", "Origin", "http://town.example", "http")]
    [InlineData("other.example", "Origin", "https://town.example", "http")]
    public async Task SignInUrl_IsTheSavedOneIfTheBrowserUsesIt(string name, string header, string value, string scheme)
    {
        await host.PutAsync(Route, new { url = "https://town.example" });
        var request = new DefaultHttpContext().Request;
        request.Host = new HostString(name);
        request.Headers[header] = value;

        var url = host.Factory.Services.GetRequiredService<PublicUrlProvider>().GetSignInBaseUrl(request);

        Assert.Equal($"{scheme}://{name}", url);
    }

    [Theory]
    [InlineData("https://localhost")]
    [InlineData("https://typo.example")]
    public async Task SignIn_AfterAWrongAddress_StillWorksAtTheOldOne(string url)
    {
        await host.PutAsync(Route, new { url });

        var user = await host.SignInAsync(ApiFactory.AdminToken);

        Assert.Equal("http://localhost", user.FindFirst(SessionService.BaseUrlClaim)?.Value);
    }
}
