using SixLabors.ImageSharp;
using SixLabors.ImageSharp.PixelFormats;
using SixLabors.ImageSharp.Processing;

namespace Actors.Api.Branding;

/// <summary>
/// Puts a transparent logo on a white or dark plate, so that it is visible on any background. The plate is part of the
/// image, because wallets, PDFs and mail programs in dark mode do not apply our style sheets.
/// </summary>
internal static class LogoPlate
{
    private const int MinOpaqueAlpha = 128;
    private const int MinLightLuma = 200;
    private const int MaxDarkLuma = 70;

    private static readonly Rgba32 s_white = new(255, 255, 255);
    private static readonly Rgba32 s_dark = new(27, 31, 42);

    /// <summary>Returns an opaque copy that is no larger than the logo. An opaque logo is copied unchanged.</summary>
    public static Image<Rgba32> Apply(Image<Rgba32> logo)
    {
        var pixels = new Rgba32[logo.Width * logo.Height];
        logo.CopyPixelDataTo(pixels.AsSpan());
        if (Array.TrueForAll(pixels, pixel => pixel.A == byte.MaxValue))
        {
            return logo.Clone();
        }

        var margin = Math.Min(logo.Width, logo.Height) / 10;
        var plate = new Image<Rgba32>(logo.Width + (2 * margin), logo.Height + (2 * margin), ChooseColour(pixels));
        plate.Mutate(context => context.DrawImage(logo, new Point(margin, margin), opacity: 1f));
        LogoImage.ReduceToFit(plate, logo.Width, logo.Height);
        return plate;
    }

    /// <summary>Returns the colour that continues the plate of an image that <see cref="Apply"/> returned.</summary>
    public static Rgba32 GetSurround(Image<Rgba32> plated) => plated[0, 0] == s_dark ? s_dark : s_white;

    /// <summary>Only the outline counts, because white letters inside a blue shield are visible on any plate.</summary>
    private static Rgba32 ChooseColour(Rgba32[] pixels)
    {
        var outline = pixels
            .Where((_, index) => IsOpaque(index) && !(IsOpaque(index - 1) && IsOpaque(index + 1)))
            .Select(pixel => (0.299 * pixel.R) + (0.587 * pixel.G) + (0.114 * pixel.B))
            .ToList();
        var lostOnWhite = outline.Count(luma => luma >= MinLightLuma);
        var lostOnDark = outline.Count(luma => luma <= MaxDarkLuma);
        return lostOnWhite > Math.Max(lostOnDark, outline.Count / 5) ? s_dark : s_white;

        bool IsOpaque(int index) => pixels.ElementAtOrDefault(index).A >= MinOpaqueAlpha;
    }
}
