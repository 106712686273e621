namespace Actors.Bench.Tallying;

/// <summary>
/// Measures scans over HTTP from 50 readers. The headline figures are those of first scans, because a real door sees
/// each ticket for the first time. The API acknowledges a scan only after storing it durably.
/// </summary>
/// <remarks>
/// <c>ACTORS_BASELINE</c> can list the published programs of other commits. The versions then take turns at each
/// measurement, so that a change in the machine's speed affects them alike.
/// </remarks>
internal static class TallyOverHttp
{
    public static async Task RunAsync(string[] arguments)
    {
        var rounds = arguments is [var count, ..] ? int.Parse(count, CultureInfo.InvariantCulture) : 3;
        var usesPostgres = arguments.Contains("postgres");
        var baselines = Environment.GetEnvironmentVariable("ACTORS_BASELINE")?.Split(Path.PathSeparator) ?? [];
        if (usesPostgres && baselines.Length > 0)
        {
            throw new InvalidOperationException("ACTORS_BASELINE works only on SQLite. Use ACTORS_PROGRAMS instead.");
        }

        var versions = new List<TallyWorkloads>();
        try
        {
            foreach (var folder in (string?[])[null, .. baselines])
            {
                var fixture = usesPostgres
                    ? await TallyBenchFixture.StartOnPostgresAsync(TallyWorkloads.ReaderCount)
                    : await TallyBenchFixture.StartAsync(TallyWorkloads.ReaderCount, folder);
                versions.Add(new(folder ?? "this commit", fixture));
                await versions[^1].PrepareAsync(rounds);
            }

            DiskSync.MeasureAndPrint(Path.GetTempPath());
            await CompareAsync(versions, rounds);
        }
        finally
        {
            foreach (var version in versions)
            {
                await version.DisposeAsync();
            }
        }
    }

    private static async Task CompareAsync(List<TallyWorkloads> versions, int rounds)
    {
        Console.WriteLine("Medians and ranges. CPU is the API process's, including the update of the attendee list.");
        foreach (var label in versions[0].Labels)
        {
            var results = versions.ToDictionary(version => version, _ => new List<(double Rate, double Cpu)>());
            for (var round = 0; round < rounds; round++)
            {
                foreach (var version in versions)
                {
                    results[version].Add(await version.MeasureAsync(label));
                }
            }

            Console.WriteLine(label);
            foreach (var (version, samples) in results)
            {
                var rate = Summarise(samples.Select(sample => sample.Rate), "a second");
                var cpu = Summarise(samples.Select(sample => sample.Cpu), "µs CPU");
                Console.WriteLine($"{rate, -36} {cpu, -32} {version.Name}");
            }
        }
    }

    private static string Summarise(IEnumerable<double> samples, string unit)
    {
        var sorted = samples.Order().ToList();
        var median = (sorted[(sorted.Count - 1) / 2] + sorted[sorted.Count / 2]) / 2;
        return $"{median, 8:0} {unit} ({sorted[0]:0} to {sorted[^1]:0})";
    }
}
