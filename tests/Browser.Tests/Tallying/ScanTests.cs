namespace Actors.Browser.Tests.Tallying;

public sealed class ScanTests
{
    /// <summary>The current test's cancellation token.</summary>
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Camera_SeesACertificateTwice_ShowsCheckedInThenAlreadyCheckedIn()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var phone = await Phone.CreateAsync();
        CameraVideo.Write(phone.VideoPath, new(null, 1), new(code, 2), new(null, 3));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation, "seat"));
        await page.ExpectTextAsync("#reader-name", "Porte nord");
        await page.SaveScreenshotAsync("reader-ready");
        await page.ExpectResultAsync("admitted");
        await page.ExpectTextAsync("#answer-name", "Ada Lovelace");
        await page.ExpectTextAsync("#answer-metadata", "A 12");
        await page.SaveScreenshotAsync("answer-first");

        await page.ExpectResultAsync("duplicate");
        await page.SaveScreenshotAsync("answer-seen");
        var events = await door.ReadEventsAsync(Cancellation);
        Assert.Equal("first", events[0].GetOutcome());
    }

    [Fact]
    public async Task Camera_SeesACodeOfAnotherCampaign_RejectsIt()
    {
        var api = await SharedServer.GetAsync();
        using var elsewhere = await api.CreateCampaignAsync();
        var (_, foreign) = await elsewhere.AddCertificateAsync("Mallory", Cancellation);

        await AssertRejectedAsync(api, TestApi.NewCampaignSlug(), foreign, "foreign");
    }

    [Fact]
    public async Task Camera_SeesAForgedCode_RejectsIt()
    {
        var api = await SharedServer.GetAsync();
        var campaign = TestApi.NewCampaignSlug();
        using var door = await api.CreateCampaignAsync(campaign);
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);

        // Corrupt the signature by changing a character near the end of the QR code's text.
        var forged = code[..^6] + (code[^6] == '0' ? '1' : '0') + code[^5..];
        await AssertRejectedAsync(api, campaign, forged, "forged");
    }

    private static async Task AssertRejectedAsync(ApiServer api, string campaign, string code, string reason)
    {
        using var door = await api.CreateCampaignAsync(campaign);
        await using var phone = await Phone.CreateAsync();
        CameraVideo.Write(phone.VideoPath, new CameraScene(code, 2));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await page.ExpectResultAsync("refused");
        Assert.Equal(reason, await page.ScanResult.GetAttributeAsync("data-reason"));
        await page.SaveScreenshotAsync("answer-" + reason);
        Assert.DoesNotContain(await door.ReadEventsAsync(Cancellation), seen => seen.GetOutcome() == "first");
    }
}
