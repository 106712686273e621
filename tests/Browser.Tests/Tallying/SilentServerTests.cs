namespace Actors.Browser.Tests.Tallying;

public sealed class SilentServerTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scan_WhenTheApiDoesNotRespond_IsUnconfirmedUntilTheResponseArrives()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var door = await CampaignClient.CreateAsync(api, "concert", Cancellation);
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitUntilSynchronisedAsync();

        await api.FreezeAsync();
        await page.ScanWithHandScannerAsync(code);
        await page.ExpectResultAsync("unconfirmed");
        await page.SaveScreenshotAsync("answer-unconfirmed");
        await api.ResumeAsync();
        // The late response replaces the unconfirmed result.
        await page.ExpectResultAsync("first");
        await page.ExpectTextAsync("#answer-reason", "Votre scan");

        var events = await door.ReadEventsAsync(Cancellation);
        Assert.Single(events);
        Assert.Equal("first", events[0].GetProperty("outcome").GetString());
    }
}
