using System.IO.Compression;
using System.Security.Cryptography;

namespace Actors.TestKit;

/// <summary>Builds valid and deliberately malformed PDF files (ISO 32000-1).</summary>
public sealed class PdfBuilder
{
    private const byte FirstContentObjectNumber = 5;
    private const string FlateFilter = "/Filter /FlateDecode";
    private const string DrawSquareOperators = "100 200 400 400 re f";
    private const string PageEntries = "/Type /Page /Parent 2 0 R /MediaBox [0 0 595 842]";

    private readonly List<byte[]> _objects = [];
    private string _trailer = "";

    /// <summary>Creates a file with <paramref name="count"/> pages, each with a line of text.</summary>
    public static byte[] WithPageCount(int count)
    {
        var pdf = new PdfBuilder();
        pdf.AddPages(count);
        return pdf.ToBytes();
    }

    /// <summary>Creates a one-page file that is larger than <paramref name="length"/> bytes.</summary>
    public static byte[] LargerThan(int length)
    {
        var pdf = new PdfBuilder();
        pdf.AddPages(1);
        var noise = new byte[length];
        new Random(1).NextBytes(noise);
        pdf.AddObject(CreateStreamObject("", noise));
        return pdf.ToBytes();
    }

    /// <summary>
    /// Creates a one-page file encrypted with 40-bit RC4. If the password is empty, any PDF viewer can open the file.
    /// </summary>
    public static byte[] Encrypted(string password = "secret")
    {
        var id = new byte[16];
        var owner = new byte[32];
        const int Permissions = -4;
        byte[] padding =
        [
            0x28,
            0xBF,
            0x4E,
            0x5E,
            0x4E,
            0x75,
            0x8A,
            0x41,
            0x64,
            0x00,
            0x4E,
            0x56,
            0xFF,
            0xFA,
            0x01,
            0x08,
            0x2E,
            0x2E,
            0x00,
            0xB6,
            0xD0,
            0x68,
            0x3E,
            0x80,
            0x2F,
            0x0C,
            0xA9,
            0xFE,
            0x64,
            0x53,
            0x69,
            0x7A,
        ];
#pragma warning disable CA5351 // The PDF format requires MD5.
        var key = MD5.HashData([
            .. ToLatin1Bytes(password),
            .. padding[..^password.Length],
            .. owner,
            .. BitConverter.GetBytes(Permissions),
            .. id,
        ])[..5];
        var contentKey = MD5.HashData([.. key, FirstContentObjectNumber, 0, 0, 0, 0])[..10];
#pragma warning restore CA5351
        var pdf = new PdfBuilder();
        pdf.AddPages(1);
        pdf._objects[FirstContentObjectNumber - 1] = CreateStreamObject(
            FlateFilter,
            Rc4(contentKey, Deflate(ToLatin1Bytes(DrawSquareOperators)))
        );
        var ownerHex = Convert.ToHexString(owner);
        var userHex = Convert.ToHexString(Rc4(key, padding));
        var encrypt = pdf.AddObject(
            ToLatin1Bytes($"<< /Filter /Standard /V 1 /R 2 /O <{ownerHex}> /U <{userHex}> /P {Permissions} >>")
        );
        pdf._trailer = $"/Encrypt {encrypt} 0 R /ID [<{Convert.ToHexString(id)}> <{Convert.ToHexString(id)}>]";
        return pdf.ToBytes();
    }

    /// <summary>Creates two pages. The first page's content stream is empty after decompression.</summary>
    public static byte[] WithEmptyFirstPage() => WithFirstContent(2, [0x78, 0x9C, 3, 0, 0, 0, 0, 1]);

    /// <summary>Creates two pages. The content of the first cannot be decompressed.</summary>
    public static byte[] WithDamagedFirstPage() => WithFirstContent(2, ToLatin1Bytes("not deflated"));

