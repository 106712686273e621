namespace Actors.Bench.Tallying;

/// <summary>Sends sync requests over one connection per reader.</summary>
internal sealed class TallyLoad : IDisposable
{
    private readonly TallyBenchFixture _fixture;
    private readonly RawConnection[] _connections;

    public TallyLoad(TallyBenchFixture door)
    {
        _fixture = door;
        _connections = [.. door.Readers.Select(_ => new RawConnection(door.Api.BaseAddress))];
    }

    /// <summary>The pace of all readers together, or null to send each request when the previous one is answered.</summary>
    public int? RequestsPerSecond { get; set; }

    /// <summary>Measures plain GET requests, as a baseline for the cost of a request.</summary>
    public LoadResult MeasureRequests(string path, TimeSpan maxDuration)
    {
        var request = Encoding.ASCII.GetBytes(
            $"GET {path} HTTP/1.1\r\nHost: {_fixture.Api.BaseAddress.Authority}\r\n\r\n"
        );
        return Measure(1, maxDuration, int.MaxValue, (_, connection) => connection.SendAndReceive(request));
    }

    /// <summary>Posts scans until the duration or the scan limit is reached.</summary>
    /// <param name="batch">The number of scans per sync request.</param>
    /// <param name="maxDuration">The maximum duration.</param>
    /// <param name="maxScans">The maximum number of scans.</param>
    /// <param name="certificate">Returns the certificate to scan next, given the index of the reader.</param>
    /// <param name="usesNumericCursor">Whether to send the scans as the oldest clients do.</param>
    public LoadResult MeasureSyncs(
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
        if (batch == 0)
        {
            // A cursor beyond the end of the log looks like a restored database, and would list the whole day again.
            var scan = new PrebuiltSyncRequest(_fixture.Api.BaseAddress, _fixture.Readers[0], batch: 1);
            scan.Send(_connections[0], () => certificate(0));
        }

        return Measure(Math.Max(1, batch), maxDuration, maxScans, (caller, connection) =>
            posts[caller].Send(connection, () => certificate(caller))
        );
    }

    /// <summary>Posts entries and exits that are all accepted.</summary>
    /// <param name="batch">The number of scans per request. It must divide the size of a group.</param>
    /// <param name="groups">One group of attendees for each reader.</param>
    public LoadResult MeasurePassages(int batch, TimeSpan maxDuration, AttendeeGroup[] groups)
    {
        var posts = _fixture
            .Readers.Select(reader => new PrebuiltSyncRequest(_fixture.Api.BaseAddress, reader, batch))
            .ToArray();
        return Measure(batch, maxDuration, int.MaxValue, (caller, connection) =>
            posts[caller].SendPassages(connection, groups[caller].TakeNext, groups[caller].IsLeaving)
        );
    }

    public void Dispose() => Array.ForEach(_connections, connection => connection.Dispose());

    private LoadResult Measure(int events, TimeSpan maxDuration, int maxScans, Action<int, RawConnection> exchange)
    {
        var left = maxScans;
        var sent = 0;
        var started = Stopwatch.GetTimestamp();
        var result = ClosedLoop.Run(_connections, (caller, connection) =>
        {
            if (Stopwatch.GetElapsedTime(started) >= maxDuration || Interlocked.Add(ref left, -events) < 0)
            {
                return false;
            }

            if (RequestsPerSecond is { } rate)
            {
                ClosedLoop.WaitForTurn(started, Interlocked.Increment(ref sent), rate);
            }

            exchange(caller, connection);
            return true;
        });
        return new(result.Latencies.Count * events, result.Elapsed);
    }
}

/// <summary>How many scans or requests were answered, and in what time.</summary>
internal sealed record LoadResult(int Count, TimeSpan Elapsed)
{
    public double PerSecond => Count / Elapsed.TotalSeconds;
}
