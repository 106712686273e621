using System.Diagnostics;
using System.Text.RegularExpressions;

namespace Actors.Deploy.Tests.Monitoring;

/// <summary>A real Prometheus that uses the files in deploy/monitoring and scrapes every second.</summary>
internal sealed partial class Prometheus : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-prometheus-");
    private readonly HttpClient _client = new()
    {
        BaseAddress = new Uri($"http://127.0.0.1:{LoopbackPorts.Allocate()}/api/v1/"),
    };
    private readonly Process _process;

    public Prometheus(IEnumerable<string> targets)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "alerts.yml"), ReadMonitoringFile("alerts.yml"));
        File.WriteAllText(
            Path.Combine(_folder.FullName, "prometheus.yml"),
            ReadMonitoringFile("prometheus.yml")
                .Replace("15s", "1s", StringComparison.Ordinal)
                .Replace(
                    "\"127.0.0.1:9464\"",
                    string.Join(", ", targets.Select(target => $"'{target}'")),
                    StringComparison.Ordinal
                )
        );
        string[] arguments =
        [
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=data",
            "--log.level=error",
            $"--web.listen-address={_client.BaseAddress!.Authority}",
        ];
        _process = Process.Start(
            new ProcessStartInfo("prometheus", arguments)
            {
                WorkingDirectory = _folder.FullName,
                UseShellExecute = false,
            }
        )!;
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Matches a PromQL series selector with braces, such as <c>up{job="actors"}</c>. All selectors in
    /// deploy/monitoring have this form.
    /// </summary>
    [GeneratedRegex(
        """\w+\{((?<label>\w+)[=!~]+"[^"]*"(, ?)?)+\}""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex SelectorPattern { get; }

    [GeneratedRegex(
        @"\b(by|on) \(((?<label>\w+)(, )?)+\)|\{\{( \$labels\.)?(?<label>\w+)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex UsedLabelsPattern { get; }

    public static string ReadMonitoringFile(string file) =>
        File.ReadAllText(Path.Combine(Repository.Root, "deploy/monitoring", file));

    public async Task<JsonNode> GetApiDataAsync(string path) =>
        (await _client.GetFromJsonAsync<JsonNode>(path, Cancellation))!["data"]!;

    /// <summary>Waits until each query has a result.</summary>
    public async Task WaitForResultsAsync(params IEnumerable<string> queries)
    {
        var left = queries.ToList();
        for (var round = 0; left.Count > 0; round++)
        {
            Assert.True(round < 300, $"No result for:\n{string.Join('\n', left)}");
            await Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, Cancellation);
            left = await left.ToAsyncEnumerable()
                .Where(async (query, _) => !await HasResultAsync(query))
                .ToListAsync(Cancellation);
        }
    }

    /// <summary>
    /// Returns the labels that a query or its legend uses but that the queried metric does not have. If the metric has
    /// no series at all, every label counts as missing.
    /// </summary>
    public async Task<List<string>> FindMissingLabelsAsync(string query, string legend)
    {
        var unknown = new List<string>();
        Assert.Matches(SelectorPattern, query);
        foreach (var selector in SelectorPattern.Matches(query).AsEnumerable())
        {
            var known = (await GetApiDataAsync($"labels?match[]={Uri.EscapeDataString(selector.Value)}"))
                .AsArray()
                .Select(label => (string)label!);
            var used = UsedLabelsPattern
                .Matches(query + legend)
                .Append(selector)
                .SelectMany(match => match.Groups["label"].Captures)
                .Select(label => label.Value);
            unknown.AddRange(used.Except(known, StringComparer.Ordinal).Select(label => $"{selector} with {label}"));
        }

        return unknown;
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
        _client.Dispose();
        _folder.Delete(recursive: true);
    }

    private async Task<bool> HasResultAsync(string query)
    {
        try
        {
            return (await GetApiDataAsync($"query?query={Uri.EscapeDataString(query)}"))["result"]!.AsArray().Count > 0;
        }
        catch (HttpRequestException exception) when (exception.StatusCode is null or HttpStatusCode.ServiceUnavailable)
        {
            return false;
        }
    }
}
