using System.Runtime.InteropServices;

namespace Actors;

/// <summary>Counts failed attempts per caller over a sliding window, with bounded memory. Not thread-safe.</summary>
/// <param name="capacity">The maximum number of callers to track.</param>
public sealed class AttemptTable(TimeProvider time, int capacity)
{
    public static readonly TimeSpan WindowLength = TimeSpan.FromMinutes(10);

    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);

    public AttemptTally GetCount(string caller)
    {
        var (window, elapsed) = GetCurrentWindow();
        return _entries.GetValueOrDefault(caller).GetCountAt(window, elapsed);
    }

    /// <summary>Records a failed attempt.</summary>
    /// <param name="isPinned">
    /// True to keep the entry even when the table is full. Used for the total of all callers.
    /// </param>
    public void Add(string caller, bool isPinned = false)
    {
        var (window, elapsed) = GetCurrentWindow();
        if (_entries.Count >= capacity)
        {
            Evict(window, elapsed);
        }

        var count = _entries.GetValueOrDefault(caller).GetCountAt(window, elapsed);
        _entries[caller] = new Entry(window, count.Before, count.Now + 1, isPinned);
    }

    /// <summary>
    /// Frees a quarter of the table, which resets those callers' counts. The lowest counts go first, so that a flood of
    /// new keys unblocks no caller. Pinned entries are kept, so that the limit on the total still applies.
    /// </summary>
    private void Evict(long window, double elapsed)
    {
        var lowest = _entries
            .Where(pair => !pair.Value.IsPinned)
            .OrderBy(pair => pair.Value.GetCountAt(window, elapsed).EstimatedCount)
            .Take(1 + (capacity / 4))
            .ToList();
        foreach (var (caller, _) in lowest)
        {
            _entries.Remove(caller);
        }
    }

    private (long Window, double Elapsed) GetCurrentWindow()
    {
        var (window, rest) = Math.DivRem(time.GetUtcNow().Ticks, WindowLength.Ticks);
        return (window, rest / (double)WindowLength.Ticks);
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Entry(long Window, int PreviousCount, int CurrentCount, bool IsPinned)
    {
        public AttemptTally GetCountAt(long window, double elapsed) =>
            (window - Window) switch
            {
                0 => new AttemptTally(PreviousCount, CurrentCount, elapsed),
                1 => new AttemptTally(CurrentCount, 0, elapsed),
                _ => new AttemptTally(0, 0, elapsed),
            };
    }
}
