using System.Numerics;
using SixLabors.ImageSharp;
using SixLabors.ImageSharp.PixelFormats;

namespace Actors.Api.Branding;

/// <summary>
/// Draws the icon of an organisation without a logo: a tick in a viewfinder, on the brand colour. The coordinates are
/// those of web/icons/icon.svg, relative to its centre. Each pixel is shaded by its distance from the shapes.
/// </summary>
internal static class DefaultIcon
{
    private const float HalfSize = 256;
    private const float CornerRadius = 112;
    private const float FrameHalfSize = 138;
    private const float FrameRadius = 28;
    private const float FrameGap = 66;
    private const float FrameHalfStroke = 17;
    private const float TickHalfStroke = 21;
    private const float MaskableScale = 0.78f;

    private static readonly Vector2[] s_tick = [new(-72, 6), new(-22, 56), new(74, -52)];

    public static Image<Rgba32> Draw(int pixels, string colour, bool isMaskable)
    {
        var background = Color.ParseHex(colour).ToPixel<Rgba32>().ToVector4();
        var pixelSize = 2 * HalfSize / pixels;
        var scale = isMaskable ? MaskableScale : 1;
        var image = new Image<Rgba32>(pixels, pixels);
        for (var y = 0; y < pixels; y++)
        {
            for (var x = 0; x < pixels; x++)
            {
                var point = (new Vector2(x + 0.5f, y + 0.5f) * pixelSize) - new Vector2(HalfSize);
                var toMark = Math.Min(MeasureToFrame(point / scale), MeasureToTick(point / scale)) * scale;
                var shade = Vector4.Lerp(background, Vector4.One, GetCoverage(toMark / pixelSize));
                shade.W = isMaskable ? 1 : GetCoverage(MeasureToSquare(point, HalfSize, CornerRadius) / pixelSize);
                image[x, y] = new Rgba32(shade);
            }
        }

        return image;
    }

    private static float GetCoverage(float distanceInPixels) => Math.Clamp(0.5f - distanceInPixels, 0, 1);

    /// <summary>Returns the distance from a rounded square. Like the other distances, it is negative inside.</summary>
    private static float MeasureToSquare(Vector2 point, float halfSize, float radius)
    {
        var offset = Vector2.Abs(point) - new Vector2(halfSize - radius);
        return Vector2.Max(offset, Vector2.Zero).Length() + Math.Min(Math.Max(offset.X, offset.Y), 0) - radius;
    }

    private static float MeasureToFrame(Vector2 point)
    {
        var far = Math.Max(Math.Abs(point.X), Math.Abs(point.Y));
        var near = Math.Min(Math.Abs(point.X), Math.Abs(point.Y));
        var toLine =
            near < FrameGap
                ? Vector2.Distance(new Vector2(far, near), new Vector2(FrameHalfSize, FrameGap))
                : Math.Abs(MeasureToSquare(point, FrameHalfSize, FrameRadius));
        return toLine - FrameHalfStroke;
    }

    private static float MeasureToTick(Vector2 point) =>
        Math.Min(MeasureToSegment(point, s_tick[0], s_tick[1]), MeasureToSegment(point, s_tick[1], s_tick[2]))
        - TickHalfStroke;

    private static float MeasureToSegment(Vector2 point, Vector2 start, Vector2 end)
    {
        var direction = end - start;
        var share = Math.Clamp(Vector2.Dot(point - start, direction) / direction.LengthSquared(), 0, 1);
        return Vector2.Distance(point, start + (direction * share));
    }
}
