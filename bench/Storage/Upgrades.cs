using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;

namespace Actors.Bench.Storage;

/// <summary>Measures the first start on each release's fixture, after adding many tickets and scans to it.</summary>
internal static class Upgrades
{
    private const int DefaultTickets = 100_000;
    private const int MemoryMegabytes = 512;

    /// <param name="arguments">Optionally, the number of tickets, followed by the formats.</param>
    public static async Task RunAsync(string[] arguments)
    {
        var tickets = arguments is [var text, ..] ? int.Parse(text, CultureInfo.InvariantCulture) : DefaultTickets;
        var fixtures = new DirectoryInfo(Repository.PathOf("tests/Fixtures"))
            .EnumerateDirectories()
            .Where(format => arguments.Length < 2 || arguments.Contains(format.Name, StringComparer.Ordinal))
            .OrderBy(format => format.Name, StringComparer.Ordinal);
        using var limit = new MemoryLimit(MemoryMegabytes);
        Console.WriteLine($"{tickets:N0} tickets with {LargeEvent.ScansPerTicket} scans each, {limit.Description}");
        Console.WriteLine("format          data MB   seconds   CPU s   peak MB   next start s");
        foreach (var format in fixtures)
        {
            await MeasureAsync(format, tickets, limit);
        }
    }

    private static async Task MeasureAsync(DirectoryInfo format, int tickets, MemoryLimit limit)
    {
        await using var api = await ApiProcess.StartWithLauncherAsync(
            limit.Launcher,
            publishFolder: null,
            CancellationToken.None
        );
        await api.StopAsync();
        var settings = await UnpackAsync(Path.Combine(format.FullName, "embedded"), api.DataPath);
        LargeEvent.AddTo(api.DataPath, tickets);
        var megabytes = new FileInfo(Path.Combine(api.DataPath, "actors.db")).Length >> 20;

        var upgrade = await TimeStartAsync(api, settings);
        var cpu = ProcessUsage.Read(api.ProcessId).CpuTime;
        var peak = ProcessMemory.Read(api.ProcessId).PeakResident;
        await api.StopAsync();
        var restart = await TimeStartAsync(api, settings);
        await api.StopAsync();

        LargeEvent.ThrowIfIncomplete(api.DataPath, tickets);
        Console.WriteLine(
            $"{format.Name, -14} {megabytes, 8} {upgrade.TotalSeconds, 9:0.0} {cpu.TotalSeconds, 7:0.0} {peak, 9} "
                + $"{restart.TotalSeconds, 14:0.0}"
        );
    }

    /// <returns>The arguments with which the data opens.</returns>
    private static async Task<string[]> UnpackAsync(string fixture, string dataFolder)
    {
        Directory.Delete(dataFolder, recursive: true);
        await using var tar = new GZipStream(
            File.OpenRead(Path.Combine(fixture, "folder.tar.gz")),
            CompressionMode.Decompress
        );
        await TarFile.ExtractToDirectoryAsync(
            tar,
            Directory.CreateDirectory(dataFolder).FullName,
            overwriteFiles: false
        );
        var answers = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(fixture, "answers.json")))!;
        return [.. answers["settings"]!.AsObject().Select(setting => $"--{setting.Key}={setting.Value}")];
    }

    private static async Task<TimeSpan> TimeStartAsync(ApiProcess api, string[] settings)
    {
        var startedAt = Stopwatch.GetTimestamp();
        await api.RestartAsync(CancellationToken.None, settings);
        return Stopwatch.GetElapsedTime(startedAt);
    }
}
