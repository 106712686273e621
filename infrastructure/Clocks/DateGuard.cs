namespace Actors.Operations;

/// <summary>Decides whether the date can be trusted enough to delete data by it.</summary>
/// <remarks>
/// The database holds the last trusted time. A running process knows how much time has passed since, and doubts a date
/// that is a week off. A starting one cannot tell a stop from a wrong clock, and accepts the length of a summer
/// closure.
/// </remarks>
public sealed class DateGuard(SettingStore settings, TimeProvider time) : IDisposable
{
    private const string TrustedSetting = "trusted-time";
    private const string SetBackSetting = "clock-set-back";

    private static readonly TimeSpan s_maxJump = TimeSpan.FromDays(7);
    private static readonly TimeSpan s_maxStop = TimeSpan.FromDays(35);
    private static readonly TimeSpan s_saveInterval = TimeSpan.FromMinutes(10);

    private readonly SemaphoreSlim _lock = new(1);
    private readonly long _startedAt = time.GetTimestamp();
    private Anchor? _anchor;

    /// <summary>Returns the time that was expected instead of the clock's, or null if the date is plausible.</summary>
    public async Task<DateTimeOffset?> FindDoubtAsync(CancellationToken cancellationToken)
    {
        await _lock.WaitAsync(cancellationToken);
        try
        {
            var stored = await ReadTrustedAsync(cancellationToken);
            var timestamp = time.GetTimestamp();
            var now = time.GetUtcNow();
            if (stored.Time != _anchor?.Stored)
            {
                // The time that this process ran before its first check is no part of the stop.
                var stop = now - time.GetElapsedTime(_startedAt, timestamp) - stored.Time;
                var isAfterStop = _anchor is null && !stored.HasJumped && now > stored.Time && stop <= s_maxStop;
                _anchor = new(stored.Time, isAfterStop ? now : stored.Time, timestamp);
            }

            var expected = _anchor.Time + time.GetElapsedTime(_anchor.Timestamp, timestamp);
            if ((now - expected).Duration() > s_maxJump)
            {
                if (!stored.HasJumped)
                {
                    // Otherwise a restart could pass the jump off as a stop.
                    await TryReplaceAsync(stored, stored with { HasJumped = true }, cancellationToken);
                }

                return expected;
            }

            var isSaveDue = stored.HasJumped || (now - stored.Time).Duration() >= s_saveInterval;
            if (isSaveDue && await TryReplaceAsync(stored, new(now), cancellationToken))
            {
                _anchor = new(now, now, timestamp);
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
    public Task ConfirmAsync(CancellationToken cancellationToken) =>
        settings.SaveAsync(TrustedSetting, Serialize(new(time.GetUtcNow())), cancellationToken);

    /// <summary>Returns the last time that the clock was set back, or null.</summary>
    public async Task<ClockSetBack?> FindSetBackAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(SetBackSetting, cancellationToken) is { } json
            ? JsonSerializer.Deserialize<ClockSetBack>(json)
            : null;

    public void Dispose() => _lock.Dispose();

    internal Task SaveSetBackAsync(ClockSetBack setBack, CancellationToken cancellationToken) =>
        settings.SaveAsync(SetBackSetting, JsonSerializer.SerializeToUtf8Bytes(setBack), cancellationToken);

    internal async Task<TrustedTime> ReadTrustedAsync(CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(TrustedSetting, cancellationToken) is { } stored)
        {
            return JsonSerializer.Deserialize<TrustedTime>(stored)!;
        }

        var first = new TrustedTime(time.GetUtcNow());
        await TryReplaceAsync(former: null, first, cancellationToken);
        return first;
    }

    private static byte[] Serialize(TrustedTime trusted) => JsonSerializer.SerializeToUtf8Bytes(trusted);

    /// <summary>Saves only over the value that was read, so that a check never undoes a confirmation.</summary>
    private async Task<bool> TryReplaceAsync(TrustedTime? former, TrustedTime next, CancellationToken cancellationToken)
    {
        var value = Serialize(next);
        try
        {
            return former is null
                ? (await settings.GetOrCreateAsync(TrustedSetting, () => value, cancellationToken)).SequenceEqual(value)
                : await settings.TryReplaceAsync(TrustedSetting, Serialize(former), value, cancellationToken);
        }
        catch (DependencyUnavailableException)
        {
            // A full disk must not stop the status page, or the deletions that could make room.
            return false;
        }
    }

    /// <param name="HasJumped">Whether a process has doubted the date since.</param>
    internal sealed record TrustedTime(DateTimeOffset Time, bool HasJumped = false);

    /// <summary>The time at a monotonic timestamp, which holds until the stored time changes.</summary>
    private sealed record Anchor(DateTimeOffset Stored, DateTimeOffset Time, long Timestamp);
}

/// <summary>A step of the clock into the past.</summary>
/// <param name="From">What the clock showed before the step.</param>
/// <param name="To">What it showed afterwards.</param>
public sealed record ClockSetBack(DateTimeOffset From, DateTimeOffset To);
