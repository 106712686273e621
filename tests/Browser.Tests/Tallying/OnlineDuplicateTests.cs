using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class OnlineDuplicateTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task OnlineDuplicate_AtASecondReader_IsNotAConflictForTheFirst()
    {
        var api = await SharedServer.GetAsync();
        using var door = await api.OpenDoorAsync();
        var (certificate, code) = await door.AddCertificateAsync("Ada Lovelace", Token);
        await using var north = await Phone.CreateAsync();
        await north.OpenAsync(cameras: 0);
        var northPage = new ReaderPage(north);
        await northPage.OpenAsync(await door.AddReaderAsync("Porte nord", Token));
        var southReader = await door.AddReaderAsync("Porte sud", Token);
        await northPage.ScanAsync(code, "first");

        // Post a duplicate scan from a second reader directly to the API, as a legacy client would.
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
        using var response = await client.PostAsJsonAsync($"/pointage/?uuid={southReader.Segments[^1]}", body, Token);
        response.EnsureSuccessStatusCode();

        // Create a real conflict and wait for the page to list it. This proves that the page has also processed the
        // earlier duplicate.
        var (later, laterCode) = await door.AddCertificateAsync("Grace Hopper", Token);
        await northPage.ScanAsync(laterCode, "first");
        await door.ScanAsync(southReader, later, Token, offline: true);
        await northPage.Review.ClickAsync();
        await northPage.ExpectTextAsync("#review-list", "Grace Hopper");
        await Expect(north.Page.Locator("#review-list .review-name")).ToHaveTextAsync(["Grace Hopper"]);
    }
}
