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
        var clock = new ServerClock();
        await using var api = await TestApi.StartAsync(clock);
        var url = await IssueDayTicketAsync(api);
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var page = await browser.NewPageAsync();
        var warning = page.Locator(".validity h2:visible");
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;

        clock.Advance(TimeSpan.FromDays(-2));
        await page.Clock.SetFixedTimeAsync(clock.GetUtcNow().UtcDateTime);
        await page.GotoAsync(url);
        await Expect(warning).ToHaveTextAsync("This ticket is not valid yet");
        await page.AssertAccessibleAndResponsiveAsync("ticket-early");

        await page.Clock.SetFixedTimeAsync(now);
        await Expect(warning).ToHaveCountAsync(0);

        await page.Clock.SetFixedTimeAsync(now.AddDays(2));
        await Expect(warning).ToHaveTextAsync("This ticket has expired");
        await page.AssertAccessibleAndResponsiveAsync("ticket-expired");
    }

    [Theory]
    [InlineData(-400, true)]
    [InlineData(400, true)]
    [InlineData(-400, false)]
    public async Task Ticket_OnADeviceWithAWrongDate_ShowsNoWarning(int days, bool isOnline)
    {
        var url = await IssueDayTicketAsync(await SharedServer.GetAsync());
        await using var browser = await SharedBrowser.NewContextAsync(new() { Locale = "en-GB" });
        var page = await browser.NewPageAsync();
        await page.GotoAsync(url);
        await Expect(page.GetByText("Saved on this device")).ToBeVisibleAsync();

        // Show both warnings until the script decides, so that the test can wait for that.
        await page.AddInitScriptAsync(
            """
            new MutationObserver((_, observer) => {
              if (!document.querySelector('.validity p')) return;
              observer.disconnect();
              for (const warning of document.querySelectorAll('.validity h2')) warning.hidden = false;
            }).observe(document, { childList: true, subtree: true });
            """
        );
        await page.Clock.SetFixedTimeAsync(TimeProvider.System.GetUtcNow().UtcDateTime.AddDays(days));
        await browser.SetOfflineAsync(!isOnline);
        await page.ReloadAsync();

        await Expect(page.Locator(".validity h2[hidden]")).ToHaveCountAsync(2);
    }

    private static async Task<string> IssueDayTicketAsync(ApiServer api)
    {
        var slug = TestApi.NewCampaignSlug();
        using var campaign = await api.CreateCampaignAsync(slug);
        var (uuid, _) = await campaign.AddCertificateAsync("Amara Okafor", Cancellation, TimeSpan.FromDays(1));
        using var admin = api.CreateClient();
        var saved = await admin.GetFromJsonAsync<JsonNode>($"/qrcode/{slug}/get-certificate/{uuid}", Cancellation);
        return (string)saved!["data"]!["ticket_url"]!;
    }
}
