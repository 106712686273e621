namespace Actors.Browser.Tests.Tallying;

public sealed class BackgroundSyncTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task OfflineScan_WhenThePageClosesBeforeReconnecting_IsSentByTheServiceWorker()
    {
        await using var api = await TestApi.StartAsync();
        using var door = await api.CreateCampaignAsync("concert");
        var (certificate, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitForServiceWorkerAsync();
        await page.WaitUntilSynchronisedAsync();
        await api.StopAsync();
        await page.ScanWithHandScannerAsync(code);
        await page.ExpectResultAsync("admitted");
        await page.ExpectTextAsync("#pending", "à envoyer");

        var empty = await phone.Browser.NewPageAsync();
        var worker = await ServiceWorkerControls.AttachAsync(phone.Browser, empty);
        await phone.Page.CloseAsync();
        await api.RestartAsync();
        await worker.DispatchSyncAsync(api.BaseAddress, "tally-outbox");

        var seen = await WaitForEventAsync(door);
        Assert.Equal(certificate, seen.GetProperty("certificateId").GetString());
        Assert.Equal("first", seen.GetOutcome());
    }

    private static async Task<JsonElement> WaitForEventAsync(CampaignClient door)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        timeout.CancelAfter(TimeSpan.FromMinutes(4));
        while (true)
        {
            // The log may also hold the undo of a question that the page tried to send before it answered by itself.
            var log = await door.ReadEventsAsync(timeout.Token);
            if (log.Where(row => row.GetProperty("type").GetString() == "seen").ToList() is [var seen, ..])
            {
                return seen;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, timeout.Token);
        }
    }
}
