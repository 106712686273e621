using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Actors.SystemKit;

/// <summary>
/// A staff member's browser session in the console. It locates elements by their visible text. All sessions share one
/// Chromium and have separate cookies.
/// </summary>
public sealed class ConsoleBrowser : IAsyncDisposable
{
    private ConsoleBrowser(IPage page) => Page = page;

    public IPage Page { get; }

    public ILocator MainContent => Page.Locator("main");

    /// <summary>The page's top-level heading. An email preview has an <c>h1</c> too, with a lower ARIA level.</summary>
    public ILocator PageHeading => MainContent.Locator("h1:not([aria-level])");

    public ILocator Dialog => Page.Locator("dialog[open]");

    /// <summary>The status message about the last action.</summary>
    public ILocator StatusNotice => Page.Locator("#notice");

    /// <summary>The open dialog or, if there is none, the page's main content.</summary>
    private ILocator ActiveArea => Page.Locator("dialog[open], main:not(:has(dialog))");

    /// <summary>Opens a page of the console.</summary>
    /// <param name="token">The API key to sign in with, or null to stay signed out.</param>
    public static async Task<ConsoleBrowser> OpenAsync(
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
                // A new installation takes this zone, which must not depend on the machine.
                TimezoneId = "Europe/Paris",
                ViewportSize = new() { Width = 1280, Height = 800 },
            }
        );
        context.SetDefaultTimeout(Phone.TimeoutMs);
        if (token is not null)
        {
            await context.APIRequest.PostAsync(
                "/console/sign-in",
                new() { Form = context.APIRequest.CreateFormData().Set("token", token), MaxRedirects = 0 }
            );
        }

        var browser = new ConsoleBrowser(await context.NewPageAsync());
        await browser.Page.GotoAsync(path);
        await browser.MainContent.WaitForAsync();
        return browser;
    }

    /// <summary>Locates the form field that has exactly this label.</summary>
    public ILocator Field(string label) =>
        ActiveArea.GetByLabel(label, new() { Exact = true }).And(Page.Locator("input, select, textarea"));

    /// <summary>Locates the table rows that contain a text, except those that show an imported file as it is.</summary>
    public ILocator Row(string text = "") =>
        MainContent.Locator("tbody tr:not(.import-sheet *)").Filter(new() { HasText = text });

    /// <summary>Locates the entries of an attendee's history that contain a text.</summary>
    public ILocator HistoryEntry(string text) => MainContent.Locator(".history > li").Filter(new() { HasText = text });

    /// <summary>Locates the value (<c>dd</c>) that a description list shows for the given label (<c>dt</c>).</summary>
    public ILocator DetailValue(string name) => MainContent.Locator($"dt:text-is(\"{name}\") + dd");

    /// <summary>Clicks the button or link with exactly this text.</summary>
    public Task ClickAsync(string text, ILocator? within = null) =>
        (within ?? ActiveArea)
            .GetByRole(AriaRole.Button, new() { Name = text, Exact = true })
            .Or((within ?? ActiveArea).GetByRole(AriaRole.Link, new() { Name = text, Exact = true }))
            .ClickAsync();

    /// <summary>Opens the menu of further actions, by default that of the side panel, and clicks one of them.</summary>
    public async Task ClickMoreAsync(string text, ILocator? within = null)
    {
        var menu = (within ?? MainContent.Locator(".panel")).Locator(".action-menu");
        await menu.Locator("[popovertarget]").ClickAsync();
        await ClickAsync(text, menu);
    }

    /// <summary>Follows a link in the menu.</summary>
    public Task ClickMenuAsync(string text) => ClickAsync(text, Page.Locator("#menu"));

    /// <summary>Opens a tab and then, if given, one of its pages.</summary>
    public async Task OpenTabAsync(string tab, string? page = null)
    {
        await FollowLinkAsync(tab, MainContent.Locator(".tabs"));
        if (page is not null)
        {
            await FollowLinkAsync(page, MainContent.Locator(".subtabs"));
        }
    }

    /// <summary>Creates an event without dates, from the home page or the list of events.</summary>
    public async Task CreateEventAsync(string name)
    {
        await ClickAsync("New event");
        await Field("Name").FillAsync(name);
        await SubmitDialogAsync();
        await Expect(PageHeading).ToHaveTextAsync(name);
    }

    /// <summary>Follows one of the steps that an event without attendees offers on its first page.</summary>
    public Task ChooseStepAsync(string step) => FollowLinkAsync(step, MainContent.Locator(".event-steps"));

    /// <summary>Submits or confirms the open dialog and waits until it has closed.</summary>
    public async Task SubmitDialogAsync()
    {
        await Dialog.Locator("[type=submit]").ClickAsync();
        await Expect(Dialog.Locator("form")).ToHaveTextAsync(Array.Empty<string>());
    }

    /// <summary>
    /// Selects a file in the page's file input. First waits until Blazor has attached its event handler to the input.
    /// </summary>
    public async Task ChooseFileAsync(string name, byte[] content)
    {
        await Page.WaitForFunctionAsync("() => document.querySelector('[type=file]')?._blazorInputFileNextFileId >= 0");
        await MainContent
            .Locator("[type=file]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = name,
                    MimeType = "application/octet-stream",
                    Buffer = content,
                }
            );
    }

    /// <summary>Clicks a button or link and returns the downloaded file.</summary>
    public async Task<byte[]> DownloadAsync(string text, ILocator? within = null)
    {
        var download = await Page.RunAndWaitForDownloadAsync(() => ClickAsync(text, within));
        return await File.ReadAllBytesAsync(await download.PathAsync());
    }

    /// <summary>Counts each click on a link or button, and each field that is filled in, ticked or chosen.</summary>
    /// <param name="steps">The steps to count, which must not reload the page.</param>
    public async Task<int> CountActionsAsync(Func<Task> steps)
    {
        await Page.EvaluateAsync(
            """
            () => {
              window.actions = new Set();
              addEventListener('click', (event) => event.target.closest('a, button') && actions.add(event), true);
              addEventListener('input', (event) => actions.add(event.target), true);
            }
            """
        );
        await steps();
        return await Page.EvaluateAsync<int>("() => actions.size");
    }

    public async ValueTask DisposeAsync()
    {
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            // Save the final state of the page, to help diagnose a failed test.
            await Page.ScreenshotAsync(
                new() { Path = Path.Combine(folder, $"last{new Uri(Page.Url).AbsolutePath.Replace('/', '-')}.png") }
            );
        }

        await Page.Context.CloseAsync();
    }

    /// <summary>Clicks a link and waits for its page, which the skip link then names.</summary>
    private async Task FollowLinkAsync(string text, ILocator within)
    {
        var link = within.GetByRole(AriaRole.Link, new() { Name = text, Exact = true });
        var target = new Uri(new Uri(Page.Url), await link.GetAttributeAsync("href"));
        await link.ClickAsync();
        await Expect(Page.Locator("[data-skip]")).ToHaveAttributeAsync("href", $"{target.AbsolutePath}#main");
    }
}
