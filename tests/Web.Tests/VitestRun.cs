namespace Actors.Web.Tests;

/// <summary>One run of the vitest suite in <c>web/</c>.</summary>
/// <param name="Output">What vitest printed, including diffs and errors outside of tests.</param>
/// <param name="Results">Empty if vitest ended without writing its report.</param>
internal sealed record VitestRun(int ExitCode, string Output, IReadOnlyList<VitestResult> Results)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(5);

    public static async Task<VitestRun> RunAsync()
    {
        var folder = Directory.CreateTempSubdirectory("actors-vitest-");
        try
        {
            var reportPath = Path.Combine(folder.FullName, "report.json");
            string[] arguments =
            [
                "run",
                $"--root={Repository.PathOf("web")}",
                "--allowOnly=false",
                "--no-color",
                "--reporter=dot",
                "--reporter=json",
                $"--outputFile.json={reportPath}",
            ];
            using var timeout = new CancellationTokenSource(s_timeout);
            var (exitCode, output) = await Node.RunAsync(
                "web/node_modules/vitest/vitest.mjs",
                arguments,
                timeout.Token
            );
            if (!File.Exists(reportPath))
            {
                return new VitestRun(exitCode, output, []);
            }

            using var report = JsonDocument.Parse(await File.ReadAllTextAsync(reportPath, timeout.Token));
            return new VitestRun(exitCode, output, [.. ReadResults(report.RootElement)]);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static IEnumerable<VitestResult> ReadResults(JsonElement report)
    {
        foreach (var file in report.GetProperty("testResults").EnumerateArray())
        {
            var fileName = Path.GetFileName(file.GetProperty("name").GetString());
            foreach (var test in file.GetProperty("assertionResults").EnumerateArray())
            {
                yield return new VitestResult(
                    Name: $"{fileName}: {test.GetProperty("fullName")}",
                    Status: test.GetProperty("status").ToString(),
                    Failure: string.Join(Environment.NewLine, test.GetProperty("failureMessages").EnumerateArray())
                );
            }
        }
    }
}

/// <summary>The outcome of one web test.</summary>
/// <param name="Status">
/// <c>passed</c>, <c>failed</c>, <c>skipped</c>, <c>todo</c>, or <c>pending</c> if the test never finished.
/// </param>
internal sealed record VitestResult(string Name, string Status, string Failure);
