using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class TicketPageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Ticket_OpenedOnce_ReopensWithoutTheServerUntilItIsRevoked()
    {
        await using var api = await TestApi.StartAsync();
        using var campaign = await api.CreateCampaignAsync("gala");
        var (uuid, _) = await campaign.AddCertificateAsync("Amara Okafor", Cancellation);
        using var admin = api.CreateClient();
        var saved = await admin.GetFromJsonAsync<JsonNode>($"/qrcode/gala/get-certificate/{uuid}", Cancellation);
        var url = (string)saved!["data"]!["ticket_url"]!;
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var page = await browser.NewPageAsync();
        await page.GotoAsync(url);
        await Expect(page.GetByText("Saved on this device")).ToBeVisibleAsync();

        await api.StopAsync();
        await page.GotoAsync($"{url}&utm_source=mail");
        await Expect(page.GetByText("Amara Okafor")).ToBeVisibleAsync();
        await Expect(page.GetByAltText("Ticket QR code")).ToBeVisibleAsync();
        await Expect(page.Locator("header")).ToHaveCSSAsync("color", "rgb(255, 255, 255)");
        await page.AssertAccessibleAndResponsiveAsync("ticket");

        await api.RestartAsync();
        await campaign.RevokeCertificateAsync(uuid, Cancellation);
        await page.GotoAsync(url);
        await Expect(page.GetByText("This ticket has been cancelled")).ToBeVisibleAsync();
        await page.AssertAccessibleAndResponsiveAsync("ticket-cancelled");

        await api.StopAsync();
        await Assert.ThrowsAnyAsync<PlaywrightException>(() => page.GotoAsync(url));
    }

    [Fact]
    public async Task Ticket_AsTimePasses_UpdatesItsValidityWarning()
    {
        var api = await SharedServer.GetAsync();
        using var campaign = await api.CreateCampaignAsync("day-ticket");
        var (uuid, _) = await campaign.AddCertificateAsync("Amara Okafor", Cancellation, TimeSpan.FromDays(1));
        using var admin = api.CreateClient();
        var saved = await admin.GetFromJsonAsync<JsonNode>($"/qrcode/day-ticket/get-certificate/{uuid}", Cancellation);
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var page = await browser.NewPageAsync();
        var warning = page.Locator(".validity h2:visible");
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;

        await page.Clock.SetFixedTimeAsync(now.AddDays(-2));
        await page.GotoAsync((string)saved!["data"]!["ticket_url"]!);
        await Expect(warning).ToHaveTextAsync("This ticket is not valid yet");
        await page.AssertAccessibleAndResponsiveAsync("ticket-early");

        await page.Clock.SetFixedTimeAsync(now);
        await Expect(warning).ToHaveCountAsync(0);

        await page.Clock.SetFixedTimeAsync(now.AddDays(2));
        await Expect(warning).ToHaveTextAsync("This ticket has expired");
        await page.AssertAccessibleAndResponsiveAsync("ticket-expired");
    }
}
