using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Permits;

public sealed class SamplePermitTests
{
    [Fact]
    public async Task SamplePermit_OnThePublicPage_ShowsAValidAnswerMarkedAsASample()
    {
        await using var api = await TestApi.StartAsync();
        using var admin = api.CreateClient();
        var links = await SampleLinks.AddAsync(admin);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);

        await phone.Page.GotoAsync(links["check"]);

        await Expect(phone.Page.Locator("#verdict")).ToHaveTextAsync("Sample of a valid answer");
        await Expect(phone.Page.Locator("#answer")).ToHaveAttributeAsync("data-kind", "sample");
        await Expect(phone.Page.Locator("#meaning")).ToContainTextAsync("not a real permit");
        await Expect(phone.Page.Locator("#steps li")).ToHaveCountAsync(1);
        await phone.Page.AssertAccessibleAndResponsiveAsync("sample-permit");
    }
}
