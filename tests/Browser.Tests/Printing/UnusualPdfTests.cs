using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>
/// Tests that the web pages can render the unusual PDFs that the API accepts. This is not guaranteed, because the pages
/// and the API use different PDF libraries.
/// </summary>
public sealed class UnusualPdfTests
{
    private const string IsCentreBlackScript = """
        (picture) => {
          const context = new OffscreenCanvas(9, 9).getContext('2d');
          context.drawImage(picture, 0, 0, 9, 9);
          return context.getImageData(4, 4, 1, 1).data.join() === '0,0,0,255';
        }
        """;

    [Fact]
    public async Task Files_EncryptedOrPartlyEmpty_ArePreviewedAndPrintedUnlessTruncated()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        var token = await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        await page.ChooseFilesAsync(("cut.pdf", PdfBuilder.IncrementallyUpdated()[..^2_000]));
        await page.ExpectTextInNewestFileAsync(".problem", "download was interrupted");
        await page.ChooseFilesAsync(("empty-page.pdf", PdfBuilder.WithEmptyFirstPage()));
        await Expect(page.Pins).ToHaveCountAsync(1);
        await page.ChooseFilesAsync(("encrypted.pdf", PdfBuilder.Encrypted(password: "")));
        await Expect(page.Pins).ToHaveCountAsync(2);
        await page.OpenOptionsAsync();
        Assert.True(await phone.Page.Locator(".thumbnail canvas").First.EvaluateAsync<bool>(IsCentreBlackScript));
        var pins = await page.Pins.AllInnerTextsAsync();

        await phone.Page.SetViewportSizeAsync(1080, 1920);
        var sheets = await PrintCapture.StartAsync(phone.Page);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, $"/terminal#token={token}").ToString());
        await Expect(phone.Page.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
        await phone.Page.Keyboard.TypeAsync($"{pins[0]}\n");
        Assert.True(await sheets.EvaluateAsync<bool>(IsCentreBlackScript));
        await phone.Page.Keyboard.TypeAsync($"{pins[1]}\n");
        await Expect(sheets).ToHaveCountAsync(3);
    }

    [Fact]
    public async Task Upload_FormWhileNoTerminalIsKnownToBeOurs_WarnsAboutTheChosenPages()
    {
        await using var api = await PrintTestSetup.StartApiAsync();
        await PrintTestSetup.CreateMemberAndTerminalAsync(api);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await page.FillMemberDetailsAsync("Ivanov", "1015000");
        var form = PdfBuilder.WithAnnotations(SampleAnnotations.Link, SampleAnnotations.CyrillicField);

        await page.ChooseFilesAsync(("form.pdf", form));

        var warning = phone.Page.Locator(".preview-warning");
        await Expect(warning).ToContainTextAsync("form fields and comments");
        await phone.Page.AssertAccessibleAndResponsiveAsync("print-form-warning", savesWholePage: true);
        await page.OpenOptionsAsync();
        await Expect(phone.Page.Locator(".thumbnail canvas")).ToHaveCountAsync(2);
        await page.SetPageRangeAsync("1");
        await Expect(warning).ToBeHiddenAsync();
    }
}
