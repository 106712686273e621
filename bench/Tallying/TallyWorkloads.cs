using System.Collections.Concurrent;
using System.Net;

namespace Actors.Bench.Tallying;

/// <summary>The measurements of <see cref="TallyOverHttp"/> on one version of the programs.</summary>
internal sealed class TallyWorkloads(string name, TallyBenchFixture door) : IAsyncDisposable
{
    public const int ReaderCount = 50;

    private const int BatchSize = 100;
    private const int FixedRate = 200;
    private const int ScansAtFixedRate = 1_000;
    private const int ScansAtFullSpeed = 5_000;

    /// <summary>A new process spends about 20 s under load on JIT compilation.</summary>
    private const int WarmUpRounds = 3;

    private static readonly TimeSpan s_duration = TimeSpan.FromSeconds(2);

    private readonly OrderedDictionary<
        string,
        (TallyBenchFixture Fixture, Func<TallyLoad, LoadResult> Run)
    > _workloads = [];
    private ConcurrentQueue<Guid> _unscanned = [];

    public string Name => name;

    public IEnumerable<string> Labels => _workloads.Keys;

    /// <summary>Creates the tickets, and warms up a new process in which none of them is active.</summary>
    public async Task PrepareAsync(int rounds)
    {
        var firstScans =
            (rounds * (ScansAtFixedRate + (2 * ScansAtFullSpeed)))
            + (WarmUpRounds * (ScansAtFullSpeed + ScansAtFixedRate));
        _unscanned = new(await door.CreateCertificatesAsync(firstScans));
        var scanned = _unscanned.Take(2_000).ToArray();
        var twoWay = await door.CreateTwoWayCampaignAsync();
        var passes = await twoWay.CreateCertificatesAsync(ReaderCount * BatchSize);
        AttendeeGroup[] groups = [.. passes.Chunk(BatchSize).Select(group => new AttendeeGroup(group))];
        await door.RestartAsync();

        Add($"first scans, {FixedRate} a second", load => ScanFirst(load, 1, ScansAtFixedRate, FixedRate));
        Add("first scans", load => ScanFirst(load, 1, ScansAtFullSpeed));
        Add($"first scans, batches of {BatchSize}", load => ScanFirst(load, BatchSize, ScansAtFullSpeed));
        Add("repeated scans", load => ScanAgain(load, 1));
        Add($"repeated scans, batches of {BatchSize}", load => ScanAgain(load, BatchSize));
        Add("synchronisations without scans", load => ScanAgain(load, 0));
        Add("GET /healthz", load => load.MeasureRequests("/healthz", s_duration));

        // The batches come first, because single scans leave a group partly inside.
        Add(
            $"entries and exits, batches of {BatchSize}",
            load => load.MeasurePassages(BatchSize, s_duration, groups),
            twoWay
        );
        Add("entries and exits", load => load.MeasurePassages(1, s_duration, groups), twoWay);

        // Such a client has already admitted the visitor, so each scan opens a conflict.
        Add("repeated scans with a numeric cursor", load => ScanAgain(load, 1, usesNumericCursor: true));

        await WaitForAttendeeListAsync(twoWay);
        for (var round = 0; round < WarmUpRounds; round++)
        {
            await WaitForAttendeeListAsync(door);
            using var load = new TallyLoad(door);
            ScanFirst(load, 1, ScansAtFullSpeed);
            ScanFirst(load, 1, ScansAtFixedRate, FixedRate);
        }

        await WaitForAttendeeListAsync(door);

        LoadResult ScanAgain(TallyLoad load, int batch, bool usesNumericCursor = false) =>
            load.MeasureSyncs(
                batch,
                s_duration,
                int.MaxValue,
                _ => scanned[Random.Shared.Next(scanned.Length)],
                usesNumericCursor
            );
    }

    /// <summary>Returns the scans per second, and the microseconds of CPU time per scan.</summary>
    public async Task<(double Rate, double Cpu)> MeasureAsync(string label)
    {
        var (fixture, run) = _workloads[label];
        using var load = new TallyLoad(fixture);
        var before = ProcessUsage.Read(door.Api.ProcessId);
        var result = run(load);
        await WaitForAttendeeListAsync(fixture);
        var cpu = ProcessUsage.Read(door.Api.ProcessId).Since(before).CpuTime;
        return (result.PerSecond, cpu.TotalMicroseconds / result.Count);
    }

    public ValueTask DisposeAsync() => door.DisposeAsync();

    /// <summary>The list is updated in the background. That work must neither go uncounted nor slow the next version.</summary>
    private static async Task WaitForAttendeeListAsync(TallyBenchFixture fixture)
    {
        var url = new Uri($"/api/campaigns/{fixture.FirstCampaign}/certificates?limit=1", UriKind.Relative);
        while (true)
        {
            using var response = await fixture.Client.GetAsync(url);
            if (response.StatusCode is not HttpStatusCode.ServiceUnavailable)
            {
                response.EnsureSuccessStatusCode();
                return;
            }
        }
    }

    private void Add(string label, Func<TallyLoad, LoadResult> run, TallyBenchFixture? fixture = null) =>
        _workloads.Add(label, (fixture ?? door, run));

    private LoadResult ScanFirst(TallyLoad load, int batch, int count, int? perSecond = null)
    {
        load.RequestsPerSecond = perSecond;
        return load.MeasureSyncs(batch, TimeSpan.MaxValue, count, _ =>
            _unscanned.TryDequeue(out var next) ? next : throw new InvalidOperationException("No ticket is left.")
        );
    }
}
