using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Checks an event's public pages for accessibility, and on small screens.</summary>
public sealed class EventPageLookTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Pages_FromTheStartPageToACancellation_AreAccessible()
    {
        await using var api = await ApiServer.StartAsync(
            "--Mail:Enabled",
            "false",
            "--Mail:Host",
            "mail.example.org",
            "--Mail:From",
            "desk@example.org"
        );
        await PublishAsync(api);
        await using var browser = await SharedBrowser.NewContextAsync(
            new() { Locale = "en-GB", BaseURL = api.BaseAddress.AbsoluteUri }
        );
        var page = await browser.NewPageAsync();
        await page.GotoAsync("/");
        await CheckAsync(page, "Upcoming events", "list");
        await page.GetByText("An evening of poetry").ClickAsync();
        await CheckAsync(page, "Reserve your place", "form");

        await page.GetByLabel("Full name").FillAsync(" ");
        await page.GetByLabel("Email address").FillAsync("ada@example.org");
        await page.GetByLabel("Stalls").CheckAsync();
        await page.GetByLabel("Number of places").SelectOptionAsync("2");
        await page.GetByLabel("Access needs").PressAsync("Enter");
        await Expect(page.Locator("#name[aria-invalid]")).ToBeFocusedAsync();
        await CheckAsync(page, "Reserve your place", "error");
        await page.Keyboard.TypeAsync("Ada Lovelace\n");
        await CheckAsync(page, "Check your email", "sent");

        await page.GotoAsync(await GetLinkAsync(api));
        await CheckAsync(page, "Confirm your sign-up", "confirm");
        await page.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
        await CheckAsync(page, "Your places", "booking");
        await page.GetByText("View ticket").First.ClickAsync();
        await Expect(page.Locator("#saved")).ToBeVisibleAsync();
        await page.GetByText("Cancel this ticket").ClickAsync();
        await CheckAsync(page, "Cancel this ticket?", "cancel");
        await page.GetByRole(AriaRole.Button).ClickAsync();
        await Expect(page.GetByText("This ticket has been cancelled")).ToBeVisibleAsync();
        Assert.False(
            await page.EvaluateAsync<bool>(
                "caches.match(location.href, { ignoreSearch: true, ignoreVary: true }).then(Boolean)"
            )
        );
    }

    private static async Task CheckAsync(IPage page, string heading, string picture)
    {
        await Expect(page.GetByRole(AriaRole.Heading, new() { Name = heading })).ToBeVisibleAsync();
        await page.WaitForLoadStateAsync();
        await page.AssertAccessibleAndResponsiveAsync($"public-event-{picture}", savesWholePage: true);
    }

    private static async Task<string> GetLinkAsync(ApiServer api)
    {
        var signUps = await api.Services.GetRequiredService<SignUpStore>().ListAsync("poetry", [], new(), Cancellation);
        var secret = await api.Services.GetRequiredService<CertificateSecrets>().FindAsync("poetry");
        return SignUpLinks.GetPath("poetry", secret!, Assert.Single(signUps.Items).Id);
    }

    private static async Task PublishAsync(ApiServer api)
    {
        using var staff = api.CreateClient();
        await PutAsync(
            "",
            new
            {
                name = "An evening of poetry",
                startDate = "2090-03-16",
                endDate = "2090-03-16",
                startTime = "19:30",
                place = "Central library",
                description = "Four poets read from their new books, and answer your questions.\n\nAdmission is free.",
            }
        );
        await PutAsync("ticket-types/stalls", new { name = "Stalls" });
        await PutAsync("ticket-types/balcony", new { name = "Balcony" });
        SignUpType[] types = [new("stalls"), new("balcony", Limit: 0)];
        object[] questions = [new { text = "Access needs" }];
        await PutAsync(
            "sign-up",
            new
            {
                isPublished = true,
                isListed = true,
                types,
                questions,
            }
        );

        async Task PutAsync(string path, object body)
        {
            using var response = await staff.PutAsJsonAsync($"/api/campaigns/poetry/{path}", body, Cancellation);
            Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancellation));
        }
    }
}
