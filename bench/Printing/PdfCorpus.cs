namespace Actors.Bench.Printing;

/// <summary>
/// Checks whether the API's PDF validation and Poppler's <c>pdfinfo</c> accept the same files. Uses a folder of PDFs
/// and truncated copies of them.
/// </summary>
internal sealed class PdfCorpus : IDisposable
{
    private const int TruncatedFilesPerKind = 40;

    /// <summary>The time limit for checking one file. A file that makes a checker hang counts as rejected.</summary>
    private static readonly TimeSpan s_checkTimeout = TimeSpan.FromSeconds(10);
    private static readonly int[] s_truncationPercents = [25, 50, 75, 90];

    private Process _checker = StartChecker();

    public static async Task RunAsync(string[] arguments)
    {
        var folder = arguments is [var given]
            ? given
            : throw new ArgumentException("Name a folder of PDF files.", nameof(arguments));
        using var corpus = new PdfCorpus();
        var files = new List<(string Path, string Outcome)>();
        foreach (
            var path in Directory.GetFiles(folder, "*.pdf", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
        )
        {
            var (here, poppler) = (
                await corpus.CountPagesWithCheckerAsync(path),
                await CountPagesWithPdfInfoAsync(path)
            );
            var outcome = (here, poppler) switch
            {
                (0, 0) => "rejected by both",
                (0, _) => "rejected here only",
                (_, 0) => "accepted here only",
                _ => here == poppler ? "accepted by both" : "page counts differ",
            };
            files.Add((path, outcome));
            if (here != poppler)
            {
                Console.WriteLine(
                    $"  {outcome}: {Path.GetRelativePath(folder, path)} ({here} pages, pdfinfo {poppler})"
                );
            }
        }

        foreach (var (outcome, count) in files.CountBy(file => file.Outcome, StringComparer.Ordinal))
        {
            Console.WriteLine($"{outcome}: {count} of {files.Count}");
        }

        // Test truncated copies of the files that pdfinfo accepts. Selecting by pdfinfo's result gives the same files
        // in every run, even after the API's validation has changed.
        var good = files
            .Where(file => file.Outcome is not ("rejected by both" or "accepted here only"))
            .Select(file => file.Path);
        foreach (var kind in good.GroupBy(GetPdfStructureKind, StringComparer.Ordinal))
        {
            var spread = kind.Chunk(Math.Max(1, kind.Count() / TruncatedFilesPerKind)).Select(chunk => chunk[0]);
            await corpus.CheckTruncatedCopiesAsync(kind.Key, spread.Take(TruncatedFilesPerKind));
        }
    }

    public void Dispose()
    {
        _checker.Kill();
        _checker.Dispose();
    }

    private static string GetPdfStructureKind(string path)
    {
        var content = File.ReadAllBytes(path).AsSpan();
        if (content.IndexOf("/Linearized"u8) is >= 0 and < 1024)
        {
            return "linearized";
        }

        return content.Count("startxref"u8) > 1 ? "updated" : "plain";
    }

    private static Process StartChecker() =>
        StartProcess("dotnet", Programs.GetAssemblyPath(Programs.Api), "check-pdf");

    private static Process StartProcess(string program, params string[] arguments)
    {
        var process = Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                // The heap limit that the API process gives its PDF checkers.
                Environment = { ["DOTNET_GCHeapHardLimit"] = "0x10000000" },
            }
        )!;
        process.BeginErrorReadLine();
        return process;
    }

    private static int ParsePageCount(string? text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var pages) ? pages : 0;

    private static async Task<int> CountPagesWithPdfInfoAsync(string path)
    {
        const string Label = "Pages:";
        using var process = StartProcess("pdfinfo", path);
        using var limit = new CancellationTokenSource(s_checkTimeout);
        await using var kill = limit.Token.Register(process.Kill);
        var lines = (await process.StandardOutput.ReadToEndAsync(CancellationToken.None)).Split('\n');
        return ParsePageCount(
            lines.LastOrDefault(line => line.StartsWith(Label, StringComparison.Ordinal))?[Label.Length..]
        );
    }

    private async Task<int> CountPagesWithCheckerAsync(string path)
    {
        using var limit = new CancellationTokenSource(s_checkTimeout);
        await using var kill = limit.Token.Register(_checker.Kill);
        await _checker.StandardInput.WriteLineAsync(path);
        var response = await _checker.StandardOutput.ReadLineAsync(CancellationToken.None);
        if (response is null)
        {
            _checker.Dispose();
            _checker = StartChecker();
        }

        return ParsePageCount(response);
    }

    private async Task CheckTruncatedCopiesAsync(string kind, IEnumerable<string> paths)
    {
        var copy = Path.GetTempFileName();
        var (copies, here, poppler) = (0, 0, 0);
        foreach (var path in paths)
        {
            var content = await File.ReadAllBytesAsync(path);
            foreach (var percent in s_truncationPercents)
            {
                await File.WriteAllBytesAsync(copy, content[..(int)(content.LongLength * percent / 100)]);
                copies++;
                poppler += Math.Sign(await CountPagesWithPdfInfoAsync(copy));
                if (await CountPagesWithCheckerAsync(copy) > 0)
                {
                    here++;
                    Console.WriteLine($"  truncated copy accepted: {percent} % of {path}");
                }
            }
        }

        File.Delete(copy);
        Console.WriteLine($"truncated copies of {kind} files: {here} of {copies} accepted, by pdfinfo {poppler}");
    }
}
