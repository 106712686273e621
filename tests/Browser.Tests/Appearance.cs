using Deque.AxeCore.Commons;

namespace Actors.Browser.Tests;

/// <summary>Accessibility and layout checks that apply to every page.</summary>
internal static class Appearance
{
    /// <summary>
    /// A script that runs the axe accessibility checker. In dark mode it checks only the colour rules, because nothing
    /// else differs.
    /// </summary>
    private const string RunAxeScript = """
        async isDark => (await axe.run({ resultTypes: ['violations'], iframes: false, ...isDark && { runOnly: ['cat.color'], rules: { 'color-contrast-enhanced': { enabled: false } } } }))
            .violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.html}`))
        """;

    private static readonly (int Width, int Height)[] s_screenSizes = [(1280, 800), (740, 360), (360, 740)];

    /// <summary>
    /// Asserts that the page has no accessibility violations (axe) in light and dark mode. Also asserts that it does
    /// not scroll horizontally on a desktop, portrait or landscape screen. If ACTORS_PICTURES names a folder, saves
    /// screenshots there.
    /// </summary>
    /// <param name="savesWholePage">Whether the screenshots include what is below the visible area.</param>
    public static async Task AssertAccessibleAndResponsiveAsync(
        this IPage page,
        string name,
        bool savesWholePage = false
    )
    {
        await Assertions.Expect(page.Locator(".list[aria-busy]")).ToHaveCountAsync(0);
        if (!await page.EvaluateAsync<bool>("'axe' in window"))
        {
            await page.EvaluateAsync(new BundledAxeScriptProvider().GetScript());
        }

        var before = page.ViewportSize!;
        var folder = Environment.GetEnvironmentVariable("ACTORS_PICTURES");
        foreach (var scheme in (ColorScheme[])[ColorScheme.Dark, ColorScheme.Light])
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme, ReducedMotion = ReducedMotion.Reduce });
            // The layout is the same in both modes, so check the screen sizes only in light mode. Screenshots, if
            // requested, are taken in both.
            foreach (var (width, height) in folder is null && scheme is ColorScheme.Dark ? [] : s_screenSizes)
            {
                await page.SetViewportSizeAsync(width, height);
                if (folder is not null)
                {
                    var path = Path.Combine(folder, $"{name}-{width}x{height}-{scheme}.png");
                    await page.ScreenshotAsync(new() { Path = path, FullPage = savesWholePage });
                }

                Assert.True(
                    await page.EvaluateAsync<int>("document.documentElement.scrollWidth") <= width,
                    $"{name} is wider than {width} pixels."
                );
            }

            var violations = await page.EvaluateAsync<string[]>(RunAxeScript, scheme is ColorScheme.Dark);
            Assert.True(violations.Length == 0, $"{name}, {scheme}:\n{string.Join('\n', violations)}");
        }

        await page.SetViewportSizeAsync(before.Width, before.Height);
    }
}
