using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>An element of a badge. Distances are in points from the badge's top left corner.</summary>
public abstract record BadgeShape
{
    public sealed record Band(XRect Bounds, string Colour) : BadgeShape;

    public sealed record Circle(XPoint Centre, double Radius, string Colour) : BadgeShape;

    public sealed record Logo(XRect Bounds) : BadgeShape;

    /// <param name="Bounds">The square of the code, including its quiet zone.</param>
    public sealed record QrCode(XRect Bounds, string Content) : BadgeShape;

    /// <param name="Start">The left end of the baseline.</param>
    public sealed record Text(XPoint Start, string Content, TextStyle Style) : BadgeShape;

    /// <summary>A text or QR code in the preview, as SVG path data and its transform.</summary>
    public sealed record Outline(string Path, string Transform, string Colour) : BadgeShape;
}

/// <summary>A badge that is ready to be drawn, as a PDF or as the preview.</summary>
/// <param name="Size">The size in points.</param>
/// <param name="Shapes">The elements, from back to front.</param>
/// <param name="IsCut">Whether a text did not fit and ends with an ellipsis.</param>
/// <param name="LacksFont">Whether a text was transliterated, because no font has its characters.</param>
internal sealed record BadgeDrawing(XSize Size, IReadOnlyList<BadgeShape> Shapes, bool IsCut, bool LacksFont);
