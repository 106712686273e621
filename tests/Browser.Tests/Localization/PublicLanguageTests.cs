using Actors.Api.Pages;
using Actors.Browser.Tests.Printing;
using Actors.Browser.Tests.Tallying;
using Microsoft.AspNetCore.Http;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Localization;

/// <summary>Shows the public pages in every language on a phone. The screenshots serve to review a catalog.</summary>
public sealed partial class PublicLanguageTests(LanguageSite site) : IClassFixture<LanguageSite>
{
    /// <summary>Dialogs and the scanner clip their content, so the page's own width does not tell enough.</summary>
    private const string FindOverflowsScript = """
        () => [...document.querySelectorAll('html, dialog, h1, h2, h3, p, li, label, button, .button, .card')]
          .filter(element => element.clientWidth > 1 && getComputedStyle(element).textOverflow !== 'ellipsis')
          .filter(element => {
            const { left, right } = element.getBoundingClientRect();
            return element.scrollWidth > element.clientWidth + 1 || left < -1 || right > innerWidth + 1;
          })
          .map(element => element.cloneNode().outerHTML.slice(0, 80))
        """;

    /// <summary>Uses the page's own control, even if a dialog covers it.</summary>
    private const string SwitchLanguageScript = """
        code => {
          const select = document.querySelector('.language-select');
          if (!select) return document.querySelector(`#languages [lang=${code}]`).click();
          select.value = code;
          select.dispatchEvent(new Event('change'));
        }
        """;

    private readonly List<string> _overflows = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RenderedPages_InEveryLanguage_FitAPhone()
    {
        await using var phone = await OpenPhoneAsync();
        var url = site.GetUrl("/sample-page");
        var html = "";
        await phone.Page.RouteAsync(url, route => route.FulfillAsync(new() { Body = html, ContentType = "text/html" }));

        foreach (var language in Languages.All)
        {
            foreach (var (name, page) in new PublicPageSamples("Fête du livre", language).CreateAll())
            {
                html = await RenderAsync(page);
                await phone.Page.GotoAsync(url);
                await ExpectLanguageAsync(phone.Page, language);
                await InspectAsync(phone.Page, language, name);
            }
        }

        AssertNoOverflows();
    }

    [Fact]
    public async Task ScriptedPages_SwitchedToEveryLanguage_FitAPhone()
    {
        using var admin = site.Api.CreateClient();
        using var topic = await admin.PostAsJsonAsync("/api/push/topics", new { name = "Travaux" }, Cancellation);
        await site.Portal.SendNotificationAsync(
            new
            {
                user = "ada",
                origin = "Mairie",
                summary = "2 livres à rendre.",
            }
        );
        (string Name, string Url, string Content)[] pages =
        [
            ("meeting", site.Samples["guest"], "#name"),
            ("news", "/news", "#topics label"),
            ("notifications", await site.Portal.GetPageUrlAsync("ada"), "#items h3"),
            ("permit", "/permit", "#number"),
            ("print", "/print", "h1"),
            ("permit-result", site.Samples["check"], "#verdict"),
            ("terminal-pairing", "/terminal", "#pairing-code"),
            ("scanner-check", "/scanner-check", "#run"),
        ];
        await using var phone = await OpenPhoneAsync();

        // The start page reloads to switch its language.
        foreach (var language in Languages.All)
        {
            await phone.Page.GotoAsync(site.GetUrl($"/?language={language.Code}"));
            await ExpectLanguageAsync(phone.Page, language);
            await InspectAsync(phone.Page, language, "home");
        }

        foreach (var (name, url, content) in pages)
        {
            await phone.Page.GotoAsync(site.GetUrl(url));
            await InspectInEveryLanguageAsync(phone.Page, name, content);
        }

        AssertNoOverflows();
    }

    [Fact]
    public async Task Printing_SwitchedToEveryLanguage_FitsAndAcceptsArabicDigits()
    {
        await using var phone = await OpenPhoneAsync();
        var page = phone.Page;
        var upload = new PrintPage(phone);
        await page.GotoAsync(site.Samples["upload"]);
        await Expect(page.Locator("#picker")).ToBeEnabledAsync();
        await upload.ChooseFilesAsync(("2027 essay.pdf", PdfBuilder.WithPageCount(3)));
        await upload.ExpectTextAsync("#selection-words", "3 sheets");
        await upload.OpenOptionsAsync();
        await upload.SetPageRangeAsync("٢-٣");
        await page.Locator("[name=copies]").FillAsync("۲");
        await upload.ExpectTextAsync("#selection-words", "4 sheets");
        await InspectInEveryLanguageAsync(page, "print-file", ".pin");
        foreach (var language in Languages.All)
        {
            await SwitchLanguageAsync(page, language);
            await page.Locator("#print-now").ClickAsync();
            await Expect(page.Locator("#camera-problem")).Not.ToBeEmptyAsync();
            await InspectAsync(page, language, "print-dialog");
            await page.Locator("#print-close").ClickAsync();
        }

        await page.GotoAsync(site.Samples["terminal"]);
        await InspectInEveryLanguageAsync(page, "terminal-narrow", "#qr svg");
        await page.SetViewportSizeAsync(1024, 768);
        await InspectInEveryLanguageAsync(page, "terminal", "#keys");
        await SwitchLanguageAsync(page, Languages.Find("ar")!);
        await page.EvaluateAsync(
            "[...'٤۷'].forEach(key => document.dispatchEvent(new KeyboardEvent('keydown', { key })))"
        );

        await AssertRunsLeftToRightAsync(page.Locator("#pin"), "47");
        await Expect(page.Locator("#keys")).ToHaveCSSAsync("direction", "ltr");
        AssertNoOverflows();
    }

