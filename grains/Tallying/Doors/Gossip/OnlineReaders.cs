namespace Actors.Tallying.Doors;

/// <summary>
/// Tracks a campaign's online readers by silo, and chooses those that receive gossip. It belongs to the
/// <see cref="ReaderDirectoryGrain"/> and runs in its turns.
/// </summary>
/// <remarks>
/// A silo's receiver is the reader that came online there first. One activation handles a burst of messages together,
/// whereas spreading them over all readers made a scan a tenth more expensive.
/// </remarks>
internal sealed class OnlineReaders(TimeProvider time)
{
    /// <summary>
    /// How long a reader counts as online after its last report. An open page syncs at least every 30 seconds.
    /// </summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(1);

    /// <summary>For each silo, its readers in the order of their first reports, with their expiry times.</summary>
    private readonly Dictionary<string, OrderedDictionary<Guid, DateTimeOffset>> _silos = new(StringComparer.Ordinal);

    /// <summary>Records that a reader is online on a silo, and returns the grains to which it must gossip.</summary>
    public GossipTargets Report(Guid reader, string silo, string directorySilo)
    {
        if (!_silos.TryGetValue(silo, out var localReaders))
        {
            localReaders = [];
            _silos.Add(silo, localReaders);
        }

        if (!localReaders.ContainsKey(reader))
        {
            // The reader may have moved here from another silo.
            Remove(reader);
        }

        var now = time.GetUtcNow();
        localReaders[reader] = now + s_timeout;
        RemoveExpiredReceivers(now);

        var remoteReceivers = _silos.Where(other => other.Key != silo).Select(other => other.Value.GetAt(0).Key);
        var localReceiver = localReaders
            .Where(other => other.Key != reader && other.Value >= now)
            .Select(other => (Guid?)other.Key)
            .FirstOrDefault();
        return new([.. remoteReceivers], IncludesDirectory: !_silos.ContainsKey(directorySilo), localReceiver);
    }

    public void Remove(Guid reader)
    {
        foreach (var readers in _silos.Values)
        {
            readers.Remove(reader);
        }
    }

    /// <summary>Leaves only silos whose first reader is online. A report thus need not visit every reader.</summary>
    private void RemoveExpiredReceivers(DateTimeOffset now)
    {
        foreach (var (silo, readers) in _silos)
        {
            while (readers.Count > 0 && readers.GetAt(0).Value < now)
            {
                readers.RemoveAt(0);
            }

            if (readers.Count == 0)
            {
                _silos.Remove(silo);
            }
        }
    }
}
