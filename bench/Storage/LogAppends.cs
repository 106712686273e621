using Actors.Silo;
using Actors.Storage;
using Actors.Tallying;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Storage;

/// <summary>
/// Measures scan log appends per second on SQLite and PostgreSQL. The baseline is the disk's fsync rate.
/// </summary>
internal static class LogAppends
{
    private static readonly TimeSpan s_roundDuration = TimeSpan.FromSeconds(5);

    public static async Task RunAsync()
    {
        var folder = Directory.CreateTempSubdirectory("actors-bench-");
        DiskSync.MeasureAndPrint(folder.FullName);
        await using (
            var embedded = new ServiceCollection()
                .AddSqliteStorage(folder.FullName)
                .AddStores(SiloModules.All)
                .BuildServiceProvider()
        )
        {
            await MeasureAsync("SQLite", embedded);
        }

        await using var server = await PostgresServer.StartAsync();
        await using (
            var shared = new ServiceCollection()
                .AddPostgresStorage(await server.CreateDatabaseAsync(), folder.FullName)
                .AddStores(SiloModules.All)
                .BuildServiceProvider()
        )
        {
            await MeasureAsync("PostgreSQL", shared);
        }

        folder.Delete(recursive: true);
    }

    private static async Task MeasureAsync(string name, ServiceProvider storage)
    {
        var log = storage.GetRequiredService<ITallyLog>();
        foreach (var callers in (int[])[1, 64, 256])
        {
            var used = Environment.CpuUsage.TotalTime;
            var started = Stopwatch.GetTimestamp();
            var rate = await ConcurrentLoad.MeasureRateAsync(callers, s_roundDuration, _ =>
                log.AppendAsync(CreateRow())
            );
            var cores = (Environment.CpuUsage.TotalTime - used) / Stopwatch.GetElapsedTime(started);
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{name, -10} {callers, 4} callers {rate, 8:0} rows/s {cores, 6:0.00} cores of this process"
                )
            );
        }
    }

    private static TallyRow CreateRow()
    {
        var now = TimeProvider.System.GetUtcNow();
        var scan = new Scan(
            Guid.NewGuid(),
            Guid.NewGuid(),
            "Porte 1",
            "bench",
            now,
            ReaderTime: now,
            ReceivedAt: now,
            Answer: ScanAnswer.Admitted,
            Terms: new EntryTerms(EntryPolicy.AfterExit, Max: null, now.AddHours(1), Until: null, Objection: null)
        );
        var visit = new ZoneVisit(Zone.MainId).Append(scan);
        var decision = new ScanDecision(ScanEffect.CheckedIn, visit.GetFirstScan());
        return new TallyRow(Guid.NewGuid(), SequenceNumber: 1, scan, decision, new AdmissionState([visit]))
        {
            Counts = CountChanges.Of(visit),
        };
    }
}
