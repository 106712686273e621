using System.Runtime.CompilerServices;

namespace Actors.Bench.Cluster;

/// <summary>Assertions for the fault runs.</summary>
internal static class Check
{
    public static void That(bool condition, [CallerArgumentExpression(nameof(condition))] string expression = "")
    {
        if (!condition)
        {
            throw new InvalidOperationException($"Check failed: {expression}");
        }
    }
}
