namespace Actors.Bench.Cluster;

/// <summary>Saves the logs of a chaos run, so that slow recoveries can be investigated.</summary>
internal static class ChaosLog
{
    /// <summary>Writes one log file per process, and the timeline of faults.</summary>
    public static void Write(string folder, ProcessCluster cluster, IEnumerable<string> timeline)
    {
        Directory.CreateDirectory(folder);
        File.WriteAllLines(Path.Combine(folder, "story.txt"), timeline);
        foreach (var silo in cluster.Silos)
        {
            File.WriteAllText(Path.Combine(folder, $"silo-{silo.Name.Replace(':', '-')}.log"), silo.Output);
        }

        foreach (var api in cluster.Apis)
        {
            File.WriteAllText(Path.Combine(folder, $"api-{api.Process.BaseAddress.Port}.log"), api.Process.Output);
        }
    }
}
