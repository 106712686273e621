using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>
/// Draws text in any script into one PDF, and embeds only the glyphs that it uses. It is not thread-safe. Call
/// <see cref="Finish"/> before saving the document.
/// </summary>
public sealed class PdfTextWriter(
    FontLibrary fonts,
    PdfDocument document,
    string languageCode,
    bool isRightToLeft = false
) : IDisposable
{
    private readonly Dictionary<(FontFace Font, uint Id, string Text), (Type3Font Font, int Code)> _codes = [];
    private readonly List<Type3Font> _embeddedFonts = [];
    private readonly HashSet<PdfCanvas> _canvases = [];

    public TextShaper Shaper { get; } = new(fonts, languageCode, isRightToLeft);

    public void Dispose() => Shaper.Dispose();

    /// <summary>Draws one line of text.</summary>
    public void Draw(PdfCanvas canvas, string text, TextStyle style, double left, double baseline)
    {
        var line = Shaper.Shape(text, style);
        if (line.Glyphs.Count == 0)
        {
            return;
        }

        // The text matrix scales to font units.
        var scale = style.Size / FontFace.UnitsPerEm;

        // Viewers reverse the right-to-left text that they find on a page, so it must not be in reading order here.
        var content = new StringBuilder(
            line.HasRightToLeftText ? "/Span BMC\n" : $"/Span<</ActualText<FEFF{Type3Font.ToHex(line.Source)}>>>BDC\n"
        );
        content.Append($"BT {PdfCanvas.FormatColour(style.Colour)} rg ");
        content.Append($"{scale:0.######} 0 0 {scale:0.######} {left:F2} {canvas.Height - baseline:F2} Tm\n");
        Type3Font? currentFont = null;
        ShapedGlyph? previous = null;

        // Silent glyphs come last, because Poppler stops reading a tag's text at the end of a nested span.
        foreach (var glyph in line.Glyphs.OrderBy(IsSilent))
        {
            var (font, code) = Embed(glyph);
            if (font != currentFont)
            {
                content.Append($"{canvas.UseResource("/Font", font.Dictionary)} {FontFace.UnitsPerEm} Tf\n");
                currentFont = font;
            }

            content.Append($"{glyph.X - (previous?.X ?? 0)} {glyph.Y - (previous?.Y ?? 0)} Td");
            content.Append(IsSilent(glyph) ? $"/Span<</ActualText()>>BDC<{code:X2}>Tj EMC\n" : $"<{code:X2}>Tj\n");
            previous = glyph;
        }

        canvas.Append(content.Append("ET EMC").ToString());
        _canvases.Add(canvas);

        bool IsSilent(ShapedGlyph glyph) => line.HasRightToLeftText && glyph.Text.Length == 0;
    }

    /// <summary>Writes the fonts, and the content of the canvases that are still open, into the document.</summary>
    public void Finish()
    {
        foreach (var canvas in _canvases)
        {
            canvas.Flush();
        }

        foreach (var font in _embeddedFonts)
        {
            font.Write();
        }
    }

    private (Type3Font Font, int Code) Embed(ShapedGlyph glyph)
    {
        if (!_codes.TryGetValue((glyph.Font, glyph.Id, glyph.Text), out var embedded))
        {
            if (_embeddedFonts is [] or [.., { IsFull: true }])
            {
                _embeddedFonts.Add(new Type3Font(document));
            }

            embedded = (_embeddedFonts[^1], _embeddedFonts[^1].Add(glyph));
            _codes[(glyph.Font, glyph.Id, glyph.Text)] = embedded;
        }

        return embedded;
    }
}
