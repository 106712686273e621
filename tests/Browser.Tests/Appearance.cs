using Deque.AxeCore.Commons;

namespace Actors.Browser.Tests;

/// <summary>What every page owes its visitors, whatever it shows.</summary>
internal static class Appearance
{
    /// <summary>Only colours differ in the dark.</summary>
    private const string RunAxe = """
        async isDark => (await axe.run({ resultTypes: ['violations'], iframes: false, ...isDark && { runOnly: ['cat.color'], rules: { 'color-contrast-enhanced': { enabled: false } } } }))
            .violations.flatMap(rule => rule.nodes.map(node => `${rule.id}: ${node.html}`))
        """;

    private static readonly (int Width, int Height)[] Screens = [(1280, 800), (740, 360), (360, 740)];

    /// <summary>
    /// Light and dark, the page passes axe and is no wider than a desk's screen, a turned phone and an upright one.
    /// Screenshots of the six go to the folder ACTORS_PICTURES, when there is one.
    /// </summary>
    public static async Task CheckAppearanceAsync(this IPage page, string name)
    {
        await Assertions.Expect(page.Locator(".list[aria-busy]")).ToHaveCountAsync(0);
        if (!await page.EvaluateAsync<bool>("'axe' in window"))
        {
            await page.EvaluateAsync(new BundledAxeScriptProvider().GetScript());
        }

        var (before, folder) = (page.ViewportSize!, Environment.GetEnvironmentVariable("ACTORS_PICTURES"));
        foreach (var scheme in (ColorScheme[])[ColorScheme.Dark, ColorScheme.Light])
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme, ReducedMotion = ReducedMotion.Reduce });
            // the layout is the same in the dark
            foreach (var (width, height) in folder is null && scheme is ColorScheme.Dark ? [] : Screens)
            {
                await page.SetViewportSizeAsync(width, height);
                if (folder is not null)
                {
                    await page.ScreenshotAsync(
                        new() { Path = Path.Combine(folder, $"{name}-{width}x{height}-{scheme}.png") }
                    );
                }

                Assert.True(
                    await page.EvaluateAsync<int>("document.documentElement.scrollWidth") <= width,
                    $"{name} is wider than {width} pixels."
                );
            }

            var violations = await page.EvaluateAsync<string[]>(RunAxe, scheme is ColorScheme.Dark);
            Assert.True(violations.Length == 0, $"{name}, {scheme}:\n{string.Join('\n', violations)}");
        }

        await page.SetViewportSizeAsync(before.Width, before.Height);
    }
}
