using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Converts a badge's texts and QR code to outlines, with the same glyphs and positions as the PDF.</summary>
internal static class BadgeOutlines
{
    public static IReadOnlyList<BadgeShape> Trace(BadgeDrawing badge, TextShaper shaper) =>
        [.. badge.Shapes.Select(shape => Trace(shape, shaper))];

    private static BadgeShape Trace(BadgeShape shape, TextShaper shaper) =>
        shape switch
        {
            BadgeShape.QrCode code => TraceQrCode(code),
            BadgeShape.Text text => TraceText(text, shaper),
            _ => shape,
        };

    private static BadgeShape.Outline TraceQrCode(BadgeShape.QrCode code)
    {
        var modules = QrModules.Encode(code.Content);
        var scale = code.Bounds.Width / modules.Size;
        var path = string.Concat(modules.Bars.Select(bar => $"M{bar.X} {bar.Y}h{bar.Length}v1h-{bar.Length}z"));
        return CreateOutline(path, code.Bounds.TopLeft, scale, scale, "#000");
    }

    private static BadgeShape.Outline TraceText(BadgeShape.Text text, TextShaper shaper)
    {
        var path = new StringBuilder();
        foreach (var glyph in shaper.Shape(text.Content, text.Style).Glyphs)
        {
            glyph.Font.GetOutline(glyph.Id).AppendSvg(path, glyph.X, glyph.Y);
        }

        var scale = text.Style.Size / FontFace.UnitsPerEm;
        return CreateOutline(path.ToString(), text.Start, scale, -scale, text.Style.Colour);
    }

    private static BadgeShape.Outline CreateOutline(
        string path,
        XPoint origin,
        double scaleX,
        double scaleY,
        string colour
    )
    {
        var matrix = $"{scaleX:0.#####} 0 0 {scaleY:0.#####} {origin.X:F2} {origin.Y:F2}";
        return new(path, $"matrix({matrix})", colour);
    }
}
