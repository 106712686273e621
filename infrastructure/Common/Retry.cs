namespace Actors;

/// <summary>
/// Retries grain calls with exponential backoff. The calls must be idempotent, because a call whose response was lost
/// may already have been executed.
/// </summary>
public static class Retry
{
    private static readonly TimeSpan s_initialDelay = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// Retries a call after transient errors until it succeeds or the timeout expires. The last error is then thrown,
    /// and the API reports it as 503.
    /// </summary>
    /// <param name="command">Makes the call. Every attempt must send the same command with the same id.</param>
    public static async Task<T> ExecuteAsync<T>(
        Func<CancellationToken, Task<T>> command,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var end = time.GetUtcNow() + timeout;
        for (var delay = s_initialDelay; ; delay = TimeSpan.FromTicks(Math.Min(delay.Ticks * 2, s_maxDelay.Ticks)))
        {
            try
            {
                // Wait only for the time that remains. Orleans' own response timeout may be longer.
                var remaining = end - time.GetUtcNow();
                return await command(cancellationToken)
                    .WaitAsync(remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero, time, cancellationToken);
            }
            catch (Exception exception) when (IsTransient(exception) && time.GetUtcNow() + delay < end)
            {
                // Wait for 50% to 100% of the delay, so that callers do not all retry at the same moment.
                var jitter = (1 + Random.Shared.NextDouble()) / 2;
                await Task.Delay(delay * jitter, time, cancellationToken);
            }
        }
    }

    /// <summary>Returns whether an error is transient. The failed call may or may not have been executed.</summary>
    public static bool IsTransient(Exception exception) => exception is TimeoutException or OrleansException;
}
