using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests;

public sealed class StartPageTests
{
    [Fact]
    public async Task NotFoundPage_WithSiteDataBlocked_LeadsToTheStartPage_InTheBrowserLanguage()
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.BlockSiteDataAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var page = phone.Page;

        Assert.Equal(404, (await page.GotoAsync($"{api.BaseAddress}no/such/page"))!.Status);
        await Expect(page.Locator("h1")).ToHaveTextAsync("There is no such page");
        await page.CheckAppearanceAsync("not-found");
        await page.GetByText("Start page").ClickAsync();
        await Expect(page.Locator("#language button")).ToHaveTextAsync(["Français"]);
        await Assert.ThrowsAsync<PlaywrightException>(() => page.EvaluateAsync("localStorage.length"));
        await page.CheckAppearanceAsync("start");
        await page.Locator("a[href='/print']").ClickAsync();
        await Expect(page.Locator("#language button")).ToHaveTextAsync(["Русский", "Français"]);
        await page.GetByText("Français").ClickAsync();
        await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", "fr");

        foreach (var path in (string[])["permit", "console"])
        {
            await page.GotoAsync($"{api.BaseAddress}{path}");
            await Expect(page.Locator("h1")).Not.ToBeEmptyAsync();
        }
    }
}
