using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class ExitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EntriesAndExits_UpdateTheOccupancyOnEveryPage()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        await door.SetCapacityAsync(2, Cancellation);
        var (_, ada) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (_, grace) = await door.AddCertificateAsync("Grace Hopper", Cancellation);
        await using var north = await Phone.CreateAsync();
        await using var south = await Phone.CreateAsync();
        var entrance = await OpenAsync(north, await door.AddReaderAsync("Porte nord", Cancellation, gate: "Nord"));
        var exit = await OpenAsync(
            south,
            await door.AddReaderAsync("Porte sud", Cancellation, gate: "Sud", direction: "both")
        );

        await entrance.ScanAsync(ada, "admitted");
        await exit.ExpectTextAsync("#counter", "1 sur 2");
        await entrance.ScanAsync(grace, "admitted");
        await exit.ExpectTextAsync("#notices", "Capacité atteinte");
        await exit.SaveScreenshotAsync("full");

        await south.Page.Locator("#direction-exit").ClickAsync();
        await exit.ScanAsync(ada, "left");
        await exit.ScanAsync(ada, "refused");
        await entrance.ExpectTextAsync("#counter", "1 sur 2");
        await Expect(south.Page.Locator("#notices")).Not.ToContainTextAsync("Capacité");
        await exit.SaveScreenshotAsync("exit");

        // Ada's ticket is scanned in again by mistake, and the scan is undone.
        await entrance.ScanAsync(ada, "admitted");
        await entrance.ExpectTextAsync("#answer-word", "Retour validé");
        await exit.ExpectTextAsync("#counter", "2 sur 2");
        await Expect(entrance.RecentScans).ToContainTextAsync("Ada Lovelace");
        // The "scan undone" notice is shown for only a few seconds, so start waiting for it before clicking Undo.
        var noticeShown = north.Page.WaitForFunctionAsync(
            "() => document.getElementById('notices').textContent.includes('Scan annulé')"
        );
        await north.Page.Locator("#last-scan-undo").ClickAsync();
        await noticeShown;
        await exit.ExpectTextAsync("#counter", "1 sur 2");
        await entrance.ScanAsync(ada, "admitted");

        await exit.OpenOccupancyAsync();
        await exit.ExpectTextAsync("#counter-body", "Nord");
        await exit.ExpectTextAsync("#counter-readers", "Porte nord");
        await exit.ExpectTextAsync("#counter-readers", "Dernier contact");
        await exit.SaveScreenshotAsync("gates");

        var log = await door.ReadEventsAsync(Cancellation);
        Assert.Equal(
            ["first", "first", "left", "absent", "first", "undone", "first"],
            log.Select(row => row.GetOutcome())
        );
    }

    [Fact]
    public async Task KioskMode_AllowsOnlyScanning_UntilUnlockedWithItsCode()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (_, ada) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        var page = await OpenAsync(phone, await door.AddReaderAsync("Borne", Cancellation));
        await phone.Page.Locator("#open-search").ClickAsync();
        await page.OpenDetailsAsync();
        await phone.Page.Locator("#kiosk").ClickAsync();
        await phone.Page.Locator("#kiosk-code").FillAsync("4711");
        await page.SaveScreenshotAsync("kiosk-lock");
        await phone.Page.Locator("#kiosk-submit").ClickAsync();
        await Expect(phone.Page.Locator("#open-search")).Not.ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#search")).Not.ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#video")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#details")).Not.ToBeVisibleAsync();

        // The page goes back in its history after it has closed the sheets. That must not interrupt the reload.
        await phone.Page.WaitForFunctionAsync("() => history.state === null");

        // A reload does not end kiosk mode. In kiosk mode, every scan result closes automatically.
        await phone.Page.ReloadAsync();
        await Expect(phone.Page.Locator("#app")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#open-search")).Not.ToBeVisibleAsync();
        await page.WaitUntilSynchronisedAsync();
        await page.ScanWithHandScannerAsync(ada);
        await page.ExpectResultAsync("admitted");
        await Expect(page.ScanResult).Not.ToBeVisibleAsync();
        await page.ScanWithHandScannerAsync(ada);
        await page.ExpectResultAsync("duplicate");
        await Expect(page.ScanResult).Not.ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#recent")).Not.ToBeVisibleAsync();
        await page.SaveScreenshotAsync("kiosk");

        // The status line asks for the code instead of opening the details.
        await phone.Page.Locator("#status").ClickAsync();
        await Expect(phone.Page.Locator("#details")).Not.ToBeVisibleAsync();
        await phone.Page.Locator("#kiosk-code").FillAsync("0000");
        await phone.Page.Locator("#kiosk-submit").ClickAsync();
        await page.ExpectTextAsync("#kiosk-error", "Code incorrect");
        await phone.Page.Locator("#kiosk-code").FillAsync("4711");
        await phone.Page.Locator("#kiosk-submit").ClickAsync();
        await Expect(phone.Page.Locator("#open-search")).ToBeVisibleAsync();
    }

    private static async Task<ReaderPage> OpenAsync(Phone phone, Uri address)
    {
        CameraVideo.Write(phone.VideoPath, new CameraScene(null, 1));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(address);
        await page.WaitUntilSynchronisedAsync();
        return page;
    }
}
