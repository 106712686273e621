namespace Actors.Bench.Width;

/// <summary>
/// Runs every <see cref="IWorkload"/> at the usual size and at ten times that, and prints a table for each. If
/// <c>ACTORS_BASELINE</c> names the published programs of another commit, that runs the larger size too.
/// </summary>
internal static class WidthBenchmark
{
    private const string UsualOnly = "usual";
    private const int LargeScale = 10;

    public static async Task RunAsync(string[] arguments)
    {
        var all = FindWorkloads();
        var names = arguments.Except([UsualOnly]).ToList();
        if (names.Except(all.Select(workload => workload.Name)).Any())
        {
            Console.WriteLine($"The workloads are: {string.Join(", ", all.Select(workload => workload.Name))}");
            Environment.ExitCode = 2;
            return;
        }

        var baseline = Environment.GetEnvironmentVariable("ACTORS_BASELINE");
        var scale = arguments.Contains(UsualOnly) ? 1 : LargeScale;
        foreach (var workload in all.Where(workload => names is [] || names.Contains(workload.Name)))
        {
            // The versions run at the same time, so that other work on the machine affects them alike.
            var runningBaseline = baseline is null ? null : RunAsync(workload, scale, baseline);
            var largest = await RunAsync(workload, scale, publishFolder: null);
            var usual = scale == 1 ? largest : await RunAsync(workload, scale: 1, publishFolder: null);
            var before = runningBaseline is null ? null : await runningBaseline;
            await WidthTable.PrintAsync(workload.Name, usual, largest, before);
            if (!usual.Succeeded || !largest.Succeeded)
            {
                Environment.ExitCode = 1;
            }
        }
    }

    private static List<IWorkload> FindWorkloads() =>
        [
            .. typeof(IWorkload)
                .Assembly.GetTypes()
                .Where(type => type.IsClass && type.IsAssignableTo(typeof(IWorkload)))
                .Select(type => (IWorkload)Activator.CreateInstance(type)!)
                .OrderBy(workload => workload.Name, StringComparer.Ordinal),
        ];

    private static async Task<WorkloadRun> RunAsync(IWorkload workload, int scale, string? publishFolder)
    {
        // A workload keeps its records in fields, so each run has an instance of its own.
        var instance = (IWorkload)Activator.CreateInstance(workload.GetType())!;
        await using var site = await Installation.StartAsync(instance, scale, publishFolder);
        try
        {
            await instance.RunAsync(site);
            return new(site.Costs, site.Notes, Succeeded: !site.Costs.ContainsValue(null));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return new(site.Costs, [.. site.Notes, $"The workload stopped: {exception.Message}"], Succeeded: false);
        }
        finally
        {
            if (instance is IAsyncDisposable disposable)
            {
                await disposable.DisposeAsync();
            }
        }
    }
}

/// <summary>The result of a workload in one installation.</summary>
internal sealed record WorkloadRun(OrderedDictionary<Step, Cost?> Costs, List<string> Notes, bool Succeeded);
