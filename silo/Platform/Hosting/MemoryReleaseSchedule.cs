namespace Actors.Silo.Hosting;

/// <summary>Decides when a process has been quiet for long enough to release its memory. Not thread-safe.</summary>
/// <remarks>A release pauses the process, so there are at most two after each busy period, and none during it.</remarks>
internal sealed class MemoryReleaseSchedule
{
    /// <summary>A process that allocates more than this in a minute is busy.</summary>
    public const long BusyBytesPerMinute = 64 << 20;

    /// <summary>By this time, Orleans has collected the idle certificate grains.</summary>
    private const int FirstReleaseMinute = 4;

    /// <summary>By this time, Orleans has collected the other idle grains, and their caches are cleared.</summary>
    private const int LastReleaseMinute = 18;

    private long _allocatedBytes;
    private int _quietMinutes;

    /// <summary>Records that a minute has passed, and returns whether to release memory now.</summary>
    /// <param name="totalAllocatedBytes">The bytes that the process has allocated since it started.</param>
    public bool AddMinute(long totalAllocatedBytes)
    {
        var isBusy = totalAllocatedBytes - _allocatedBytes > BusyBytesPerMinute;
        _allocatedBytes = totalAllocatedBytes;
        _quietMinutes = isBusy ? 0 : _quietMinutes + 1;
        return _quietMinutes is FirstReleaseMinute or LastReleaseMinute;
    }
}
