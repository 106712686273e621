namespace Actors.Tallying.Doors;

/// <summary>
/// Keeps a campaign's <see cref="LinkDates"/> in memory, so that a scan does not wait for them. Each reader grain has
/// its own.
/// </summary>
/// <remarks>Cached dates can only keep a link open. Before a link is reported as ended, they are read again.</remarks>
internal sealed partial class LinkEndTracker(
    LinkDatesStore store,
    EntryRulesCache rules,
    TimeProvider time,
    ILogger<LinkEndTracker> logger
)
{
    /// <summary>Dates of this age are still used, but are refreshed in the background.</summary>
    private static readonly TimeSpan s_refreshAge = TimeSpan.FromMinutes(1);

    /// <summary>Dates of this age are refreshed before they are used.</summary>
    private static readonly TimeSpan s_maxAge = TimeSpan.FromHours(1);

    /// <summary>A door must work while the database is unavailable, so an open link waits no longer for its dates.</summary>
    private static readonly TimeSpan s_refreshTimeout = TimeSpan.FromMilliseconds(500);

    private LinkDates? _dates;
    private int _startedLoads;
    private int _appliedLoad;
    private DateTimeOffset _checkedAt;
    private Task _refresh = Task.CompletedTask;

    /// <summary>Starts to read the dates, so that the first scan finds them.</summary>
    public void BeginLoad(ReaderInfo reader)
    {
        if (reader.ValidityEnd is null && _refresh.IsCompleted)
        {
            _refresh = TryLoadAsync(reader.Campaign);
        }
    }

    /// <summary>Returns when a reader's link ends by itself, or null if it does not.</summary>
    public async ValueTask<LinkEnd?> GetAsync(ReaderInfo reader, bool mayUseCache)
    {
        if (reader.ValidityEnd is not null)
        {
            return null;
        }

        var now = time.GetUtcNow();
        var age = (now - _checkedAt).Duration();
        if (now >= _dates?.GetEnd(reader)?.At)
        {
            // A failure must not look like the end of the link, so it reaches the caller.
            await LoadAsync(reader.Campaign);
        }
        else if (!mayUseCache || age >= s_maxAge)
        {
            await WaitForRefreshAsync(reader.Campaign);
        }
        else if (age >= s_refreshAge)
        {
            BeginLoad(reader);
        }

        return _dates?.GetEnd(reader);
    }

    private async Task WaitForRefreshAsync(string campaign)
    {
        _refresh = TryLoadAsync(campaign);

        // Without any dates, a slow database must not let a link in that has ended.
        var timeout = _dates is null ? Timeout.InfiniteTimeSpan : s_refreshTimeout;
        await _refresh
            .WaitAsync(timeout, time)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task TryLoadAsync(string campaign)
    {
        try
        {
            await LoadAsync(campaign);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogNotRead(exception, campaign);
        }
    }

    private async Task LoadAsync(string campaign)
    {
        var startedAt = time.GetUtcNow();
        var number = ++_startedLoads;
        var current = (await rules.GetAsync(campaign)).GetCurrent();
        var dates = await store.ReadAsync(campaign, current, CancellationToken.None);

        // Interleaved calls load at the same time, and an earlier load can finish last.
        if (number > _appliedLoad)
        {
            _appliedLoad = number;
            _dates = dates;
            _checkedAt = startedAt;
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Could not read when the links of campaign {Campaign} end.")]
    private partial void LogNotRead(Exception exception, string campaign);
}
