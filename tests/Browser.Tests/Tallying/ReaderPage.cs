using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>The page object for the reader page.</summary>
public sealed class ReaderPage(Phone phone)
{
    private IPage Page => phone.Page;

    /// <summary>The full-screen scan result.</summary>
    public ILocator ScanResult => Page.Locator("#answer[open]");

    /// <summary>The rows of the search results.</summary>
    public ILocator SearchResults => Page.Locator("#search-results > li");

    /// <summary>The rows of the recent scans. Only the last scan is listed until the list is expanded.</summary>
    public ILocator RecentScans => Page.Locator("#recent-list > li");

    /// <summary>The button that shows the number of items to review.</summary>
    public ILocator ReviewButton => Page.Locator("#review");

    /// <summary>The element in the details sheet that shows whether any scans are still unsent.</summary>
    public ILocator UnsentScansStatus => Page.Locator("#pending");

    /// <summary>
    /// Opens the reader and waits until it is ready. The camera starts automatically because permission was granted.
    /// </summary>
    public async Task OpenAsync(Uri address)
    {
        await Page.GotoAsync(address.ToString());
        await Expect(Page.Locator("#app")).ToBeVisibleAsync();
    }

    /// <summary>Waits until the service worker controls the page, so that it can open offline.</summary>
    public async Task WaitForServiceWorkerAsync()
    {
        await Page.EvaluateAsync("() => navigator.serviceWorker.ready.then(() => null)");
        await Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null");
    }

    /// <summary>Types a QR code's text as a handheld barcode scanner does.</summary>
    public Task ScanWithHandScannerAsync(string code) => Page.EvaluateAsync(Phone.TypeAsScannerScript, code);

    /// <summary>
    /// Scans a QR code with the simulated handheld scanner, waits for a result of the given kind and dismisses it.
    /// <see cref="ExpectResultAsync"/> lists the kinds.
    /// </summary>
    public async Task ScanAsync(string code, string resultKind)
    {
        // An accepted scan's result may close by itself before a busy machine has seen it. It keeps its tone.
        await Page.EvaluateAsync("() => delete document.getElementById('answer').dataset.tone");
        await ScanWithHandScannerAsync(code);
        await WaitForResultAsync("#answer", resultKind);
        await Page.Keyboard.PressAsync("Escape");
        await Expect(ScanResult).Not.ToBeVisibleAsync();
    }

    /// <summary>Scans a QR code, waits for a refusal with the given explanation and dismisses it.</summary>
    public async Task ScanAndExpectRefusalAsync(string code, string explanation, string screenshotName)
    {
        await ScanWithHandScannerAsync(code);
        await ExpectResultAsync("refused");
        await ExpectTextAsync("#answer-reason", explanation);
        await SaveScreenshotAsync(screenshotName);
        await DismissResultAsync();
    }

    /// <summary>Enters the short code that is printed under a QR code.</summary>
    public async Task TypeShortCodeAsync(string code)
    {
        await SearchAsync(code);
        await Page.Locator("#search").PressAsync("Enter");
    }

    /// <summary>Opens the search if necessary, types a text and waits for its results.</summary>
    public async Task SearchAsync(string text)
    {
        if (!await Page.Locator("#search").IsVisibleAsync())
        {
            await Page.Locator("#open-search").ClickAsync();
        }

        await Page.Locator("#search").FillAsync(text);
        await Expect(Page.Locator("#search-results")).ToHaveAttributeAsync("data-query", text);
    }

    /// <summary>Opens the sheet with the sync state, the occupancy, the other doors and the settings.</summary>
    public Task OpenDetailsAsync() => Page.Locator("#status").ClickAsync();

    /// <summary>Opens the dialog with the occupancy per door and the other readers.</summary>
    public async Task OpenOccupancyAsync()
    {
        await OpenDetailsAsync();
        await Page.Locator("#counter").ClickAsync();
    }

    /// <summary>Waits until the phone has stored the page and all tickets and scans.</summary>
    public Task WaitUntilReadyForOfflineUseAsync() => Page.Locator("#app[data-ready=true]").WaitForAsync();

    /// <summary>Waits until a sync with the API has completed.</summary>
    public Task WaitUntilSynchronisedAsync() => Page.Locator(".status[data-stale=false]").WaitForAsync();

    /// <summary>Dismisses the scan result.</summary>
    public async Task DismissResultAsync()
    {
        await Page.Locator("#answer-dismiss").ClickAsync();
        await Expect(ScanResult).Not.ToBeVisibleAsync();
    }

    /// <summary>Dismisses the scan result and stops the camera.</summary>
    public async Task StopCameraAsync()
    {
        await Page.EvaluateAsync(
            "() => { document.getElementById('answer').close(); document.getElementById('stop').click(); }"
        );
        await Expect(Page.Locator("#start")).ToBeVisibleAsync();
    }

    /// <summary>Opens the list of items to review.</summary>
    public Task OpenReviewAsync() => Page.EvaluateAsync("() => document.getElementById('review').click()");

    /// <summary>Waits until the page shows a scan result of the given kind.</summary>
    /// <param name="resultKind">
    /// The kind of result: admitted, duplicate (already checked in), left (checked out), refused, unconfirmed,
    /// note (the ticket's note awaits confirmation) or valid.
    /// </param>
    public Task ExpectResultAsync(string resultKind) => WaitForResultAsync("#answer[open]", resultKind);

    public Task ExpectTextAsync(string selector, string text) =>
        Expect(Page.Locator(selector)).ToContainTextAsync(text);

    /// <summary>Saves a screenshot in the folder named by ACTORS_PICTURES, if that variable is set.</summary>
    public Task SaveScreenshotAsync(string name) => phone.SaveScreenshotAsync(name);

    private async Task WaitForResultAsync(string selector, string resultKind)
    {
        var options = new LocatorWaitForOptions { State = WaitForSelectorState.Attached };
        try
        {
            await Page.Locator($"{selector}[data-tone={resultKind}]").WaitForAsync(options);
        }
        catch (TimeoutException exception)
        {
            await SaveScreenshotAsync("missing-" + resultKind);
            throw new TimeoutException(
                $"No scan result with tone '{resultKind}'. Browser log:\n{string.Join('\n', phone.BrowserLog)}",
                exception
            );
        }
    }
}
