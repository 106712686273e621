using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class RestoreTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Reader_AfterARestore_BringsBackItsScanAndShowsTheDoubleEntry()
    {
        await using var api = await TestApi.StartAsync();
        using var door = await api.CreateCampaignAsync();
        var (certificate, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        var north = await door.AddReaderAsync("Porte nord", Cancellation);
        var south = await door.AddReaderAsync("Porte sud", Cancellation);
        var data = new BackupSource(
            SiloModules.All.GetSchemas(),
            api.DataPath,
            connectionString: null,
            uploadFolder: null
        );
        using var backup = new MemoryStream();
        await new BackupWriter(data, passphrase: null, new(), TimeProvider.System).WriteAsync(backup, Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(north);
        await page.WaitUntilSynchronisedAsync();
        await page.ScanAsync(code, "admitted");
        await door.ExpectEntriesAsync(1);
        await page.ExpectTextAsync("#pending", "Tout est envoyé");
        await phone.Page.GotoAsync("about:blank");

        await api.StopAsync();
        backup.Position = 0;
        await new BackupRestorer(data, passphrase: null, new(), TimeProvider.System).RestoreAsync(
            backup,
            replace: true,
            Cancellation
        );
        await api.RestartAsync();
        Assert.Equal("first", await door.ScanAsync(south, certificate, Cancellation));
        await page.OpenAsync(north);

        // Only a scan that kept its time makes the south door's entry the later one.
        await Poll.UntilAsync(
            async () =>
                (await door.ReadEventsAsync(Cancellation)).Any(row => row.GetProperty("type").GetString() == "reorder"),
            Cancellation
        );
        await Expect(page.ReviewButton).ToBeVisibleAsync();
    }
}
