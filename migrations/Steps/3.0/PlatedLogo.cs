namespace Actors.Migrations;

/// <summary>Puts a logo that 1.0 stored with its transparency on a white or dark plate, as an upload does.</summary>
[Step("3.0", "300-platform-logo-plate")]
internal sealed class PlatedLogo : IStep
{
    private const int MinOpaqueAlpha = 128;
    private const int MinLightLuma = 200;
    private const int MaxDarkLuma = 70;

    private static readonly byte[] s_white = [255, 255, 255];
    private static readonly byte[] s_dark = [27, 31, 42];

    public void Run(StoredData data)
    {
        var png = data.Scalar<byte[]?>("SELECT value FROM organisation_setting WHERE name = 'logo'");
        if (png is null || RgbaPng.Read(png) is not { } logo || logo.Pixels.Chunk(4).All(pixel => pixel[3] == 255))
        {
            return;
        }

        data.Execute(
            "UPDATE organisation_setting SET value = @value, version = @version WHERE name = 'logo'",
            new { value = PutOnPlate(logo).Write(), version = Guid.NewGuid().ToString("N") }
        );
    }

    /// <summary>Adds a margin, and reduces the result so that it is no larger than the logo.</summary>
    private static RgbaPng PutOnPlate(RgbaPng logo)
    {
        var colour = ChooseColour(logo);
        var margin = Math.Min(logo.Width, logo.Height) / 10;
        var shorterSide = Math.Min(logo.Width, logo.Height);
        var step = (shorterSide + (2.0 * margin)) / shorterSide;
        var width = (int)Math.Round((logo.Width + (2 * margin)) / step);
        var height = (int)Math.Round((logo.Height + (2 * margin)) / step);
        var pixels = new byte[4 * width * height];
        for (var index = 0; index < pixels.Length; index++)
        {
            var (pixel, channel) = Math.DivRem(index, 4);
            var (y, x) = Math.DivRem(pixel, width);
            pixels[index] = channel == 3 ? byte.MaxValue : Interpolate(ToSource(x), ToSource(y), channel);
        }

        return new(width, height, pixels);

        double ToSource(int position) => ((position + 0.5) * step) - 0.5 - margin;

        byte Interpolate(double x, double y, int channel)
        {
            var left = (int)Math.Floor(x);
            var top = (int)Math.Floor(y);
            var upper = double.Lerp(Blend(left, top, channel), Blend(left + 1, top, channel), x - left);
            var lower = double.Lerp(Blend(left, top + 1, channel), Blend(left + 1, top + 1, channel), x - left);
            return (byte)Math.Round(double.Lerp(upper, lower, y - top));
        }

        double Blend(int x, int y, int channel)
        {
            if (x < 0 || y < 0 || x >= logo.Width || y >= logo.Height)
            {
                return colour[channel];
            }

            var offset = 4 * ((y * logo.Width) + x);
            return double.Lerp(colour[channel], logo.Pixels[offset + channel], logo.Pixels[offset + 3] / 255.0);
        }
    }

    /// <summary>Only the outline counts, because white letters inside a blue shield are visible on any plate.</summary>
    private static byte[] ChooseColour(RgbaPng logo)
    {
        var pixels = logo.Pixels.Chunk(4).ToArray();
        var outline = pixels
            .Where((_, index) => IsOpaque(index) && !(IsOpaque(index - 1) && IsOpaque(index + 1)))
            .Select(pixel => (0.299 * pixel[0]) + (0.587 * pixel[1]) + (0.114 * pixel[2]))
            .ToList();
        var lostOnWhite = outline.Count(luma => luma >= MinLightLuma);
        var lostOnDark = outline.Count(luma => luma <= MaxDarkLuma);
        return lostOnWhite > Math.Max(lostOnDark, outline.Count / 5) ? s_dark : s_white;

        bool IsOpaque(int index) => pixels.ElementAtOrDefault(index)?[3] >= MinOpaqueAlpha;
    }
}
