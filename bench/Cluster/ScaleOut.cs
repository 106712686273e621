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

    /// <summary>Four silos with this quota leave one of two cores to the API process, the database and the load.</summary>
    private const double CoresPerSilo = 0.25;

    private static readonly int[] s_silosForManyCampaigns = [1, 2, 4];
    private static readonly int[] s_silosForOneCampaign = [1, 3];

    public static async Task RunAsync(string[] arguments)
    {
        var numbers = Array.ConvertAll(arguments, argument => int.Parse(argument, CultureInfo.InvariantCulture));
        var duration = TimeSpan.FromSeconds(numbers is [var seconds, ..] ? seconds : 20);
        int[] siloCounts = numbers is [_, _, ..] ? numbers[1..] : [1, 2, 3, 4];
        Console.WriteLine(ScaleOutLoad.TableHeader);
        foreach (var siloCount in siloCounts)
        {
            await using var cluster = await ScaleOutCluster.StartAsync(siloCount);

            // Each process compiles its own code, and they all share the same cores.
            var warmUp = duration * (1 + siloCount);
            if (s_silosForManyCampaigns.Contains(siloCount) || !s_silosForOneCampaign.Contains(siloCount))
            {
                await MeasureManyCampaignsAsync(cluster, warmUp, duration);
                warmUp = duration / 2;
            }

            if (s_silosForOneCampaign.Contains(siloCount))
            {
                await using var fixture = await TallyBenchFixture.CreateTwoWayAsync(cluster.Api, ReadersOfOneCampaign, ["one"]);
                using var load = await ScaleOutLoad.CreateAsync(cluster, fixture);
                load.Run(warmUp);
                Console.WriteLine(await load.MeasureAsync("1 campaign", duration));
            }
        }
    }

    private static async Task MeasureManyCampaignsAsync(ScaleOutCluster cluster, TimeSpan warmUp, TimeSpan duration)
    {
        await using var fixture = await TallyBenchFixture.CreateTwoWayAsync(
            cluster.Api,
            CampaignCount * ReadersPerCampaign,
            [.. Enumerable.Range(0, CampaignCount).Select(i => $"many-{i}")]
        );
        using var load = await ScaleOutLoad.CreateAsync(cluster, fixture);
        load.Run(warmUp);
        Console.WriteLine(await load.MeasureAsync($"{CampaignCount} campaigns", duration));

        var label = $"{CampaignCount} campaigns, {CoresPerSilo:0.00} cores per silo";
        if (!CpuQuota.IsAvailable)
        {
            Console.WriteLine($"{label}: skipped, because it needs root and the cgroup controller for the CPU");
            return;
        }

        using var quota = new CpuQuota(cluster.SiloProcessIds, CoresPerSilo);
        Console.WriteLine(await load.MeasureAsync(label, duration));
    }
}
