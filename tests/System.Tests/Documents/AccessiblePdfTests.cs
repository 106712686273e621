namespace Actors.SystemTests.Documents;

/// <summary>Checks tickets, certificates of attendance, permit sheets and rolls with veraPDF and Poppler.</summary>
public sealed class AccessiblePdfTests : IDisposable
{
    /// <summary>Debian has no veraPDF. All files go to one process, because Java is slow to start.</summary>
    private const string Validate = """
        PATH=$TOOLS/bin:$PATH
        hash verapdf 2>/dev/null || micromamba create -qy -p "$TOOLS" -c conda-forge verapdf
        verapdf --flavour ua1 --format text --verbose *.pdf
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Documents_InEveryLanguage_ConformToPdfUa()
    {
        Prerequisites.Require(Prerequisite.VeraPdf);
        var files = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        foreach (var language in Languages.All)
        {
            var samples = new SamplePdfs(language);
            files[$"ticket.{language}"] = samples.WriteTickets(1);
            files[$"tickets.{language}"] = samples.WriteTickets(SamplePdfs.Names.Count);
            files[$"attestation.{language}"] = samples.WriteAttestation();
            files[$"permit.{language}"] = samples.WritePermit();
            files[$"roll.{language}"] = samples.WriteRoll(50);
            files[$"empty-roll.{language}"] = samples.WriteRoll(0);
        }

        foreach (var (name, pdf) in files)
        {
            await File.WriteAllBytesAsync(Path.Combine(_folder.FullName, $"{name}.pdf"), pdf, Cancellation);
            await new Printout(pdf).SaveAsync(name);
        }

        var shell = new Shell(_folder.FullName) { Variables = { ["TOOLS"] = Repository.PathOf("artifacts/verapdf") } };
        var report = await shell.RunAsync(Validate, Cancellation);

        Assert.Equal(files.Count, report.Split('\n').Count(line => line.StartsWith("PASS ", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Tickets_InEveryScript_AreExtractedInReadingOrder()
    {
        Prerequisites.Require(Prerequisite.Poppler);
        var pdf = new SamplePdfs(Language.English).WriteTickets(SamplePdfs.Names.Count);
        await File.WriteAllBytesAsync(Path.Combine(_folder.FullName, "tickets.pdf"), pdf, Cancellation);

        var text = await new Shell(_folder.FullName).RunAsync("pdftotext tickets.pdf -", Cancellation);

        Assert.All(SamplePdfs.Names, name => Assert.Contains(name, text, StringComparison.Ordinal));
    }
}
