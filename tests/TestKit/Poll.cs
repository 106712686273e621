using System.Runtime.CompilerServices;

namespace Actors.TestKit;

/// <summary>Waits for background work that gives no signal.</summary>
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

    /// <param name="describe">Returns the text of the exception.</param>
    /// <param name="maxPause">The pause between two checks starts at a millisecond and doubles up to this.</param>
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
