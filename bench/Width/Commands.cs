namespace Actors.Bench.Width;

/// <summary>Measures the <c>actors</c> commands. Each cost is that of the command's process, with its start.</summary>
internal static class Commands
{
    /// <summary>
    /// Prints the command's process ID, and afterwards the shell's counters. Linux adds those of a child when it ends.
    /// </summary>
    private const string Script = """
        "$@" >/dev/null & echo $!
        wait $! && cat /proc/$$/stat /proc/$$/io
        """;

    /// <summary>The positions of <c>cutime</c> and <c>cstime</c> in <c>/proc/pid/stat</c>.</summary>
    private static readonly Range s_childTicks = 15..17;

    private static readonly TimeSpan s_tick = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_samplePeriod = TimeSpan.FromMilliseconds(20);
    private static readonly Floor s_start = new("start", MeasureStartAsync);

    /// <summary>
    /// Adds a step for a command on the installation's data, whose work does not depend on their size.
    /// </summary>
    public static Task MeasureAsync(Installation site, string name, params string[] arguments) =>
        MeasureAsync(site, new(name, s_start, Interface.Command), items: 1, site.Api.DataPath, arguments);

    /// <summary>Adds steps for a backup of the running installation, and for its restore to another folder.</summary>
    /// <param name="records">The number of the workload's main records, such as tickets.</param>
    public static async Task MeasureBackupAsync(Installation site, int records)
    {
        var folder = Directory.CreateTempSubdirectory("actors-backup-");
        try
        {
            var file = Path.Combine(folder.FullName, "backup.tar.gz");
            var backup = new Step("actors backup", Floor.RowRead, Interface.Command);
            await MeasureAsync(site, backup, records, site.Api.DataPath, ["backup", file]);

            // A restore compares what it has written with the backup, and fails if they differ.
            var restore = new Step("actors restore", Floor.RowWritten, Interface.Command);
            await MeasureAsync(site, restore, records, Path.Combine(folder.FullName, "data"), ["restore", file]);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static Task MeasureAsync(Installation site, Step step, int items, string dataPath, string[] arguments)
    {
        var program = Path.Combine(site.Api.ProgramFolder, $"{Programs.Api}.dll");
        return site.RecordAsync(step, () => RunAsync(items, [program, .. arguments, "--Data:Path", dataPath]));
    }

    private static async Task<double> MeasureStartAsync()
    {
        var cost = await RunAsync(items: 1, [Programs.GetAssemblyPath(Programs.Api), "--help"]);
        return cost.MillisecondsPerItem;
    }

    private static async Task<Cost> RunAsync(int items, string[] arguments)
    {
        using var limit = new MemoryLimit(Installation.MemoryMegabytes);
        var start = new ProcessStartInfo("sh", ["-c", Script, "sh", .. limit.Launcher, "dotnet", .. arguments])
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        var startedAt = Stopwatch.GetTimestamp();
        using var shell = Process.Start(start)!;
        var errors = shell.StandardError.ReadToEndAsync();
        var commandId = Parse((await shell.StandardOutput.ReadLineAsync())!);
        var peak = 0L;
        while (!shell.HasExited)
        {
            peak = Math.Max(peak, ReadMegabytes(commandId));
            await Task.Delay(s_samplePeriod, TimeProvider.System);
        }

        var elapsed = Stopwatch.GetElapsedTime(startedAt);
        if (shell.ExitCode != 0)
        {
            throw new InvalidOperationException($"Exit code {shell.ExitCode}. {await errors}".ReplaceLineEndings(" "));
        }

        var lines = (await shell.StandardOutput.ReadToEndAsync()).Split('\n');
        var ticks = lines[0].Split(' ')[s_childTicks].Sum(Parse);
        var written = lines.Single(line => line.StartsWith("write_bytes:", StringComparison.Ordinal));
        return new(items, ticks * s_tick, Parse(written.Split(' ')[1]), peak, elapsed);
    }

    /// <summary>Returns 0 for a process that has just ended, whose status is missing or has no sizes.</summary>
    private static long ReadMegabytes(long processId)
    {
        try
        {
            return ProcessMemory.Read((int)processId).Anonymous;
        }
        catch (Exception exception) when (exception is IOException or InvalidOperationException)
        {
            return 0;
        }
    }

    private static long Parse(string number) => long.Parse(number, CultureInfo.InvariantCulture);
}
