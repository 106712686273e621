namespace Actors.Silo.Hosting;

/// <summary>Measures how long this silo has been without the database while another silo had it.</summary>
/// <remarks>
/// An outage that affects every silo does not count. Otherwise, the first silo to reconnect after a failover would make
/// all others stop. After such an outage, the others also get longer, because they may learn the new address late.
/// </remarks>
public sealed class IsolationTimer(TimeSpan timeout, TimeProvider time)
{
    private static readonly TimeSpan s_timeToReconnect = TimeSpan.FromSeconds(10);

    private long? _isolatedAt;
    private bool _followsSharedOutage;

    /// <summary>Records a check, and returns whether this silo has been isolated for the whole timeout.</summary>
    public bool Record(bool isConnected, bool isAnotherSiloConnected)
    {
        if (isConnected || !isAnotherSiloConnected)
        {
            _isolatedAt = null;
            _followsSharedOutage = !isConnected;
            return false;
        }

        _isolatedAt ??= time.GetTimestamp();
        var isolatedFor = time.GetElapsedTime(_isolatedAt.Value);
        var mayStillReconnect = _followsSharedOutage && isolatedFor < s_timeToReconnect;
        return isolatedFor >= timeout && !mayStillReconnect;
    }
}
