using System.Diagnostics;
using System.IO.Pipes;
using Actors.Silo.Tests.Tallying;

namespace Actors.Silo.Tests.Storage.Sqlite;

/// <summary>A process of its own writes, tells what was acknowledged, and is killed in the middle.</summary>
public sealed class SqliteKillTests
{
    private const string Folder = "ACTORS_KILL_FOLDER";
    private const string Pipe = "ACTORS_KILL_PIPE";
    private const int Acknowledged = 2_000;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Kill_InTheMiddleOfWriting_LosesNothingThatWasAcknowledged()
    {
        using var folder = new TemporaryFolder();
        using var pipe = new AnonymousPipeServerStream(PipeDirection.In, HandleInheritability.Inheritable);
        using var child = StartChild(folder.Path, pipe);
        var lines = new List<string>();
        using var reader = new StreamReader(pipe);
        while (lines.Count < Acknowledged && await reader.ReadLineAsync(Cancel) is { } line)
        {
            lines.Add(line);
        }

        Assert.Throws<DataFolderInUseException>(() => SqliteDatabase.Open(folder.Path));
        child.Kill(entireProcessTree: true);
        while (await reader.ReadLineAsync(Cancel) is { } line)
        {
            lines.Add(line);
        }

        await child.WaitForExitAsync(Cancel);
        Assert.True(lines.Count >= Acknowledged, $"The child wrote only {lines.Count} rows.");
        // The last line may have been cut.
        await CheckAsync(folder.Path, lines[..^1]);
    }

    /// <summary>The child: does nothing unless the test above starts it.</summary>
    [Fact]
    public async Task Write_AsTheProcessThatIsKilled_WritesUntilThen()
    {
        if (Environment.GetEnvironmentVariable(Folder) is not { } folder)
        {
            return;
        }

        await using var storage = Open(folder);
        using var pipe = new AnonymousPipeClientStream(PipeDirection.Out, Environment.GetEnvironmentVariable(Pipe)!);
        await using var writer = new StreamWriter(pipe);
        var gate = new Lock();
        var (log, settings) = (storage.GetRequiredService<ITallyLog>(), storage.GetRequiredService<SettingStore>());
        await Task.WhenAll(Enumerable.Range(0, 16).Select(_ => Task.Run(WriteAsync, Cancel)));

        async Task WriteAsync()
        {
            while (true)
            {
                var row = Rows.Next();
                await log.AppendAsync(row);
                Notify($"scan {row.Scan.EventId:N}");
                var name = Guid.NewGuid().ToString("N");
                await settings.GetOrCreateAsync(name, () => new byte[300], Cancel);
                Notify($"setting {name}");
            }
        }

        void Notify(string line)
        {
            lock (gate)
            {
                writer.WriteLine(line);
                writer.Flush();
            }
        }
    }

    private static Process StartChild(string folder, AnonymousPipeServerStream pipe)
    {
        var start = new ProcessStartInfo(Environment.ProcessPath!)
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        if (Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "dotnet")
        {
            start.ArgumentList.Add(typeof(SqliteKillTests).Assembly.Location);
        }

        start.ArgumentList.Add("-method");
        start.ArgumentList.Add($"{typeof(SqliteKillTests).FullName}.{nameof(Write_AsTheProcessThatIsKilled_WritesUntilThen)}");
        start.Environment[Folder] = folder;
        start.Environment[Pipe] = pipe.GetClientHandleAsString();
        var child = Process.Start(start)!;
        child.BeginOutputReadLine();
        child.BeginErrorReadLine();
        pipe.DisposeLocalCopyOfClientHandle();
        return child;
    }

    private static async Task CheckAsync(string folder, List<string> lines)
    {
        await using var storage = Open(folder);
        Assert.Equal(["ok"], await storage.GetRequiredService<Tables>().ListAsync("PRAGMA integrity_check", parameters: null, row => row.GetString(0), Cancel));
        var (log, settings) = (storage.GetRequiredService<ITallyLog>(), storage.GetRequiredService<SettingStore>());
        foreach (var line in lines.Select(line => line.Split(' ')))
        {
            if (line[0] == "scan")
            {
                Assert.NotNull(await log.FindAsync(Guid.ParseExact(line[1], "N")));
            }
            else
            {
                Assert.NotNull(await settings.ReadAsync(line[1], Cancel));
            }
        }
    }

    private static ServiceProvider Open(string folder) => new ServiceCollection().AddSqliteStorage(folder).BuildServiceProvider();
}
