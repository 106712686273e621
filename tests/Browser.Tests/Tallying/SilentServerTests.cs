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
        await page.ExpectResultAsync("admitted");
        await page.ExpectTextAsync("#answer-reason", "Votre scan");

        var events = await door.ReadEventsAsync(Cancellation);
        Assert.Single(events);
        Assert.Equal("first", events[0].GetOutcome());
    }

    [Fact]
    public async Task Tick_WhenTheApiDoesNotRespond_IsUnconfirmedUntilTheResponseArrives()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var door = await CampaignClient.CreateAsync(api, "concert", Cancellation);
        await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Bus", Cancellation, holdsNames: true));
        await page.WaitUntilReadyForOfflineUseAsync();
        await phone.Page.Locator("#open-roll").ClickAsync();
        await phone.Page.Locator("#roll-missing").ClickAsync();
        var row = phone.Page.Locator("#roll-list > li:has-text('Ada Lovelace')");
        await row.WaitForAsync();

        await api.FreezeAsync();
        await row.ClickAsync();
        await page.ExpectResultAsync("unconfirmed");
        await api.ResumeAsync();

        await Assertions.Expect(phone.Page.Locator("#answer-word")).ToBeHiddenAsync();
        await Assertions.Expect(phone.Page.GetByLabel("Undo, Ada Lovelace")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Scan_AfterAnUnansweredQuestion_IsDecidedOfflineUntilTheApiResponds()
    {
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var door = await CampaignClient.CreateAsync(api, "concert", Cancellation);
        var (_, ada) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        var (_, grace) = await door.AddCertificateAsync("Grace Hopper", Cancellation);
        var (_, alan) = await door.AddCertificateAsync("Alan Turing", Cancellation);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync(cameras: 0);
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.WaitUntilSynchronisedAsync();

        await api.FreezeAsync();
        await page.ScanAsync(ada, "unconfirmed");
        await page.ScanAsync(ada, "admitted");
        // Waking the phone must not make the next scan wait again.
        await phone.Page.EvaluateAsync("() => document.dispatchEvent(new Event('visibilitychange'))");
        await page.ScanAsync(grace, "admitted");
        await page.ExpectTextAsync("#answer-word", "sur cet appareil");
        await page.ScanAsync(ada, "duplicate");
        await page.ExpectTextAsync("#status-text", "Sans réponse");
        await page.SaveScreenshotAsync("silent-server");

        await api.ResumeAsync();
        await page.ExpectTextAsync("#pending", "Tout est envoyé");
        await page.ExpectTextAsync("#link", "En ligne");
        await page.ScanAsync(alan, "admitted");
        await page.ExpectTextAsync("#answer-word", "Entrée enregistrée");
    }
}
