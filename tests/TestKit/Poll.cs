using System.Runtime.CompilerServices;

namespace Actors.TestKit;

/// <summary>Waits for background work that gives no signal.</summary>
public static class Poll
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(1);

    /// <summary>Long enough for a slow and busy machine. Only a failing test waits this long.</summary>
    public static TimeSpan Timeout { get; } = TimeSpan.FromMinutes(2);

    /// <exception cref="TimeoutException">The condition is still false after <see cref="Timeout"/>.</exception>
    public static Task UntilAsync(
        Func<bool> condition, CancellationToken cancellationToken, [CallerArgumentExpression(nameof(condition))] string description = "") =>
        UntilAsync(() => Task.FromResult(condition()), cancellationToken, description);

    /// <exception cref="TimeoutException">The condition is still false after <see cref="Timeout"/>.</exception>
    public static async Task UntilAsync(
        Func<Task<bool>> condition, CancellationToken cancellationToken, [CallerArgumentExpression(nameof(condition))] string description = "")
    {
        var start = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            if (TimeProvider.System.GetElapsedTime(start) > Timeout)
            {
                throw new TimeoutException($"Still false after {Timeout}: {description}");
            }

            await Task.Delay(s_interval, TimeProvider.System, cancellationToken);
        }
    }
}
