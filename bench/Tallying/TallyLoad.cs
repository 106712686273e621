namespace Actors.Bench.Tallying;

/// <summary>
/// Sends sync requests over one connection per reader, and measures the resources that the API process and this process
/// use.
/// </summary>
internal sealed class TallyLoad : IDisposable
{
    public static readonly string TableHeader =
        $"{"", -50} {"events/s", 9} {"p50, ms", 8} {"p95, ms", 8} {"p99, ms", 8} {"API, us/event", 17} "
        + $"{"generator", 10} {"written, bytes/event", 21}";

    private readonly TallyBenchFixture _fixture;
    private readonly RawConnection[] _connections;

    public TallyLoad(TallyBenchFixture door)
    {
        _fixture = door;
        _connections = [.. door.Readers.Select(_ => new RawConnection(door.Api.BaseAddress))];
    }

    /// <summary>The label and events per second of each measurement so far.</summary>
    public List<(string What, double Rate)> Rates { get; } = [];

    /// <summary>Measures plain GET requests, as a baseline for the cost of a request.</summary>
    public string MeasureRequests(string label, string path, TimeSpan maxDuration)
    {
        var request = Encoding.ASCII.GetBytes(
            $"GET {path} HTTP/1.1\r\nHost: {_fixture.Api.BaseAddress.Authority}\r\n\r\n"
        );
        return Measure(label, 1, maxDuration, int.MaxValue, (_, connection) => connection.SendAndReceive(request));
    }

    /// <summary>Posts scans until the duration or the scan limit is reached, and returns the result line.</summary>
    /// <param name="label">The label of the result line.</param>
    /// <param name="batch">The number of scans per sync request.</param>
    /// <param name="maxDuration">The maximum duration.</param>
    /// <param name="maxScans">The maximum number of scans.</param>
    /// <param name="certificate">Returns the certificate to scan next, given the index of the reader.</param>
    /// <param name="usesNumericCursor">Whether to send the scans as the oldest clients do.</param>
    public string MeasureSyncs(
        string label,
        int batch,
        TimeSpan maxDuration,
        int maxScans,
        Func<int, Guid> certificate,
        bool usesNumericCursor = false
    )
    {
        var posts = _fixture
            .Readers.Select(reader => new PrebuiltSyncRequest(
                _fixture.Api.BaseAddress,
                reader,
                batch,
                usesNumericCursor
            ))
            .ToArray();
        return Measure(label, Math.Max(1, batch), maxDuration, maxScans, (caller, connection) =>
            posts[caller].Send(connection, () => certificate(caller))
        );
    }

    /// <summary>Posts entries and exits that are all accepted, and returns the result line.</summary>
    /// <param name="batch">The number of scans per request. It must divide the size of a group.</param>
    /// <param name="groups">One group of attendees for each reader.</param>
    public string MeasurePassages(string label, int batch, TimeSpan maxDuration, AttendeeGroup[] groups)
    {
        var posts = _fixture
            .Readers.Select(reader => new PrebuiltSyncRequest(_fixture.Api.BaseAddress, reader, batch))
            .ToArray();
        return Measure(label, batch, maxDuration, int.MaxValue, (caller, connection) =>
            posts[caller].SendPassages(connection, groups[caller].TakeNext, groups[caller].IsLeaving)
        );
    }

    public void Dispose() => Array.ForEach(_connections, connection => connection.Dispose());

    private string Measure(
        string label,
        int events,
        TimeSpan maxDuration,
        int maxScans,
        Action<int, RawConnection> exchange
    )
    {
        var left = maxScans;
        var server = ProcessUsage.Read(_fixture.Api.ProcessId);
        var generator = ProcessUsage.Read(Environment.ProcessId);
        var started = Stopwatch.GetTimestamp();
        var result = ClosedLoop.Run(_connections, (caller, connection) =>
        {
            if (Stopwatch.GetElapsedTime(started) >= maxDuration || Interlocked.Add(ref left, -events) < 0)
            {
                return false;
            }

            exchange(caller, connection);
            return true;
        });
        server = ProcessUsage.Read(_fixture.Api.ProcessId).Since(server);
        generator = ProcessUsage.Read(Environment.ProcessId).Since(generator);
        var count = (double)result.Latencies.Count * events;
        Rates.Add((label, count / result.Elapsed.TotalSeconds));
        return $"{label, -50} {count / result.Elapsed.TotalSeconds, 9:0}"
            + $" {result.Latencies.Percentile(0.5), 8:0.00}"
            + $" {result.Latencies.Percentile(0.95), 8:0.00} {result.Latencies.Percentile(0.99), 8:0.00}"
            + $" {server.CpuTime.TotalMicroseconds / count, 17:0.0} "
            + $"{generator.CpuTime.TotalMicroseconds / count, 10:0.0} {server.BytesWritten / count, 21:0}";
    }
}
