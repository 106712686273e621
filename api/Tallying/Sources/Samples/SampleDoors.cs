namespace Actors.Api.Tallying.Sources;

/// <summary>Lets attendees enter and leave the sample event, through the same grains as real scans.</summary>
/// <remarks>
/// The doors run only while a console of this process shows the event. A forgotten sample therefore costs nothing, and
/// its scan log does not grow.
/// </remarks>
internal sealed class SampleDoors(IGrainFactory grains, TimeProvider time, ILogger<SampleDoors> logger)
    : PeriodicService(TimeSpan.FromSeconds(1), time, logger)
{
    /// <summary>Latecomers continue the curve of the arrivals. More of them would dwarf it.</summary>
    private const int SecondsPerLateArrival = 30;

    /// <summary>The number of attendees who step out and return, so that the live page keeps moving.</summary>
    private const int StrollerCount = 40;

    private static readonly TimeSpan s_runTime = TimeSpan.FromMinutes(1);

    /// <summary>The strollers that this process has checked out.</summary>
    private readonly HashSet<int> _outside = [];
    private string? _slugOfOutside;
    private volatile Run? _run;

    /// <summary>Starts the doors, or keeps them running for another minute.</summary>
    public void KeepRunning(SampleEvent sample) => _run = new Run(sample, Time.GetUtcNow() + s_runTime);

    public void Stop() => _run = null;

    public async Task AdmitEarlyArrivalsAsync(SampleEvent sample)
    {
        var now = Time.GetUtcNow();
        var arrivals = SampleArrivals
            .ListTimes(now)
            .Select(
                (at, index) =>
                    new ScanReport(
                        sample.Set.DeriveUuid($"arrival {index}"),
                        sample.GetTicket(SampleEvent.ReservedTicketCount + index),
                        at,
                        Answer: ScanAnswer.Admitted
                    )
            );
        foreach (
            var entrance in arrivals.Index().GroupBy(scan => scan.Index % SampleEvent.EntranceCount, scan => scan.Item)
        )
        {
            // One batch for each reader, because a scan cannot be older than the reader's previous batch.
            var batch = new SyncScans([.. entrance], Time.GetUtcNow(), Unsent: 0);
            await grains.GetReaderGrain(sample.GetEntrance(entrance.Key)).SyncAsync(batch, CancellationToken.None);
        }

        await ScanAsync(sample.GetExit(), TallyEventType.Exit, []);
    }

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (_run is not { } run || run.Until < Time.GetUtcNow())
        {
            return;
        }

        var sample = run.Sample;
        if (_slugOfOutside != sample.Slug)
        {
            _slugOfOutside = sample.Slug;
            _outside.Clear();
        }

        var entrance = sample.GetEntrance(Random.Shared.Next(SampleEvent.EntranceCount));
        var stroller = SampleEvent.ReservedTicketCount + Random.Shared.Next(StrollerCount);
        if (Random.Shared.Next(SecondsPerLateArrival) == 0)
        {
            var latecomer = Random.Shared.Next(
                SampleEvent.ReservedTicketCount + SampleArrivals.Count,
                SampleEvent.TicketCount
            );
            await ScanAsync(entrance, TallyEventType.Seen, [sample.GetTicket(latecomer)]);
        }
        else if (_outside.Remove(stroller))
        {
            await ScanAsync(entrance, TallyEventType.Seen, [sample.GetTicket(stroller)]);
        }
        else
        {
            _outside.Add(stroller);
            await ScanAsync(sample.GetExit(), TallyEventType.Exit, [sample.GetTicket(stroller)]);

            // An upload without scans keeps the entrance online.
            await ScanAsync(entrance, TallyEventType.Seen, []);
        }
    }

    private Task<SyncOutcome> ScanAsync(Guid reader, TallyEventType type, IEnumerable<Guid> tickets)
    {
        var now = Time.GetUtcNow();
        var scans = tickets.Select(ticket => new ScanReport(
            Guid.NewGuid(),
            ticket,
            now,
            Type: type,
            Answer: ScanAnswer.Ask
        ));
        return grains
            .GetReaderGrain(reader)
            .SyncAsync(new SyncScans([.. scans], now, Unsent: 0), CancellationToken.None);
    }

    private sealed record Run(SampleEvent Sample, DateTimeOffset Until);
}
