using System.IO.Compression;
using Actors.Api.Formats;
using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

public sealed class DocumentFormatsTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-formats-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(1_000, "docx")]
    [InlineData(60_000, null)]
    public void ZipArchive_WithAHugeCentralDirectory_IsNotRead(int entries, string? format)
    {
        var path = Path.Combine(_folder.FullName, "a.docx");
        using (var archive = ZipFile.Open(path, ZipArchiveMode.Create))
        {
            for (var number = 0; number < entries; number++)
            {
                archive.CreateEntry($"word/{number}");
            }
        }

        Assert.Equal(format, DocumentFormats.Detect(path, "a.docx").Name);
    }

    [Theory]
    [InlineData("letter.doc", "doc", false)]
    [InlineData("table.xls", "xls", false)]
    [InlineData("slides.ppt", "ppt", false)]
    [InlineData("letter.odt", "odt", false)]
    [InlineData("fax.tiff", "tiff", false)]
    [InlineData("photo.gif", "gif", false)]
    [InlineData("locked.doc", "doc", true)]
    [InlineData("locked.xls", "xls", true)]
    [InlineData("locked.odt", "odt", true)]
    public void Detect_SampleUnderAnotherName_IsRecognizedByItsContent(string sample, string format, bool isEncrypted)
    {
        var detected = DocumentFormats.Detect(SampleFiles.GetPath(sample), "a.csv");

        Assert.Equal(new DetectedFormat(format, isEncrypted), detected);
    }

    [Fact]
    public void Detect_PresentationWithTheEncryptedHeaderToken_NeedsAPassword()
    {
        var content = SampleFiles.Read("slides.ppt");
        byte[] plainToken = [0x5F, 0xC0, 0x91, 0xE3];
        byte[] encryptedToken = [0xDF, 0xC4, 0xD1, 0xF3];
        encryptedToken.CopyTo(content, content.AsSpan().IndexOf(plainToken));

        Assert.True(Detect(content, "a.ppt").NeedsPassword);
    }

    [Theory]
    [InlineData(8)]
    [InlineData(512)]
    [InlineData(2_000)]
    public void Detect_TruncatedCompoundFile_IsUnknown(int length) =>
        Assert.Null(Detect(SampleFiles.Read("letter.doc")[..length], "a.doc").Name);

    [Theory]
    [InlineData("a.csv", "one column", "csv")]
    [InlineData("a.xls", "a\tb\r\n1\t2\r\n", "csv")]
    [InlineData("Untitled", "a;b\n\"1;\n2\";3", "csv")]
    [InlineData("a.txt", "a;b\n1;2", "txt")]
    [InlineData("a.html", "<p>Dear Ada,\nhello</p>", null)]
    public void Detect_Text_IsATableByItsNameOrItsSeparators(string name, string text, string? format) =>
        Assert.Equal(format, Detect(Encoding.UTF8.GetBytes(text), name).Name);

    [Theory]
    [InlineData(1252, "Chère Zoé;5 €")]
    [InlineData(1251, "Фамилия;Иванов")]
    [InlineData(1250, "Vážený pane Řezníčku, děkujeme za Vaši žádost.")]
    [InlineData(1253, "Όνομα;Κατερίνα;οικογένεια")]
    [InlineData(1254, "Değerli üyemiz, kütüphane yarın kapalıdır. İyi günler, teşekkür ederiz.")]
    [InlineData(1256, "المكتبة مغلقة يوم الجمعة. شكرا لكم على زيارتكم.")]
    [InlineData(10007, "Библиотека закрыта в пятницу. Спасибо, что пришли, и до свидания.")]
    [InlineData(1252, "Ada\u00A0King")]
    [InlineData(65001, "Zoé")]
    [InlineData(65001, "Ada\u00A0King")]
    public void Open_TextInACodePage_IsDecoded(int codePage, string text)
    {
        var charset = CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.UTF8;
        using var file = new MemoryStream(charset.GetBytes(text));

        using var reader = new StreamReader(TextFile.Open(file, declared: null)!.ReadAsUtf8());

        Assert.Equal(text, reader.ReadToEnd());
    }

    [Theory]
    [InlineData("RaS2", true)]
    [InlineData("%PDF-1.7", false)]
    public void IsRaster_OnlyTheStartOfAFile_DecidesByTheSignature(string head, bool isRaster)
    {
        var path = Path.Combine(_folder.FullName, "upload");
        File.WriteAllBytes(path, Encoding.Latin1.GetBytes(head));

        Assert.Equal(isRaster, DocumentFormats.IsRaster(path));
    }

    private DetectedFormat Detect(byte[] content, string name)
    {
        var path = Path.Combine(_folder.FullName, "upload");
        File.WriteAllBytes(path, content);
        return DocumentFormats.Detect(path, name);
    }
}
