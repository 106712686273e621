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

    /// <summary>Lists the animations that last over a second, except those that show work in progress.</summary>
    private const string ListLongAnimationsScript = """
        document.getAnimations()
            .filter(({ playState, effect }) => playState === 'running' && effect.getComputedTiming().endTime > 1000)
            .filter(({ effect }) => !effect.target.closest('[aria-busy=true]'))
            .map(({ effect }) => effect.target.cloneNode().outerHTML)
        """;

    private static readonly (int Width, int Height)[] s_screenSizes = [(1280, 800), (740, 360), (360, 740)];

    /// <summary>
    /// Asserts that nothing keeps moving. An animation makes the browser draw every frame, and terminals, scanners and
    /// the console stay open all day on small devices.
    /// </summary>
    public static async Task AssertAtRestAsync(this IPage page, string name)
    {
        var animated = await page.EvaluateAsync<string[]>(ListLongAnimationsScript);
        Assert.True(animated.Length == 0, $"{name} keeps animating:\n{string.Join('\n', animated)}");
    }

    /// <summary>
    /// Asserts that the page has no accessibility violations (axe) in light and dark mode. Also asserts that it does
    /// not scroll horizontally on a desktop, portrait or landscape screen, and that it is at rest. If ACTORS_PICTURES
    /// names a folder, saves screenshots there.
    /// </summary>
    /// <param name="savesWholePage">Whether the screenshots include what is below the visible area.</param>
    public static async Task AssertAccessibleAndResponsiveAsync(
        this IPage page,
        string name,
        bool savesWholePage = false
    )
    {
        await Assertions.Expect(page.Locator(".list[aria-busy]")).ToHaveCountAsync(0);
        await page.AssertAtRestAsync(name);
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
