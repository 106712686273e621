namespace Actors.Bench.Cluster;

/// <summary>Restarts the API processes that exit by themselves, as a service manager would. Silos have their own.</summary>
internal static class Supervisor
{
    /// <summary>Waits until every process is running and the cluster is healthy.</summary>
    public static async Task WaitUntilHealthyAsync(ProcessCluster cluster)
    {
        while (true)
        {
            foreach (var api in cluster.Apis)
            {
                await api.RestartIfExitedAsync(CancellationToken.None);
            }

            // The membership table still lists a silo as active for a few seconds after its exit.
            foreach (var silo in cluster.Silos)
            {
                await silo.WaitUntilRunningAsync(CancellationToken.None);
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
