namespace Actors.Meetings.Tests.Grains;

/// <summary>
/// A collection fixture with one silo, in which each test has a meeting of its own. The tests run one after another, so
/// each may advance the clock and inject faults.
/// </summary>
/// <remarks>
/// A test needs <see cref="MeetingWorld.StartAsync"/> instead if it restarts the silo, changes a setting, creates more
/// meetings, or counts polls or recordings. So does a test that waits for the daily reminder, because those of all
/// meetings here are due at the same time.
/// </remarks>
public sealed class SharedCluster : IAsyncLifetime
{
    private MeetingWorld _owner = null!;

    public async ValueTask InitializeAsync()
    {
        _owner = await MeetingWorld.StartAsync();
        await _owner.CleanUpAsync();
    }

    public ValueTask DisposeAsync() => _owner.DisposeAsync();

    /// <summary>Creates a meeting on the next morning, so that every test starts at the same time of day.</summary>
    internal Task<MeetingWorld> CreateWorldAsync()
    {
        var now = _owner.Now;
        var morning = new DateTimeOffset(now.Year, now.Month, now.Day, 8, 0, 0, TimeSpan.Zero);
        _owner.Advance(morning.AddDays(1) - now);
        return MeetingWorld.CreateBesideAsync(_owner);
    }
}
