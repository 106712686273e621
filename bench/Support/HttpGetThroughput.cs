namespace Actors.Bench.Support;

/// <summary>Measures GET requests per second as the median of several rounds.</summary>
internal static class HttpGetThroughput
{
    /// <summary>The number of concurrent requests.</summary>
    public const int ConnectionCount = 32;

    public const int Rounds = 3;

    /// <summary>The duration of one round.</summary>
    public static readonly TimeSpan RoundDuration = TimeSpan.FromSeconds(5);

    /// <summary>Builds the bytes of a GET request.</summary>
    public static byte[] BuildRequest(Uri server, string path) =>
        Encoding.ASCII.GetBytes($"GET {path} HTTP/1.1\r\nHost: {server.Authority}\r\n\r\n");

    /// <summary>Measures the request rate and prints it.</summary>
    /// <param name="label">The label to print.</param>
    /// <param name="server">The base address to connect to.</param>
    /// <param name="request">Returns the request for a sequence number, starting at 1.</param>
    public static void MeasureAndPrint(string label, Uri server, Func<int, byte[]> request)
    {
        var rates = new List<double>();
        LatencySamples? latencies = null;
        var number = 0;
        for (var round = 0; round < Rounds; round++)
        {
            var connections = Enumerable.Range(0, ConnectionCount).Select(_ => new RawConnection(server)).ToList();
            var until =
                TimeProvider.System.GetTimestamp()
                + (long)(RoundDuration.TotalSeconds * TimeProvider.System.TimestampFrequency);
            var result = ClosedLoop.Run(connections, (_, connection) =>
            {
                connection.SendAndReceive(request(Interlocked.Increment(ref number)));
                return TimeProvider.System.GetTimestamp() < until;
            });
            connections.ForEach(connection => connection.Dispose());
            rates.Add(result.Latencies.Count / result.Elapsed.TotalSeconds);
            latencies = result.Latencies;
        }

        Console.WriteLine($"{label, -56} {rates.Order().ElementAt(Rounds / 2), 9:0} a second; last round {latencies}");
    }
}
