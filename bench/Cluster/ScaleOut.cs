using Actors.Bench.Tallying;

namespace Actors.Bench.Cluster;

/// <summary>Measures what a scan costs as silos are added, and the throughput when each silo has the same CPU quota.</summary>
/// <remarks>
/// All processes share this machine, so the throughput without a quota does not show what more machines would do.
/// </remarks>
internal static class ScaleOut
{
    private const int CampaignCount = 20;
    private const int ReadersPerCampaign = 4;
    private const int ReadersOfOneCampaign = 20;
    private const int AttendeesPerReader = 50;

    /// <summary>Four silos with this quota leave one of two cores to the API process, the database and the load.</summary>
    private const double CoresPerSilo = 0.25;

    /// <summary>
    /// A rate that every number of silos reaches. At full speed, one silo forms larger commits and the attendee indexer
    /// pauses, so only figures at the same rate compare the same work.
    /// </summary>
    private const int FixedScansPerSecond = 200;

    private static readonly int[] s_silosForOneCampaign = [1, 3];
    private static readonly int[] s_silosForManyCampaigns = [1, 2, 4];

    public static async Task RunAsync(string[] arguments)
    {
        var numbers = Array.ConvertAll(arguments, argument => int.Parse(argument, CultureInfo.InvariantCulture));
        var duration = TimeSpan.FromSeconds(numbers is [var seconds, ..] ? seconds : 20);
        int[] siloCounts = numbers is [_, _, ..] ? numbers[1..] : [1, 2, 3, 4];
        Console.WriteLine(ScaleOutResult.TableHeader);
        var results = new List<ScaleOutResult>();
        foreach (var siloCount in siloCounts)
        {
            if (s_silosForOneCampaign.Contains(siloCount))
            {
                results.AddRange(await MeasureAsync(siloCount, campaignCount: 1, ReadersOfOneCampaign, duration));
            }

            if (s_silosForManyCampaigns.Contains(siloCount) || !s_silosForOneCampaign.Contains(siloCount))
            {
                results.AddRange(
                    await MeasureAsync(siloCount, CampaignCount, CampaignCount * ReadersPerCampaign, duration)
                );
            }
        }

        PrintRatios(results);
    }

    private static void PrintRatios(List<ScaleOutResult> results)
    {
        Console.WriteLine();
        foreach (var baseline in results.Where(result => result.SiloCount == 1))
        {
            foreach (var result in results.Where(other => other.SiloCount > 1 && other.Label == baseline.Label))
            {
                Console.WriteLine(result.FormatRatios(baseline));
            }
        }

        Console.WriteLine(
            "Goals for 4 silos: at most 1.2 x the CPU and statements at a fixed rate, and 3 x the throughput with a quota."
        );
        Console.WriteLine("Goal for 1 campaign on 3 silos: at least 0.9 x the throughput at full speed.");
    }

    private static async Task<List<ScaleOutResult>> MeasureAsync(
        int siloCount,
        int campaignCount,
        int readerCount,
        TimeSpan duration
    )
    {
        await using var cluster = await ScaleOutCluster.StartAsync(siloCount);
        await using var fixture = await TallyBenchFixture.CreateTwoWayAsync(
            cluster.Api,
            readerCount,
            [.. Enumerable.Range(0, campaignCount).Select(i => $"campaign-{i}")]
        );

        // Twice a reader's share of the scans, so that none of these tickets is scanned again.
        var newTicketsPerReader = (int)(2 * FixedScansPerSecond * duration.TotalSeconds / readerCount);
        var newcomers = await ScaleOutLoad.CreateAttendeesAsync(fixture, newTicketsPerReader);
        var regulars = await ScaleOutLoad.CreateAttendeesAsync(fixture, AttendeesPerReader);
        using var load = new ScaleOutLoad(cluster, fixture);
        var results = new List<ScaleOutResult>();
        var label = campaignCount == 1 ? "1 campaign" : $"{campaignCount} campaigns";

        // Each process compiles its own code, and they all share the same cores. The fixed rate comes first, because
        // full speed leaves a backlog for the indexer.
        load.Run(regulars, duration * (2 + siloCount), FixedScansPerSecond);
        results.Add(await load.MeasureAsync($"{label}, fixed rate", regulars, duration, FixedScansPerSecond));
        results.Add(
            await load.MeasureAsync($"{label}, fixed rate, first scans", newcomers, duration, FixedScansPerSecond)
        );
        results.Add(await load.MeasureAsync($"{label}, full speed", regulars, duration));
        if (campaignCount == 1)
        {
            return results;
        }

        label += $", {CoresPerSilo:0.00} cores per silo";
        if (!CpuQuota.IsAvailable)
        {
            Console.WriteLine($"{label}: skipped, because it needs root and the cgroup controller for the CPU");
            return results;
        }

        using var quota = new CpuQuota(cluster.SiloProcessIds, CoresPerSilo);
        results.Add(await load.MeasureAsync(label, regulars, duration));
        return results;
    }
}
