using System.IO.Compression;
using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>Adds compressed streams to a PDF.</summary>
internal static class PdfStreams
{
    public static PdfDictionary Add(PdfDocument document, string ascii) =>
        Add(document, Encoding.ASCII.GetBytes(ascii));

    public static PdfDictionary Add(PdfDocument document, byte[] data) => AddCompressed(document, Compress(data));

    /// <param name="compressed">A result of <see cref="Compress"/>, which documents can share.</param>
    public static PdfDictionary AddCompressed(PdfDocument document, byte[] compressed)
    {
        var stream = new PdfDictionary(document);
        FillCompressed(stream, compressed);
        document.Internals.AddObject(stream);
        return stream;
    }

    public static void Fill(PdfDictionary stream, byte[] data) => FillCompressed(stream, Compress(data));

    /// <summary>Compresses with .NET, because Ghostscript warns about the checksums of PDFsharp's streams.</summary>
    public static byte[] Compress(byte[] data)
    {
        using var compressed = new MemoryStream();
        using (var zlib = new ZLibStream(compressed, CompressionLevel.Optimal))
        {
            zlib.Write(data);
        }

        return compressed.ToArray();
    }

    private static void FillCompressed(PdfDictionary stream, byte[] compressed)
    {
        stream.CreateStream(compressed);
        stream.Elements.SetName("/Filter", "/FlateDecode");
    }
}
