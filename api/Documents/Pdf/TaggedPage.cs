using PdfSharp.Drawing;
using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>
/// A page of a <see cref="TaggedPdf"/>. Text needs a tag, pictures need a description, and shapes are decoration.
/// Distances are in points from the top corner at which lines start, so a right-to-left language mirrors the layout.
/// </summary>
public sealed class TaggedPage
{
    public const double LineSpacing = 1.3;

    private readonly PdfPage _page;
    private readonly PdfCanvas _canvas;
    private readonly PdfArray _tags;
    private readonly PdfTextWriter _text;
    private readonly bool _isMirrored;

    internal TaggedPage(PdfPage page, PdfCanvas canvas, PdfArray tags, PdfTextWriter text, bool isMirrored)
    {
        _page = page;
        _canvas = canvas;
        _tags = tags;
        _text = text;
        _isMirrored = isMirrored;
    }

    public void FillRectangle(double x, double y, double width, double height, string colour) =>
        Decorate(() => _canvas.FillRectangle(GetLeft(x, width), y, width, height, colour));

    public void FillCircle(double centreX, double centreY, double radius, string colour) =>
        Decorate(() => _canvas.FillCircle(GetLeft(centreX), centreY, radius, colour));

    public void DrawLine(double x1, double y1, double x2, double y2, string colour, double width) =>
        Decorate(() => _canvas.DrawLine(GetLeft(x1), y1, GetLeft(x2), y2, colour, width));

    /// <inheritdoc cref="PdfCanvas.Clip"/>
    public IDisposable Clip(double x, double y, double width, double height) =>
        _canvas.Clip(GetLeft(x, width), y, width, height);

    /// <inheritdoc cref="PdfCanvas.DrawQrCode"/>
    public void DrawQrCode(PdfTag parent, string description, string text, double x, double y, double size)
    {
        var box = new XRect(GetLeft(x, size), y, size, size);
        Tag(AddFigure(parent, description, box), () => _canvas.DrawQrCode(text, box.X, y, size));
    }

    /// <summary>Fits a picture into a box, at its start and centred vertically. Returns the drawn width.</summary>
    public double FitImage(PdfTag parent, string description, PdfPicture picture, XRect room)
    {
        var scale = Math.Min(room.Height / picture.Height, room.Width / picture.Width);
        var (width, height) = (picture.Width * scale, picture.Height * scale);
        var box = new XRect(GetLeft(room.X, width), room.Y + ((room.Height - height) / 2), width, height);
        Tag(AddFigure(parent, description, box), () => _canvas.DrawImage(picture, box.X, box.Y, width, height));
        return width;
    }

    /// <summary>Draws lines as one new element, unless there are none, and returns their bottom edge.</summary>
    public double DrawLines(
        PdfTag parent,
        PdfRole role,
        IEnumerable<string> lines,
        TextStyle style,
        double x,
        double top,
        Language? writtenIn = null
    )
    {
        PdfTag? tag = null;
        var y = top;
        foreach (var text in lines)
        {
            tag ??= parent.Add(role, writtenIn);
            DrawText(tag, text, style, x, y + style.Size);
            y += style.Size * LineSpacing;
        }

        return y;
    }

    /// <summary>Draws one line of an element's text.</summary>
    public void DrawText(PdfTag tag, string text, TextStyle style, double x, double baseline)
    {
        var line = _text.Shaper.Shape(text, style);
        var owner = tag;
        if (line.HasRightToLeftText)
        {
            // The page has these glyphs in visual order. The space separates this line from the next.
            owner = tag.Add(PdfRole.Span);
            owner.SetText("/ActualText", line.Source + " ");
        }

        Tag(owner, () => Write(text, style, x, baseline));
    }

    /// <summary>Draws a page number or a repeated heading, which screen readers skip.</summary>
    public void DrawRunningText(string text, TextStyle style, double x, double baseline) =>
        Mark("/Artifact<</Type/Pagination>>BDC", () => Write(text, style, x, baseline));

    internal void Flush() => _canvas.Flush();

    private double GetLeft(double x, double width = 0) => _isMirrored ? _page.Width.Point - x - width : x;

    private void Write(string text, TextStyle style, double x, double baseline) =>
        _text.Draw(_canvas, text, style, GetLeft(x, _text.Shaper.Measure(text, style)), baseline);

    private PdfTag AddFigure(PdfTag parent, string description, XRect box)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(description);
        var figure = parent.Add(PdfRole.Figure);
        figure.SetText("/Alt", description);
        var bounds = $"{box.Left:F2} {_canvas.Height - box.Bottom:F2} {box.Right:F2} {_canvas.Height - box.Top:F2}";
        figure.Dictionary.Elements["/A"] = new PdfLiteral($"<</O/Layout/Placement/Block/BBox[{bounds}]>>");
        return figure;
    }

    private void Tag(PdfTag tag, Action draw)
    {
        var contentId = _tags.Elements.Count;
        tag.AddContent(_page, contentId);
        _tags.Elements.Add(tag.Dictionary.Reference!);
        Mark($"/{tag.Role}<</MCID {contentId}>>BDC", draw);
    }

    private void Decorate(Action draw) => Mark("/Artifact BMC", draw);

    private void Mark(string opening, Action draw)
    {
        _canvas.Append(opening);
        draw();
        _canvas.Append("EMC");
    }
}
