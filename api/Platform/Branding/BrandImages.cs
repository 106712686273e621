using System.Collections.Concurrent;
using Actors.Api.Pictures;
using SkiaSharp;

namespace Actors.Api.Branding;

/// <summary>Renders the organisation's logo, or else the default icon, as PNG in the sizes that are needed.</summary>
public sealed class BrandImages(OrganisationProvider organisation)
{
    // A launcher may crop a maskable icon to a circle of 80 % of its width.
    private const double MaskableDiameter = 0.78;
    private const double IconShare = 0.84;

    private volatile ImageCache _cache = new("");

    private enum ImageKind
    {
        Logo,
        Icon,
        MaskableIcon,
    }

    /// <summary>Returns a square icon. Pass only constant sizes, because each size stays in memory.</summary>
    /// <param name="maskable">Whether the icon must be opaque to its edges, and survive being cropped to a circle.</param>
    public byte[] GetIcon(int pixels, bool maskable = false) =>
        Get(maskable ? ImageKind.MaskableIcon : ImageKind.Icon, pixels, pixels);

    /// <summary>Returns the logo, reduced to fit. Pass only constant sizes, because each size stays in memory.</summary>
    public byte[] GetLogo(int maxWidth, int maxHeight) => Get(ImageKind.Logo, maxWidth, maxHeight);

    private static byte[] Render(OrganisationLogo? logo, string colour, ImageKind kind, int width, int height)
    {
        var palette = Palette.FromBrand(colour);
        if (logo is null)
        {
            var size = Math.Min(width, height);
            using var fallback = DefaultIcon.Draw(size, palette.Light.Accent, kind is ImageKind.MaskableIcon);
            return Bitmaps.ToPng(fallback);
        }

        using var image = SKBitmap.Decode(logo.Png);
        if (kind is ImageKind.Logo)
        {
            using var reduced = Bitmaps.ReduceToFit(image, width, height);
            return Bitmaps.ToPng(reduced);
        }

        var background = LogoPlate.GetSurround(image);
        var scale =
            kind is ImageKind.MaskableIcon
                ? width * MaskableDiameter / double.Hypot(image.Width, image.Height)
                : width * IconShare / Math.Max(image.Width, image.Height);
        var scaled = Bitmaps.Scale(image.Info.Size, scale);
        var position = new SKPointI((width - scaled.Width) / 2, (height - scaled.Height) / 2);
        using var icon = Bitmaps.Create(width, height, background);
        using var canvas = new SKCanvas(icon);
        Bitmaps.Draw(canvas, image, SKRect.Create(position, scaled));
        return Bitmaps.ToPng(icon);
    }

    private byte[] Get(ImageKind kind, int width, int height)
    {
        var logo = organisation.Logo;
        var colour = organisation.Current.Colour;
        var version = $"{logo?.Version}{colour}";
        var cache = _cache;
        if (cache.Version != version)
        {
            cache = new ImageCache(version);
            _cache = cache;
        }

        // Lazy makes concurrent requests share one rendering.
        var candidate = new Lazy<byte[]>(() => Render(logo, colour, kind, width, height));
        return cache.Images.GetOrAdd((kind, width, height), candidate).Value;
    }

    private sealed class ImageCache(string version)
    {
        public string Version => version;

        public ConcurrentDictionary<(ImageKind Kind, int Width, int Height), Lazy<byte[]>> Images { get; } = new();
    }
}
