namespace Actors.SystemTests.Printing;

/// <summary>A temporary folder in which shell commands create and inspect files.</summary>
internal sealed class ScratchFolder : IDisposable
{
    private readonly DirectoryInfo _folder;

    /// <param name="prerequisites">What the commands need besides Linux. The test is skipped if one is missing.</param>
    public ScratchFolder(params Prerequisite[] prerequisites)
    {
        Prerequisites.Require(prerequisites);
        _folder = Directory.CreateTempSubdirectory("actors-scratch-");
    }

    public string Folder => _folder.FullName;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public Task<string> RunAsync(string commands) => new Shell(Folder).RunAsync(commands, Cancellation);

    public Task WriteAsync(string name, byte[] content) =>
        File.WriteAllBytesAsync(Path.Combine(Folder, name), content, Cancellation);

    /// <summary>
    /// Returns the mean absolute difference per pixel and channel (0 to 255) between a PDF's first page and an image in
    /// tests/samples/expected.
    /// </summary>
    public async Task<double> MeasureImageDifferenceAsync(byte[] pdf, string expected)
    {
        await WriteAsync("made.pdf", pdf);
        return double.Parse(
            await RunAsync(
                "pdftoppm -r 16 -singlefile made.pdf made; "
                    + $"vips subtract made.ppm '{SampleFiles.GetPath($"expected/{expected}.png")}' a.v; "
                    + "vips abs a.v b.v; vips avg b.v"
            ),
            CultureInfo.InvariantCulture
        );
    }

    /// <summary>Returns whether a PDF's first page has any colour.</summary>
    public async Task<bool> HasColourAsync(byte[] pdf)
    {
        await WriteAsync("made.pdf", pdf);
        await RunAsync("pdftoppm -r 16 -singlefile made.pdf made; vips rawsave made.ppm made.rgb");
        return (await File.ReadAllBytesAsync(Path.Combine(Folder, "made.rgb"), Cancellation))
            .Chunk(3)
            .Any(pixel => pixel.Max() - pixel.Min() > 16);
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
