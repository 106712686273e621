namespace Actors.Storage;

/// <summary>Lets a grain's timer skip the database until a signal arrives. It is not thread-safe.</summary>
public sealed class PollGate(TimeProvider time, params Signal[] signals)
{
    /// <summary>Polling continues for this long after a signal, because other processes delay repetitions.</summary>
    private static readonly TimeSpan s_linger = 2 * PostgresSignalRelay.MinInterval;

    private long? _signalCount;
    private long _signalledAt;
    private long? _asleepSince;
    private DateTimeOffset? _dueAt;

    /// <summary>Returns whether to poll now. Once true, it stays true until <see cref="Sleep"/> is called.</summary>
    public bool ShouldPoll()
    {
        var count = signals.Sum(signal => signal.Count);
        if (count != _signalCount)
        {
            _signalCount = count;
            _signalledAt = time.GetTimestamp();
        }

        var isOverdue = _asleepSince is { } since && time.GetElapsedTime(since) >= SignalBus.SafetyInterval;
        if (isOverdue || _dueAt <= time.GetUtcNow() || time.GetElapsedTime(_signalledAt) < s_linger)
        {
            _asleepSince = null;
        }

        return _asleepSince is null;
    }

    /// <summary>Records that the poll left nothing to do.</summary>
    /// <param name="until">When stored work becomes due, if there is any.</param>
    public void Sleep(DateTimeOffset? until = null)
    {
        _asleepSince = time.GetTimestamp();
        _dueAt = until;
    }
}
