using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Draws a badge as inline SVG, with the same glyphs and positions as in the PDF.</summary>
/// <remarks>Text becomes outlines, so the markup contains no user input other than validated colours.</remarks>
internal static class BadgeSvg
{
    public static string Write(BadgeDrawing badge, TextShaper shaper)
    {
        var svg = new StringBuilder($"""<svg viewBox="0 0 {badge.Size.Width:F2} {badge.Size.Height:F2}">""");
        svg.Append("""<rect width="100%" height="100%" fill="#fff"/>""");
        foreach (var shape in badge.Shapes)
        {
            svg.Append(
                shape switch
                {
                    BadgeShape.Band band => $"""<rect {FormatBounds(band.Bounds)} fill="{band.Colour}"/>""",
                    BadgeShape.Circle circle => FormatCircle(circle),
                    BadgeShape.Logo logo => $"""<image {FormatBounds(logo.Bounds)} href="/brand/logo.png"/>""",
                    BadgeShape.QrCode code => FormatQrCode(code),
                    BadgeShape.Text text => FormatText(text, shaper),
                    _ => "",
                }
            );
        }

        return svg.Append("</svg>").ToString();
    }

    private static string FormatBounds(XRect bounds) =>
        $"x=\"{bounds.X:F2}\" y=\"{bounds.Y:F2}\" width=\"{bounds.Width:F2}\" height=\"{bounds.Height:F2}\"";

    private static string FormatCircle(BadgeShape.Circle circle) =>
        $"""<circle cx="{circle.Centre.X:F2}" cy="{circle.Centre.Y:F2}" r="{circle.Radius:F2}" fill="{circle.Colour}"/>""";

    private static string FormatQrCode(BadgeShape.QrCode code)
    {
        var modules = QrModules.Encode(code.Content);
        var scale = code.Bounds.Width / modules.Size;
        var path = string.Concat(modules.Bars.Select(bar => $"M{bar.X} {bar.Y}h{bar.Length}v1h-{bar.Length}z"));
        return FormatPath(path, code.Bounds.TopLeft, scale, scale, "#000");
    }

    private static string FormatText(BadgeShape.Text text, TextShaper shaper)
    {
        var path = new StringBuilder();
        foreach (var glyph in shaper.Shape(text.Content, text.Style).Glyphs)
        {
            glyph.Font.GetOutline(glyph.Id).AppendSvg(path, glyph.X, glyph.Y);
        }

        var scale = text.Style.Size / FontFace.UnitsPerEm;
        return FormatPath(path.ToString(), text.Start, scale, -scale, text.Style.Colour);
    }

    private static string FormatPath(string path, XPoint origin, double scaleX, double scaleY, string colour)
    {
        var matrix = $"{scaleX:0.#####} 0 0 {scaleY:0.#####} {origin.X:F2} {origin.Y:F2}";
        return $"""<path transform="matrix({matrix})" fill="{colour}" stroke="none" d="{path}"/>""";
    }
}
