namespace Actors.Organisations;

/// <summary>
/// The colours that are derived from the brand colour, each in the form <c>#rrggbb</c>. Every role has a fixed
/// lightness, so text keeps a contrast of 4.5:1 with any brand colour.
/// </summary>
/// <param name="Deep">The background of covers. It carries white text.</param>
/// <param name="Night">The background of the navigation. It carries white text.</param>
/// <param name="Edge">The borders of fields.</param>
/// <param name="Rings">The five rings of a cover, innermost first. Only the outer two carry text.</param>
public sealed record Palette(
    string Deep,
    string Night,
    string Edge,
    ImmutableArray<string> Rings,
    ColourScheme Light,
    ColourScheme Dark
)
{
    private const double InnerRingLightness = 0.88;
    private const double TealHue = -160;
    private const double MagentaHue = -35;

    /// <summary>Every page and email needs the palette, and an installation has one brand colour.</summary>
    private static volatile CachedPalette? s_last;

    /// <summary>Derives the palette from a colour in the form <c>#rrggbb</c>.</summary>
    public static Palette FromBrand(string colour)
    {
        var last = s_last;
        if (last is null || last.Colour != colour)
        {
            last = new(colour, Derive(colour));
            s_last = last;
        }

        return last.Palette;
    }

    private static Palette Derive(string colour)
    {
        var brand = Oklch.FromHex(colour);
        var night = Shade(0.22, 0.055);
        ImmutableArray<string> rings =
        [
            Shade(InnerRingLightness, (brand.Lightness * brand.Lightness / 4) + 0.03, hueShift: 110),
            Shade(0.73, 0.14, hueShift: 62),
            Shade(0.59, 0.18, hueShift: 26),
            Shade(0.46, 0.18),
            Shade(0.385, 0.16),
        ];

        // A red, amber or green tint would look like the background of an error, a warning or a success.
        var mayTint = brand.Hue is > TealHue and < MagentaHue;
        var light = new ColourScheme(
            Accent: Shade(Math.Min(brand.Lightness, 0.47), 0.19),
            AccentSoft: Shade(0.96, mayTint ? 0.018 : 0),
            OnAccent: Colours.White,
            Ink: Shade(0.22, 0.03),
            InkSoft: Shade(0.49, 0.025),
            Line: Shade(0.92, 0.008),
            Ground: Shade(0.977, 0.004),
            Paper: Colours.White
        );
        var dark = new ColourScheme(
            Accent: Shade(0.78, 0.11),
            AccentSoft: Shade(0.29, mayTint ? 0.05 : 0),
            OnAccent: night,
            Ink: Shade(0.96, 0.006),
            InkSoft: Shade(0.75, 0.02),
            Line: Shade(0.31, 0.016),
            Ground: Shade(0.17, 0.012),
            Paper: Shade(0.215, 0.015)
        );
        return new Palette(Shade(0.33, 0.13), night, Shade(0.62, 0.02), rings, light, dark);

        // The inner rings turn away from the brand's hue, the further the darker the brand colour is.
        string Shade(double lightness, double maxChroma, double hueShift = 0)
        {
            var hue = brand.Hue - (hueShift * (InnerRingLightness - brand.Lightness));
            return new Oklch(lightness, Math.Min(brand.Chroma, maxChroma), hue).ToHex();
        }
    }

    /// <summary>Returns black or white, whichever has more contrast with a background.</summary>
    public static string GetTextColourOn(string background) =>
        Colours.GetContrast(background, Colours.White) >= Colours.GetContrast(background, Colours.Black)
            ? Colours.White
            : Colours.Black;

    private sealed record CachedPalette(string Colour, Palette Palette);
}
