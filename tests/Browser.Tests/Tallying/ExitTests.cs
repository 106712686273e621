using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class ExitTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EntriesAndExits_UpdateTheOccupancyOnEveryPage()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.OpenDoorAsync();
        await door.SetCapacityAsync(2, Token);
        var (_, ada) = await door.AddCertificateAsync("Ada Lovelace", Token);
        var (_, grace) = await door.AddCertificateAsync("Grace Hopper", Token);
        await using var north = await Phone.CreateAsync();
        await using var south = await Phone.CreateAsync();
        var entrance = await OpenAsync(north, await door.AddReaderAsync("Porte nord", Token, gate: "Nord"));
        var exit = await OpenAsync(
            south,
            await door.AddReaderAsync("Porte sud", Token, gate: "Sud", direction: "both")
        );

        await entrance.ScanAsync(ada, "first");
        await exit.ExpectTextAsync("#counter", "1 sur 2");
        await entrance.ScanAsync(grace, "first");
        await exit.ExpectTextAsync("#notices", "Capacité atteinte");
        await exit.PictureAsync("full");

        await south.Page.Locator("#direction-exit").ClickAsync();
        await exit.ScanAsync(ada, "left");
        await exit.ScanAsync(ada, "refused");
        await entrance.ExpectTextAsync("#counter", "1 sur 2");
        await Expect(south.Page.Locator("#notices")).Not.ToContainTextAsync("Capacité");
        await exit.PictureAsync("exit");

        // Ada's ticket is scanned in again by mistake, and the scan is undone.
        await entrance.ScanAsync(ada, "first");
        await entrance.ExpectTextAsync("#answer-word", "De retour");
        await exit.ExpectTextAsync("#counter", "2 sur 2");
        // The notice is shown for only a few seconds, so start waiting before the click.
        var noticeShown = north.Page.WaitForFunctionAsync(
            "() => document.getElementById('notices').textContent.includes('Scan annulé')"
        );
        await north.Page.Locator("#last-scan-undo").ClickAsync();
        await noticeShown;
        await exit.ExpectTextAsync("#counter", "1 sur 2");
        await entrance.ScanAsync(ada, "first");

        await south.Page.Locator("#counter").ClickAsync();
        await exit.ExpectTextAsync("#counter-body", "Nord");
        await exit.ExpectTextAsync("#counter-readers", "Porte nord");
        await exit.ExpectTextAsync("#counter-readers", "en contact");
        await exit.PictureAsync("gates");

        var log = await door.ReadEventsAsync(Token);
        Assert.Equal(
            ["first", "first", "left", "absent", "first", "undone", "first"],
            log.Select(row => row.GetProperty("outcome").GetString())
        );
    }

    [Fact]
    public async Task Kiosk_WhenLocked_OnlyScans_AndUnlocksWithItsCode()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.OpenDoorAsync();
        var (_, ada) = await door.AddCertificateAsync("Ada Lovelace", Token);
        await using var phone = await Phone.CreateAsync();
        var page = await OpenAsync(phone, await door.AddReaderAsync("Borne", Token));
        await phone.Page.Locator("#tab-search").ClickAsync();
        await phone.Page.Locator("#kiosk").ClickAsync();
        await phone.Page.Locator("#kiosk-code").FillAsync("4711");
        await page.PictureAsync("kiosk-lock");
        await phone.Page.Locator("#kiosk-submit").ClickAsync();
        await Expect(phone.Page.Locator("#tab-code")).Not.ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#search")).Not.ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#video")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#counter")).ToBeDisabledAsync();

        // A reload does not unlock the kiosk, and every result is dismissed automatically.
        await phone.Page.ReloadAsync();
        await Expect(phone.Page.Locator("#app")).ToBeVisibleAsync();
        await Expect(phone.Page.Locator("#tab-code")).Not.ToBeVisibleAsync();
        await page.WaitUntilSynchronisedAsync();
        await page.ScanByWedgeAsync(ada);
        await page.ExpectAnswerAsync("first");
        await Expect(page.Answer).Not.ToBeVisibleAsync();
        await page.ScanByWedgeAsync(ada);
        await page.ExpectAnswerAsync("seen");
        await Expect(page.Answer).Not.ToBeVisibleAsync();
        await page.PictureAsync("kiosk");

        await phone.Page.Locator("#kiosk").ClickAsync();
        await phone.Page.Locator("#kiosk-code").FillAsync("0000");
        await phone.Page.Locator("#kiosk-submit").ClickAsync();
        await page.ExpectTextAsync("#kiosk-error", "pas le code");
        await phone.Page.Locator("#kiosk-code").FillAsync("4711");
        await phone.Page.Locator("#kiosk-submit").ClickAsync();
        await Expect(phone.Page.Locator("#tab-code")).ToBeVisibleAsync();
    }

    private static async Task<ReaderPage> OpenAsync(Phone phone, Uri address)
    {
        Film.Write(phone.FilmPath, new FilmedScene(null, 1));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(address);
        await page.WaitUntilSynchronisedAsync();
        return page;
    }
}
