namespace Actors;

/// <summary>
/// Retries grain calls with exponential backoff. The calls must be idempotent, because a call whose response was lost
/// may already have been executed.
/// </summary>
public static class Retry
{
    private static readonly TimeSpan s_initialDelay = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan s_maxDelay = TimeSpan.FromMilliseconds(250);

    private static readonly AsyncLocal<bool> s_isActive = new();

    /// <summary>Whether the current call is an attempt of this policy, so that it must not be retried again.</summary>
    public static bool IsActive => s_isActive.Value;

    /// <summary>
    /// Retries a call after transient errors until it succeeds or the timeout expires. The last error is then thrown,
    /// and the API reports it as 503.
    /// </summary>
    /// <param name="command">
    /// Makes the call. Every attempt must send the same command with the same id. Its token is cancelled when the
    /// caller stops waiting.
    /// </param>
    public static Task<T> ExecuteAsync<T>(
        Func<CancellationToken, Task<T>> command,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    ) => ExecuteAsync(command, static _ => false, timeout, time, cancellationToken);

    /// <summary>Also retries after a result that reports a transient error, unless no time is left for that.</summary>
    public static async Task<T> ExecuteAsync<T>(
        Func<CancellationToken, Task<T>> command,
        Func<T, bool> needsRetry,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        s_isActive.Value = true;
        var startedAt = time.GetTimestamp();
        using var deadline = new CancellationTokenSource(timeout > TimeSpan.Zero ? timeout : TimeSpan.Zero, time);
        await using var link = cancellationToken.UnsafeRegister(
            static source => ((CancellationTokenSource)source!).Cancel(),
            deadline
        );
        for (var delay = s_initialDelay; ; delay = TimeSpan.FromTicks(Math.Min(delay.Ticks * 2, s_maxDelay.Ticks)))
        {
            try
            {
                // Most grain methods take no token, and Orleans' own response timeout may be longer.
                var result = await command(deadline.Token).WaitAsync(deadline.Token);
                if (!needsRetry(result) || !HasTimeFor(delay))
                {
                    return result;
                }
            }
            catch (OperationCanceledException exception) when (deadline.IsCancellationRequested)
            {
                cancellationToken.ThrowIfCancellationRequested();
                throw new TimeoutException($"The call did not complete within {timeout}.", exception);
            }
            catch (Exception exception) when (IsTransient(exception) && HasTimeFor(delay))
            {
                // Retry after the delay.
            }

            // Wait for 50% to 100% of the delay, so that callers do not all retry at the same moment.
            var jitter = (1 + Random.Shared.NextDouble()) / 2;
            await Task.Delay(delay * jitter, time, cancellationToken);
        }

        bool HasTimeFor(TimeSpan wait) => time.GetElapsedTime(startedAt) + wait < timeout;
    }

    /// <summary>Returns whether an error is transient. The failed call may or may not have been executed.</summary>
    public static bool IsTransient(Exception exception) =>
        exception is TimeoutException or OrleansException && !Failures.IsCausedByInvalidItem(exception);
}