    /// <summary>Creates an empty page and a page whose content cannot be decompressed.</summary>
    public static byte[] WithEmptyAndDamagedPages()
    {
        var pdf = new PdfBuilder();
        pdf.AddPages(2);
        pdf._objects[FirstContentObjectNumber - 1] = CreateStreamObject(FlateFilter, []);
        pdf._objects[^1] = CreateStreamObject(FlateFilter, ToLatin1Bytes("not deflated"));
        return pdf.ToBytes();
    }

    /// <summary>
    /// Creates a page with the given operators, which can place <c>/Blank</c> (a form that draws nothing),
    /// <c>/Square</c> (a form that draws), <c>/Scan</c> (an image) and <c>/Broken</c> (an image that is not the JPEG
    /// that it claims to be).
    /// </summary>
    /// <param name="withDamagedPage">Whether to add a page whose content cannot be decompressed.</param>
    public static byte[] WithOperators(string operators, bool withDamagedPage)
    {
        const string Form = "/Subtype /Form /BBox [0 0 595 842]";
        const string Image = "/Subtype /Image /Width 1 /Height 1 /BitsPerComponent 8 /ColorSpace /DeviceGray";
        var pdf = new PdfBuilder();
        pdf.AddPages(withDamagedPage ? 2 : 1);
        pdf._objects[^1] = CreateStreamObject(FlateFilter, ToLatin1Bytes("not deflated"));
        pdf._objects[FirstContentObjectNumber - 1] = CreateStreamObject(FlateFilter, Deflate(ToLatin1Bytes(operators)));
        var blank = pdf.AddObject(CreateStreamObject(Form, ToLatin1Bytes("q Q")));
        var square = pdf.AddObject(CreateStreamObject(Form, ToLatin1Bytes(DrawSquareOperators)));
        var scan = pdf.AddObject(CreateStreamObject($"{Image} {FlateFilter}", Deflate([0])));
        var broken = pdf.AddObject(CreateStreamObject($"{Image} /Filter /DCTDecode", ToLatin1Bytes("no JPEG")));
        var objects = $"/Blank {blank} 0 R /Square {square} 0 R /Scan {scan} 0 R /Broken {broken} 0 R";
        var loop = pdf.AddObject(CreateStreamObject(Form, ToLatin1Bytes("/Loop Do /Again Do /More Do")));
        objects += $" /Loop {loop} 0 R /Again {loop} 0 R /More {loop} 0 R";
        var resources = $"/Resources << /Font << /F1 3 0 R >> /XObject << {objects} >> >>";
        pdf._objects[FirstContentObjectNumber - 2] = ToLatin1Bytes(
            $"<< {PageEntries} {resources} /Contents {FirstContentObjectNumber} 0 R >>"
        );
        return pdf.ToBytes();
    }

    /// <summary>Creates a one-page file with extra catalog entries. Object 6 is an XFA stream.</summary>
    public static byte[] WithCatalog(string entries, string text)
    {
        var pdf = new PdfBuilder();
        pdf.AddPages(1);
        pdf._objects[0] = ToLatin1Bytes($"<< /Type /Catalog /Pages 2 0 R {entries} >>");
        pdf._objects[^1] = CreateStreamObject("", ToLatin1Bytes($"BT /F1 12 Tf 72 720 Td ({text}) Tj ET"));
        pdf.AddObject(CreateStreamObject("", ToLatin1Bytes("<xdp:xdp xmlns:xdp='http://ns.adobe.com/xdp/'/>")));
        return pdf.ToBytes();
    }

