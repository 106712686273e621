using Actors.Silo;
using Actors.Storage;
using Actors.Tallying;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.TestSilo;

/// <summary>Writes scans and settings until the process is killed, printing a line per acknowledged write.</summary>
public static class SqliteWriter
{
    /// <summary>
    /// The first command-line argument that makes the program run this writer. The second argument is the data folder.
    /// </summary>
    public const string CommandName = "write-sqlite";

    private const int ConcurrentWriterCount = 16;

    /// <summary>Keeps writing until standard input closes, so that the process does not outlive its test.</summary>
    public static async Task RunAsync(string folder)
    {
        await using var storage = new ServiceCollection()
            .AddSqliteStorage(folder)
            .AddStores(SiloModules.All)
            .BuildServiceProvider();
        var log = storage.GetRequiredService<ITallyLog>();
        var settings = storage.GetRequiredService<SettingStore>();
        await using var input = Console.OpenStandardInput();

        var writers = Enumerable.Range(0, ConcurrentWriterCount).Select(_ => Task.Run(() => WriteAsync(log, settings)));
        var ended = await Task.WhenAny([input.CopyToAsync(Stream.Null), .. writers]);
        await ended;
    }

    private static async Task WriteAsync(ITallyLog log, SettingStore settings)
    {
        while (true)
        {
            var row = CreateRow();
            await log.AppendAsync(row);
            await Console.Out.WriteLineAsync($"scan {row.Scan.EventId:N}");

            var name = Guid.NewGuid().ToString("N");
            await settings.GetOrCreateAsync(name, () => new byte[300], CancellationToken.None);
            await Console.Out.WriteLineAsync($"setting {name}");
        }
    }

    private static TallyRow CreateRow()
    {
        var now = TimeProvider.System.GetUtcNow();
        var first = new FirstScan(Guid.NewGuid(), Guid.NewGuid(), "Gate", now);
        var scan = new Scan(
            first.EventId,
            first.ReaderId,
            first.ReaderName,
            "expo",
            now,
            TallyEventType.Exit,
            Guid.NewGuid(),
            now,
            TimeSpan.Zero,
            now,
            now,
            Offline: true,
            "North",
            Answer: ScanAnswer.Left
        );
        var decision = new ScanDecision(ScanEffect.CheckedOut, first, Displaced: null);
        return new TallyRow(Guid.NewGuid(), 1, scan, decision, AdmissionFold.Create([scan]).State);
    }
}
