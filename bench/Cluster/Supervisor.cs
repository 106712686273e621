namespace Actors.Bench.Cluster;

/// <summary>Restarts the API processes that exit by themselves, as a service manager would. Silos have their own.</summary>
internal static class Supervisor
{
    private const int ReportedLines = 5;

    /// <summary>Waits until the cluster is healthy, and prints the last output of each API process that has exited.</summary>
    /// <param name="fault">The name of the fault from which the cluster is recovering.</param>
    public static async Task WaitUntilHealthyAsync(ProcessCluster cluster, string fault)
    {
        while (true)
        {
            foreach (var api in cluster.Apis.Where(api => api.Process.HasExited))
            {
                var lines = api.Process.Output.TrimEnd().Split('\n').TakeLast(ReportedLines);
                Console.WriteLine($"An API process exited ({fault}):\n  {string.Join("\n  ", lines)}");
                await api.StartAsync(CancellationToken.None);
            }

            try
            {
                await cluster.WaitUntilHealthyAsync(CancellationToken.None);
                return;
            }
            catch (HttpRequestException)
            {
                // An API process has stopped listening, and is about to exit.
            }
        }
    }
}
