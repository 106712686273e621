using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>
/// Arranges one badge on a label of any size. Lengths and font sizes are those of a 90 × 65 mm badge, and are scaled
/// for other labels. The QR code is beside the name on a landscape label, and below it on a portrait label.
/// </summary>
internal sealed class BadgeLayout
{
    private const double Millimetre = LabelFormat.PointsPerMillimetre;
    private const string SoftInk = "#555b69";

    /// <summary>The preferred size of a QR module: 2.7 pixels at 150 dpi.</summary>
    private const double ModuleSize = 0.46 * Millimetre;

    /// <summary>The distance from the top of a line to its baseline, relative to the font size.</summary>
    private const double Ascent = 0.98;

    /// <summary>The rings in the corner, outermost first: their share of the radius and of the colour.</summary>
    private static readonly (double Radius, double Tint)[] s_rings = [(1, 0.09), (0.77, 0.25), (0.54, 0.55), (0.31, 1)];

    private readonly List<BadgeShape> _shapes = [];
    private readonly TextShaper _shaper;
    private readonly TextFitter _fitter;
    private readonly BadgeContent _content;
    private readonly XSize _size;
    private readonly double _scale;
    private bool _isCut;
    private bool _lacksFont;

    private BadgeLayout(TextShaper shaper, BadgeContent content, XSize millimetres)
    {
        _shaper = shaper;
        _fitter = new TextFitter(shaper);
        _content = content;
        _size = new XSize(millimetres.Width * Millimetre, millimetres.Height * Millimetre);
        _scale = Math.Min(millimetres.Width / 90, millimetres.Height / 65);
    }

    private double Margin => Math.Max(Scaled(6), 4 * Millimetre);

    private double HeaderTop => Math.Max(Scaled(4), 3 * Millimetre);

    private double HeaderBottom => HeaderTop + Math.Max(Scaled(8), 6 * Millimetre);

    private double BandTop => _size.Height - Scaled(IsPortrait ? 13 : 9);

    private bool IsPortrait => _size.Height > _size.Width;

    private TextStyle CodeStyle => new(Math.Max(7, 8 * _scale), Bold: true, SoftInk);

    /// <param name="millimetres">The size of the label.</param>
    public static BadgeDrawing Arrange(TextShaper shaper, BadgeHeader header, BadgeContent content, XSize millimetres)
    {
        var layout = new BadgeLayout(shaper, content, millimetres);
        if (layout.IsPortrait)
        {
            layout.ArrangePortrait(header);
        }
        else
        {
            layout.ArrangeLandscape(header);
        }

        layout.AddBand();
        return new BadgeDrawing(layout._size, layout._shapes, layout._isCut, layout._lacksFont);
    }

    private void ArrangeLandscape(BadgeHeader header)
    {
        var maxSide = Math.Min(BandTop - (0.5 * Millimetre), _size.Width / 2);
        var side = Math.Min(GetPreferredQrSide(), maxSide);
        var code = new XRect(_size.Width - Margin + Scaled(2) - side, BandTop - side - (0.5 * Millimetre), side, side);
        _shapes.Add(new BadgeShape.QrCode(code, _content.QrText));

        var ringRadius = Math.Min(Scaled(19.5), code.Top);
        var hasRings = ringRadius >= Scaled(12);
        if (hasRings)
        {
            AddRings(ringRadius);
        }

        AddHeader(header, right: hasRings ? _size.Width - ringRadius : code.Left);

        // The given name may use the whole width if there is room for it above the QR code.
        var names = GetNames(emphasis: 1);
        var top = HeaderBottom + Scaled(1.5);
        var (headline, style) = names[0];
        style = style with { Size = Math.Min(style.Size, (code.Top - top) / 1.1) };
        var hasRoom = headline.Length > 0 && style.Size >= 0.75 * names[0].Style.Size;
        if (hasRoom && _fitter.FitOnOneLine(headline, style, _size.Width - Margin - Scaled(12)) is { } fitted)
        {
            AddText(headline, fitted, Margin, code.Top - (0.2 * style.Size));
            names.RemoveAt(0);
            top = code.Top + Scaled(0.5);
        }

        var codeBaseline = BandTop - Math.Max(Scaled(2.5), 1.5 * Millimetre);
        AddLines(names, new XRect(new XPoint(Margin, top), new XPoint(code.Left, codeBaseline - CodeStyle.Size)));
        AddText(_content.Code, CodeStyle, code.Left - _shaper.Measure(_content.Code, CodeStyle), codeBaseline);
    }

    private void ArrangePortrait(BadgeHeader header)
    {
        var side = Math.Clamp(GetPreferredQrSide(), 0.45 * _size.Width, 0.6 * _size.Width);
        var codeBaseline = BandTop - Scaled(4);
        var code = new XRect((_size.Width - side) / 2, codeBaseline - CodeStyle.Size - side, side, side);
        _shapes.Add(new BadgeShape.QrCode(code, _content.QrText));
        AddRings(Scaled(22));
        AddHeader(header, right: _size.Width - Scaled(22));
        var area = new XRect(new XPoint(Margin, Scaled(20)), new XPoint(_size.Width - Margin, code.Top));
        AddLines(GetNames(emphasis: 1.3), area, isCentred: true);
        AddText(_content.Code, CodeStyle, (_size.Width - _shaper.Measure(_content.Code, CodeStyle)) / 2, codeBaseline);
    }

