using System.Diagnostics.Tracing;
using Microsoft.Diagnostics.NETCore.Client;
using Microsoft.Diagnostics.Tracing;
using static Microsoft.Diagnostics.Tracing.Parsers.ClrTraceEventParser;

namespace Actors.Bench.Support;

/// <summary>Measures the managed heap of another .NET process.</summary>
internal static class ManagedHeap
{
    /// <summary>Forces a full garbage collection in the process and returns the surviving bytes.</summary>
    public static async Task<long> MeasureLiveBytesAsync(int process)
    {
        var provider = new EventPipeProvider(
            ProviderName,
            EventLevel.Informational,
            (long)(Keywords.GC | Keywords.GCHeapCollect)
        );
        using var session = await new DiagnosticsClient(process).StartEventPipeSessionAsync(
            provider,
            requestRundown: false
        );
        using var events = new EventPipeEventSource(session.EventStream);
        var survived = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        var isFull = false;
        events.Clr.GCStop += collection => isFull = collection.Depth == 2;
        events.Clr.GCHeapStats += heap => _ = isFull && survived.TrySetResult(heap.TotalPromoted);
        var reading = Task.Run(events.Process);
        var bytes = await survived.Task.WaitAsync(TimeSpan.FromMinutes(1), TimeProvider.System);
        await session.StopAsync(CancellationToken.None);
        await reading;
        return bytes;
    }
}
