using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Printing;

/// <summary>The page object for the print page on a phone.</summary>
internal sealed class PrintPage(Phone phone)
{
    private IPage Page => phone.Page;

    /// <summary>The PINs that are displayed.</summary>
    public ILocator Pins => Page.Locator(".file .pin:not(:empty)");

    /// <summary>Starts the browser and opens the page.</summary>
    public static async Task<PrintPage> OpenAsync(
        Phone phone,
        ApiServer api,
        string language = "en-GB",
        int cameras = 0,
        string path = "/print"
    )
    {
        await phone.OpenAsync(language, cameras);
        await phone.Page.SetViewportSizeAsync(390, 844);
        await phone.Page.GotoAsync(new Uri(api.BaseAddress, path).ToString());
        await Expect(phone.Page.Locator("#picker")).ToBeEnabledAsync();
        return new PrintPage(phone);
    }

    /// <summary>Enters the member's surname and number, and moves the focus out of the form.</summary>
    public async Task FillMemberDetailsAsync(string surname, string number)
    {
        await Page.Locator("#surname").FillAsync(surname);
        await Page.Locator("#number").FillAsync(number);
        await Page.Locator("#number").BlurAsync();
    }

    /// <summary>Selects files in the file picker.</summary>
    public Task ChooseFilesAsync(params (string Name, byte[] Content)[] files) =>
        Page.Locator("#picker")
            .SetInputFilesAsync(
                files.Select(file => new FilePayload
                {
                    Name = file.Name,
                    MimeType = file.Name.EndsWith(".pdf", StringComparison.Ordinal)
                        ? "application/pdf"
                        : "application/msword",
                    Buffer = file.Content,
                })
            );

    /// <summary>Uploads the page's first file as the member Ivanov, and returns its PIN.</summary>
    public async Task<string> UploadAsMemberAsync(string name, int pages)
    {
        await FillMemberDetailsAsync("Ivanov", "1015000");
        await ChooseFilesAsync((name, PdfBuilder.WithPageCount(pages)));
        return (await Pins.TextContentAsync())!;
    }

    /// <summary>Drops a file onto the page.</summary>
    public Task DropFileAsync(string name, byte[] content) =>
        Page.EvaluateAsync(
            """
            ([name, content]) => {
              const dataTransfer = new DataTransfer();
              const bytes = Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0));
              dataTransfer.items.add(new File([bytes], name, { type: 'application/pdf' }));
              document.querySelector('main').dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
            }
            """,
            new[] { name, Convert.ToBase64String(content) }
        );

    /// <summary>Expands the print options of the newest file.</summary>
    public Task OpenOptionsAsync() => Page.Locator(".file summary").First.ClickAsync();

    /// <summary>Retries the upload of the newest file.</summary>
    public Task RetryUploadAsync() => Page.Locator(".file:first-child").GetByText("Try again").ClickAsync();

    public async Task SetPageRangeAsync(string pages)
    {
        var field = Page.GetByLabel("Pages", new() { Exact = true }).First;
        await field.FillAsync(pages);
        await field.BlurAsync();
    }

    /// <summary>Prints the selected files with the code that a terminal displays.</summary>
    public async Task PrintAsync(string code)
    {
        await Page.Locator("#print-now").ClickAsync();
        await EnterTerminalCodeAsync(code);
    }

    /// <summary>Enters a terminal code in the open dialog.</summary>
    public async Task EnterTerminalCodeAsync(string code)
    {
        await Page.Locator("#code").FillAsync(code);
        await Page.Keyboard.PressAsync("Enter");
    }

    public async Task ExpectTextAsync(string selector, string text)
    {
        try
        {
            await Expect(Page.Locator(selector)).ToContainTextAsync(text);
        }
        catch (PlaywrightException exception)
        {
            await SaveScreenshotAsync("print-missing");
            throw new InvalidOperationException($"Browser log:\n{string.Join('\n', phone.BrowserLog)}", exception);
        }
    }

    /// <summary>Waits for text in the entry of the newest file.</summary>
    public Task ExpectTextInNewestFileAsync(string selector, string text) =>
        ExpectTextAsync($".file:first-child {selector}", text);

    /// <summary>Saves a screenshot in the folder named by ACTORS_PICTURES, if that variable is set.</summary>
    public Task SaveScreenshotAsync(string name) => phone.SaveScreenshotAsync(name);
}
