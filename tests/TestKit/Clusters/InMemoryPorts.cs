using Orleans.TestingHost;

namespace Actors.TestKit;

/// <summary>
/// Allocates port numbers for silos that connect in memory. Orleans' own allocator is slow, because it tests real
/// sockets.
/// </summary>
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
        // There is nothing to release, because no real port was reserved.
    }
}
