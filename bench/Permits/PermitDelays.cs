using System.Net.Http.Headers;
using System.Text.Json.Nodes;

namespace Actors.Bench.Permits;

/// <summary>
/// Measures how late the API raises alerts for overdue dossiers when many dossiers are open. The API process is killed
/// and restarted shortly before the alerts are due.
/// </summary>
internal static class PermitDelays
{
    private const int MeasuredDossierCount = 20;
    private const int FirstMeasuredDossierNumber = 9_000_000;
    private static readonly TimeSpan s_reviewTimeLimit = TimeSpan.FromDays(7);
    private static readonly TimeSpan s_timeUntilFirstAlert = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(200);

    public static async Task RunAsync(string[] arguments)
    {
        var count = arguments is [var given] ? int.Parse(given, CultureInfo.InvariantCulture) : 100_000;
        await using var server = await ApiProcess.StartAsync(CancellationToken.None);
        using var staff = server.CreateClient();
        staff.Timeout = TimeSpan.FromMinutes(10);
        var now = TimeProvider.System.GetUtcNow();
        // These dossiers have been under review for up to five days.
        await ImportAsync(
            staff,
            Enumerable
                .Range(0, count)
                .Select(i =>
                    new SampleDossier().WithNumber(1_000_000 + i).WithState("received", now.AddMinutes(-i % 7_200))
                )
        );
        var limit = TimeProvider.System.GetUtcNow() + s_timeUntilFirstAlert;
        var limits = Enumerable
            .Range(0, MeasuredDossierCount)
            .ToDictionary(
                i => new SampleDossier().WithNumber(FirstMeasuredDossierNumber + i).Key,
                i => limit.AddSeconds(i)
            );
        await ImportAsync(
            staff,
            Enumerable
                .Range(0, MeasuredDossierCount)
                .Select(i =>
                    new SampleDossier()
                        .WithNumber(FirstMeasuredDossierNumber + i)
                        .WithState("received", limit.AddSeconds(i) - s_reviewTimeLimit)
                )
        );
        Console.WriteLine(
            $"{count:N0} open dossiers; {MeasuredDossierCount} more fall due a second apart, starting in "
                + $"{s_timeUntilFirstAlert.TotalSeconds:0} s; kill -9 and restart"
        );
        await server.KillAsync();
        await server.RestartAsync(CancellationToken.None);
        using var again = server.CreateClient();
        var late = new Dictionary<string, TimeSpan>(StringComparer.Ordinal);
        while (late.Count < MeasuredDossierCount)
        {
            await Task.Delay(s_pollInterval, TimeProvider.System);
            var alerts = JsonNode.Parse(
                await again.GetStringAsync(new Uri("/api/alerts?open=true", UriKind.Relative))
            )!;
            var seen = TimeProvider.System.GetUtcNow();
            foreach (
                var key in limits.Keys.Where(key =>
                    !late.ContainsKey(key) && alerts.ToJsonString().Contains(key, StringComparison.Ordinal)
                )
            )
            {
                late[key] = seen - limits[key];
            }
        }

        var sorted = late.Values.Order().ToList();
        Console.WriteLine(
            $"alert delay after the deadline: minimum {sorted[0].TotalSeconds:0.0} s, median "
                + $"{sorted[MeasuredDossierCount / 2].TotalSeconds:0.0} s, maximum {sorted[^1].TotalSeconds:0.0} s (target: 60)"
        );
    }

    private static async Task ImportAsync(HttpClient staff, IEnumerable<SampleDossier> dossiers)
    {
        using var body = new StringContent(
            string.Join('\n', dossiers),
            new MediaTypeHeaderValue("application/x-ndjson")
        );
        using var response = await staff.PostAsync(new Uri("/api/dossiers/import", UriKind.Relative), body);
        Console.WriteLine($"  {await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync()}");
    }
}