    /// <summary>Creates a page with a line of text for each annotation, which is given as dictionary entries.</summary>
    public static byte[] WithAnnotations(params string[] annotations)
    {
        const string Fonts = "<< /Font << /F1 3 0 R >> >>";
        var pdf = new PdfBuilder();
        pdf.AddPages(annotations.Length);
        var fields = new List<string>();
        foreach (var (index, entries) in annotations.Index())
        {
            var annotation = pdf.AddObject(ToLatin1Bytes($"<< /Type /Annot /Rect [80 500 500 560] {entries} >>"));
            var content = FirstContentObjectNumber + (2 * index);
            pdf._objects[content - 2] = ToLatin1Bytes(
                $"<< {PageEntries} /Resources {Fonts} /Contents {content} 0 R /Annots [{annotation} 0 R] >>"
            );
            if (entries.Contains("/Widget", StringComparison.Ordinal))
            {
                fields.Add($"{annotation} 0 R");
            }
        }

        var form = $"<< /Fields [{string.Join(' ', fields)}] /NeedAppearances true /DR {Fonts} >>";
        pdf._objects[0] = ToLatin1Bytes($"<< /Type /Catalog /Pages 2 0 R /AcroForm {form} >>");
        return pdf.ToBytes();
    }

    /// <summary>Creates one page whose compressed content has an incorrect checksum.</summary>
    public static byte[] WithWrongChecksum() =>
        WithFirstContent(1, [.. Deflate(ToLatin1Bytes(DrawSquareOperators))[..^4], 0, 0, 0, 0]);

    /// <summary>
    /// Creates a one-page file in which object 6 is unreadable. By default, nothing refers to that object. Use
    /// <paramref name="trailer"/> or <paramref name="catalog"/> to add a reference.
    /// </summary>
    public static byte[] WithUnreadableObject(string trailer = "", string catalog = "")
    {
        var pdf = new PdfBuilder { _trailer = trailer };
        pdf.AddPages(1);
        pdf._objects[0] = ToLatin1Bytes($"<< /Type /Catalog /Pages 2 0 R {catalog} >>");
        pdf.AddObject(CreateStreamObject(FlateFilter, ToLatin1Bytes("not deflated")));
        return pdf.ToBytes();
    }

    /// <summary>
    /// Creates one page, and appends an incremental update (ISO 32000-1, 7.5.6) that replaces its content with a
    /// 5,000-byte stream.
    /// </summary>
    public static byte[] IncrementallyUpdated()
    {
        var original = WithPageCount(1);
        var previous = original.AsSpan().IndexOf("xref"u8);
        byte[] body =
        [
            .. original,
            .. ToLatin1Bytes($"{FirstContentObjectNumber} 0 obj\n"),
            .. CreateStreamObject("", ToLatin1Bytes(DrawSquareOperators.PadRight(5_000))),
            .. "\nendobj\n"u8,
        ];
        var table = $"xref\n{FirstContentObjectNumber} 1\n{original.Length:0000000000} 00000 n \n";
        return
        [
            .. body,
            .. ToLatin1Bytes(
                $"{table}trailer\n<< /Size 6 /Root 1 0 R /Prev {previous} >>\nstartxref\n{body.Length}\n%%EOF\n"
            ),
        ];
    }

