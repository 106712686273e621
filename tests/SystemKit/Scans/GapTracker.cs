using System.Collections.Concurrent;

namespace Actors.SystemKit;

/// <summary>Tracks the longest time that any client went without a successful response.</summary>
internal sealed class GapTracker
{
    private readonly ConcurrentDictionary<object, DateTimeOffset> _lastSuccessByClient = new();
    private readonly Lock _lock = new();
    private ResponseGap _longest = ResponseGap.None;

    /// <summary>Records a successful response to a client.</summary>
    public void RecordSuccess(object client)
    {
        var now = TimeProvider.System.GetUtcNow();
        if (_lastSuccessByClient.TryGetValue(client, out var before))
        {
            UpdateLongest(new ResponseGap(client, before, now));
        }

        _lastSuccessByClient[client] = now;
    }

    /// <summary>Returns whether every client has had a successful response after the given time.</summary>
    public bool HaveAllClientsSucceededSince(DateTimeOffset time) =>
        _lastSuccessByClient.Values.All(served => served > time);

    /// <summary>Returns the longest gap since the previous call. A gap that has not ended yet counts too.</summary>
    public ResponseGap GetAndResetLongestGap()
    {
        var now = TimeProvider.System.GetUtcNow();
        foreach (var (client, before) in _lastSuccessByClient)
        {
            UpdateLongest(new ResponseGap(client, before, now));
        }

        lock (_lock)
        {
            var longest = _longest;
            _longest = ResponseGap.None;
            return longest;
        }
    }

    private void UpdateLongest(ResponseGap gap)
    {
        lock (_lock)
        {
            _longest = gap.Length > _longest.Length ? gap : _longest;
        }
    }
}
