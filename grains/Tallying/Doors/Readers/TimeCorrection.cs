namespace Actors.Tallying.Doors;

/// <summary>
/// Corrects scan times for the error of the reader's clock, which is measured when the scans are uploaded. A corrected
/// time is never before the device's last sync or after the upload. A wrong clock therefore cannot backdate a scan.
/// </summary>
internal static class TimeCorrection
{
    /// <summary>Returns the silo's clock minus the reader's clock, or zero if the reader sent no time.</summary>
    public static TimeSpan GetClockOffset(DateTimeOffset received, DateTimeOffset? readerNow) =>
        readerNow is { } now ? received - now : TimeSpan.Zero;

    public static DateTimeOffset CorrectScanTime(
        DateTimeOffset readerTime,
        TimeSpan offset,
        DateTimeOffset received,
        DateTimeOffset? lastSync
    )
    {
        // The time and the offset are each at most 10,000 years, so the sum cannot overflow.
        var ticks = readerTime.UtcTicks + offset.Ticks;
        var floor = lastSync?.UtcTicks ?? 0;
        return new DateTimeOffset(Math.Min(Math.Max(ticks, floor), received.UtcTicks), TimeSpan.Zero);
    }

    /// <summary>
    /// Restores the order of a certificate's scans that the correction has moved to the same instant. Otherwise their
    /// IDs would decide whether an entry comes before its exit.
    /// </summary>
    public static void SeparateClampedScans(List<ReceivedScan> scans)
    {
        if (scans.Count(IsClamped) < 2)
        {
            return;
        }

        var groups = Enumerable
            .Range(0, scans.Count)
            .Where(index => IsClamped(scans[index]))
            .GroupBy(index => (scans[index].Certificate, scans[index].Scan.Time));
        foreach (var group in groups)
        {
            var statedTimes = group.Select(index => scans[index].Scan.ReaderTime).Distinct().Order().ToList();
            foreach (var index in group)
            {
                var scan = scans[index].Scan;
                var time = scan.Time.AddMilliseconds(statedTimes.BinarySearch(scan.ReaderTime));
                scans[index] = scans[index] with { Scan = scan with { Time = time } };
            }
        }

        static bool IsClamped(ReceivedScan received) =>
            received.Scan.Type is TallyEventType.Seen or TallyEventType.Exit
            && (received.Scan.Time == received.Scan.NotBefore || received.Scan.Time == received.Scan.ReceivedAt);
    }

    /// <summary>Truncates a time to microseconds, so that it is unchanged after being stored and read back.</summary>
    public static DateTimeOffset TruncateToMicroseconds(DateTimeOffset time) =>
        new(time.UtcTicks - time.UtcTicks % TimeSpan.TicksPerMicrosecond, TimeSpan.Zero);
}
