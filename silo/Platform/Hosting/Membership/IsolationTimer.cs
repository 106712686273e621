namespace Actors.Silo.Hosting;

/// <summary>Measures how long this silo has been without the database while another silo had it.</summary>
/// <remarks>
/// An outage that affects every silo does not count. Otherwise, the first silo to reconnect after a failover would make
/// all others stop.
/// </remarks>
public sealed class IsolationTimer(TimeSpan timeout, TimeProvider time)
{
    private long? _isolatedAt;

    /// <summary>Records a check, and returns whether this silo has been isolated for the whole timeout.</summary>
    public bool Record(bool isConnected, bool isAnotherSiloConnected)
    {
        if (isConnected || !isAnotherSiloConnected)
        {
            _isolatedAt = null;
            return false;
        }

        _isolatedAt ??= time.GetTimestamp();
        return time.GetElapsedTime(_isolatedAt.Value) >= timeout;
    }
}
