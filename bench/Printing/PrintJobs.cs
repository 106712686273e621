namespace Actors.Bench.Printing;

/// <summary>Jobs one after the other at terminals all over the place, each timed from the request to the frame.</summary>
internal static class PrintJobs
{
    /// <summary>After them everything is compiled.</summary>
    public const int ToWarmUp = 500;

    /// <summary>How many are told of.</summary>
    public const int ToMeasure = 1_000;

    /// <summary>Prints, and tells of the same client's GET /healthz in between.</summary>
    /// <param name="shop">Where the file comes from.</param>
    /// <param name="terminals">Each is printed at in turn.</param>
    /// <param name="clientOf">Who asks for a print at a terminal.</param>
    /// <param name="jobs">How many.</param>
    public static async Task<Samples> RunAsync(
        PrintShop shop,
        IReadOnlyList<BenchTerminal> terminals,
        Func<BenchTerminal, HttpClient> clientOf,
        int jobs
    )
    {
        var samples = new List<double>();
        var baseline = new List<double>();
        var pin = await shop.NewFileAsync();
        for (var i = 0; i < jobs; i++)
        {
            var terminal = terminals[i * 7 % terminals.Count];
            var client = clientOf(terminal);
            var asked = Stopwatch.GetTimestamp();
            using (var health = await client.GetAsync(new Uri("/healthz", UriKind.Relative)))
            {
                baseline.Add(Stopwatch.GetElapsedTime(asked).TotalMilliseconds);
            }

            var job = terminal.JobAsync();
            var started = Stopwatch.GetTimestamp();
            using var answer = await client.PostAsJsonAsync(
                new Uri("/print/qr", UriKind.Relative),
                new { qr_token = terminal.QrToken, files = new[] { pin } }
            );
            if (answer.IsSuccessStatusCode)
            {
                samples.Add(Stopwatch.GetElapsedTime(started, await job).TotalMilliseconds);
            }
        }

        if (jobs >= ToMeasure)
        {
            Console.WriteLine(
                $"         baseline GET /healthz by the same client: {Samples.Of(baseline)}; {samples.Count} of {jobs} jobs were taken"
            );
        }

        return Samples.Of(samples);
    }
}
