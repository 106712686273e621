using System.Text.RegularExpressions;
using Actors.Api.Branding;
using Actors.Organisations;

namespace Actors.Platform.Tests.Operations;

public sealed partial class PaletteTests
{
    private const double TextContrast = 4.5;
    private const double BorderContrast = 3;

    [Fact]
    public void FromBrand_AnyColour_KeepsTextReadable()
    {
        // The sweep includes white, black, the greys and the pure hues.
        string[] levels = ["00", "33", "66", "99", "cc", "ff"];
        var brands = levels.SelectMany(red =>
            levels.SelectMany(green => levels.Select(blue => $"#{red}{green}{blue}"))
        );

        Assert.All(brands, brand =>
        {
            var palette = Palette.FromBrand(brand);
            AssertReadable(palette.Light, palette.Edge);
            AssertReadable(palette.Dark, palette.Edge);
            AssertContrast(palette.Dark.Accent, palette.Deep, TextContrast);
            foreach (var cover in (string[])[palette.Deep, palette.Night, palette.Rings[3], palette.Rings[4]])
            {
                AssertContrast(Colours.White, cover, TextContrast);
            }
        });
    }

    [Theory]
    [InlineData("#c8102e")]
    [InlineData("#00843d")]
    [InlineData("#ffb000")]
    [InlineData("#ffe4ec")]
    public void FromBrand_LikeAStatusColour_TintsNoBackground(string brand)
    {
        var palette = Palette.FromBrand(brand);
        var grey = Palette.FromBrand("#808080");

        Assert.Equal(grey.Light.AccentSoft, palette.Light.AccentSoft);
        Assert.Equal(grey.Dark.AccentSoft, palette.Dark.AccentSoft);
    }

    [Theory]
    [InlineData("--tone: var(--accent")]
    [InlineData("var(--tone, var(--accent")]
    [InlineData("color: var(--accent); background: var(--accent-soft)")]
    [InlineData("outline: 3px solid var(--accent)")]
    public void StyleSheets_DrawNoStateInTheBrandColour(string declaration) =>
        Assert.DoesNotContain(
            Directory.GetFiles(Repository.PathOf("web/src"), "*.css", SearchOption.AllDirectories),
            path =>
                string.Join(' ', File.ReadLines(path).Select(line => line.Trim()))
                    .Contains(declaration, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("#ffff00", Colours.Black)]
    [InlineData("#2447c5", Colours.White)]
    public void GetTextColourOn_Background_ChoosesTheHigherContrast(string background, string expected) =>
        Assert.Equal(expected, Palette.GetTextColourOn(background));

    [Fact]
    public async Task DefaultTokens_InTheStyleSheet_EqualTheDefaultPalette()
    {
        var path = Repository.PathOf("web/src/shared/styles/tokens.css");
        var sheet = await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken);
        var palette = new OrganisationProfile().Palette;
        var dark = ThemeStyleSheet.GetTokens(palette.Dark).ToList();

        // The dark colours appear twice: for dark surfaces, and for the dark appearance.
        var expected = ThemeStyleSheet
            .GetSharedTokens(palette)
            .Concat(ThemeStyleSheet.GetTokens(palette.Light))
            .Concat(dark)
            .Concat(dark)
            .ToList();
        var declared = TokenRegex()
            .Matches(sheet)
            .Select(match => (Name: match.Groups["name"].Value, Colour: match.Groups["colour"].Value))
            .Where(token => expected.Exists(known => known.Name == token.Name))
            .ToList();
        Assert.Equal(expected, declared);
    }

    private static void AssertReadable(ColourScheme scheme, string edge)
    {
        AssertContrast(scheme.OnAccent, scheme.Accent, TextContrast);
        AssertContrast(edge, scheme.Paper, BorderContrast);
        foreach (var background in (string[])[scheme.Paper, scheme.Ground, scheme.AccentSoft])
        {
            AssertContrast(scheme.Ink, background, TextContrast);
            AssertContrast(scheme.InkSoft, background, TextContrast);
            AssertContrast(scheme.Accent, background, TextContrast);
        }
    }

    private static void AssertContrast(string text, string background, double minimum) =>
        Assert.True(Colours.GetContrast(text, background) >= minimum, $"{text} on {background}");

    [GeneratedRegex("--(?<name>[a-z0-9-]+): (?<colour>#[0-9a-f]{6});", RegexOptions.NonBacktracking)]
    private static partial Regex TokenRegex();
}
