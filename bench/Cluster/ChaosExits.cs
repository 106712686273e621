using System.Collections.Concurrent;

namespace Actors.Bench.Cluster;

/// <summary>Reports the processes that exited by themselves during a chaos run.</summary>
/// <remarks>
/// Some faults are meant to end a process: an isolated silo stops itself, for example. Those exits are only counted.
/// Every other exit is listed with the last output of its process.
/// </remarks>
internal sealed class ChaosExits(ProcessCluster cluster)
{
    /// <summary>A process can notice a fault only after it was lifted, and then needs a few seconds to shut down.</summary>
    private static readonly TimeSpan s_shutdownTime = TimeSpan.FromSeconds(15);

    private readonly ConcurrentQueue<Period> _expected = new();

    /// <summary>Injects a fault that may make a silo exit.</summary>
    /// <param name="silo">The affected silo, or null if the fault may make any silo or API process exit.</param>
    public async Task ExpectDuringAsync(ClusterSilo? silo, Func<Task> fault)
    {
        var from = TimeProvider.System.GetUtcNow();
        try
        {
            await fault();
        }
        finally
        {
            _expected.Enqueue(new Period(silo, from, TimeProvider.System.GetUtcNow() + s_shutdownTime));
        }
    }

    public string FormatReport()
    {
        var ofSilos = cluster.Silos.SelectMany(silo =>
            silo.Exits.Select(exit => (Process: $"silo {silo.Name}", Exit: exit, IsExpected: IsExpected(silo, exit)))
        );
        var ofApis = cluster.Apis.SelectMany(api =>
            api.Exits.Select(exit =>
                (
                    Process: $"API process {api.Process.BaseAddress.Authority}",
                    Exit: exit,
                    IsExpected: IsExpected(silo: null, exit)
                )
            )
        );
        var exits = ofSilos.Concat(ofApis).OrderBy(entry => entry.Exit.Time).ToList();
        var unexpected = exits.FindAll(entry => !entry.IsExpected);
        var totals = $"exits caused by a fault: {exits.Count - unexpected.Count}, unexpected exits: {unexpected.Count}";
        return string.Join('\n', unexpected.Select(entry => $"  {entry.Process} at {entry.Exit}").Prepend(totals));
    }

    private bool IsExpected(ClusterSilo? silo, ProcessExit exit) =>
        _expected.Any(period =>
            (period.Silo is null || period.Silo == silo) && period.From <= exit.Time && exit.Time <= period.To
        );

    private sealed record Period(ClusterSilo? Silo, DateTimeOffset From, DateTimeOffset To);
}
