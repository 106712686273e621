using System.Diagnostics;
using Actors.TestSilo;

namespace Actors.SystemTests.Storage;

/// <summary>
/// Tests that SQLite keeps every acknowledged write after a crash. A child process writes rows and prints the ID of
/// each committed one. The test kills it, then looks up every printed ID.
/// </summary>
public sealed class SqliteKillTests
{
    private const int WritesBeforeKill = 2_000;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Kill_InTheMiddleOfWriting_LosesNothingThatWasAcknowledged()
    {
        using var folder = new TemporaryFolder();
        using var child = StartWriter(folder.Path);
        var lines = new List<string>();
        try
        {
            while (lines.Count < WritesBeforeKill && await child.StandardOutput.ReadLineAsync(Cancellation) is { } line)
            {
                lines.Add(line);
            }

            Assert.Equal(WritesBeforeKill, lines.Count);
            Assert.Throws<DataFolderInUseException>(() =>
                SqliteDatabase.Open(folder.Path, SiloModules.All.GetSchemas())
            );
        }
        finally
        {
            child.Kill();
        }

        while (await child.StandardOutput.ReadLineAsync(Cancellation) is { } line)
        {
            lines.Add(line);
        }

        await child.WaitForExitAsync(Cancellation);
        // Skip the last line, because the kill may have truncated it.
        await AssertWritesAreStoredAsync(folder.Path, lines[..^1]);
    }

    private static Process StartWriter(string folder) =>
        Process.Start(
            new ProcessStartInfo("dotnet", [typeof(SqliteWriter).Assembly.Location, SqliteWriter.CommandName, folder])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            }
        )!;

    private static async Task AssertWritesAreStoredAsync(string folder, List<string> lines)
    {
        await using var storage = OpenStorage(folder);
        Assert.Equal(
            ["ok"],
            await storage
                .GetRequiredService<Tables>()
                .ListAsync<string>("PRAGMA integrity_check", parameters: null, Cancellation)
        );
        var log = storage.GetRequiredService<ITallyLog>();
        var settings = storage.GetRequiredService<SettingStore>();
        foreach (var line in lines.Select(line => line.Split(' ')))
        {
            if (line[0] == "scan")
            {
                Assert.NotNull(await log.FindAsync(Guid.ParseExact(line[1], "N")));
            }
            else
            {
                Assert.NotNull(await settings.ReadAsync(line[1], Cancellation));
            }
        }
    }

    private static ServiceProvider OpenStorage(string folder) =>
        new ServiceCollection().AddSqliteStorage(folder).AddStores(SiloModules.All).BuildServiceProvider();
}
