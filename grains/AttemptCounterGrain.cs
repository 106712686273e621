using System.Runtime.InteropServices;

namespace Actors;

/// <inheritdoc cref="IAttemptCounterGrain"/>
// For as long as a guess counts: two windows, and a little.
[CollectionAgeLimit(Minutes = 25)]
internal sealed class AttemptCounterGrain(TimeProvider time) : Grain, IAttemptCounterGrain
{
    private const int Capacity = 10_000;
    private readonly AttemptTable _failedAttempts = new(time, Capacity);

    public Task<AttemptTally> CountAsync(string guesser) => Task.FromResult(_failedAttempts.Count(guesser));

    public Task AddAsync(string guesser)
    {
        _failedAttempts.Add(guesser);
        return Task.CompletedTask;
    }
}

/// <summary>Wrong guesses by guesser over sliding windows, bounded in memory. Not for several threads at once.</summary>
/// <param name="capacity">How many guessers are remembered at most.</param>
internal sealed class AttemptTable(TimeProvider time, int capacity)
{
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    public AttemptTally Count(string guesser)
    {
        var (window, elapsed) = Position();
        return _entries.GetValueOrDefault(guesser).At(window, elapsed);
    }

    /// <param name="isKept">Whether it stays when there are too many guessers: a count of all of them together.</param>
    public void Add(string guesser, bool isKept = false)
    {
        var (window, elapsed) = Position();
        if (_entries.Count >= capacity)
        {
            Forget(window);
        }

        var count = _entries.GetValueOrDefault(guesser).At(window, elapsed);
        _entries[guesser] = new Entry(window, count.Before, count.Now + 1, isKept);
    }

    private void Forget(long window)
    {
        foreach (var (guesser, entry) in _entries)
        {
            // so many guess that the limit for all of them together holds
            if (entry.Window < window - 1 || (_entries.Count >= capacity && !entry.IsKept))
            {
                _entries.Remove(guesser);
            }
        }
    }

    private (long Window, double Elapsed) Position()
    {
        var (window, rest) = Math.DivRem(time.GetUtcNow().Ticks, Window.Ticks);
        return (window, rest / (double)Window.Ticks);
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Entry(long Window, int Before, int Now, bool IsKept)
    {
        public AttemptTally At(long window, double elapsed) =>
            (window - Window) switch
            {
                0 => new AttemptTally(Before, Now, elapsed),
                1 => new AttemptTally(Now, 0, elapsed),
                _ => new AttemptTally(0, 0, elapsed),
            };
    }
}
