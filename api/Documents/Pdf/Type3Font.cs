using System.Collections.Concurrent;
using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>
/// A PDF font that consists of the outlines of up to 128 glyphs. Unlike an embedded font file, it works in the same way
/// for TrueType, CFF and variable fonts and for collections.
/// </summary>
internal sealed class Type3Font
{
    /// <summary>PDF allows 256, but veraPDF reads the higher codes as negative numbers.</summary>
    private const int Capacity = 128;
    private const string WordJoiner = "\u2060";

    /// <summary>The limit for one entry of a character map is 512 bytes.</summary>
    private const int MaxCharactersPerGlyph = 256;

    /// <summary>A few megabytes. Names in Chinese could otherwise fill the cache with a whole font.</summary>
    private const int MaxCachedProcedures = 4_096;

    /// <summary>Tickets use mostly the same glyphs. Drawing and compressing them is half of a PDF's cost.</summary>
    private static readonly ConcurrentDictionary<(FontFace Font, uint Glyph), byte[]> s_procedures = new();

    private readonly PdfDocument _document;
    private readonly List<ShapedGlyph> _glyphs = [];

    public Type3Font(PdfDocument document)
    {
        _document = document;
        Dictionary = new PdfDictionary(document);
        document.Internals.AddObject(Dictionary);
    }

    public PdfDictionary Dictionary { get; }

    public bool IsFull => _glyphs.Count == Capacity;

    /// <summary>Encodes text as the hexadecimal UTF-16 of a PDF string.</summary>
    public static string ToHex(string text) => Convert.ToHexString(Encoding.BigEndianUnicode.GetBytes(text));

    /// <summary>Adds a glyph and returns its character code.</summary>
    public int Add(ShapedGlyph glyph)
    {
        _glyphs.Add(glyph);
        return _glyphs.Count - 1;
    }

    /// <summary>Writes the glyphs into the document.</summary>
    public void Write()
    {
        var procedures = new PdfDictionary(_document);
        foreach (var (code, glyph) in _glyphs.Index())
        {
            procedures.Elements.SetReference($"/g{code}", PdfStreams.AddCompressed(_document, GetProcedure(glyph)));
        }

        var names = string.Concat(Enumerable.Range(0, _glyphs.Count).Select(code => $"/g{code}"));
        var widths = string.Join(' ', _glyphs.Select(glyph => glyph.Font.GetAdvance(glyph.Id)));
        var font = Dictionary.Elements;
        font.SetName("/Type", "/Font");
        font.SetName("/Subtype", "/Type3");
        font.SetInteger("/FirstChar", 0);
        font.SetInteger("/LastChar", _glyphs.Count - 1);
        font["/FontMatrix"] = new PdfLiteral("[0.001 0 0 0.001 0 0]");
        font["/FontBBox"] = new PdfLiteral("[-1000 -1000 3000 2000]");
        font["/Encoding"] = new PdfLiteral($"<</Type/Encoding/Differences[0{names}]>>");
        font["/Widths"] = new PdfLiteral($"[{widths}]");
        font["/CharProcs"] = procedures;
        font.SetReference("/ToUnicode", PdfStreams.Add(_document, FormatUnicodeMap()));
    }

    /// <summary>Returns the compressed operators that draw a glyph.</summary>
    private static byte[] GetProcedure(ShapedGlyph glyph)
    {
        if (s_procedures.TryGetValue((glyph.Font, glyph.Id), out var cached))
        {
            return cached;
        }

        if (s_procedures.Count >= MaxCachedProcedures)
        {
            s_procedures.Clear();
        }

        var outline = glyph.Font.GetOutline(glyph.Id);
        var (left, bottom, right, top) = outline.GetBounds();
        var metrics = $"{glyph.Font.GetAdvance(glyph.Id)} 0 {left - 1} {bottom - 1} {right + 1} {top + 1} d1\n";
        var procedure = PdfStreams.Compress(Encoding.ASCII.GetBytes(metrics + outline.ToPdf()));
        return s_procedures.GetOrAdd((glyph.Font, glyph.Id), procedure);
    }

    /// <summary>Returns the map from codes to characters, with which viewers search and copy text.</summary>
    private string FormatUnicodeMap()
    {
        var map = new StringBuilder("/CIDInit /ProcSet findresource begin 12 dict begin begincmap\n");
        map.Append("/CIDSystemInfo <</Registry (Adobe) /Ordering (UCS) /Supplement 0>> def\n");
        map.Append("/CMapName /Adobe-Identity-UCS def /CMapType 2 def\n");
        map.Append("1 begincodespacerange <00> <FF> endcodespacerange\n");
        foreach (var (code, glyph) in _glyphs.Index())
        {
            // PDF/UA requires a character for every glyph, and forbids the byte order mark.
            var characters = glyph.Text.Replace("\uFEFF", "", StringComparison.Ordinal);
            var text = characters.Length == 0 ? WordJoiner : ColumnText.Truncate(characters, MaxCharactersPerGlyph);
            map.Append($"1 beginbfchar <{code:X2}> <{ToHex(text)}> endbfchar\n");
        }

        return map.Append("endcmap CMapName currentdict /CMap defineresource pop end end").ToString();
    }
}
