using Actors.Bench.Tallying;

namespace Actors.Bench.Cluster;

/// <summary>
/// Measures what two silos and an API process cost without any request. If <c>ACTORS_BASELINE</c> names the published
/// programs of another commit, a second cluster runs them at the same time.
/// </summary>
internal static class IdleCluster
{
    private const int SiloCount = 2;
    private const int MaxTextLength = 110;

    /// <param name="arguments">Optionally, the seconds to wait after the start, and the seconds to measure.</param>
    public static async Task RunAsync(string[] arguments)
    {
        var seconds = Array.ConvertAll(arguments, text => int.Parse(text, CultureInfo.InvariantCulture));
        var warmUp = TimeSpan.FromSeconds(seconds is [var first, ..] ? first : 120);
        var duration = TimeSpan.FromSeconds(seconds is [_, var second] ? second : 60);
        List<Task<Cost>> runs = [MeasureAsync(publishFolder: null, warmUp, duration)];
        if (Environment.GetEnvironmentVariable("ACTORS_BASELINE") is { } folder)
        {
            runs.Add(MeasureAsync(folder, warmUp, duration));
        }

        var written = MeasureEmbeddedWritesAsync(warmUp, duration);
        var costs = await Task.WhenAll(runs);
        Print("SQL statements", [.. costs.Select(cost => cost.Statements)], duration);
        Print("CPU milliseconds", [.. costs.Select(cost => cost.CpuMilliseconds)], duration);
        Print("kB written on SQLite", await written, duration);
    }

    /// <summary>Runs single processes with few and with many tickets. The bytes must not depend on that.</summary>
    private static async Task<List<Dictionary<string, double>>> MeasureEmbeddedWritesAsync(
        TimeSpan warmUp,
        TimeSpan duration
    )
    {
        string?[] versions = Environment.GetEnvironmentVariable("ACTORS_BASELINE") is { } folder
            ? [null, folder]
            : [null];
        var columns = await Task.WhenAll(
            versions.Select(async version => new Dictionary<string, double>(
                await Task.WhenAll(MeasureAsync(version, 100), MeasureAsync(version, 15_000)),
                StringComparer.Ordinal
            ))
        );
        return [.. columns];

        async Task<KeyValuePair<string, double>> MeasureAsync(string? publishFolder, int ticketCount)
        {
            await using var api = await ApiProcess.StartPublishedAsync(publishFolder, CancellationToken.None);
            await using var fixture = await TallyBenchFixture.CreateCampaignAsync(api, "idle", readerCount: 1);
            await fixture.CreateCertificatesAsync(ticketCount);
            await Task.Delay(warmUp, TimeProvider.System);
            var before = ProcessUsage.Read(api.ProcessId);
            await Task.Delay(duration, TimeProvider.System);
            return new($"{ticketCount:N0} tickets", ProcessUsage.Read(api.ProcessId).Since(before).BytesWritten / 1e3);
        }
    }

    private static async Task<Cost> MeasureAsync(string? publishFolder, TimeSpan warmUp, TimeSpan duration)
    {
        await using var cluster = await ScaleOutCluster.StartAsync(SiloCount, publishFolder);
        await Task.Delay(warmUp, TimeProvider.System);
        var statementsBefore = await cluster.CountStatementsByTextAsync();
        var databaseBefore = await cluster.ReadDatabaseCpuTimesAsync();
        var cpuBefore = ReadCpuMilliseconds(cluster);

        await Task.Delay(duration, TimeProvider.System);

        var cpu = Subtract(ReadCpuMilliseconds(cluster), cpuBefore);
        var database = await cluster.ReadDatabaseCpuTimesAsync();
        cpu["database"] = database.Sum(process =>
            (process.Value - databaseBefore.GetValueOrDefault(process.Key)).TotalMilliseconds
        );
        return new Cost(Subtract(await cluster.CountStatementsByTextAsync(), statementsBefore), cpu);
    }

    private static Dictionary<string, double> ReadCpuMilliseconds(ScaleOutCluster cluster) =>
        cluster
            .SiloProcessIds.Select((id, index) => (Name: $"silo {index + 1}", Id: id))
            .Append((Name: "API process", Id: cluster.Api.ProcessId))
            .ToDictionary(
                process => process.Name,
                process => ProcessUsage.Read(process.Id).CpuTime.TotalMilliseconds,
                StringComparer.Ordinal
            );

    private static Dictionary<string, double> Subtract(
        Dictionary<string, double> after,
        Dictionary<string, double> before
    ) =>
        after.ToDictionary(
            entry => entry.Key,
            entry => entry.Value - before.GetValueOrDefault(entry.Key),
            StringComparer.Ordinal
        );

    private static void Print(string title, List<Dictionary<string, double>> columns, TimeSpan duration)
    {
        Console.WriteLine();
        Console.WriteLine($" this commit{(columns.Count > 1 ? "    baseline" : "")}  {title} per minute");
        var labels = columns
            .SelectMany(column => column.Where(entry => entry.Value > 0).OrderByDescending(entry => entry.Value))
            .Select(entry => entry.Key)
            .Distinct(StringComparer.Ordinal);
        foreach (var label in labels)
        {
            PrintRow(label, columns.Select(column => column.GetValueOrDefault(label)));
        }

        var totals = columns.ConvertAll(column => column.Values.Sum());
        PrintRow(totals is [var current, var baseline] ? $"total ({current / baseline:0.00} ×)" : "total", totals);

        void PrintRow(string label, IEnumerable<double> values)
        {
            var cells = string.Concat(values.Select(value => $"{value / duration.TotalMinutes, 12:0.0}"));
            Console.WriteLine($"{cells}  {label[..Math.Min(label.Length, MaxTextLength)]}");
        }
    }

    private sealed record Cost(Dictionary<string, double> Statements, Dictionary<string, double> CpuMilliseconds);
}
