using System.Net.Http.Headers;
using System.Text.Json.Nodes;

namespace Actors.Bench.Permits;

/// <summary>
/// Measures dossier import, alert evaluation, monthly reports and permit checks over HTTP. The API runs as a single
/// process on SQLite.
/// </summary>
internal static class PermitOffice
{
    private const int FirstDossierNumber = 1_000_000;
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(50);

    public static async Task RunAsync(string[] arguments)
    {
        var count = arguments is [var given] ? int.Parse(given, CultureInfo.InvariantCulture) : 100_000;
        await using var server = await ApiProcess.StartAsync(CancellationToken.None, "--Limits:Misses=1000000");
        using var staff = server.CreateClient();
        staff.Timeout = TimeSpan.FromMinutes(30);
        var file = Path.GetTempFileName();
        try
        {
            var month = WriteImportFile(file, count);
            await MeasureAsync($"import of {count:N0} dossiers, {new FileInfo(file).Length >> 20} MB", count, () =>
                ImportAsync(staff, file)
            );
            await MeasureAsync("the same again", count, () => ImportAsync(staff, file));
            await MeasureAsync("alert evaluation of all dossiers", count, () => RunAsync(staff, "alerts"));
            await MeasureAsync(
                $"a month's report with {count / 2:N0} of them, counted and written",
                count / 2,
                async () =>
                {
                    using var workbook = await staff.GetAsync(
                        new Uri($"/api/permits/reports/75/{month:yyyy-MM}/report.xlsx", UriKind.Relative)
                    );
                    await workbook.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
                }
            );
            Console.WriteLine($"API process memory: {server.ResidentBytes >> 20} MB");
        }
        finally
        {
            File.Delete(file);
        }

        var health = HttpGetThroughput.BuildRequest(server.BaseAddress, "/healthz");
        HttpGetThroughput.MeasureAndPrint("baseline: GET /healthz", server.BaseAddress, _ => health);
        HttpGetThroughput.MeasureAndPrint("permit checks, each recorded", server.BaseAddress, number =>
            HttpGetThroughput.BuildRequest(
                server.BaseAddress,
                $"/api/v1/apt_validity_check/{FirstDossierNumber + (number % (count / 2) * 2)}/1990-12-10"
            )
        );
    }

    /// <summary>
    /// Writes an import file in which half of the dossiers were decided last month and the others are under review.
    /// </summary>
    /// <returns>The date one month ago.</returns>
    private static DateOnly WriteImportFile(string path, int count)
    {
        var now = TimeProvider.System.GetUtcNow();
        var today = DateOnly.FromDateTime(now.UtcDateTime);
        var month = today.AddMonths(-1);
        var decided = new DateTimeOffset(month.Year, month.Month, 1, 12, 0, 0, TimeSpan.Zero);
        using var lines = new StreamWriter(path);
        for (var i = 0; i < count; i++)
        {
            var dossier = new SampleDossier().WithNumber(FirstDossierNumber + i);
            lines.WriteLine(
                i % 2 == 0
                    ? dossier
                        .WithState("closed", decided.AddSeconds(i))
                        .WithDates(today.AddDays(-20), today.AddDays(60 + (i % 100)))
                    : dossier.WithState("received", now.AddMinutes(-i % 20_000))
            );
        }

        return month;
    }

    private static async Task ImportAsync(HttpClient staff, string file)
    {
        await using var lines = File.OpenRead(file);
        using var body = new StreamContent(lines)
        {
            Headers = { ContentType = new MediaTypeHeaderValue("application/x-ndjson") },
        };
        using var response = await staff.PostAsync(new Uri("/api/dossiers/import", UriKind.Relative), body);
        Console.WriteLine($"  {await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync()}");
    }

    private static async Task RunAsync(HttpClient staff, string schedule)
    {
        using var started = await staff.PostAsync(
            new Uri($"/api/schedules/{schedule}/run", UriKind.Relative),
            content: null
        );
        var status = started.EnsureSuccessStatusCode().Headers.Location;
        while (true)
        {
            var run = JsonNode.Parse(await staff.GetStringAsync(status))!;
            if (run["ended"] is not null)
            {
                Console.WriteLine($"  {run["done"]} dossiers changed; {run["error"] ?? "no error"}");
                return;
            }

            await Task.Delay(s_pollInterval, TimeProvider.System);
        }
    }

    private static async Task MeasureAsync(string what, int count, Func<Task> work)
    {
        var began = TimeProvider.System.GetTimestamp();
        await work();
        var took = TimeProvider.System.GetElapsedTime(began);
        Console.WriteLine($"{what, -72} {took.TotalSeconds, 7:0.0} s {count / took.TotalSeconds, 9:0} a second");
    }
}
