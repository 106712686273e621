using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>
/// Tests the printing pages without the functions that older browsers lack. pdf.js runs from Safari 18, and the pages
/// themselves from Safari 16.4.
/// </summary>
public sealed class OlderSafariTests
{
    /// <summary>Removes what Safari 18 or Chrome 126 lacks, and the legacy build of pdf.js supplies.</summary>
    private const string Safari18Script = """
        for (const [owner, names] of [
          [Map.prototype, 'getOrInsert getOrInsertComputed'],
          [WeakMap.prototype, 'getOrInsert getOrInsertComputed'],
          [Math, 'sumPrecise'],
          [Promise, 'try'],
          [Uint8Array, 'fromBase64'],
          [Uint8Array.prototype, 'toBase64 toHex'],
          [Blob.prototype, 'bytes'],
          [Response.prototype, 'bytes'],
          [globalThis, 'Float16Array'],
        ]) {
          for (const name of names.split(' ')) delete owner[name];
        }
        delete ReadableStream.prototype[Symbol.asyncIterator];
        """;

    private const string Safari16Script =
        Safari18Script
        + """
            for (const [owner, names] of [
              [Set.prototype, 'intersection union difference'],
              [Promise, 'withResolvers'],
              [ArrayBuffer.prototype, 'transfer transferToFixedLength'],
              [URL, 'parse'],
              [AbortSignal, 'any'],
            ]) {
              for (const name of names.split(' ')) delete owner[name];
            }
            """;

    [Fact]
    public async Task Pdf_InSafari18_IsPreviewedAndPrinted()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await OpenPrintPageAsync(phone, api, Safari18Script);
        await page.ChooseFilesAsync(("form.pdf", PdfBuilder.WithPageCount(2)));
        await Expect(page.Pins).ToHaveCountAsync(1);

        await page.OpenOptionsAsync();

        await Expect(phone.Page.Locator(".thumbnail canvas")).ToHaveCountAsync(2);
        Assert.True(await Assert.Single(phone.Page.Workers).EvaluateAsync<bool>("() => self.isOlderSafari"));

        var pin = await page.Pins.TextContentAsync();
        await phone.Page.SetViewportSizeAsync(1080, 1920);
        var sheets = await PrintCapture.StartAsync(phone.Page);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, $"/terminal#token={token}").ToString());
        await Expect(phone.Page.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
        await phone.Page.Keyboard.TypeAsync($"{pin}\n");
        await Expect(sheets).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task Pdf_InSafari16_GetsPinAndOptionsWithoutPreview()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await OpenPrintPageAsync(phone, api, Safari16Script);

        await page.ChooseFilesAsync(("form.pdf", PdfBuilder.WithPageCount(3)));

        await Expect(page.Pins).ToHaveCountAsync(1);
        await page.OpenOptionsAsync();
        await page.ExpectTextAsync(".preview-help", "No preview is available, but you can still print this file.");
        await page.SetPageRangeAsync("2");
        await page.ExpectTextAsync(".summary-text", "1 sheet");
        await Expect(phone.Page.Locator(".thumbnail")).ToHaveCountAsync(0);
        Assert.Empty(phone.Page.Workers);
    }

    [Fact]
    public async Task Terminal_InSafari16_SaysWhyItCannotPrintAndOffersNoService()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await RemoveNewFunctionsAsync(phone.Browser, Safari16Script);

        await phone.Page.GotoAsync(new Uri(api.BaseAddress, $"/terminal#token={token}").ToString());

        await Expect(phone.Page.Locator("#connection")).ToContainTextAsync("its browser is too old");
        await phone.Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        await Expect(phone.Page.Locator("#service")).ToBeHiddenAsync();
        await Expect(phone.Page.Locator("#pairing")).ToBeHiddenAsync();
        Assert.DoesNotContain(token, phone.Page.Url, StringComparison.Ordinal);
    }

    private static async Task<PrintPage> OpenPrintPageAsync(Phone phone, ApiServer api, string removalScript)
    {
        await phone.OpenAsync("en-GB", cameras: 0);
        await RemoveNewFunctionsAsync(phone.Browser, removalScript);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, "/print").ToString());
        await Expect(phone.Page.Locator("#picker")).ToBeEnabledAsync();
        var page = new PrintPage(phone);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        return page;
    }

    private static async Task RemoveNewFunctionsAsync(IBrowserContext browser, string removalScript)
    {
        // Playwright cannot change a response that passes through a service worker.
        await browser.AddInitScriptAsync($"{removalScript} delete Navigator.prototype.serviceWorker;");

        // An init script does not run in workers.
        await browser.RouteAsync("**/assets/pdf.worker*", async route =>
        {
            var response = await route.FetchAsync();
            var script = $"{removalScript} self.isOlderSafari = true;\n{await response.TextAsync()}";
            await route.FulfillAsync(new() { ContentType = "text/javascript", Body = script });
        });
    }
}
