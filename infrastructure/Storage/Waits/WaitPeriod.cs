using System.Runtime.InteropServices;

namespace Actors.Storage;

/// <summary>A period on the monotonic clock of this process.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct WaitPeriod(TimeSpan Start, TimeSpan End)
{
    public TimeSpan Length => End - Start;

    /// <summary>Returns the present time on the monotonic clock.</summary>
    public static TimeSpan Now(TimeProvider time) => time.GetElapsedTime(startingTimestamp: 0);

    /// <summary>Returns how much of this period lies in at least one of the others.</summary>
    public TimeSpan GetOverlap(IEnumerable<WaitPeriod> others)
    {
        var overlap = TimeSpan.Zero;
        var countedUntil = Start;
        foreach (var other in others.OrderBy(other => other.Start))
        {
            var start = other.Start > countedUntil ? other.Start : countedUntil;
            var end = other.End < End ? other.End : End;
            if (end > start)
            {
                overlap += end - start;
                countedUntil = end;
            }
        }

        return overlap;
    }
}
