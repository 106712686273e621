using System.Runtime.CompilerServices;

namespace Actors.ApiKit;

/// <summary>
/// Raises the minimum number of thread pool threads. Some tests block threads on purpose, which would otherwise starve
/// the tests that run in parallel.
/// </summary>
internal static class ThreadPoolSetup
{
    private const int MinThreads = 128;

#pragma warning disable CA2255 // A module initializer is the only hook that runs before all tests.
    [ModuleInitializer]
#pragma warning restore CA2255
    internal static void RaiseMinimum() => ThreadPool.SetMinThreads(MinThreads, MinThreads);
}
