namespace Actors.Tallying;

/// <summary>
/// Detects bursts of scans, during which <see cref="AttendanceIndexer"/> pauses. Indexing a scan costs more than
/// deciding it, so indexing during a burst would slow down the doors.
/// </summary>
internal sealed class ScanBurstDetector(AttendanceBacklog backlog, TimeProvider time)
{
    /// <summary>The rate, over all campaigns, from which scans count as a burst.</summary>
    public const int ScansPerSecond = 500;

    // The rate is measured since the previous sample. A shorter period would mistake one upload for a burst. A longer
    // period, such as after a change of leader, would require counting too many scans.
    private static readonly TimeSpan s_minSamplePeriod = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_maxSamplePeriod = TimeSpan.FromSeconds(10);

    private Sample? _previous;
    private long? _burstStartedAt;

    /// <summary>A longer load no longer counts as a burst, so that the lists are not delayed forever.</summary>
    public static TimeSpan MaxDuration { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Returns whether a burst is in progress.</summary>
    /// <param name="position">The current end of the scan log.</param>
    public async Task<bool> IsBurstAsync(long position, CancellationToken cancellationToken)
    {
        var now = time.GetTimestamp();
        _previous ??= new Sample(now, position);
        var period = time.GetElapsedTime(_previous.Timestamp, now);
        if (period >= s_minSamplePeriod)
        {
            var threshold = (int)(ScansPerSecond * Math.Min(period.TotalSeconds, s_maxSamplePeriod.TotalSeconds));
            var isHighRate =
                position != _previous.Position
                && await backlog.CountScansAsync(_previous.Position, threshold, cancellationToken) == threshold;
            _burstStartedAt = isHighRate ? _burstStartedAt ?? now : null;
            _previous = new Sample(now, position);
        }

        return _burstStartedAt is { } startedAt && time.GetElapsedTime(startedAt, now) < MaxDuration;
    }

    private sealed record Sample(long Timestamp, long Position);
}
