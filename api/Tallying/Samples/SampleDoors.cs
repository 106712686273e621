namespace Actors.Api.Tallying;

/// <summary>Lets attendees enter and leave the sample event, through the same grains as real scans.</summary>
/// <remarks>
/// The doors run only while a console of this process shows the event. A forgotten sample therefore costs nothing, and
/// its scan log does not grow.
/// </remarks>
internal sealed class SampleDoors(IGrainFactory grains, TimeProvider time, ILogger<SampleDoors> logger)
    : PeriodicService(TimeSpan.FromSeconds(1), time, logger)
{
    /// <summary>The number of tickets that are checked in when the event is created. It triggers no speed warning.</summary>
    private const int EarlyArrivalsPerEntrance = 45;

    private const int FirstLateArrival =
        SampleEvent.ReservedTicketCount + (SampleEvent.EntranceCount * EarlyArrivalsPerEntrance);

    private static readonly TimeSpan s_runTime = TimeSpan.FromMinutes(10);

    /// <summary>The tickets that this process has checked in. After a restart, some are refused as duplicates.</summary>
    private readonly HashSet<Guid> _inside = [];
    private string? _slugOfInside;
    private volatile Run? _run;

    /// <summary>Starts the doors, or keeps them running for ten more minutes.</summary>
    public void KeepRunning(SampleEvent sample) => _run = new Run(sample, Time.GetUtcNow() + s_runTime);

    public void Stop() => _run = null;

    public async Task AdmitEarlyArrivalsAsync(SampleEvent sample)
    {
        for (var entrance = 0; entrance < SampleEvent.EntranceCount; entrance++)
        {
            var first = SampleEvent.ReservedTicketCount + (entrance * EarlyArrivalsPerEntrance);
            var tickets = Enumerable.Range(first, EarlyArrivalsPerEntrance).Select(sample.GetTicket);
            await ScanAsync(sample.GetEntrance(entrance), TallyEventType.Seen, tickets);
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
        if (_slugOfInside != sample.Slug)
        {
            _slugOfInside = sample.Slug;
            _inside.Clear();
        }

        var ticket = sample.GetTicket(Random.Shared.Next(FirstLateArrival, SampleEvent.TicketCount));
        if (_inside.Add(ticket))
        {
            var entrance = sample.GetEntrance(Random.Shared.Next(SampleEvent.EntranceCount));
            await ScanAsync(entrance, TallyEventType.Seen, [ticket]);
        }

        // The exit also uploads when it has no scan, so that it stays online.
        var leaver = sample.GetTicket(Random.Shared.Next(FirstLateArrival, SampleEvent.TicketCount));
        var isLeaving = _inside.Remove(leaver);
        await ScanAsync(sample.GetExit(), TallyEventType.Exit, isLeaving ? [leaver] : []);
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
