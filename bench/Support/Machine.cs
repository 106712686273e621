using System.Runtime;
using System.Runtime.InteropServices;

namespace Actors.Bench.Support;

/// <summary>Describes the machine and runtime that run the benchmark.</summary>
internal static class Machine
{
    public static string Describe() =>
        $"# {Environment.ProcessorCount} cores, {GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 30} GiB, "
        + $"{RuntimeInformation.OSDescription}, "
        + $".NET {Environment.Version}, {(GCSettings.IsServerGC ? "server" : "workstation")} garbage collection";
}