    /// <summary>Creates a file that was corrupted by being decoded and re-encoded as UTF-8 text.</summary>
    public static byte[] CorruptedByUtf8() => Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(WithPageCount(1)));

    /// <summary>Creates a file whose page tree has a cycle.</summary>
    public static byte[] CyclicPageTree()
    {
        var pdf = new PdfBuilder();
        pdf.AddObject(ToLatin1Bytes("<< /Type /Catalog /Pages 2 0 R >>"));
        pdf.AddObject(ToLatin1Bytes("<< /Type /Pages /Count 2 /Kids [2 0 R 2 0 R] >>"));
        return pdf.ToBytes();
    }

    /// <summary>Creates one page whose content is an array that contains itself.</summary>
    public static byte[] SelfReferencingContent()
    {
        var pdf = new PdfBuilder();
        pdf.AddObject(ToLatin1Bytes("<< /Type /Catalog /Pages 2 0 R >>"));
        pdf.AddObject(ToLatin1Bytes("<< /Type /Pages /Count 1 /Kids [3 0 R] >>"));
        pdf.AddObject(ToLatin1Bytes("<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents 4 0 R >>"));
        pdf.AddObject(ToLatin1Bytes("[4 0 R]"));
        return pdf.ToBytes();
    }

    /// <summary>
    /// Creates a file whose page tree refers to the same page many times. The tree is <paramref name="levels"/> nodes
    /// deep, and each node lists its only child <paramref name="times"/> times.
    /// </summary>
    public static byte[] RepeatedPageTree(int times, int levels, int? declared = null)
    {
        var pdf = new PdfBuilder();
        pdf.AddObject(ToLatin1Bytes("<< /Type /Catalog /Pages 2 0 R >>"));
        for (var level = 0; level < levels; level++)
        {
            var kids = string.Join(' ', Enumerable.Repeat($"{level + 3} 0 R", times));
            pdf.AddObject(
                ToLatin1Bytes(
                    $"<< /Type /Pages /Count {declared ?? Math.Pow(times, levels - level):F0} /Kids [{kids}] >>"
                )
            );
        }

        pdf.AddObject(ToLatin1Bytes($"<< /Type /Pages /Count 1 /Kids [{levels + 3} 0 R] >>"));
        pdf.AddObject(ToLatin1Bytes($"<< /Type /Page /Parent {levels + 2} 0 R /MediaBox [0 0 595 842] >>"));
        return pdf.ToBytes();
    }

    /// <summary>Creates a file whose catalog has arrays nested <paramref name="depth"/> levels deep.</summary>
    public static byte[] DeeplyNested(int depth)
    {
        var pdf = new PdfBuilder();
        pdf.AddObject(
            ToLatin1Bytes($"<< /Type /Catalog /Pages 2 0 R /Names {new string('[', depth)}{new string(']', depth)} >>")
        );
        pdf.AddObject(ToLatin1Bytes("<< /Type /Pages /Count 1 /Kids [3 0 R] >>"));
        pdf.AddObject(ToLatin1Bytes("<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] >>"));
        return pdf.ToBytes();
    }

    /// <summary>Creates a decompression bomb: an object stream that expands to the given number of bytes.</summary>
    public static byte[] DecompressionBomb(long length)
    {
        using var compressed = new MemoryStream();
        using (var zlib = new ZLibStream(compressed, CompressionLevel.SmallestSize, leaveOpen: true))
        {
            zlib.Write("4 0 "u8);
            var blank = new byte[1 << 20];
            Array.Fill(blank, (byte)' ');
            for (var written = 0L; written < length; written += blank.Length)
            {
                zlib.Write(blank);
            }
        }

        // Write a cross-reference stream (ISO 32000-1, 7.5.8). It says that the catalog is the first object inside
        // object stream 1.
        var body = new MemoryStream();
        body.Write("%PDF-1.5\n"u8);
        var first = body.Position;
        body.Write(ToLatin1Bytes("1 0 obj\n"));
        body.Write(CreateStreamObject("/Type /ObjStm /N 1 /First 4 /Filter /FlateDecode", compressed.ToArray()));
        body.Write("\nendobj\n"u8);
        var table = body.Position;
        body.Write(ToLatin1Bytes("2 0 obj\n"));
        body.Write(
            CreateStreamObject(
                "/Type /XRef /Size 5 /W [1 4 1] /Index [0 3 4 1] /Root 4 0 R",
                [0, 0, 0, 0, 0, 0, 1, .. EncodeOffset(first), 0, 1, .. EncodeOffset(table), 0, 2, 0, 0, 0, 1, 0]
            )
        );
        body.Write(ToLatin1Bytes($"\nendobj\nstartxref\n{table}\n%%EOF\n"));
        return body.ToArray();
    }

    private static byte[] WithFirstContent(int pages, byte[] compressed)
    {
        var pdf = new PdfBuilder();
        pdf.AddPages(pages);
        pdf._objects[FirstContentObjectNumber - 1] = CreateStreamObject(FlateFilter, compressed);
        return pdf.ToBytes();
    }

    private static byte[] EncodeOffset(long at) => [(byte)(at >> 24), (byte)(at >> 16), (byte)(at >> 8), (byte)at];

    private static byte[] Rc4(byte[] key, byte[] data)
    {
        var box = Enumerable.Range(0, 256).Select(i => (byte)i).ToArray();
        for (int i = 0, j = 0; i < 256; i++)
        {
            j = (j + box[i] + key[i % key.Length]) & 255;
            (box[i], box[j]) = (box[j], box[i]);
        }

        var result = new byte[data.Length];
        for (int k = 0, i = 0, j = 0; k < data.Length; k++)
        {
            i = (i + 1) & 255;
            j = (j + box[i]) & 255;
            (box[i], box[j]) = (box[j], box[i]);
            result[k] = (byte)(data[k] ^ box[(box[i] + box[j]) & 255]);
        }

        return result;
    }

    private static byte[] ToLatin1Bytes(string text) => Encoding.Latin1.GetBytes(text);

    private static byte[] CreateStreamObject(string dictionary, byte[] content) =>
        [
            .. ToLatin1Bytes(
                string.Create(CultureInfo.InvariantCulture, $"<< {dictionary} /Length {content.Length} >>\nstream\n")
            ),
            .. content,
            .. "\nendstream"u8,
        ];

    private static byte[] Deflate(byte[] content)
    {
        using var compressed = new MemoryStream();
        using (var zlib = new ZLibStream(compressed, CompressionLevel.Fastest, leaveOpen: true))
        {
            zlib.Write(content);
        }

        return compressed.ToArray();
    }

    private int AddObject(byte[] content)
    {
        _objects.Add(content);
        return _objects.Count;
    }

    private void AddPages(int count)
    {
        AddObject(ToLatin1Bytes("<< /Type /Catalog /Pages 2 0 R >>"));
        var kids = string.Join(
            ' ',
            Enumerable.Range(0, count).Select(i => string.Create(CultureInfo.InvariantCulture, $"{4 + (2 * i)} 0 R"))
        );
        AddObject(ToLatin1Bytes($"<< /Type /Pages /Count {count} /Kids [{kids}] >>"));
        AddObject(ToLatin1Bytes("<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>"));
        for (var i = 0; i < count; i++)
        {
            AddObject(
                ToLatin1Bytes(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"<< {PageEntries} /Resources << /Font << /F1 3 0 R >> >> /Contents {5 + (2 * i)} 0 R >>"
                    )
                )
            );
            AddObject(
                CreateStreamObject(
                    FlateFilter,
                    Deflate(
                        ToLatin1Bytes(
                            string.Create(CultureInfo.InvariantCulture, $"BT /F1 24 Tf 72 720 Td (Page {i + 1}) Tj ET")
                        )
                    )
                )
            );
        }
    }

    private byte[] ToBytes()
    {
        var file = new MemoryStream();
        file.Write(ToLatin1Bytes("%PDF-1.4\n%\u00e2\u00e3\u00cf\u00d3\n"));
        var table = new StringBuilder(
            string.Create(CultureInfo.InvariantCulture, $"xref\n0 {_objects.Count + 1}\n0000000000 65535 f \n")
        );
        foreach (var (index, content) in _objects.Index())
        {
            table.Append(CultureInfo.InvariantCulture, $"{file.Position:0000000000} 00000 n \n");
            file.Write(ToLatin1Bytes(string.Create(CultureInfo.InvariantCulture, $"{index + 1} 0 obj\n")));
            file.Write(content);
            file.Write("\nendobj\n"u8);
        }

        var start = file.Position;
        file.Write(ToLatin1Bytes(table.ToString()));
        file.Write(
            ToLatin1Bytes(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"trailer\n<< /Size {_objects.Count + 1} /Root 1 0 R {_trailer} >>\nstartxref\n{start}\n%%EOF\n"
                )
            )
        );
        return file.ToArray();
    }
}
