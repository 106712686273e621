namespace Actors.Api.Pdf;

/// <summary>A line of text as glyphs from left to right. Distances are in <see cref="FontFace.UnitsPerEm"/>.</summary>
/// <param name="Text">The text that the glyphs show.</param>
/// <param name="IsTransliterated">Whether characters without a font were replaced by Latin letters.</param>
public sealed record ShapedLine(string Text, IReadOnlyList<ShapedGlyph> Glyphs, int Width, bool IsTransliterated)
{
    /// <summary>The text before transliteration, in reading order.</summary>
    public required string Source { get; init; }

    public required bool HasRightToLeftText { get; init; }

    /// <summary>Returns the width in points at a font size.</summary>
    public double GetWidth(double size) => Width * size / FontFace.UnitsPerEm;
}

/// <summary>A glyph and its offset from the start of the baseline. The y axis points up.</summary>
/// <param name="Text">
/// The characters that the glyph stands for, from left to right. If several glyphs share them, only the widest has any.
/// </param>
public sealed record ShapedGlyph(FontFace Font, uint Id, int X, int Y, string Text);
