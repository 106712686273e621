namespace Actors.Browser.Tests.Tallying;

public sealed class UndoLimitTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Undo_ForTheThirdTime_IsRefusedOnThePage()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitUntilSynchronisedAsync();
        for (var i = 0; i < 2; i++)
        {
            await page.ScanAsync(code, "admitted");
            await phone.Page.Locator("#last-scan-undo").ClickAsync();
            await page.ExpectTextAsync("#recent-list", "Scan annulé");
        }

        await page.ScanAsync(code, "admitted");
        await phone.Page.Locator("#last-scan-undo").ClickAsync();

        await page.ExpectTextAsync("#notices", "Annulation impossible");
        await page.SaveScreenshotAsync("undo-limit");
        await page.ScanAsync(code, "duplicate");
    }
}
