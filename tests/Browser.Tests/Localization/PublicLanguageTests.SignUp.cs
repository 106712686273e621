using Actors.Browser.Tests.Tallying;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Localization;

public sealed partial class PublicLanguageTests
{
    private const string ArabicName = "ليلى حداد";
    private const string EventName = "20 ans de poésie…";
    private const string Description = "4 poètes lisent leurs textes.";

    [Theory]
    [InlineData("ar-EG", "ar")]
    [InlineData("de-DE", "de")]
    public async Task Visitor_FromTheSignUpToARefusalAtTheDoor_ReadsTheirOwnLanguage(string locale, string code)
    {
        var language = Languages.Find(code)!;
        var slug = $"poetry-{code}";
        using var door = await site.Api.CreateCampaignAsync(slug);
        await PublishAsync(slug);
        await using var phone = await OpenPhoneAsync(locale);
        var page = phone.Page;

        await page.GotoAsync(site.GetUrl($"/events/{slug}"));
        await page.GetByLabel(language.L("Full name")).FillAsync(ArabicName);
        await page.GetByLabel(language.L("Email address")).FillAsync($"layla-{code}@example.org");
        await InspectEventAsync(page, language, "journey-1-sign-up");
        await page.GetByRole(AriaRole.Button, new() { Name = language.L("Sign up") }).ClickAsync();
        await Expect(page.Locator("h2")).ToHaveTextAsync(language.L("Check your email"));

        var confirmationUrl = await OpenNextMailAsync(page, "/sign-ups/");
        await InspectAsync(page, language, "journey-2-confirmation-email");
        await page.GotoAsync(confirmationUrl);
        await page.Locator("form .button-primary").ClickAsync();
        await Expect(page.Locator("form .button-primary")).ToBeHiddenAsync();

        var ticketUrl = await OpenNextMailAsync(page, "/ticket/");
        await Expect(page.Locator("body")).ToContainTextAsync(language.L("Your ticket is also attached as a PDF."));
        await InspectEventAsync(page, language, "journey-3-ticket-email");
        await page.GotoAsync(ticketUrl);
        await InspectEventAsync(page, language, "journey-4-ticket");
        var ticketCode = await page.Locator("figcaption").InnerTextAsync();
        await AssertRunsLeftToRightAsync(page.Locator("figcaption"), ticketCode);
        await page.GetByText(language.L("Can’t come? Cancel this ticket")).ClickAsync();
        await page.Locator(".button-danger").ClickAsync();
        await Expect(page.Locator(".button-danger")).ToBeHiddenAsync();

        var reader = new ReaderPage(phone);
        await reader.OpenAsync(await door.AddReaderAsync("Porte nord", Cancellation));
        await reader.WaitUntilReadyForOfflineUseAsync();
        await page.Locator("#open-search").ClickAsync();
        await page.Locator("#search").FillAsync($"\u200f{ToArabicDigits(ticketCode)}");
        await page.Locator("#search").PressAsync("Enter");
        await reader.ExpectTextAsync("#answer-reason", language.L("Ticket revoked."));
        await ExpectLanguageAsync(page, language);
        await InspectAsync(page, language, "journey-5-refusal");
        AssertNoOverflows();
    }

    private static string ToArabicDigits(string text) =>
        string.Concat(text.Select(symbol => char.IsAsciiDigit(symbol) ? (char)('\u0660' + symbol - '0') : symbol));

    private async Task InspectEventAsync(IPage page, Language language, string name)
    {
        await InspectAsync(page, language, name);
        await Expect(page.Locator("html")).ToHaveAttributeAsync("lang", language.Code);
        await Expect(page.Locator("h1")).ToHaveCSSAsync("direction", language.Direction);
        await AssertRunsLeftToRightAsync(page.Locator("h1"), EventName);
        var start = await AssertRunsLeftToRightAsync(page.Locator("body"), "19:30");
        var end = await AssertRunsLeftToRightAsync(page.Locator("body"), "22:00");
        Assert.Equal(language.IsRightToLeft, start > end);
        await AssertRunsLeftToRightAsync(page.Locator("p[lang=fr]"), Description);
    }

    /// <summary>Shows the next email, and returns a link as a mail client finds it in the plain text.</summary>
    private async Task<string> OpenNextMailAsync(IPage page, string linkPath)
    {
        while (true)
        {
            var mail = await site.Smtp.WaitForNextMailAsync();
            var words = ((string)mail["text"]!).Split();
            if (Array.Find(words, word => word.Contains(linkPath, StringComparison.Ordinal)) is { } link)
            {
                await page.ShowMailAsync(mail);
                return link;
            }
        }
    }

    private async Task PublishAsync(string slug)
    {
        using var staff = site.Api.CreateClient();
        var details = new
        {
            name = EventName,
            startDate = "2090-03-16",
            endDate = "2090-03-16",
            startTime = "19:30",
            endTime = "22:00",
            place = "3 place du Marché",
            description = Description,
        };
        object[] questions = [new { text = "Un besoin particulier ?" }];
        using var saved = await staff.PutAsJsonAsync($"/api/campaigns/{slug}", details, Cancellation);
        saved.EnsureSuccessStatusCode();
        using var published = await staff.PutAsJsonAsync(
            $"/api/campaigns/{slug}/sign-up",
            new
            {
                isPublished = true,
                isListed = true,
                questions,
            },
            Cancellation
        );
        published.EnsureSuccessStatusCode();
    }
}
