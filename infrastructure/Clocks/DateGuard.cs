namespace Actors.Operations;

/// <summary>Decides whether the date can be trusted enough to delete data by it (ADR 103).</summary>
/// <remarks>
/// The database holds the last trusted time. The date is in doubt if it is more than a week from that time plus the
/// time that this process has seen pass. A long stop looks the same as a wrong clock, so a person must decide.
/// </remarks>
public sealed class DateGuard(Tables tables, SettingStore settings, TimeProvider time) : IDisposable
{
    private const string TrustedSetting = "trusted-time";
    private const string SetBackSetting = "clock-set-back";

    private static readonly TimeSpan s_maxJump = TimeSpan.FromDays(7);
    private static readonly TimeSpan s_saveInterval = TimeSpan.FromMinutes(10);

    private readonly SemaphoreSlim _lock = new(1);
    private DateTimeOffset _trusted;
    private long _trustedTimestamp;

    /// <summary>Returns the time that was expected instead of the clock's, or null if the date is plausible.</summary>
    public async Task<DateTimeOffset?> FindDoubtAsync(CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            var stored = await ReadTrustedAsync(cancellationToken);
            var timestamp = time.GetTimestamp();
            var now = time.GetUtcNow();
            if (stored != _trusted)
            {
                _trusted = stored;
                _trustedTimestamp = timestamp;
            }

            var expected = _trusted + time.GetElapsedTime(_trustedTimestamp, timestamp);
            if ((now - expected).Duration() > s_maxJump)
            {
                return expected;
            }

            if ((now - _trusted).Duration() >= s_saveInterval && await TrySaveAsync(now, cancellationToken))
            {
                _trusted = now;
                _trustedTimestamp = timestamp;
            }

            return null;
        }
        finally
        {
            _lock.Release();
        }
    }

    public async Task<bool> IsInDoubtAsync(CancellationToken cancellationToken) =>
        await FindDoubtAsync(cancellationToken) is not null;

    /// <summary>Trusts the clock's current date, in all processes.</summary>
    public Task ConfirmAsync(CancellationToken cancellationToken) => SaveAsync(time.GetUtcNow(), cancellationToken);

    /// <summary>Returns the last time that the clock was set back, or null.</summary>
    public async Task<ClockSetBack?> FindSetBackAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(SetBackSetting, cancellationToken) is { } json
            ? JsonSerializer.Deserialize<ClockSetBack>(json)
            : null;

    public void Dispose() => _lock.Dispose();

    internal Task SaveSetBackAsync(ClockSetBack setBack, CancellationToken cancellationToken) =>
        settings.SaveAsync(SetBackSetting, JsonSerializer.SerializeToUtf8Bytes(setBack), cancellationToken);

    internal async Task<DateTimeOffset> ReadTrustedAsync(CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(TrustedSetting, cancellationToken) is { } stored)
        {
            return JsonSerializer.Deserialize<DateTimeOffset>(stored);
        }

        // Version 2.0.0 stored no trusted time, but its jobs show when it last ran.
        var lastRun = await tables.FindAsync<DateTimeOffset?>(
            "SELECT started_at FROM job_run ORDER BY started_at DESC LIMIT 1",
            parameters: null,
            cancellationToken
        );
        var first = lastRun ?? time.GetUtcNow();
        await TrySaveAsync(first, cancellationToken);
        return first;
    }

    private Task SaveAsync(DateTimeOffset trusted, CancellationToken cancellationToken) =>
        settings.SaveAsync(TrustedSetting, JsonSerializer.SerializeToUtf8Bytes(trusted), cancellationToken);

    /// <summary>A full disk must not stop the status page, or the deletions that could make room.</summary>
    private async Task<bool> TrySaveAsync(DateTimeOffset trusted, CancellationToken cancellationToken)
    {
        try
        {
            await SaveAsync(trusted, cancellationToken);
            return true;
        }
        catch (DependencyUnavailableException)
        {
            return false;
        }
    }
}

/// <summary>A step of the clock into the past.</summary>
/// <param name="From">What the clock showed before the step.</param>
/// <param name="To">What it showed afterwards.</param>
public sealed record ClockSetBack(DateTimeOffset From, DateTimeOffset To);
