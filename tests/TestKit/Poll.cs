using System.Runtime.CompilerServices;

namespace Actors.TestKit;

/// <summary>Polls until a condition is true. Use it for background work that has no task or event to await.</summary>
public static class Poll
{
    /// <summary>
    /// The maximum wait. It is long enough for a slow, busy machine, and only a failing test reaches it.
    /// </summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromMinutes(2);

    /// <exception cref="TimeoutException">The condition is still false after <see cref="Timeout"/>.</exception>
    public static Task UntilAsync(
        Func<Task<bool>> condition,
        CancellationToken cancellationToken,
        [CallerArgumentExpression(nameof(condition))] string description = ""
    ) => UntilAsync(condition, () => description, TimeSpan.FromMilliseconds(100), cancellationToken);

    /// <exception cref="TimeoutException">The condition is still false after <see cref="Timeout"/>.</exception>
    public static Task UntilAsync(
        Func<bool> condition,
        CancellationToken cancellationToken,
        [CallerArgumentExpression(nameof(condition))] string description = ""
    ) => UntilAsync(() => Task.FromResult(condition()), cancellationToken, description);

    /// <param name="describe">Returns the message for the timeout exception.</param>
    /// <param name="maxPause">
    /// The longest pause between two checks. The pause starts at 1 ms and doubles after each check.
    /// </param>
    /// <exception cref="TimeoutException">The condition is still false after <see cref="Timeout"/>.</exception>
    public static async Task UntilAsync(
        Func<Task<bool>> condition,
        Func<string> describe,
        TimeSpan maxPause,
        CancellationToken cancellationToken
    )
    {
        var start = TimeProvider.System.GetTimestamp();
        var pause = TimeSpan.FromMilliseconds(1);
        while (!await condition())
        {
            if (TimeProvider.System.GetElapsedTime(start) > Timeout)
            {
                throw new TimeoutException($"Still false after {Timeout}: {describe()}");
            }

            await Task.Delay(pause, TimeProvider.System, cancellationToken);
            pause = 2 * pause < maxPause ? 2 * pause : maxPause;
        }
    }
}
