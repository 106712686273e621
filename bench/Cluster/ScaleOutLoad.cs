using Actors.Bench.Tallying;

namespace Actors.Bench.Cluster;

/// <summary>Lets all readers of a fixture scan, and measures the cost per confirmed scan.</summary>
internal sealed class ScaleOutLoad(ScaleOutCluster cluster, FollowingReader[] readers) : IDisposable
{
    private const int AttendeesPerReader = 50;

    public static readonly string TableHeader =
        $"{"per scan", -36} {"silos", 5} {"scans/s", 8} {"silos, us", 10} {"API, us", 8} "
        + $"{"database, us", 13} {"total, us", 10} {"statements", 11} {"rows", 6} {"unconfirmed", 12}";

    private readonly RawConnection[] _connections =
    [
        .. readers.Select(_ => new RawConnection(cluster.Api.BaseAddress)),
    ];

    public static async Task<ScaleOutLoad> CreateAsync(ScaleOutCluster cluster, TallyBenchFixture fixture)
    {
        // Readers and certificates are both assigned round-robin, so a reader gets certificates of its own campaign.
        var count = fixture.Readers.Length;
        var certificates = await fixture.CreateCertificatesAsync(count * AttendeesPerReader);
        var readers = fixture.Readers.Select(
            (reader, index) =>
                new FollowingReader(
                    cluster.Api.BaseAddress,
                    reader,
                    new AttendeeGroup([.. certificates.Where((_, i) => i % count == index)])
                )
        );
        return new ScaleOutLoad(cluster, [.. readers]);
    }

    /// <param name="scansPerSecond">The highest rate of all readers together, or null for no limit.</param>
    public (LoopResult Loop, int Unconfirmed) Run(TimeSpan duration, int? scansPerSecond = null)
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

            if (!readers[index].TryScan(connection))
            {
                Interlocked.Increment(ref unconfirmed);
            }

            return true;
        });
        return (loop, unconfirmed);
    }

    /// <summary>Runs the load and returns the result line. The figures include the processes' background work.</summary>
    public async Task<string> MeasureAsync(string label, TimeSpan duration, int? scansPerSecond = null)
    {
        var countsBefore = await cluster.CountStatementsAsync();
        var databaseBefore = await cluster.ReadDatabaseCpuTimesAsync();
        var silosBefore = SumMicroseconds(cluster.SiloProcessIds);
        var apiBefore = SumMicroseconds([cluster.Api.ProcessId]);

        var (loop, unconfirmed) = Run(duration, scansPerSecond);

        double scans = loop.Latencies.Count - unconfirmed;
        var silos = (SumMicroseconds(cluster.SiloProcessIds) - silosBefore) / scans;
        var api = (SumMicroseconds([cluster.Api.ProcessId]) - apiBefore) / scans;
        var databaseAfter = await cluster.ReadDatabaseCpuTimesAsync();
        var database =
            databaseAfter.Sum(process =>
                (process.Value - databaseBefore.GetValueOrDefault(process.Key)).TotalMicroseconds
            ) / scans;
        var counts = (await cluster.CountStatementsAsync()).Since(countsBefore);
        return $"{label, -36} {cluster.SiloProcessIds.Count, 5} {scans / loop.Elapsed.TotalSeconds, 8:0} "
            + $"{silos, 10:0} {api, 8:0} {database, 13:0} {silos + api + database, 10:0} "
            + $"{counts.Statements / scans, 11:0.00} {counts.Rows / scans, 6:0.0} {unconfirmed, 12}";
    }

    public void Dispose() => Array.ForEach(_connections, connection => connection.Dispose());

    private static double SumMicroseconds(IEnumerable<int> processIds) =>
        processIds.Sum(id => ProcessUsage.Read(id).CpuTime.TotalMicroseconds);
}
