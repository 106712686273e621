namespace Actors.Bench.Printing;

/// <summary>
/// Submits print jobs one at a time, and measures the time from each HTTP request until the terminal receives the job.
/// </summary>
internal static class PrintJobs
{
    /// <summary>The number of jobs to run before measuring, so that JIT compilation has finished.</summary>
    public const int WarmUpJobs = 500;

    /// <summary>The number of measured jobs.</summary>
    public const int MeasuredJobs = 1_000;

    /// <summary>
    /// Runs the jobs and returns their latencies. A run of at least <see cref="MeasuredJobs"/> jobs also prints the
    /// latency of GET /healthz as a baseline.
    /// </summary>
    /// <param name="shop">Uploads the file to print.</param>
    /// <param name="terminals">The terminals, which are used in turn.</param>
    /// <param name="getClient">Returns the client that submits jobs for a terminal.</param>
    /// <param name="jobs">The number of jobs.</param>
    public static async Task<LatencySamples> RunAsync(
        PrintBenchSetup shop,
        IReadOnlyList<BenchTerminal> terminals,
        Func<BenchTerminal, HttpClient> getClient,
        int jobs
    )
    {
        var samples = new List<double>();
        var baseline = new List<double>();
        var pin = await shop.UploadFileAsync();
        for (var i = 0; i < jobs; i++)
        {
            var terminal = terminals[i * 7 % terminals.Count];
            var client = getClient(terminal);
            var asked = Stopwatch.GetTimestamp();
            using (var health = await client.GetAsync(new Uri("/healthz", UriKind.Relative)))
            {
                baseline.Add(Stopwatch.GetElapsedTime(asked).TotalMilliseconds);
            }

            var job = terminal.WaitForJobAsync();
            var started = Stopwatch.GetTimestamp();
            using var response = await client.PostAsJsonAsync(
                new Uri("/print/qr", UriKind.Relative),
                new { qr_token = terminal.QrToken, files = new[] { pin } }
            );
            if (response.IsSuccessStatusCode)
            {
                samples.Add(Stopwatch.GetElapsedTime(started, await job).TotalMilliseconds);
            }
        }

        if (jobs >= MeasuredJobs)
        {
            Console.WriteLine(
                $"         baseline GET /healthz by the same client: {LatencySamples.From(baseline)}; {samples.Count} "
                    + $"of {jobs} jobs were accepted"
            );
        }

        return LatencySamples.From(samples);
    }
}
