using System.IO.Compression;
using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>Adds compressed streams to a PDF.</summary>
internal static class PdfStreams
{
    public static PdfDictionary Add(PdfDocument document, string ascii) =>
        Add(document, Encoding.ASCII.GetBytes(ascii));

    public static PdfDictionary Add(PdfDocument document, byte[] data)
    {
        var stream = new PdfDictionary(document);
        Fill(stream, data);
        document.Internals.AddObject(stream);
        return stream;
    }

    /// <summary>Compresses with .NET, because Ghostscript warns about the checksums of PDFsharp's streams.</summary>
    public static void Fill(PdfDictionary stream, byte[] data)
    {
        using var compressed = new MemoryStream();
        using (var zlib = new ZLibStream(compressed, CompressionLevel.Optimal))
        {
            zlib.Write(data);
        }

        stream.CreateStream(compressed.ToArray());
        stream.Elements.SetName("/Filter", "/FlateDecode");
    }
}
