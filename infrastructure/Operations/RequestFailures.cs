using System.Collections.Concurrent;

namespace Actors.Operations;

/// <summary>Notices when real requests keep failing, whatever the cause.</summary>
/// <remarks>
/// An operation is failing if five of its last twenty requests failed through no fault of the caller. It recovers once
/// requests succeed again. Without requests, it is reported for a quarter of an hour.
/// </remarks>
public sealed class RequestFailures(TimeProvider time)
{
    private const int WindowLength = 20;
    private const int MinFailures = 5;

    private static readonly TimeSpan s_maxAge = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_holdWithoutRequests = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan s_holdAfterSuccess = TimeSpan.FromSeconds(20);

    /// <summary>Only operations with a recent failure have an entry, so a success usually costs one lookup.</summary>
    private readonly ConcurrentDictionary<string, Window> _windows = new(StringComparer.Ordinal);

    /// <param name="operation">
    /// One of a fixed set of names, such as a route template. It must hold no user's value.
    /// </param>
    public void Record(string operation, bool hasFailed)
    {
        if (hasFailed)
        {
            var timestamp = time.GetTimestamp();
            _windows.AddOrUpdate(operation, new Window(Outcomes: 1, timestamp), (_, window) =>
                new((IsRecent(window, s_maxAge) ? window.Shifted : 0) | 1, timestamp)
            );
        }
        else if (_windows.TryGetValue(operation, out var window))
        {
            // If another request is quicker, this success is not counted, which only delays the recovery.
            _ =
                window.Shifted == 0
                    ? _windows.TryRemove(KeyValuePair.Create(operation, window))
                    : _windows.TryUpdate(operation, window with { Outcomes = window.Shifted }, window);
        }
    }

    /// <summary>Returns the names of the operations that keep failing, sorted.</summary>
    public IReadOnlyList<string> ListFailing() =>
        [.. _windows.Where(entry => IsFailing(entry.Value)).Select(entry => entry.Key).Order(StringComparer.Ordinal)];

    private bool IsFailing(Window window) =>
        int.PopCount(window.Outcomes) >= MinFailures
        && IsRecent(window, int.IsOddInteger(window.Outcomes) ? s_holdWithoutRequests : s_holdAfterSuccess);

    private bool IsRecent(Window window, TimeSpan age) => time.GetElapsedTime(window.FailedTimestamp) < age;

    /// <param name="Outcomes">One bit per request, set for a failure. The lowest is the newest.</param>
    private sealed record Window(int Outcomes, long FailedTimestamp)
    {
        public int Shifted => (Outcomes << 1) & ((1 << WindowLength) - 1);
    }
}
