using System.Collections.Concurrent;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Permits;

/// <summary>Tests the permit check page on a phone.</summary>
public sealed class PermitPageTests
{
    private const int DossierNumber = 378335;
    private static readonly (string, string) s_paris = ("75", "Paris");

    [Fact]
    [Trait("Category", "Gate")]
    public async Task Check_WithDossierNumberAndBirthDate_ShowsValidityAndCanBeSharedAsALink()
    {
        await using var office = await PermitOfficeFixture.OpenAsync();
        await office.AddAcceptedDossierAsync(
            DossierNumber,
            s_paris,
            office.Today.AddDays(-30),
            office.Today.AddDays(60)
        );
        await office.AddAcceptedDossierAsync(
            DossierNumber + 1,
            s_paris,
            office.Today.AddDays(-60),
            office.Today.AddDays(-1)
        );
        await using var phone = await Phone.CreateAsync();
        // Use a dedicated browser, so that no other test overwrites the clipboard.
        phone.UsesFullBrowser = true;
        await phone.OpenAsync("fr-FR", cameras: 0);
        var page = phone.Page;
        await page.SetViewportSizeAsync(390, 844);
        await page.GotoAsync(office.GetUrl("/permit"));
        await phone.SaveScreenshotAsync("permit-empty");

        await SubmitPermitCheckAsync(page, "taxi", "31/02/1990");
        await Expect(page.Locator("#number")).ToBeFocusedAsync();
        await Expect(page.Locator("#number-problem")).ToContainTextAsync("figurant sur le document");
        await Expect(page.Locator("#born-problem")).ToContainTextAsync("une date valide");

        await SubmitPermitCheckAsync(page, $"n° {DossierNumber}", "10 12 1990");
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("Valable");
        await Expect(page.Locator("#verdict")).ToBeFocusedAsync();
        await Expect(page.Locator("#facts dd").First).ToHaveTextAsync("*d* *o******");
        await Expect(page.Locator("#facts")).ToContainTextAsync("Mathématicienne");
        await page.AssertAccessibleAndResponsiveAsync("permit-valid");

        await page.Locator("#language select").SelectOptionAsync("en");
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("Valid");
        await phone.Browser.GrantPermissionsAsync(
            ["clipboard-read", "clipboard-write"],
            new() { Origin = office.GetUrl("").TrimEnd('/') }
        );
        await page.Locator("#share").ClickAsync();
        await Expect(page.Locator("#shared")).ToContainTextAsync("Link copied");
        var link = await page.EvaluateAsync<string>("() => navigator.clipboard.readText()");
        Assert.Equal(office.GetUrl($"/permit#{DossierNumber}/1990-12-10"), link);

        // The page must say "Not valid" both for an expired permit and for a wrong date of birth.
        await SubmitPermitCheckAsync(page, $"{DossierNumber + 1}", "10/12/1990");
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("Not valid");
        await phone.SaveScreenshotAsync("permit-invalid");
        await SubmitPermitCheckAsync(page, $"{DossierNumber}", "11/12/1990");
        await Expect(page.Locator("#meaning")).ToContainTextAsync("date of birth 11 December 1990");
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("Not valid");

        var asked = new ConcurrentQueue<string>();
        page.Request += (_, request) => asked.Enqueue(request.Url);
        await page.GotoAsync("about:blank");
        await page.GotoAsync(link);
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("Valid");
        Assert.Equal(office.GetUrl("/permit"), page.Url);
        Assert.Contains(office.GetUrl("/permit"), asked.Select(url => url.Split('#')[0]));

        await page.GotoAsync(link[..^1]);
        await Expect(page.Locator("#link-problem")).ToContainTextAsync("This link is incomplete");
        await Expect(page.Locator("#verdict")).ToBeHiddenAsync();
        await phone.SaveScreenshotAsync("permit-incomplete-link");
    }

    [Fact]
    public async Task Check_BeforeTheFirstDay_ByTheDossiersKey_SaysFromWhenThePermitIsValid()
    {
        await using var office = await PermitOfficeFixture.OpenAsync();
        await office.AddAcceptedDossierAsync(DossierNumber, s_paris, office.Today.AddDays(3), office.Today.AddDays(60));
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("fr-FR", cameras: 0);
        var page = phone.Page;
        await page.SetViewportSizeAsync(360, 780);
        await page.GotoAsync(office.GetUrl("/permit"));

        await SubmitPermitCheckAsync(page, $"123-{DossierNumber}", "10/12/1990");

        await Expect(page.Locator("#verdict")).ToHaveTextAsync("Non valable aujourd’hui");
        await Expect(page.Locator("#meaning")).ToContainTextAsync("Valable du");
        await Expect(page.Locator("#answer")).ToHaveAttributeAsync("data-kind", "upcoming");
        await phone.SaveScreenshotAsync("permit-upcoming-phone");
        await page.AssertAccessibleAndResponsiveAsync("permit-upcoming");
    }

    [Fact]
    public async Task Check_WhenRateLimitedOrOffline_DoesNotReportThePermitAsInvalid()
    {
        await using var office = await PermitOfficeFixture.OpenAsync("--Limits:Misses=2");
        await office.AddAcceptedDossierAsync(
            DossierNumber,
            s_paris,
            office.Today.AddDays(-30),
            office.Today.AddDays(60)
        );
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        var page = phone.Page;
        await page.SetViewportSizeAsync(390, 844);
        await page.GotoAsync(office.GetUrl("/permit"));

        foreach (var guess in new[] { "01/01/1980", "02/01/1980" })
        {
            await SubmitPermitCheckAsync(page, $"{DossierNumber}", guess);
            await Expect(page.Locator("#verdict")).ToHaveTextAsync("Not valid");
        }

        await SubmitPermitCheckAsync(page, $"{DossierNumber}", "10/12/1990");
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("Too many attempts");
        await Expect(page.Locator("#meaning")).ToContainTextAsync("it may or may not be valid");
        await Expect(page.Locator("#steps")).ToContainTextAsync("Try again at");
        await phone.SaveScreenshotAsync("permit-limited");

        await office.Api.StopAsync();
        await page.Locator("#again").ClickAsync();
        await Expect(page.Locator("#verdict")).ToHaveTextAsync("No connection");
        await phone.SaveScreenshotAsync("permit-offline");
    }

    private static async Task SubmitPermitCheckAsync(IPage page, string number, string born)
    {
        await page.Locator("#number").FillAsync(number);
        await page.Locator("#born").FillAsync(born);
        await page.Locator("#born").PressAsync("Enter");
        await Expect(page.Locator("#progress")).ToBeEmptyAsync();
    }
}
