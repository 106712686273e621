using Actors.Api.Pdf;
using PdfSharp.Drawing;
using PdfSharp.Pdf;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Draws sheets of badges into one PDF. It is not thread-safe.</summary>
internal sealed class BadgePdf : IDisposable
{
    private const string CutLineColour = "#c0c0c0";
    private const double CutLineWidth = 0.3;

    private readonly PdfDocument _document = new();
    private readonly PdfTextWriter _text;
    private readonly BadgeHeader _header;
    private readonly LabelFormat _format;
    private readonly PdfPicture? _logo;

    public BadgePdf(FontLibrary fonts, BadgeHeader header, LabelFormat format, string languageCode)
    {
        _header = header;
        _format = format;
        _text = new PdfTextWriter(fonts, _document, languageCode);
        _logo = header.Logo is null ? null : new PdfPicture(_document, header.Logo.Png);
        _document.Info.Title = header.Event;
        _document.ViewerPreferences.Elements.SetName("/PrintScaling", "/None");
    }

    public void Dispose()
    {
        _text.Dispose();
        _document.Dispose();
    }

    /// <param name="badges">The badges in order. A null element leaves that label blank.</param>
    public void AddSheet(IEnumerable<BadgeContent?> badges)
    {
        var page = _document.AddPage();
        page.Width = XUnit.FromMillimeter(_format.PaperSize.Width);
        page.Height = XUnit.FromMillimeter(_format.PaperSize.Height);
        using var canvas = new PdfCanvas(page);
        foreach (var (index, badge) in badges.Index())
        {
            if (badge is not null)
            {
                AddBadge(canvas, badge, _format.GetLabelBounds(index));
            }
        }
    }

    public byte[] Save()
    {
        _text.Finish();
        using var file = new MemoryStream();
        _document.Save(file);
        return file.ToArray();
    }

    private void AddBadge(PdfCanvas canvas, BadgeContent badge, XRect label)
    {
        using (canvas.Clip(label.X, label.Y, label.Width, label.Height))
        {
            foreach (var shape in BadgeLayout.Arrange(_text.Shaper, _header, badge, _format.LabelSize).Shapes)
            {
                Draw(canvas, shape, label.X, label.Y);
            }
        }

        if (_format.HasCutLines)
        {
            XPoint[] corners = [label.TopLeft, label.TopRight, label.BottomRight, label.BottomLeft, label.TopLeft];
            foreach (var (from, to) in corners.Zip(corners.Skip(1)))
            {
                canvas.DrawLine(from.X, from.Y, to.X, to.Y, CutLineColour, CutLineWidth);
            }
        }
    }

    private void Draw(PdfCanvas canvas, BadgeShape shape, double x, double y)
    {
        switch (shape)
        {
            case BadgeShape.Band(var bounds, var colour):
                canvas.FillRectangle(x + bounds.X, y + bounds.Y, bounds.Width, bounds.Height, colour);
                break;
            case BadgeShape.Circle(var centre, var radius, var colour):
                canvas.FillCircle(x + centre.X, y + centre.Y, radius, colour);
                break;
            case BadgeShape.Logo(var bounds):
                canvas.DrawImage(_logo!, x + bounds.X, y + bounds.Y, bounds.Width, bounds.Height);
                break;
            case BadgeShape.QrCode(var bounds, var content):
                canvas.DrawQrCode(content, x + bounds.X, y + bounds.Y, bounds.Width);
                break;
            case BadgeShape.Text(var start, var content, var style):
                _text.Draw(canvas, content, style, x + start.X, y + start.Y);
                break;
        }
    }
}
