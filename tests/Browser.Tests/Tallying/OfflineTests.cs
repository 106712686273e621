using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class OfflineTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TwoReaders_ScanningTheSameTicketOffline_BothShowTheConflictAfterReconnecting()
    {
        await using var api = await TestApi.StartAsync();
        using var door = await api.CreateCampaignAsync("concert");
        var (certificate, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var north = await Phone.CreateAsync();
        await using var south = await Phone.CreateAsync();
        var northAddress = await door.AddReaderAsync("Porte nord", Cancellation);
        var southAddress = await door.AddReaderAsync("Porte sud", Cancellation);
        await InstallForOfflineUseAsync(north, northAddress);
        await InstallForOfflineUseAsync(south, southAddress);

        await api.StopAsync();
        var northPage = await ScanOfflineAsync(north, northAddress, code);
        await northPage.SaveScreenshotAsync("answer-offline");
        await north.CloseAsync();
        var southPage = await ScanOfflineAsync(south, southAddress, code);
        await southPage.StopCameraAsync();

        // Reopen the north phone's browser while the API is still down. Its scan must still be waiting to be sent.
        CameraVideo.Write(north.VideoPath, new CameraScene(null, 1));
        await north.OpenAsync();
        northPage = new ReaderPage(north);
        await northPage.OpenAsync(northAddress);
        await northPage.ExpectTextAsync("#pending", "à envoyer");
        await northPage.SaveScreenshotAsync("reader-offline");

        await api.RestartAsync();
        await Expect(northPage.ReviewButton).ToBeVisibleAsync();
        await Expect(southPage.ReviewButton).ToBeVisibleAsync();
        await northPage.OpenReviewAsync();
        await southPage.OpenReviewAsync();
        await northPage.ExpectTextAsync("#review-list", "Porte sud");
        await southPage.ExpectTextAsync("#review-list", "Porte nord");
        await northPage.SaveScreenshotAsync("conflict-north");
        await southPage.SaveScreenshotAsync("conflict-south");

        await north.Page.Locator("#review-list button").ClickAsync();
        await Expect(south.Page.Locator("#review-empty")).ToBeVisibleAsync();
        await Expect(northPage.ReviewButton).Not.ToBeVisibleAsync();

        var events = await door.ReadEventsAsync(Cancellation);
        var seen = events.Where(row => row.GetProperty("type").GetString() == "seen").ToList();
        Assert.Equal(2, seen.Count);
        Assert.All(seen, row => Assert.Equal(certificate, row.GetProperty("certificateId").GetString()));
        Assert.Single(seen, row => row.GetOutcome() == "first");
    }

    [Fact]
    public async Task FirstLoad_WhenADownloadFails_StillInstallsForOfflineUse()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        // Fail one of the service worker's downloads. The page itself never requests this file.
        await phone.Browser.RouteAsync("**/index.html", route => route.AbortAsync(), new() { Times = 1 });

        await new ReaderPage(phone).OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));

        await phone.Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null");
        Assert.Contains(phone.BrowserLog, line =>
            line.Contains("/index.html net::ERR_FAILED", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task TypedCode_WhileOffline_ShowsThatItNeedsTheNetwork()
    {
        await using var api = await TestApi.StartAsync();
        using var door = await api.CreateCampaignAsync("concert");
        var (certificate, _) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        var code = await door.ReadShortCodeAsync(certificate, Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.TypeShortCodeAsync(code);
        await page.ExpectResultAsync("admitted");
        await page.DismissResultAsync();

        await api.StopAsync();
        await page.TypeShortCodeAsync(code);
        await page.ExpectTextAsync("#code-error", "nécessite le serveur");
        await page.SaveScreenshotAsync("typed-code-offline");
    }

    [Fact]
    public async Task Scan_WhenTheApiIsKilledRightAfterIt_IsCountedOnce()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var door = await CampaignClient.CreateAsync(api, "concert", Cancellation);
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        CameraVideo.Write(phone.VideoPath, new(null, 1), new(code, 2));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));

        await Expect(phone.Page.Locator("#answer")).ToHaveAttributeAsync("data-tone", "admitted");
        await api.KillAsync();
        await page.StopCameraAsync();
        await api.RestartAsync(Cancellation);

        await Expect(page.UnsentScansStatus).ToContainTextAsync("Tout est envoyé");
        var events = await door.ReadEventsAsync(Cancellation);

        // A phone that gets no answer in time undoes its online scan and records an offline one, so count the net.
        var effects = events.Select(row => row.GetProperty("effect").GetString()).ToList();
        Assert.Equal(
            1,
            effects.Count(effect => effect is "checkedIn") - effects.Count(effect => effect is "checkInUndone")
        );
        Assert.Equal(events.Count, events.Select(row => row.GetProperty("id").GetString()).Distinct().Count());
    }

    /// <summary>
    /// Loads the reader page once while online, to install its service worker. The camera shows no QR code.
    /// </summary>
    private static async Task InstallForOfflineUseAsync(Phone phone, Uri address)
    {
        CameraVideo.Write(phone.VideoPath, new CameraScene(null, 1));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(address);
        await page.WaitUntilSynchronisedAsync();
        await page.WaitForServiceWorkerAsync();
        await phone.CloseAsync();
    }

    private static async Task<ReaderPage> ScanOfflineAsync(Phone phone, Uri address, string code)
    {
        CameraVideo.Write(phone.VideoPath, new CameraScene(code, 2));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(address);
        // The result closes by itself, but keeps its attributes.
        await Expect(phone.Page.Locator("#answer")).ToHaveAttributeAsync("data-tone", "admitted");
        await Expect(phone.Page.Locator("#answer")).ToHaveAttributeAsync("data-local", "true");
        return page;
    }
}
