namespace Actors.Tallying.Sources;

/// <summary>Decides when a connection calls its shop next.</summary>
internal sealed class ShopPace(TimeProvider time)
{
    /// <summary>Leaves two thirds of the promised 30 seconds for the shop's answer and for the phones.</summary>
    public static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    /// <summary>The pause while scans or a repeated load are waiting. It keeps within the shop's rate limit.</summary>
    public static readonly TimeSpan BusyInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_catchUpInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_needsStaffInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_maxRetryAfter = TimeSpan.FromHours(1);

    private long? _caughtUpAt;

    public ShopFailure? Failure { get; private set; }

    public DateTimeOffset? RetryAt { get; private set; }

    /// <summary>How much longer the shop has asked us to wait. Not even staff can shorten it.</summary>
    public TimeSpan ImposedWait =>
        Failure == ShopFailure.RateLimited && RetryAt - time.GetUtcNow() is { Ticks: > 0 } wait ? wait : TimeSpan.Zero;

    /// <summary>The day after the last one still counts, for late nights and for phones that upload late.</summary>
    public bool IsOver(EventDetails details) =>
        EventDays.GetDate(time.GetUtcNow(), details).AddDays(-1) > (details.EndDate ?? details.StartDate);

    public void Reset()
    {
        Failure = null;
        RetryAt = null;
    }

    /// <returns>The time until the next attempt.</returns>
    public TimeSpan Fail(ShopFailure failure, TimeSpan? retryAfter)
    {
        var wait = failure switch
        {
            _ when retryAfter is { } asked => TimeSpan.FromTicks(
                Math.Clamp(asked.Ticks, BusyInterval.Ticks, s_maxRetryAfter.Ticks)
            ),
            _ when Failure is null => PollInterval,
            ShopFailure.Revoked or ShopFailure.AddressRefused => s_needsStaffInterval,
            _ => 2 * PollInterval,
        };
        Failure = failure;
        RetryAt = time.GetUtcNow() + wait;
        return wait;
    }

    /// <summary>Returns whether a door may cause a request now, and counts it if so.</summary>
    public bool TryCatchUp()
    {
        if (Failure is not null || (_caughtUpAt is { } last && time.GetElapsedTime(last) < s_catchUpInterval))
        {
            return false;
        }

        _caughtUpAt = time.GetTimestamp();
        return true;
    }
}
