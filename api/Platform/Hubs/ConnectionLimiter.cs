namespace Actors.Api.Hubs;

/// <summary>Limits the open hub connections of this process by subject and network. Thread-safe.</summary>
/// <remarks>
/// A connection with a credential counts only against that credential, so strangers on a venue's Wi-Fi cannot keep its
/// scanners out.
/// </remarks>
internal sealed class ConnectionLimiter
{
    /// <summary>From one network. It is enough for all phones that share a reader's link.</summary>
    public const int MaxPerCredential = 200;

    /// <summary>From one network. It is enough for a lecture hall that waits for one meeting.</summary>
    public const int MaxPerAnonymousSubject = 1_000;

    public const int MaxAnonymousPerNetwork = 2_000;

    /// <summary>All networks together get this many times the connections of one.</summary>
    public const int NetworkShares = 4;

    private readonly Lock _lock = new();
    private readonly Dictionary<(string? Subject, string? Network), int> _counts = [];

    /// <summary>Counts a connection. Returns false, with nothing changed, if it would exceed a limit.</summary>
    public bool TryAdd(HubSubject subject)
    {
        var limits = ListLimits(subject);
        lock (_lock)
        {
            if (limits.Exists(limit => _counts.GetValueOrDefault(limit.Key) >= limit.Max))
            {
                return false;
            }

            foreach (var (key, _) in limits)
            {
                _counts[key] = _counts.GetValueOrDefault(key) + 1;
            }

            return true;
        }
    }

    public void Remove(HubSubject subject)
    {
        var limits = ListLimits(subject);
        lock (_lock)
        {
            foreach (var (key, _) in limits)
            {
                _counts[key]--;
                if (_counts[key] == 0)
                {
                    _counts.Remove(key);
                }
            }
        }
    }

    /// <summary>Lists a connection's counters. Null stands for all anonymous subjects, or for all networks.</summary>
    private static List<((string? Subject, string? Network) Key, int Max)> ListLimits(HubSubject subject)
    {
        var network = subject.Network;
        if (!subject.IsAnonymous)
        {
            return
            [
                ((subject.Key, network), MaxPerCredential),
                ((subject.Key, null), NetworkShares * MaxPerCredential),
            ];
        }

        return
        [
            ((subject.Key, network), MaxPerAnonymousSubject),
            ((subject.Key, null), NetworkShares * MaxPerAnonymousSubject),
            ((null, network), MaxAnonymousPerNetwork),
            ((null, null), NetworkShares * MaxAnonymousPerNetwork),
        ];
    }
}
