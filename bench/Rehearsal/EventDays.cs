namespace Actors.Bench.Rehearsal;

/// <summary>Runs the doors for two short days, and injects the faults.</summary>
internal sealed class EventDays(ComposeStack stack, Festival festival, Citizens citizens) : IAsyncDisposable
{
    private static readonly TimeSpan s_shortestFirstDay = TimeSpan.FromSeconds(130);

    /// <summary>The time between two incidents.</summary>
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(30);

    /// <summary>The doors close this long before the day ends, so that no scan is on the boundary.</summary>
    private static readonly TimeSpan s_night = TimeSpan.FromSeconds(10);

    private static readonly string[] s_turnstileZones = ["main", "main", "main", "main", "daily", "once", "lounge"];

    private readonly RetryingClient _client = new(token: null);
    private readonly List<Door> _doors = [];

    public IReadOnlyList<Door> Doors => _doors;

    public async Task RunAsync()
    {
        foreach (var (index, zone) in s_turnstileZones.Index())
        {
            var turnstile = new Turnstile($"Turnstile {index + 1}", zone, _client);
            await festival.AddReaderAsync(turnstile.Reader, turnstile.Name, zone, direction: "both");
            _doors.Add(turnstile);
        }

        var north = await AddPhoneAsync("North door", "main", BrowserEngine.WebKit);
        var south = await AddPhoneAsync("South door", "main", BrowserEngine.Chromium);
        await AddPhoneAsync("Lounge door", "lounge", BrowserEngine.Firefox);
        await festival.ScheduleAsync(s_shortestFirstDay);

        await RunDayAsync("Day 1", _ => RunFirstDayAsync(north, south));
        await WaitUntilAsync(festival.Rules.DayEnd + s_night);
        await RunDayAsync("Day 2", openDoor => RunSecondDayAsync(north, openDoor));
        foreach (var door in _doors.OfType<PhoneDoor>())
        {
            await door.Phone.SyncAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        foreach (var door in _doors.OfType<PhoneDoor>())
        {
            await door.DisposeAsync();
        }
    }

    private static Task PauseAsync() => Task.Delay(s_interval, TimeProvider.System);

    private static Task WaitUntilAsync(DateTimeOffset time) =>
        Task.Delay(
            TimeSpan.FromTicks(Math.Max(0, (time - TimeProvider.System.GetUtcNow()).Ticks)),
            TimeProvider.System
        );

    private async Task RunFirstDayAsync(PhoneDoor north, PhoneDoor south)
    {
        await PauseAsync();
        north.Phone.GoOffline();
        south.Phone.GoOffline();
        Timeline.Note("The north and south doors lost the internet");
        await PauseAsync();
        await stack.KillSiloAsync();
        Timeline.Note("A silo was killed");
        await PauseAsync();
        south.Phone.GoOnline();
        Timeline.Note("The south door is online again");
        await WaitUntilAsync(festival.Rules.DayEnd - s_night);
    }

    private async Task RunSecondDayAsync(PhoneDoor north, Action<Door> openDoor)
    {
        await PauseAsync();
        north.Phone.GoOnline();
        Timeline.Note("The north door is online again");
        await PauseAsync();
        await Timeline.RunAsync("The database failed over", stack.FailOverAsync);
        await PauseAsync();
        openDoor(await AddPhoneAsync("Spare phone", "main", BrowserEngine.Chromium));
        await PauseAsync();
    }

    /// <param name="runIncidents">Returns when the day is over. Its argument opens another door.</param>
    private async Task RunDayAsync(string name, Func<Action<Door>, Task> runIncidents)
    {
        Timeline.Note($"{name} began");
        using var closing = new CancellationTokenSource();
        List<Task> work = [citizens.VisitAsync(closing.Token)];
        _doors.ForEach(Open);
        try
        {
            await runIncidents(Open);
        }
        finally
        {
            await closing.CancelAsync();
            await Task.WhenAll(work);
        }

        Timeline.Note($"{name} ended");

        void Open(Door door) => work.Add(door.ServeAsync(festival, closing.Token));
    }

    private async Task<PhoneDoor> AddPhoneAsync(string name, string zone, BrowserEngine engine)
    {
        var phone = await CameraPhone.StartAsync(engine, ComposeStack.Address, CancellationToken.None);
        var door = new PhoneDoor(name, zone, phone);
        _doors.Add(door);
        var link = await festival.AddReaderAsync(door.Reader, name, zone, direction: "entry");
        await Timeline.RunAsync($"{name} ({engine}) is ready for offline use", () =>
            phone.OpenReaderAsync(link, CancellationToken.None)
        );
        return door;
    }
}
