namespace Actors.Browser.Tests.Tallying;

public sealed class ScanTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Camera_SeesACertificateTwice_ShowsFirstThenSeen()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.OpenDoorAsync();
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Token);
        await using var phone = await Phone.CreateAsync();
        Film.Write(phone.FilmPath, new(null, 1), new(code, 2), new(null, 3));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Token, "seat"));
        await page.ExpectTextAsync("#reader-name", "Porte nord");
        await page.PictureAsync("reader-ready");
        await page.ExpectAnswerAsync("first");
        await page.ExpectTextAsync("#answer-name", "Ada Lovelace");
        await page.ExpectTextAsync("#answer-metadata", "A 12");
        await page.PictureAsync("answer-first");

        await page.ExpectAnswerAsync("seen");
        await page.PictureAsync("answer-seen");
        var events = await door.ReadEventsAsync(Token);
        Assert.Equal("first", events[0].GetProperty("outcome").GetString());
    }

    [Fact]
    public async Task Camera_SeesACodeOfAnotherCampaign_RejectsIt()
    {
        var api = await SharedServer.GetAsync();
        using var elsewhere = await api.OpenDoorAsync();
        var (_, foreign) = await elsewhere.AddCertificateAsync("Mallory", Token);

        await AssertRejectedAsync(api, TestApi.NewCampaign(), foreign, "foreign");
    }

    [Fact]
    public async Task Camera_SeesAForgedCode_RejectsIt()
    {
        var api = await SharedServer.GetAsync();
        var campaign = TestApi.NewCampaign();
        using var door = await api.OpenDoorAsync(campaign);
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Token);

        // Corrupt the signature by changing a character near the end of the code.
        var forged = code[..^6] + (code[^6] == '0' ? '1' : '0') + code[^5..];
        await AssertRejectedAsync(api, campaign, forged, "forged");
    }

    private static async Task AssertRejectedAsync(ApiServer api, string campaign, string code, string reason)
    {
        using var door = await api.OpenDoorAsync(campaign);
        await using var phone = await Phone.CreateAsync();
        Film.Write(phone.FilmPath, new FilmedScene(code, 2));
        await phone.OpenAsync();
        var page = new ReaderPage(phone);
        await page.OpenAsync(await door.AddReaderAsync("Porte nord", Token));
        await page.ExpectAnswerAsync("refused");
        Assert.Equal(reason, await page.Answer.GetAttributeAsync("data-reason"));
        await page.PictureAsync("answer-" + reason);
        Assert.DoesNotContain(await door.ReadEventsAsync(Token), seen =>
            seen.GetProperty("outcome").GetString() == "first"
        );
    }
}