    [Fact]
    public async Task Scanner_SwitchedToEveryLanguage_FitsAPhone()
    {
        using var door = await site.Api.CreateCampaignAsync();
        var (_, code) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        await door.AddCertificateAsync(ArabicName, Cancellation);
        await using var phone = await OpenPhoneAsync();
        var page = phone.Page;
        var reader = new ReaderPage(phone);
        await reader.OpenAsync(
            await door.AddReaderAsync(
                "Porte nord",
                Cancellation,
                direction: "both",
                isSupervisor: true,
                holdsNames: true
            )
        );
        await reader.WaitUntilReadyForOfflineUseAsync();
        await reader.ScanAsync(code, "admitted");

        await InspectInEveryLanguageAsync(page, "scanner", "#recent");
        await reader.OpenDetailsAsync();
        await InspectInEveryLanguageAsync(page, "scanner-details", "#details");
        await page.Locator("#details-close").ClickAsync();
        await page.Locator("#open-roll").ClickAsync();
        await InspectInEveryLanguageAsync(page, "scanner-roll", "#roll-list li");
        await page.Locator("#roll-back").ClickAsync();
        await reader.SearchAsync("Ada");
        await InspectInEveryLanguageAsync(page, "scanner-search", "#search-results li");
        await page.Locator("#search-back").ClickAsync();
        foreach (var language in Languages.All)
        {
            await SwitchLanguageAsync(page, language);
            await reader.ScanWithHandScannerAsync(code);
            await Expect(reader.ScanResult).ToBeVisibleAsync();
            await InspectAsync(page, language, "scanner-duplicate");
            await reader.DismissResultAsync();
        }

        AssertNoOverflows();
    }

    private static async Task<Phone> OpenPhoneAsync(string locale = "en-GB")
    {
        var phone = await Phone.CreateAsync();
        await phone.OpenAsync(locale, cameras: 0);
        await phone.Page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        return phone;
    }

    private static async Task SwitchLanguageAsync(IPage page, Language language)
    {
        await page.EvaluateAsync(SwitchLanguageScript, language.Code);
        await ExpectLanguageAsync(page, language);
    }

    private static Task ExpectLanguageAsync(IPage page, Language language) =>
        Expect(page.Locator($"html[lang={language.Code}]")).ToHaveAttributeAsync("dir", language.Direction);

    /// <summary>Measures where the browser has drawn each character of a text inside an element.</summary>
    /// <returns>The position of the first character, which grows to the right and downwards.</returns>
    private static async Task<double> AssertRunsLeftToRightAsync(ILocator element, string text)
    {
        const string ListPositions = """
            (element, text) => {
              const positions = [];
              const nodes = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
              while (nodes.nextNode()) {
                for (let index = 0; index < nodes.currentNode.length; index++) {
                  const range = new Range();
                  range.setStart(nodes.currentNode, index);
                  range.setEnd(nodes.currentNode, index + 1);
                  const { left, top } = range.getBoundingClientRect();
                  positions.push(Math.round(top) * innerWidth + left);
                }
              }
              return positions.slice(element.textContent.indexOf(text)).slice(0, text.length);
            }
            """;
        await Expect(element).ToContainTextAsync(text);
        var positions = await element.EvaluateAsync<double[]>(ListPositions, text);
        Assert.Equal(positions.Order(), positions);
        return positions[0];
    }

    private async Task<string> RenderAsync(PageResult page)
    {
        using var body = new MemoryStream();
        await page.ExecuteAsync(
            new DefaultHttpContext { RequestServices = site.Api.Services, Response = { Body = body } }
        );

        // A page must not reload while it is measured.
        return Encoding.UTF8.GetString(body.ToArray()).Replace("http-equiv=", "name=", StringComparison.Ordinal);
    }

    private async Task InspectInEveryLanguageAsync(IPage page, string name, string contentSelector)
    {
        await Expect(page.Locator(contentSelector).First).ToBeVisibleAsync();
        foreach (var language in Languages.All)
        {
            await SwitchLanguageAsync(page, language);
            await InspectAsync(page, language, name);
        }
    }

    /// <summary>Records overflows instead of failing, so that one run shows all of them.</summary>
    private async Task InspectAsync(IPage page, Language language, string name)
    {
        await page.WaitForLoadStateAsync();
        await Expect(page.Locator("#roll-list[aria-busy]:visible")).ToHaveCountAsync(0);
        var elements = await page.EvaluateAsync<string[]>(FindOverflowsScript);
        _overflows.AddRange(elements.Select(element => $"{language.Code} {name}: {element}"));
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            var path = Path.Combine(folder, $"lang-{language.Code}-{name}.png");
            await page.ScreenshotAsync(new() { Path = path, FullPage = true });
        }
    }

    private void AssertNoOverflows() => Assert.True(_overflows.Count == 0, string.Join('\n', _overflows));
}
