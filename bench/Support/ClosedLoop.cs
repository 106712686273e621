namespace Actors.Bench.Support;

/// <summary>
/// A closed-loop load generator. Each connection has a blocking thread that sends the next request when the previous
/// response arrives.
/// </summary>
internal static class ClosedLoop
{
    private const int StackBytes = 256 << 10;

    /// <summary>Blocks until the request with this number is due, counting from the timestamp of the start.</summary>
    public static void WaitForTurn(long startedAt, long number, int perSecond)
    {
        var dueAt = TimeSpan.FromSeconds((double)number / perSecond);
        if (dueAt - Stopwatch.GetElapsedTime(startedAt) is { Ticks: > 0 } wait)
        {
#pragma warning disable RS0030 // Each connection has a thread of its own, which blocks between its requests.
            Thread.Sleep(wait);
#pragma warning restore RS0030
        }
    }

    /// <summary>Calls <paramref name="step"/> repeatedly on each connection, until it returns false.</summary>
    /// <param name="connections">The connections. Each gets its own thread.</param>
    /// <param name="step">
    /// Sends one request and reads its response, given a connection and its index. Returns false to stop.
    /// </param>
    public static LoopResult Run(IReadOnlyList<RawConnection> connections, Func<int, RawConnection, bool> step)
    {
        var latencies = new List<double>[connections.Count];
        var failures = new List<Exception>();
        var started = Stopwatch.GetTimestamp();
        var threads = new Thread[connections.Count];
        for (var i = 0; i < threads.Length; i++)
        {
            var number = i;
            threads[i] = new Thread(() => latencies[number] = Loop(number), StackBytes) { IsBackground = true };
            threads[i].Start();
        }

        Array.ForEach(threads, thread => thread.Join());
        return failures.Count > 0
            ? throw new InvalidOperationException($"{failures.Count} connections failed.", failures[0])
            : new LoopResult(Stopwatch.GetElapsedTime(started), LatencySamples.From(latencies.SelectMany(own => own)));

        List<double> Loop(int number)
        {
            var own = new List<double>(1 << 16);
            try
            {
                for (
                    var sent = Stopwatch.GetTimestamp();
                    step(number, connections[number]);
                    sent = Stopwatch.GetTimestamp()
                )
                {
                    own.Add(Stopwatch.GetElapsedTime(sent).TotalMilliseconds);
                }
            }
#pragma warning disable CA1031 // Rethrown to the caller, because any failure invalidates the measurement.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                lock (failures)
                {
                    failures.Add(exception);
                }
            }

            return own;
        }
    }
}

/// <summary>The result of a closed-loop run.</summary>
/// <param name="Elapsed">The time from the first request to the last response.</param>
/// <param name="Latencies">The latency of each request.</param>
internal sealed record LoopResult(TimeSpan Elapsed, LatencySamples Latencies);
