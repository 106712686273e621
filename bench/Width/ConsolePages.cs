using Microsoft.Playwright;

namespace Actors.Bench.Width;

/// <summary>Measures what the API process uses when a signed-in administrator opens a page of the console.</summary>
internal static class ConsolePages
{
    /// <summary>Each opening starts from this page, which does not refresh itself.</summary>
    private const string RestingPath = "/console/account";

    private const string FailureSelector =
        "main > .note[role=alert], main h1:text-is('Something went wrong'), main h1:text-is('Page not found')";

    /// <summary>Adds a step for each page.</summary>
    public static Task MeasureAsync(Installation site, params string[] paths) =>
        MeasureAsync(site, paths, followsTabs: false);

    /// <summary>Adds a step for each page, and for each that its tabs lead to.</summary>
    public static Task MeasureWithTabsAsync(Installation site, params string[] paths) =>
        MeasureAsync(site, paths, followsTabs: true);

    private static async Task MeasureAsync(Installation site, string[] paths, bool followsTabs)
    {
        await using var browser = await ConsoleBrowser.OpenAsync(site.Api.BaseAddress, RestingPath);
        var page = browser.Page;
        var found = paths.ToList();
        for (var index = 0; index < found.Count; index++)
        {
            var path = found[index];
            await site.RecordAsync(new(GetName(path), Floor.Request, Interface.Console), async () =>
            {
                // The first opening compiles the page's code.
                await OpenAsync(page, path);
                if (followsTabs)
                {
                    found.AddRange([.. (await ListTabsAsync(page)).Except(found)]);
                }

                await RestAsync(page);
                var cost = await Meter.MeasureAsync(site.Api.ProcessId, items: 1, () => OpenAsync(page, path));
                await ThrowIfFailedAsync(page);
                return cost;
            });
            await RestAsync(page);
        }
    }

    /// <summary>Leaves out the IDs, which differ between installations.</summary>
    private static string GetName(string path) =>
        string.Join('/', path.Split('/').Select(segment => segment.Any(char.IsAsciiDigit) ? "{id}" : segment));

    private static Task<string[]> ListTabsAsync(IPage page) =>
        page.Locator("main :is(.tabs, .subtabs) a").EvaluateAllAsync<string[]>("links => links.map(a => a.pathname)");

    /// <summary>Follows a link within the console, and waits until the page's lists are loaded.</summary>
    private static async Task OpenAsync(IPage page, string path)
    {
        await page.EvaluateAsync("path => Blazor.navigateTo(path)", path);

        // The skip link names the current page. An unknown path leaves the console, for an error page without it.
        await WaitForAsync(page, $"[data-skip]:not([href^='{RestingPath}']), body:not(:has([data-skip])) h1");
        await WaitForAsync(page, "h1");
        await WaitForAsync(page, "main [aria-busy=true]", WaitForSelectorState.Detached);
        await ThrowIfFailedAsync(page);
    }

    private static async Task RestAsync(IPage page)
    {
        if (await page.Locator("[data-skip]").CountAsync() == 0)
        {
            await page.GotoAsync(RestingPath);
        }
        else
        {
            await page.EvaluateAsync("path => Blazor.navigateTo(path)", RestingPath);
        }

        await WaitForAsync(page, $"[data-skip][href^='{RestingPath}']");
    }

    private static Task WaitForAsync(
        IPage page,
        string selector,
        WaitForSelectorState state = WaitForSelectorState.Attached
    ) => page.Locator(selector).First.WaitForAsync(new() { State = state });

    private static async Task ThrowIfFailedAsync(IPage page)
    {
        if (await page.Locator(FailureSelector).AllInnerTextsAsync() is [var failure, ..])
        {
            throw new InvalidDataException(failure);
        }
    }
}
