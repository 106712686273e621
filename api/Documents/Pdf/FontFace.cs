using System.Collections.Concurrent;
using System.IO.MemoryMappedFiles;

namespace Actors.Api.Pdf;

/// <summary>One font in one weight. It is thread-safe, and stays open until the process ends.</summary>
public sealed class FontFace
{
    /// <summary>The number of font units in the font size. All fonts are scaled to it.</summary>
    public const int UnitsPerEm = 1000;

    public const int RegularWeight = 400;
    public const int BoldWeight = 700;

    private const int MaxFacesPerFile = 64;
    private const uint FamilyNameId = 1;
    private const uint TypographicFamilyNameId = 16;

    private static readonly ConcurrentDictionary<string, Lazy<FontFile>> s_files = new();
    private static readonly uint s_weightTag = HarfBuzz.ToTag("wght");

    private readonly ConcurrentDictionary<uint, bool> _hasOutline = new();

    private FontFace(nint face, int? variableWeight)
    {
        Handle = HarfBuzz.CreateFont(face);
        HarfBuzz.SetScale(Handle, UnitsPerEm, UnitsPerEm);
        if (variableWeight is { } weight)
        {
            HarfBuzz.SetVariation(Handle, s_weightTag, weight);
        }

        HarfBuzz.MakeImmutable(Handle);
        Family = ReadName(face, TypographicFamilyNameId) ?? ReadName(face, FamilyNameId) ?? "";
        Weight = (int)HarfBuzz.GetStyle(Handle, s_weightTag);
        IsItalic = HarfBuzz.GetStyle(Handle, HarfBuzz.ToTag("ital")) > 0;
    }

    /// <summary>The <c>hb_font_t</c>.</summary>
    public nint Handle { get; }

    /// <summary>The English name of the family, such as "Noto Sans CJK JP".</summary>
    public string Family { get; }

    /// <summary>The weight, from 100 (thin) to 900 (black).</summary>
    public int Weight { get; }

    public bool IsItalic { get; }

    /// <summary>Returns the fonts in a TrueType or OpenType file or collection, or none for another file.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static IReadOnlyList<FontFace> Open(string path)
    {
        try
        {
            return s_files.GetOrAdd(path, key => new Lazy<FontFile>(() => Map(key))).Value.Faces;
        }
        catch
        {
            // Lazy would otherwise keep the exception for good.
            s_files.TryRemove(path, out _);
            throw;
        }
    }

    /// <summary>Returns whether the font can draw a character. Bitmap glyphs, as in colour emoji, do not count.</summary>
    public bool CanDraw(Rune character)
    {
        if (HarfBuzz.FindGlyph(Handle, (uint)character.Value, out var glyph) == 0)
        {
            return false;
        }

        return Rune.IsWhiteSpace(character)
            || _hasOutline.GetOrAdd(glyph, static (id, font) => !font.GetOutline(id).IsEmpty, this);
    }

    public GlyphOutline GetOutline(uint glyph) => GlyphOutline.Read(Handle, glyph);

    public int GetAdvance(uint glyph) => HarfBuzz.GetAdvance(Handle, glyph);

    /// <summary>Maps a file into memory, so that only the parts in use are read. A CJK font has 20 MB.</summary>
    private static FontFile Map(string path)
    {
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete);
        if (stream.Length is 0 or > int.MaxValue)
        {
            return new FontFile(View: null, []);
        }

        using var file = MemoryMappedFile.CreateFromFile(
            stream,
            mapName: null,
            capacity: 0,
            MemoryMappedFileAccess.Read,
            HandleInheritability.None,
            leaveOpen: true
        );
        var view = file.CreateViewAccessor(0, 0, MemoryMappedFileAccess.Read);
        var data = view.SafeMemoryMappedViewHandle.DangerousGetHandle();
        var blob = HarfBuzz.CreateBlob(data, (uint)stream.Length, HarfBuzz.ReadOnlyMemory, userData: 0, destroy: 0);
        var faces = new List<FontFace>();
        var count = Math.Min(HarfBuzz.CountFaces(blob), MaxFacesPerFile);
        for (var index = 0u; index < count; index++)
        {
            var face = HarfBuzz.CreateFace(blob, index);
            int?[] weights = HarfBuzz.IsVariable(face) == 0 ? [null] : [RegularWeight, BoldWeight];
            faces.AddRange(weights.Select(weight => new FontFace(face, weight)));
        }

        return new FontFile(view, faces);
    }

    private static unsafe string? ReadName(nint face, uint nameId)
    {
        const int Capacity = 128;
        var text = stackalloc char[Capacity];
        var length = (uint)Capacity;
        var fullLength = HarfBuzz.GetName(face, nameId, language: 0, ref length, text);
        return fullLength == 0 ? null : new string(text, 0, (int)length);
    }

    /// <param name="View">Keeps the memory that HarfBuzz reads from being unmapped.</param>
    private sealed record FontFile(MemoryMappedViewAccessor? View, IReadOnlyList<FontFace> Faces);
}
