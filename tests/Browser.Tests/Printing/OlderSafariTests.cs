using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>Tests that PDFs are drawn without the functions that Safari has gained since version 16.4.</summary>
public sealed class OlderSafariTests
{
    private const string RemoveNewFunctionsScript = """
        for (const [owner, names] of [
          [Map.prototype, 'getOrInsert getOrInsertComputed'],
          [WeakMap.prototype, 'getOrInsert getOrInsertComputed'],
          [Set.prototype, 'intersection union difference'],
          [Math, 'sumPrecise'],
          [Promise, 'try withResolvers'],
          [Uint8Array, 'fromBase64'],
          [Uint8Array.prototype, 'toBase64 toHex'],
          [ArrayBuffer.prototype, 'transfer transferToFixedLength'],
          [URL, 'parse'],
          [AbortSignal, 'any'],
          [Blob.prototype, 'bytes'],
          [Response.prototype, 'bytes'],
          [globalThis, 'Float16Array'],
        ]) {
          for (const name of names.split(' ')) delete owner[name];
        }
        delete ReadableStream.prototype[Symbol.asyncIterator];
        """;

    [Fact]
    public async Task Pdf_WithoutRecentFunctions_IsPreviewedAndPrinted()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        await phone.OpenAsync("en-GB", cameras: 0);
        await RemoveNewFunctionsAsync(phone.Browser);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, "/print").ToString());
        await Expect(phone.Page.Locator("#picker")).ToBeEnabledAsync();
        var page = new PrintPage(phone);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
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

    private static async Task RemoveNewFunctionsAsync(IBrowserContext browser)
    {
        // Playwright cannot change a response that passes through a service worker.
        await browser.AddInitScriptAsync($"{RemoveNewFunctionsScript} delete Navigator.prototype.serviceWorker;");

        // An init script does not run in workers.
        await browser.RouteAsync("**/assets/pdf.worker*", async route =>
        {
            var response = await route.FetchAsync();
            var script = $"{RemoveNewFunctionsScript} self.isOlderSafari = true;\n{await response.TextAsync()}";
            await route.FulfillAsync(new() { ContentType = "text/javascript", Body = script });
        });
    }
}
