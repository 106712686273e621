using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

public sealed class SampleTerminalTests
{
    [Fact]
    public async Task SampleTerminal_GivenThePinOfASampleUpload_ShowsThePageAndLeavesNoTrace()
    {
        await using var api = await TestApi.StartAsync();
        using var admin = api.CreateClient();
        var links = await SampleLinks.AddAsync(admin);
        await using var phone = await Phone.CreateAsync();
        var page = await PrintPage.OpenAsync(phone, api);
        await phone.Page.GotoAsync("about:blank");
        await phone.Page.GotoAsync(links["upload"]);
        await Expect(phone.Page.Locator("#picker")).ToBeEnabledAsync();
        await page.ChooseFilesAsync(("essay.pdf", PdfBuilder.WithPageCount(1)));
        await page.ExpectTextAsync("#selection-words", "1 sheet");
        var pin = await page.Pins.InnerTextAsync();

        await phone.Page.SetViewportSizeAsync(1280, 800);
        await phone.Page.GotoAsync(links["terminal"]);
        await Expect(phone.Page.Locator("#connection")).ToHaveAttributeAsync("data-state", "connected");
        await phone.Page.Keyboard.TypeAsync($"{pin}\n");

        await Expect(phone.Page.Locator("#tray-sheets img")).ToHaveCountAsync(1);
        await Expect(phone.Page.Locator("#qr")).ToBeInViewportAsync(new() { Ratio = 0.99f });
        await phone.SaveScreenshotAsync("sample-terminal-printed");
        await phone.Page.AssertAccessibleAndResponsiveAsync("sample-terminal");
        var stored = await phone.Page.EvaluateAsync<string>("JSON.stringify(localStorage)");
        Assert.DoesNotContain("sample", stored, StringComparison.OrdinalIgnoreCase);
    }
}
