using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Actors.SystemKit;

/// <summary>One of the staff at the console, who finds things by their words. All desks share one Chromium, each with cookies of its own.</summary>
public sealed class Desk : IAsyncDisposable
{
    private Desk(IPage page) => Page = page;

    public IPage Page { get; }

    public ILocator Main => Page.Locator("main");

    public ILocator Dialog => Page.Locator("dialog[open]");

    /// <summary>What the page says of the last action.</summary>
    public ILocator Notice => Page.Locator("#notice");

    /// <summary>The open dialog, or else the page without its menu.</summary>
    private ILocator Front => Page.Locator("dialog[open], main:not(:has(dialog))");

    /// <summary>Opens a page of the console.</summary>
    /// <param name="token">What to sign in with; null to stay signed out.</param>
    public static async Task<Desk> OpenAsync(
        Uri site,
        string path = "/console",
        string? token = ApiProcess.AdminToken,
        string locale = "en-GB"
    )
    {
        var context = await SharedBrowser.NewContextAsync(
            new()
            {
                BaseURL = site.ToString(),
                IgnoreHTTPSErrors = true,
                Locale = locale,
                ViewportSize = new() { Width = 1280, Height = 800 },
            }
        );
        context.SetDefaultTimeout(Phone.PatienceMs);
        if (token is not null)
        {
            await context.APIRequest.PostAsync(
                "/console/sign-in",
                new() { Form = context.APIRequest.CreateFormData().Set("token", token), MaxRedirects = 0 }
            );
        }

        var desk = new Desk(await context.NewPageAsync());
        await desk.Page.GotoAsync(path);
        await desk.Main.WaitForAsync();
        return desk;
    }

    public ILocator Field(string label) =>
        Front.GetByLabel(label, new() { Exact = true }).And(Page.Locator("input, select, textarea"));

    /// <summary>The rows of tables that contain a text.</summary>
    public ILocator Row(string text = "") => Main.Locator("tbody tr").Filter(new() { HasText = text });

    /// <summary>The value of a figure or a fact.</summary>
    public ILocator Value(string name) => Main.Locator($"dt:text-is(\"{name}\") + dd");

    /// <summary>Clicks the button or link with exactly these words.</summary>
    public Task ClickAsync(string words, ILocator? within = null) =>
        (within ?? Front)
            .GetByRole(AriaRole.Button, new() { Name = words, Exact = true })
            .Or((within ?? Front).GetByRole(AriaRole.Link, new() { Name = words, Exact = true }))
            .ClickAsync();

    /// <summary>Follows a link of the menu.</summary>
    public Task GoAsync(string words) => ClickAsync(words, Page.Locator("#menu"));

    /// <summary>Sends the form of the open dialog, or confirms its question, and waits until it has closed.</summary>
    public async Task SubmitAsync()
    {
        await Dialog.Locator("[type=submit]").ClickAsync();
        await Expect(Dialog.Locator("form")).ToHaveTextAsync(Array.Empty<string>());
    }

    /// <summary>Chooses a file in the page's file field, once Blazor listens to it.</summary>
    public async Task ChooseFileAsync(string name, byte[] content)
    {
        await Page.WaitForFunctionAsync("() => document.querySelector('[type=file]')?._blazorInputFileNextFileId >= 0");
        await Main.Locator("[type=file]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = name,
                    MimeType = "application/octet-stream",
                    Buffer = content,
                }
            );
    }

    /// <summary>Clicks and returns the file that comes.</summary>
    public async Task<byte[]> DownloadAsync(string words, ILocator? within = null)
    {
        var download = await Page.RunAndWaitForDownloadAsync(() => ClickAsync(words, within));
        return await File.ReadAllBytesAsync(await download.PathAsync());
    }

    public async ValueTask DisposeAsync()
    {
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            // where a test that failed was left
            await Page.ScreenshotAsync(
                new() { Path = Path.Combine(folder, $"last{new Uri(Page.Url).AbsolutePath.Replace('/', '-')}.png") }
            );
        }

        await Page.Context.CloseAsync();
    }
}
