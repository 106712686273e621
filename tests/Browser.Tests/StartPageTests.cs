using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests;

public sealed class StartPageTests
{
    private const string ListLoadedTranslationsScript = """
        performance.getEntriesByType('resource')
          .flatMap(({ name }) => /\/assets\/(\w+\.[a-z]{2})-/.exec(name)?.[1] ?? [])
        """;

    [Fact]
    public async Task NotFoundPage_WithSiteDataBlocked_LeadsToTheStartPage_InTheBrowserLanguage()
    {
        var api = await SharedServer.GetAsync();
        using var admin = api.CreateClient();
        using var terminal = await admin.PostAsJsonAsync(
            "/api/print/terminals",
            new { name = "Start page" },
            TestContext.Current.CancellationToken
        );
        terminal.EnsureSuccessStatusCode();
        await using var phone = await Phone.CreateAsync();
        await phone.BlockSiteDataAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var page = phone.Page;

        Assert.Equal(404, (await page.GotoAsync($"{api.BaseAddress}no/such/page"))!.Status);
        await Expect(page.Locator("h1")).ToHaveTextAsync("Page not found");
        await page.AssertAccessibleAndResponsiveAsync("not-found");
        await page.GetByText("Go to the home page").ClickAsync();
        string[] languages = ["English", "العربية", "Deutsch", "Español", "Français", "Русский"];
        await Expect(page.Locator("#language option")).ToHaveTextAsync(languages);
        await Assert.ThrowsAsync<PlaywrightException>(() => page.EvaluateAsync("localStorage.length"));
        await page.AssertAccessibleAndResponsiveAsync("start");
        await page.Locator("a[href='/print']").ClickAsync();
        await page.WaitForURLAsync("**/print");
        await Expect(page.Locator("#language option")).ToHaveTextAsync(languages);
        await page.Locator("#language select").SelectOptionAsync("fr");
        await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", "fr");

        foreach (var path in (string[])["permit", "console"])
        {
            await page.GotoAsync($"{api.BaseAddress}{path}");
            await Expect(page.Locator("h1")).Not.ToBeEmptyAsync();
        }
    }

    [Theory]
    [InlineData("fr-FR", "fr", "Lien du lecteur", "fr")]
    [InlineData("de-DE", "de", "Scanner-Link", "en")]
    [InlineData("ja-JP", "en", "Scanner link", "en")]
    public async Task EveryPage_UsesTheBrowserLanguageOrEnglish_AndLoadsOnlyItsOwnTranslations(
        string locale,
        string language,
        string label,
        string consoleLanguage
    )
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(locale, cameras: 0);
        var page = phone.Page;

        foreach (var area in (string[])["permit", "print", "notifications"])
        {
            await page.GotoAsync($"{api.BaseAddress}{area}");
            await Expect(page.Locator("#language select")).ToHaveValueAsync(language);
            await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", language);
            string[] expected = language == "en" ? [] : [$"{area}.{language}"];
            Assert.Equal(expected, await page.EvaluateAsync<string[]>(ListLoadedTranslationsScript));
        }

        await page.GotoAsync($"{api.BaseAddress}no/such/page");
        await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", language);
        await page.GotoAsync($"{api.BaseAddress}console");
        await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", consoleLanguage);
        await page.GotoAsync(api.BaseAddress.ToString());
        await Expect(page.Locator("label[for=address]")).ToHaveTextAsync(label);
        await page.AssertAccessibleAndResponsiveAsync($"start-{language}");

        // A language chosen on one page applies to all other pages.
        await page.Locator("#language select").SelectOptionAsync("fr");
        await Expect(page.Locator("label[for=address]")).ToHaveTextAsync("Lien du lecteur");
        foreach (var path in (string[])["permit", "no/such/page", "console"])
        {
            await page.GotoAsync($"{api.BaseAddress}{path}");
            await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", "fr");
        }
    }
}
