namespace Actors.Storage;

/// <summary>Measures how long requests have been waiting to write, so that maintenance can give way to them.</summary>
internal sealed class WriteWaitTracker(TimeProvider time)
{
    private const long NoWrite = 0;

    private static readonly AsyncLocal<bool> s_isBackground = new();

    private long _firstWriteAt = NoWrite;

    /// <summary>Whether the caller is a background job rather than a request.</summary>
    public static bool IsBackground => s_isBackground.Value;

    /// <summary>The time since the first write after <see cref="Reset"/> arrived, or zero if none has.</summary>
    public TimeSpan LongestWait
    {
        get
        {
            var arrivedAt = Volatile.Read(ref _firstWriteAt);
            return arrivedAt == NoWrite ? TimeSpan.Zero : time.GetElapsedTime(arrivedAt);
        }
    }

    /// <summary>
    /// Excludes the writes of the calling async method from the measurement. Heartbeats and health checks never pause,
    /// so long maintenance could not finish if it gave way to them.
    /// </summary>
    public static void MarkAsBackground() => s_isBackground.Value = true;

    /// <summary>Records that a write has arrived. Call it before the write waits for its turn.</summary>
    public void RecordWrite()
    {
        if (Volatile.Read(ref _firstWriteAt) == NoWrite && !s_isBackground.Value)
        {
            Interlocked.CompareExchange(ref _firstWriteAt, time.GetTimestamp(), NoWrite);
        }
    }

    public void Reset() => Volatile.Write(ref _firstWriteAt, NoWrite);
}
