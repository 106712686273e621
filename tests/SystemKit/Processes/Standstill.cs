namespace Actors.SystemKit;

/// <summary>Notices when the machine itself stood still: what was late or refused around then says nothing of the servers.</summary>
public static class Standstill
{
    private static readonly TimeSpan Beat = TimeSpan.FromMilliseconds(50);

    /// <summary>A busy machine lets a timer wait, but not for so long.</summary>
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(2);

    private static long s_beat = TimeProvider.System.GetTimestamp();
    private static long s_end = long.MinValue;

    private static ITimer? s_watch;

    /// <summary>Begins to look, once for all.</summary>
    public static void Begin() => s_watch ??= TimeProvider.System.CreateTimer(static _ => Look(), state: null, Beat, Beat);

    /// <summary>Whether it did within this time before now.</summary>
    public static bool WasWithin(TimeSpan time)
    {
        // whoever asks may wake before the watch does
        var isNow = TimeProvider.System.GetElapsedTime(Volatile.Read(ref s_beat)) > Long;
        return isNow || (Volatile.Read(ref s_end) is not long.MinValue and var end && TimeProvider.System.GetElapsedTime(end) < time);
    }

    private static void Look()
    {
        var now = TimeProvider.System.GetTimestamp();
        if (TimeProvider.System.GetElapsedTime(Interlocked.Exchange(ref s_beat, now), now) > Long)
        {
            Volatile.Write(ref s_end, now);
        }
    }
}
