namespace Actors.Tallying;

/// <summary>
/// Detects bursts of scans, during which <see cref="AttendanceIndexer"/> pauses. Indexing a scan takes more work than
/// processing it, so indexing during a burst would slow down check-in.
/// </summary>
/// <remarks>
/// The lists stay available during a long burst, because <see cref="AttendanceIndex.TryCatchUpAsync"/> then indexes
/// the campaigns that staff are looking at.
/// </remarks>
internal sealed class ScanBurstDetector(AttendanceBacklog backlog, TimeProvider time)
{
    /// <summary>The lowest rate that counts as a burst, summed over all campaigns.</summary>
    public const int MinBurstScansPerSecond = 500;

    // Limits on the period over which the scan rate is measured. In too short a period, one large upload would look
    // like a burst. In too long a period, there would be too many scans to count.
    private static readonly TimeSpan s_minSamplePeriod = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_maxSamplePeriod = TimeSpan.FromSeconds(10);

    private Sample? _previousSample;
    private bool _isHighRate;

    /// <summary>Returns whether a burst is in progress.</summary>
    /// <param name="position">The highest position in the scan log.</param>
    public async Task<bool> IsBurstAsync(long position, CancellationToken cancellationToken)
    {
        var now = time.GetTimestamp();
        _previousSample ??= new Sample(now, position);
        var period = time.GetElapsedTime(_previousSample.Timestamp, now);
        if (period >= s_minSamplePeriod)
        {
            var threshold = (int)(
                MinBurstScansPerSecond * Math.Min(period.TotalSeconds, s_maxSamplePeriod.TotalSeconds)
            );
            _isHighRate =
                position != _previousSample.Position
                && await backlog.CountScansAsync(_previousSample.Position, threshold, cancellationToken) == threshold;
            _previousSample = new Sample(now, position);
        }

        return _isHighRate;
    }

    private sealed record Sample(long Timestamp, long Position);
}
