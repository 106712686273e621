using System.Buffers.Binary;
using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

public sealed class ConcatenatedFilesTests
{
    private static ReadOnlySpan<byte> XmpImage => "<Container:Item Item:Mime=\"image/jpeg\"/>"u8;

    [Theory]
    [InlineData("pdf")]
    [InlineData("pdf other")]
    [InlineData("pdf pdf pdf")]
    [InlineData("updated large other")]
    [InlineData("embedding")]
    [InlineData("embedding pdf")]
    [InlineData("truncated pdf")]
    [InlineData("prefixed")]
    [InlineData("prefixed other")]
    [InlineData("padded jpeg pdf png jpeg jpeg png")]
    [InlineData("hdr")]
    [InlineData("hdr hdr jpeg")]
    [InlineData("motion pdf")]
    [InlineData("portrait portrait jpeg")]
    [InlineData("unannounced jpeg")]
    [InlineData("video video pdf")]
    [InlineData("samsung samsung jpeg")]
    [InlineData("pdf docx")]
    public void Find_FilesOneAfterAnother_ReturnsEachOfThem(string names) => AssertFinds(names, names, copies: 1);

    [Theory]
    [InlineData("pdf pdf", "pdf")]
    [InlineData("pdf pdf other other", "pdf other")]
    [InlineData("pdf other", "pdf other")]
    public void Find_TwoCopies_DropsOnlyTheRepetitionsOfARawQueue(string sent, string expected) =>
        AssertFinds(sent, expected, copies: 2);

    private static void AssertFinds(string sent, string expected, int copies)
    {
        byte[] document = [.. sent.Split(' ').SelectMany(Create)];
        using var stream = new MemoryStream(document);

        var files = ConcatenatedFiles.Find(stream, copies);

        Assert.Equal(
            expected.Split(' ').Select(name => Convert.ToHexString(Create(name))),
            files.Select(file => Convert.ToHexString(document[(int)file.Start..(int)file.End]))
        );
    }

    private static byte[] Create(string name) =>
        name switch
        {
            "pdf" => PdfBuilder.WithPageCount(1),
            "other" => PdfBuilder.WithPageCount(2),
            "updated" => PdfBuilder.IncrementallyUpdated(),
            "large" => [.. "%PDF-1.7\n<<>>stream\n"u8, .. new byte[3 * FileWindow.Size], .. "endstream\n%%EOF"u8],
            "embedding" => [.. "%PDF-1.7\n<<>>stream\n"u8, .. Create("pdf"), .. "endstream\n%%EOF\n"u8],
            "truncated" => [.. "%PDF-1.7\n<<>>stream\nabc"u8],
            "prefixed" => [0xEF, 0xBB, 0xBF, 13, 10, .. Create("pdf")],
            "padded" => [.. Create("pdf"), 0, 0, 13, 10],
            "jpeg" => SampleFiles.Read("photo.jpg"),
            "png" => SampleFiles.Read("photo.png"),
            "docx" => SampleFiles.Read("letter.docx"),
            "motion" => [.. Create("jpeg"), .. "ftypmp42"u8, 0xFF, 0xD8, 0xFF, 1, 2, 3],
            "portrait" => [.. CreateJpeg(0xE1, [.. XmpImage, .. XmpImage]), .. Create("jpeg")],
            "unannounced" => [.. Create("jpeg"), .. CreateJpeg(0xE1, [.. "hdrgm:GainMapMax=\"2\""u8])],
            "video" => [.. Create("jpeg"), .. CreateBox("ftyp"u8, []), .. CreateBox("mdat"u8, Create("jpeg"))],
            "samsung" => [.. Create("jpeg"), 0, 0, 1, 11, 4, 0, 0, 0, .. "Dual"u8, .. Create("jpeg"), .. "SEFT"u8],
            _ => [.. CreateJpeg(0xE2, [.. "MPF\0"u8, 0xB0, 1, 0, 4, 0, 0, 0, 1, 0, 0, 0, 2]), .. Create("jpeg")],
        };

    private static byte[] CreateJpeg(byte marker, byte[] segment)
    {
        var jpeg = Create("jpeg");
        return [.. jpeg[..2], 0xFF, marker, 0, (byte)(segment.Length + 2), .. segment, .. jpeg[2..]];
    }

    private static byte[] CreateBox(ReadOnlySpan<byte> type, byte[] content)
    {
        byte[] box = [0, 0, 0, 0, .. type, .. content];
        BinaryPrimitives.WriteInt32BigEndian(box, box.Length);
        return box;
    }
}
