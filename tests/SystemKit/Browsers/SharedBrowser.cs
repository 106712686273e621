using Microsoft.Playwright;

namespace Actors.SystemKit;

/// <summary>
/// A headless Chromium process, shared by the tests that need no camera. Each test gets its own browser context, with
/// separate cookies and storage. The clipboard is shared.
/// </summary>
internal static class SharedBrowser
{
    private static readonly Lock s_lock = new();
    private static Task<IBrowser>? s_browser;

    public static async Task<IBrowserContext> NewContextAsync(BrowserNewContextOptions options)
    {
        Phone.RequireChromium();
        var browser = await GetAsync();
        return await browser.NewContextAsync(options);
    }

    private static Task<IBrowser> GetAsync()
    {
        lock (s_lock)
        {
            return s_browser ??= LaunchAsync();
        }
    }

    private static async Task<IBrowser> LaunchAsync()
    {
        Assertions.SetDefaultExpectTimeout(Phone.TimeoutMs);
        var playwright = await Phone.GetPlaywrightAsync();
        return await playwright.Chromium.LaunchAsync(
            new()
            {
                ExecutablePath = Phone.HeadlessShellPath,
                Args = [.. Phone.GetChromiumArguments(cameras: 0), .. Phone.NoLocalNetworkArguments],
            }
        );
    }
}
