using Orleans.TestingHost;

namespace Actors.TestKit;

/// <summary>
/// Allocates port numbers for silos that connect in memory. Orleans' own allocator is slow, because it tests real
/// sockets.
/// </summary>
internal sealed class InMemoryPortAllocator : ITestClusterPortAllocator
{
    private static int s_nextPort = 1_024;

    public (int, int) AllocateConsecutivePortPairs(int numPorts)
    {
        var end = Interlocked.Add(ref s_nextPort, 2 * numPorts);
        return (end - (2 * numPorts), end - numPorts);
    }

    public void Dispose()
    {
        // There is nothing to release, because no real port was reserved.
    }
}
