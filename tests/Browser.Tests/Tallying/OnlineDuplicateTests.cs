using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class OnlineDuplicateTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task DuplicateScan_AtAnOnlineReader_IsNotListedAsAConflict()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.CreateCampaignAsync();
        var (certificate, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await using var north = await Phone.CreateAsync();
        await north.OpenAsync(cameras: 0);
        var northPage = new ReaderPage(north);
        await northPage.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        var southReader = await door.AddReaderAsync("Porte sud", Cancellation);
        await northPage.ScanAsync(code, "admitted");

        // Post a duplicate scan from a second reader directly to the API, as Passerelle's page would.
        using var client = api.CreateClient(admin: false);
        var body = new
        {
            events = new[]
            {
                new
                {
                    certificate,
                    @event = Guid.NewGuid(),
                    timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(),
                },
            },
        };
        using var response = await client.PostAsJsonAsync(
            $"/pointage/?uuid={southReader.Segments[^1]}",
            body,
            Cancellation
        );
        response.EnsureSuccessStatusCode();

        // Create a real conflict and wait for the page to list it. This proves that the page has also processed the
        // earlier duplicate.
        var (later, laterCode) = await door.AddCertificateAsync("Grace Hopper", Cancellation);
        await northPage.ScanAsync(laterCode, "admitted");
        await door.ScanAsync(southReader, later, Cancellation, offline: true);
        await northPage.ReviewButton.ClickAsync();
        await northPage.ExpectTextAsync("#review-list", "Grace Hopper");
        await Expect(north.Page.Locator("#review-list .review-name")).ToHaveTextAsync(["Grace Hopper"]);
    }
}
