namespace Actors.Bench.Support;

/// <summary>How many requests a second a server answers, medians of rounds.</summary>
internal static class GetRate
{
    /// <summary>Requests that are under way at once.</summary>
    public const int Callers = 32;

    /// <summary>How often it is measured.</summary>
    public const int Rounds = 3;

    /// <summary>How long each time.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromSeconds(5);

    /// <summary>A request without a body.</summary>
    public static byte[] Ask(Uri server, string path) =>
        Encoding.ASCII.GetBytes($"GET {path} HTTP/1.1\r\nHost: {server.Authority}\r\n\r\n");

    /// <summary>Measures and prints.</summary>
    /// <param name="what">What is asked for.</param>
    /// <param name="server">Who is asked.</param>
    /// <param name="request">The request of each number, from 1.</param>
    public static void Print(string what, Uri server, Func<int, byte[]> request)
    {
        var rates = new List<double>();
        Samples? latencies = null;
        var number = 0;
        for (var round = 0; round < Rounds; round++)
        {
            var connections = Enumerable.Range(0, Callers).Select(_ => new RawConnection(server)).ToList();
            var until =
                TimeProvider.System.GetTimestamp()
                + (long)(Window.TotalSeconds * TimeProvider.System.TimestampFrequency);
            var result = ClosedLoop.Run(connections, (_, connection) =>
            {
                connection.Exchange(request(Interlocked.Increment(ref number)));
                return TimeProvider.System.GetTimestamp() < until;
            });
            connections.ForEach(connection => connection.Dispose());
            rates.Add(result.Latencies.Count / result.Elapsed.TotalSeconds);
            latencies = result.Latencies;
        }

        Console.WriteLine($"{what, -56} {rates.Order().ElementAt(Rounds / 2), 9:0} a second; last round {latencies}");
    }
}