    /// <summary>
    /// Estimates the size of the QR code from the capacity of its versions at error correction level M. Encoding it
    /// would make checking a large event's badges ten times slower.
    /// </summary>
    private double GetPreferredQrSide()
    {
        const int QuietZones = 8;
        var modules = Math.Sqrt((9.3 * _content.QrText.Length) + 350) + 2 + QuietZones;
        return Math.Max(modules * ModuleSize, Scaled(28));
    }

    private List<(string Text, TextStyle Style)> GetNames(double emphasis)
    {
        // Kana or Hangul anywhere in the name decide the font of its Han characters too.
        var language = CjkLanguages.Detect(_content.Headline + _content.Surname);
        var scale = emphasis * _scale;
        var details = new TextStyle(Math.Max(7, 10 * scale), Colour: SoftInk);
        return
        [
            (_content.Headline, new TextStyle(32 * scale, Bold: true, Language: language)),
            (_content.Surname, new TextStyle(Math.Max(10, 15 * scale), Language: language)),
            (_content.LatinName, details),
            (_content.Company, details),
        ];
    }

    private void AddRings(double radius)
    {
        foreach (var ring in s_rings)
        {
            var channels = Convert.FromHexString(_content.Colour.AsSpan(1));
            var tinted = Array.ConvertAll(channels, channel => (byte)(255 - ((255 - channel) * ring.Tint)));
            var colour = $"#{Convert.ToHexStringLower(tinted)}";
            _shapes.Add(new BadgeShape.Circle(new XPoint(_size.Width, 0), ring.Radius * radius, colour));
        }
    }

    private void AddHeader(BadgeHeader header, double right)
    {
        var left = Margin;
        var height = HeaderBottom - HeaderTop;
        if (header.Logo is { } logo)
        {
            var pixel = Math.Min(height / logo.Height, 0.35 * (right - left) / logo.Width);
            var top = HeaderTop + ((height - (logo.Height * pixel)) / 2);
            _shapes.Add(new BadgeShape.Logo(new XRect(left, top, logo.Width * pixel, logo.Height * pixel)));
            left += (logo.Width * pixel) + Scaled(2);
        }

        // On the smallest labels, the event's name may need both lines.
        var organisation = _scale < 0.65 ? "" : header.Organisation;
        var size = Math.Max(6.5, 8.5 * _scale);
        AddLines(
            [(header.Event, new(size, Bold: true)), (organisation, new(0.88 * size, Colour: SoftInk))],
            new XRect(left, HeaderTop, right - left, height),
            isCentredVertically: true
        );
    }

    private void AddBand()
    {
        var band = new XRect(0, BandTop, _size.Width, _size.Height - BandTop);
        _shapes.Add(new BadgeShape.Band(band, _content.Colour));
        var ink = Palette.GetTextColourOn(_content.Colour);
        var width = band.Width - (2 * Margin);
        var dates = new TextStyle(Math.Max(6.5, 8.5 * _scale), Colour: ink);
        var datesWidth = Math.Min(_shaper.Measure(_content.Dates, dates) + 0.1, width / 2);
        AddLines(
            [(_content.Category.ToUpperInvariant(), new TextStyle(13 * _scale, Bold: true, ink))],
            new XRect(Margin, band.Top, width - datesWidth - Scaled(2), band.Height),
            isCentredVertically: true
        );
        AddLines(
            [(_content.Dates, dates)],
            new XRect(band.Right - Margin - datesWidth, band.Top, datesWidth, band.Height),
            isCentredVertically: true
        );
    }

    private void AddLines(
        List<(string Text, TextStyle Style)> texts,
        XRect area,
        bool isCentred = false,
        bool isCentredVertically = false
    )
    {
        var (lines, isCut) = _fitter.Fit(texts, area.Width, area.Height);
        _isCut |= isCut;
        var spareHeight = area.Height - lines.Sum(line => line.Style.Size * TextFitter.LineHeight);
        var top = area.Top + (isCentred || isCentredVertically ? spareHeight / 2 : 0);
        foreach (var (text, style) in lines)
        {
            var indent = isCentred ? (area.Width - _shaper.Measure(text, style)) / 2 : 0;
            AddText(text, style, area.Left + indent, top + (Ascent * style.Size));
            top += style.Size * TextFitter.LineHeight;
        }
    }

    private void AddText(string text, TextStyle style, double left, double baseline)
    {
        _lacksFont |= _shaper.Shape(text, style).IsTransliterated;
        _shapes.Add(new BadgeShape.Text(new XPoint(left, baseline), text, style));
    }

    private double Scaled(double millimetres) => millimetres * Millimetre * _scale;
}
