using System.IO.Compression;
using Actors.Api.Printing;

namespace Actors.Api.Tests.Printing;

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

        Assert.Equal(format, DocumentFormats.Detect(path, "a.docx"));
    }
}
