using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Tests that a phone warns when it has not downloaded all scans or revocations.</summary>
public sealed class IncompleteDownloadTests
{
    private const string SnapshotRoute = "**/pointage/snapshot?*";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Reader_WhenTheScanLogDownloadIsInterrupted_WarnsUntilItIsComplete()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (usedId, used) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (_, unused) = await door.AddCertificateAsync("Grace Hopper", Cancellation);
        var otherDoor = await door.AddReaderAsync("Porte sud", Cancellation);
        await AddScansToLogAsync(api, otherDoor, 1_100);
        await door.ScanAsync(otherDoor, usedId, Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        // Without a snapshot, the page downloads the log page by page.
        await phone.Browser.RouteAsync(SnapshotRoute, route => route.FulfillAsync(new() { Status = 404 }));
        var pagesLeft = 2;
        await phone.Browser.RouteAsync("**/pointage/?*", route =>
            Interlocked.Decrement(ref pagesLeft) >= 0 ? route.ContinueAsync() : route.AbortAsync()
        );
        await phone.Browser.RouteWebSocketAsync("**/hubs/**", socket => _ = socket.CloseAsync());
        var page = new ReaderPage(phone);

        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitForServiceWorkerAsync();
        await page.ExpectTextAsync("#link", "Hors ligne");
        await page.ExpectTextAsync("#last-sync", "incomplètes");
        await phone.Browser.SetOfflineAsync(true);
        await phone.Page.ReloadAsync();

        await Expect(phone.Page.Locator("[data-notice=incomplete]")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#app")).ToHaveAttributeAsync("data-ready", "false");
        await page.SaveScreenshotAsync("incomplete-status");
        await page.ScanWithHandScannerAsync(used);
        await page.ExpectTextAsync("#answer-word", "Vérification incomplète");
        await page.ExpectTextAsync("#answer-reason", "déjà utilisé ou révoqué");
        await page.SaveScreenshotAsync("incomplete-answer");
        await page.DismissResultAsync();

        Interlocked.Exchange(ref pagesLeft, int.MaxValue);
        await phone.Browser.SetOfflineAsync(false);
        await page.ExpectTextAsync("#last-sync", "Synchronisé");
        // The browser's offline mode does not stop the service worker, which must not download the next scans.
        Interlocked.Exchange(ref pagesLeft, 0);
        await phone.Browser.SetOfflineAsync(true);
        await page.ScanWithHandScannerAsync(unused);
        await page.ExpectTextAsync("#answer-word", "Entrée validée sur cet appareil");

        // The warning returns if a later download of missed scans is interrupted.
        await AddScansToLogAsync(api, otherDoor, 600);
        Interlocked.Exchange(ref pagesLeft, 1);
        await phone.Browser.SetOfflineAsync(false);
        await page.ExpectTextAsync("#last-sync", "incomplètes");
    }

    [Fact]
    public async Task VerifyOnlyReader_BeforeRevocationsAreDownloaded_DoesNotShowATicketAsValid()
    {
        var api = await SharedServer.GetAsync();
        var campaign = TestApi.NewCampaignSlug();
        using var door = await api.CreateCampaignAsync(campaign);
        var (id, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await door.RevokeCertificateAsync(id, Cancellation);
        var address = await door.AddReaderAsync("Accueil", Cancellation);
        using var staff = api.CreateClient();
        using var saved = await staff.PostAsJsonAsync(
            $"/qrcode/{campaign}/save-reader/{address.Segments[^1]}",
            new { enable_tallying = false },
            Cancellation
        );
        saved.EnsureSuccessStatusCode();
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await phone.Browser.RouteAsync(SnapshotRoute, route => route.AbortAsync());
        await phone.Browser.RouteAsync("**/pointage/certificates?*", route => route.AbortAsync());
        var page = new ReaderPage(phone);

        await page.OpenAsync(address);
        await page.ScanWithHandScannerAsync(code);

        await page.ExpectTextAsync("#answer-word", "Not fully checked");
        await page.SaveScreenshotAsync("incomplete-verifying");
        await page.DismissResultAsync();
        await page.ExpectTextAsync("#last-sync", "Data incomplete");
        await Expect(phone.Page.Locator("#status-line")).ToHaveAttributeAsync("data-trouble", "true");
    }

    private static async Task AddScansToLogAsync(ApiServer api, Uri reader, int count)
    {
        using var client = api.CreateClient();
        var timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var events = Enumerable
            .Range(0, count)
            .Select(_ => new
            {
                @event = Guid.NewGuid(),
                timestamp,
                type = "refused",
                reason = "forged",
            });
        using var response = await client.PostAsJsonAsync(
            $"/pointage/?uuid={reader.Segments[^1]}",
            new { events },
            Cancellation
        );
        response.EnsureSuccessStatusCode();
    }
}
