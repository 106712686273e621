using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>Replaces the XMP metadata of a saved PDF with an incremental update (ISO 32000-1, 7.5.6).</summary>
/// <remarks>PDFsharp 6.2 always writes its own metadata when it saves, and that cannot declare PDF/UA.</remarks>
internal static class PdfMetadataUpdate
{
    public static void Append(MemoryStream file, PdfDocument saved, string xmp)
    {
        var bytes = file.GetBuffer().AsSpan(0, (int)file.Length);
        var end = Encoding.Latin1.GetString(bytes[bytes.LastIndexOf("trailer"u8)..]);
        var trailer = end[..end.LastIndexOf(">>", StringComparison.Ordinal)];
        var previousTable = end.Split("startxref")[1].Split('%')[0].Trim();
        var number = saved.Internals.Catalog.Elements.GetReference("/Metadata")!.ObjectNumber;

        var objectStart = file.Seek(0, SeekOrigin.End);
        Write($"{number} 0 obj\n<</Type/Metadata/Subtype/XML/Length {Encoding.UTF8.GetByteCount(xmp)}>>\n");
        Write($"stream\n{xmp}\nendstream\nendobj\n");
        var tableStart = file.Position;
        Write($"xref\n0 1\n0000000000 65535 f \n{number} 1\n{objectStart:D10} 00000 n \n");
        Write($"{trailer}/Prev {previousTable}>>\nstartxref\n{tableStart}\n%%EOF\n");

        void Write(string text) => file.Write(Encoding.UTF8.GetBytes(text));
    }
}
