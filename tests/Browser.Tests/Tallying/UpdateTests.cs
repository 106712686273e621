using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class UpdateTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ReaderPage_FirstOpenedAfterTheOrganisationChanged_UpdatesWithoutAsking()
    {
        await using var api = await ApiProcess.StartFromCopiedFilesAsync(Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        await phone.Page.GotoAsync(api.BaseAddress.ToString());
        await phone.Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null");
        using var admin = api.CreateClient();
        using var named = await admin.PutAsJsonAsync(
            "/api/organisation/profile",
            new { name = "Montclair" },
            Cancellation
        );
        named.EnsureSuccessStatusCode();
        using var door = await CampaignClient.CreateAsync(api, "concert", Cancellation);

        await new ReaderPage(phone).OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));

        await Expect(phone.Page.Locator("html")).ToHaveAttributeAsync("data-organisation", "Montclair");
        await Expect(phone.Page.Locator("#app")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("[data-notice=update]")).Not.ToBeVisibleAsync();
    }

    [Fact]
    public async Task ReaderPage_WhenANewVersionIsAvailable_ReloadsOnlyAfterTheUserAgrees()
    {
        await using var api = await ApiProcess.StartFromCopiedFilesAsync(Cancellation);
        using var door = await CampaignClient.CreateAsync(api, "concert", Cancellation);
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitForServiceWorkerAsync();
        await phone.Page.EvaluateAsync("() => { globalThis.sameDocument = true; }");

        await File.AppendAllTextAsync(
            Path.Combine(api.ProgramFolder, "wwwroot", "sw.js"),
            "\n// a newer version",
            Cancellation
        );
        await phone.Page.EvaluateAsync("async () => { await (await navigator.serviceWorker.ready).update(); }");
        var notice = phone.Page.Locator("[data-notice=update]");
        await Expect(notice).ToBeVisibleAsync();
        await page.SaveScreenshotAsync("update");
        await page.ScanWithHandScannerAsync(code);
        await page.ExpectResultAsync("admitted");
        Assert.True(await phone.Page.EvaluateAsync<bool>("() => globalThis.sameDocument === true"));
        await page.DismissResultAsync();

        await notice.Locator("button").ClickAsync();
        await phone.Page.WaitForFunctionAsync(
            "() => globalThis.sameDocument !== true && navigator.serviceWorker.controller !== null"
        );
        await Expect(phone.Page.Locator("#app")).ToBeVisibleAsync();
        await Expect(notice).Not.ToBeVisibleAsync();
    }
}
