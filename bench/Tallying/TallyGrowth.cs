namespace Actors.Bench.Tallying;

/// <summary>
/// Measures the cost per scan when the scan log holds 1,000, 10,000 and 100,000 events. Covers both certificates whose
/// grain is active and certificates whose grain must first be activated.
/// </summary>
internal static class TallyGrowth
{
    private const int ReaderCount = 50;
    private const int MeasuredScans = 5_000;
    private const int WarmCertificateCount = 2_000;
    private static readonly int[] s_logSizes = [1_000, 10_000, 100_000];
    private static readonly TimeSpan s_maxDuration = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_warmUpDuration = TimeSpan.FromSeconds(4);

    public static async Task RunAsync()
    {
        Console.WriteLine(TallyLoad.TableHeader);
        await MeasureAtEachLogSizeAsync("batches of 1, warm", 1, WarmCertificateCount);
        await MeasureAtEachLogSizeAsync("batches of 100, warm", 100, WarmCertificateCount);
        await MeasureAtEachLogSizeAsync(
            "batches of 100, untouched",
            100,
            s_logSizes[^1] + s_logSizes.Length * MeasuredScans
        );
    }

    private static async Task MeasureAtEachLogSizeAsync(string what, int batch, int certificateCount)
    {
        await using var door = await TallyBenchFixture.StartAsync(ReaderCount);
        var certificates = await door.CreateCertificatesAsync(certificateCount);
        await door.Api.KillAsync();
        await door.Api.RestartAsync(CancellationToken.None);
        using var load = new TallyLoad(door);
        // Warm up by resending the same scans. The API deduplicates them, so the scan log does not grow.
        _ = load.MeasureResends("warm-up", s_warmUpDuration, certificates[0]);
        var next = -1;
        var done = 0;
        foreach (var size in s_logSizes)
        {
            _ = load.MeasureSyncs("growth", 100, s_maxDuration, size - done, _ => Next());
            Console.WriteLine(
                load.MeasureSyncs(
                    string.Create(CultureInfo.InvariantCulture, $"{what}, after {size:N0} events"),
                    batch,
                    s_maxDuration,
                    MeasuredScans,
                    _ => Next()
                )
            );
            done = size + MeasuredScans;
        }

        Guid Next() => certificates[(Interlocked.Increment(ref next) & int.MaxValue) % certificates.Length];
    }
}
