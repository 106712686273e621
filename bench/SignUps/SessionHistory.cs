namespace Actors.Bench.SignUps;

/// <summary>
/// Compares the reads of a museum that has one week of slots with those of one that also has months of past slots and
/// tickets. Each has its own process and database. <c>ACTORS_BASELINE</c> is measured on copies of the same data.
/// </summary>
internal static class SessionHistory
{
    private const int AllowanceMilliseconds = 100;

    public static async Task RunAsync(string[] arguments)
    {
        var pastTickets = arguments is [var count, ..] ? int.Parse(count, CultureInfo.InvariantCulture) : 50_000;
        var reads = EventReads.All.Where(read => IsChosen(read, [.. arguments.Skip(1)])).ToList();
        var baseline = Environment.GetEnvironmentVariable("ACTORS_BASELINE");
        var keptData = Environment.GetEnvironmentVariable("ACTORS_DATA");
        var data = keptData ?? Directory.CreateTempSubdirectory("actors-sessions-").FullName;
        var museums = new List<Museum>();
        try
        {
            string[] folders = [await CreateAsync(baseline, 0, data), await CreateAsync(baseline, pastTickets, data)];

            // Otherwise, the slower process would get better code, and recompiling would be measured.
            Environment.SetEnvironmentVariable("DOTNET_TieredCompilation", "0");
            string?[] versions = baseline is null ? [null] : [null, baseline];
            foreach (var version in versions)
            {
                museums.AddRange(await Task.WhenAll(folders.Select(folder => Museum.OpenAsync(version, folder))));
            }

            await CompareAsync(reads, museums);
        }
        finally
        {
            foreach (var museum in museums)
            {
                await museum.DisposeAsync();
            }

            if (keptData is null)
            {
                Directory.Delete(data, recursive: true);
            }
        }
    }

    private static bool IsChosen(EventRead read, string[] words) =>
        words.Length == 0 || words.Any(word => read.Name.Contains(word, StringComparison.Ordinal));

    private static async Task<string> CreateAsync(string? publishFolder, int pastTickets, string data)
    {
        var folder = Path.Combine(data, $"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}-{pastTickets}");
        if (!Directory.Exists(folder))
        {
            await Museum.CreateAsync(publishFolder, pastTickets, folder);
        }

        return folder;
    }

    private static async Task CompareAsync(List<EventRead> reads, List<Museum> museums)
    {
        // The first pass compiles the code. A pass also outlasts the results that consoles share.
        foreach (var read in reads)
        {
            await Task.WhenAll(museums.Select(read.MeasureAsync));
        }

        Console.WriteLine($"{"Median CPU time in ms", -52} {"young", 7} {"old", 7}   and the same for the baseline");
        foreach (var read in reads)
        {
            var times = await Task.WhenAll(museums.Select(museum => MeasureAsync(read, museum)));
            var grows = times[1] > (2 * times[0]) + AllowanceMilliseconds;
            var cells = string.Join(' ', times.Select(time => $"{time, 7:0}"));
            Console.WriteLine($"{read.Name, -52} {cells}{(grows ? "  grows" : "")}");
        }

        Console.WriteLine(
            $"Goal for the present: at most twice the young event's time plus {AllowanceMilliseconds} ms."
        );
    }

    private static async Task<double?> MeasureAsync(EventRead read, Museum museum)
    {
        var times = new List<double?>();
        while (times.Count < read.Rounds)
        {
            times.Add(await read.MeasureAsync(museum));
        }

        return times.Order().ElementAt(read.Rounds / 2);
    }
}
