using Actors.Api.Pdf;

namespace Actors.Platform.Tests.Pdf;

/// <summary>Tests shaping with the bundled fonts only, so that the results are the same on every machine.</summary>
public sealed class TextShaperTests : IDisposable
{
    private static readonly TextStyle s_style = new(10);

    private readonly TextShaper _shaper = new(new FontLibrary(new FontOptions { UseSystemFonts = false }), "en");

    public void Dispose() => _shaper.Dispose();

    [Theory]
    [InlineData("Nguyễn", "Noto Sans")]
    [InlineData("Олена", "Noto Sans")]
    [InlineData("محمد", "Noto Sans Arabic")]
    [InlineData("שרה", "Noto Sans Hebrew")]
    [InlineData("สมชาย", "Noto Sans Thai")]
    [InlineData("🦄", "Noto Emoji")]
    public void Shape_InABundledScript_UsesItsFont(string text, string family)
    {
        var line = _shaper.Shape(text, s_style);

        Assert.False(line.IsTransliterated);
        Assert.Equal(family, Assert.Single(line.Glyphs.Select(glyph => glyph.Font.Family).Distinct()));
        Assert.DoesNotContain(line.Glyphs, glyph => glyph.Id == 0);
    }

    [Fact]
    public void Shape_InArabic_JoinsTheLetters()
    {
        var isolated = _shaper.Shape("م", s_style).Glyphs.Select(glyph => glyph.Id);

        Assert.Empty(_shaper.Shape("محمد", s_style).Glyphs.Select(glyph => glyph.Id).Intersect(isolated));
    }

    [Theory]
    [InlineData("+33 1 23 45 67 89")]
    [InlineData("050-123-4567")]
    [InlineData("٠٥٠ ١٢٣ ٤٥٦٧")]
    public void Shape_PhoneNumberInArabicText_KeepsItsGroupsInOrder(string number)
    {
        var glyphs = _shaper.Shape($"هاتف {number}", s_style).Glyphs;

        Assert.StartsWith(number, string.Concat(glyphs.Select(glyph => glyph.Text)), StringComparison.Ordinal);
    }

    [Fact]
    public void Shape_WithMixedDirections_OrdersTheGlyphsFromLeftToRight() =>
        Assert.Equal("Dr הרש", string.Concat(_shaper.Shape("Dr שרה", s_style).Glyphs.Select(glyph => glyph.Text)));

    [Fact]
    public void Shape_WithoutAFont_TransliteratesOnlyTheMissingCharacters()
    {
        var line = _shaper.Shape("Zoé 王", s_style);

        Assert.True(line.IsTransliterated);
        Assert.Equal("Zoé Wang", line.Text);
        Assert.Equal("Zoé 王", line.Source);
    }

    [Fact]
    public void Shape_WithAnIsolate_KeepsItsOrderAndDrawsNoControls() =>
        Assert.Equal("+33 12 בא", ReadFromLeft("אב \u2068+33 12\u2069"));

    [Fact]
    public void Wrap_InsideAnIsolate_KeepsBothDirectionsOnTheNextLine()
    {
        var lines = _shaper.Wrap(
            "אבגדה \u2068abcdef 12 34\u2069!",
            s_style,
            _shaper.Measure("אבגדה abcdef", s_style) + 1
        );

        Assert.Equal(["abcdef הדגבא", "!12 34"], lines.Select(ReadFromLeft));
    }

    [Fact]
    public void Shape_WithControlCharactersAndOverrides_RemovesThem() =>
        Assert.Equal("Ada King", _shaper.Shape(" Ada\r\n\u202EKing\0", s_style).Text);

    [Fact]
    public void Shape_WithAnEmptyFileInTheFontFolder_IgnoresIt()
    {
        var folder = Directory.CreateTempSubdirectory();
        try
        {
            File.WriteAllBytes(Path.Combine(folder.FullName, "empty.ttf"), []);
            var options = new FontOptions { Folder = folder.FullName, UseSystemFonts = false };
            using var shaper = new TextShaper(new FontLibrary(options), "en");

            Assert.True(shaper.Shape("王", s_style).IsTransliterated);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void Wrap_WhenTooWide_BreaksAfterSpacesAndHyphens() =>
        Assert.Equal(
            ["de La", "Rochebrune-", "Villeneuve"],
            _shaper.Wrap("de La Rochebrune-Villeneuve", s_style, _shaper.Measure("Rochebrune-", s_style))
        );

    [Fact]
    public void Wrap_WithAWordWiderThanALine_BreaksItWithoutLosingCharacters()
    {
        var lines = _shaper.Wrap("Wolfeschlegelsteinhausen", s_style, width: 40);

        Assert.Equal("Wolfeschlegelsteinhausen", string.Concat(lines));
        Assert.All(lines, line => Assert.InRange(_shaper.Measure(line, s_style), 1, 40));
    }

    [Fact]
    public void Wrap_WithTooManyLines_EndsWithAnEllipsisThatFits()
    {
        var lines = _shaper.Wrap("one two three four five six", s_style, width: 40, maxLines: 2);

        Assert.Equal(2, lines.Count);
        Assert.EndsWith("…", lines[1], StringComparison.Ordinal);
        Assert.InRange(_shaper.Measure(lines[1], s_style), 1, 40);
    }

    private string ReadFromLeft(string text) =>
        string.Concat(_shaper.Shape(text, s_style).Glyphs.Select(glyph => glyph.Text));
}
