using Actors.Silo.Hosting;

namespace Actors.Platform.Tests.Memory;

public sealed class MemoryReleaseScheduleTests
{
    private const long Busy = MemoryReleaseSchedule.BusyBytesPerMinute + 1;
    private const long Quiet = 1 << 20;

    private readonly MemoryReleaseSchedule _schedule = new();
    private long _allocatedBytes;

    [Fact]
    public void AddMinute_AfterEachBusyPeriod_ReleasesTwice()
    {
        for (var period = 0; period < 2; period++)
        {
            Assert.Empty(ListReleases(minutes: 60, Busy));
            Assert.Equal([4, 18], ListReleases(minutes: 24 * 60, Quiet));
        }
    }

    [Fact]
    public void AddMinute_InShortBreaks_DoesNotRelease()
    {
        for (var period = 0; period < 10; period++)
        {
            Assert.Empty(ListReleases(minutes: 1, Busy));
            Assert.Empty(ListReleases(minutes: 3, Quiet));
        }
    }

    private List<int> ListReleases(int minutes, long bytesPerMinute)
    {
        var releases = new List<int>();
        for (var minute = 1; minute <= minutes; minute++)
        {
            _allocatedBytes += bytesPerMinute;
            if (_schedule.AddMinute(_allocatedBytes))
            {
                releases.Add(minute);
            }
        }

        return releases;
    }
}
