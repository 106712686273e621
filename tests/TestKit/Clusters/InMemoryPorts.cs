using Orleans.TestingHost;

namespace Actors.TestKit;

/// <summary>Port numbers for silos that connect in memory. Orleans' own allocator probes real sockets, which is slow.</summary>
internal sealed class InMemoryPorts : ITestClusterPortAllocator
{
    private static int s_next = 1_024;

    public (int, int) AllocateConsecutivePortPairs(int numPorts)
    {
        var end = Interlocked.Add(ref s_next, 2 * numPorts);
        return (end - (2 * numPorts), end - numPorts);
    }

    public void Dispose()
    {
        // No port was reserved.
    }
}
