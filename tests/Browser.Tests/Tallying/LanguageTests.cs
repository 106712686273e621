using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class LanguageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("fr-FR", "fr", "Lecteur introuvable")]
    [InlineData("de-DE", "de", "Scanner nicht gefunden")]
    [InlineData("ja-JP", "en", "Scanner not found")]
    public async Task Scanner_UsesTheBrowserLanguage_OrFallsBackToEnglish(string locale, string language, string title)
    {
        var api = await SharedServer.GetAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(locale, cameras: 0);
        await phone.Page.GotoAsync(
            new Uri(api.BaseAddress, $"/qrcode/concert/open-reader/{Guid.NewGuid()}").ToString()
        );

        await Expect(phone.Page.Locator("#opening-title")).ToHaveTextAsync(title);
        await Expect(phone.Page.Locator("html")).ToHaveAttributeAsync("lang", language);
    }

    [Fact]
    public async Task Scanner_WhileOffline_SwitchesToGerman()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitForServiceWorkerAsync();
        await page.WaitUntilSynchronisedAsync();
        await page.ScanAsync(code, "admitted");
        await phone.Browser.SetOfflineAsync(true);

        await page.OpenDetailsAsync();
        await phone.Page.Locator("#language select").SelectOptionAsync("de");
        await phone.Page.Locator("#details-close").ClickAsync();

        await page.ExpectTextAsync("#recent-toggle", "Letzte Scans");
        await page.ExpectTextAsync("#recent-list", "Eingecheckt");
        await page.ExpectTextAsync("#pending", "Alles gesendet");
        await page.ScanWithHandScannerAsync(code);
        await page.ExpectTextAsync("#answer-word", "Bereits eingecheckt");
    }

    [Fact]
    public async Task ErrorScreen_WhenTheLanguageIsSwitched_IsTranslated()
    {
        await using var api = await TestApi.StartAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("fr-FR", cameras: 0);
        await phone.Page.GotoAsync(
            new Uri(api.BaseAddress, $"/qrcode/concert/open-reader/{Guid.NewGuid()}").ToString()
        );
        await Expect(phone.Page.Locator("#opening-title")).ToHaveTextAsync("Lecteur introuvable");

        await phone.Page.Locator("#language select").SelectOptionAsync("en");

        await Expect(phone.Page.Locator("#opening-title")).ToHaveTextAsync("Scanner not found");
        await Expect(phone.Page.Locator("html")).ToHaveAttributeAsync("lang", "en");
    }

    [Fact]
    public async Task StartPage_AfterAReaderWasOpenedOnThisDevice_ShowsALinkToIt()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var address = await door.AddReaderAsync("Porte nord", Cancellation);
        await new ReaderPage(phone).OpenAsync(address);

        await phone.Page.GotoAsync(api.BaseAddress.ToString());
        await phone.Page.Locator("#known-list a").ClickAsync();
        await phone.Page.WaitForURLAsync(address.ToString());
    }
}
