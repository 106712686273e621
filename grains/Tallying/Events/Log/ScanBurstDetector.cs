namespace Actors.Tallying.Events;

/// <summary>
/// Detects bursts of scans, during which <see cref="AttendanceIndexer"/> pauses. Indexing competes with scans for the
/// database, so it would slow down check-in.
/// </summary>
/// <remarks>
/// The lists stay available during a long burst, because <see cref="AttendanceIndex.TryCatchUpAsync"/> then indexes
/// the campaigns that staff are looking at.
/// </remarks>
internal sealed class ScanBurstDetector(ChangedCampaigns changed, TimeProvider time)
{
    /// <summary>The lowest rate that counts as a burst, summed over the campaigns of this silo.</summary>
    public const int MinBurstScansPerSecond = 500;

    /// <summary>In a shorter period, one large upload would look like a burst.</summary>
    private static readonly TimeSpan s_minSamplePeriod = TimeSpan.FromMilliseconds(250);

    private Sample? _previousSample;
    private bool _isHighRate;

    /// <summary>Returns whether a burst is in progress.</summary>
    public bool IsBurst()
    {
        var sample = new Sample(time.GetTimestamp(), changed.ScanCount);
        _previousSample ??= sample;
        var period = time.GetElapsedTime(_previousSample.Timestamp, sample.Timestamp);
        if (period >= s_minSamplePeriod)
        {
            _isHighRate = sample.ScanCount - _previousSample.ScanCount >= MinBurstScansPerSecond * period.TotalSeconds;
            _previousSample = sample;
        }

        return _isHighRate;
    }

    private sealed record Sample(long Timestamp, long ScanCount);
}
