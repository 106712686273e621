using Actors.Bench.Tallying;

namespace Actors.Bench.Cluster;

/// <summary>Lets all readers of a fixture scan, and measures the cost per confirmed scan.</summary>
internal sealed class ScaleOutLoad(ScaleOutCluster cluster, TallyBenchFixture fixture) : IDisposable
{
    private readonly FollowingReader[] _readers =
    [
        .. fixture.Readers.Select(reader => new FollowingReader(cluster.Api.BaseAddress, reader)),
    ];

    private readonly RawConnection[] _connections =
    [
        .. fixture.Readers.Select(_ => new RawConnection(cluster.Api.BaseAddress)),
    ];

    /// <summary>Imports one group of attendees for each reader.</summary>
    public static async Task<AttendeeGroup[]> CreateAttendeesAsync(TallyBenchFixture fixture, int attendeesPerReader)
    {
        // Readers and certificates are both assigned round-robin, so a reader gets certificates of its own campaign.
        var count = fixture.Readers.Length;
        var certificates = await fixture.CreateCertificatesAsync(count * attendeesPerReader);
        return
        [
            .. Enumerable
                .Range(0, count)
                .Select(reader => new AttendeeGroup([.. certificates.Where((_, i) => i % count == reader)])),
        ];
    }

    /// <param name="scansPerSecond">The highest rate of all readers together, or null for no limit.</param>
    public (LoopResult Loop, int Unconfirmed) Run(
        AttendeeGroup[] attendees,
        TimeSpan duration,
        int? scansPerSecond = null
    )
    {
        var unconfirmed = 0;
        var sent = 0;
        var started = Stopwatch.GetTimestamp();
        var loop = ClosedLoop.Run(_connections, (index, connection) =>
        {
            if (Stopwatch.GetElapsedTime(started) >= duration)
            {
                return false;
            }

            if (scansPerSecond is { } rate)
            {
                ClosedLoop.WaitForTurn(started, Interlocked.Increment(ref sent), rate);
            }

            if (!_readers[index].TryScan(connection, attendees[index]))
            {
                Interlocked.Increment(ref unconfirmed);
            }

            return true;
        });
        return (loop, unconfirmed);
    }

    /// <summary>Runs the load and prints the result line. The figures include the processes' background work.</summary>
    public async Task<ScaleOutResult> MeasureAsync(
        string label,
        AttendeeGroup[] attendees,
        TimeSpan duration,
        int? scansPerSecond = null
    )
    {
        var countsBefore = await cluster.CountStatementsAsync();
        var databaseBefore = await cluster.ReadDatabaseCpuTimesAsync();
        var silosBefore = SumMicroseconds(cluster.SiloProcessIds);
        var apiBefore = SumMicroseconds([cluster.Api.ProcessId]);

        var (loop, unconfirmed) = Run(attendees, duration, scansPerSecond);

        double scans = loop.Latencies.Count - unconfirmed;
        var silos = (SumMicroseconds(cluster.SiloProcessIds) - silosBefore) / scans;
        var api = (SumMicroseconds([cluster.Api.ProcessId]) - apiBefore) / scans;
        var databaseAfter = await cluster.ReadDatabaseCpuTimesAsync();
        var database =
            databaseAfter.Sum(process =>
                (process.Value - databaseBefore.GetValueOrDefault(process.Key)).TotalMicroseconds
            ) / scans;
        var counts = (await cluster.CountStatementsAsync()).Since(countsBefore);
        var result = new ScaleOutResult(
            label,
            cluster.SiloProcessIds.Count,
            scans / loop.Elapsed.TotalSeconds,
            silos,
            api,
            database,
            counts.Statements / scans,
            counts.Rows / scans,
            unconfirmed
        );
        Console.WriteLine(result.FormatLine());
        return result;
    }

    public void Dispose() => Array.ForEach(_connections, connection => connection.Dispose());

    private static double SumMicroseconds(IEnumerable<int> processIds) =>
        processIds.Sum(id => ProcessUsage.Read(id).CpuTime.TotalMicroseconds);
}
