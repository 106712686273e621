namespace Actors.Tallying.Doors;

/// <summary>Detects a reader that records more passages than people can walk through one door.</summary>
/// <remarks>
/// There are two checks. The first counts the passages per minute of scan time, so an offline backlog passes however
/// quickly it is uploaded. Scan times can be invented, so the second requires that the passages also fit into the real
/// time since the reader last had nothing to upload.
/// </remarks>
/// <param name="maxPerMinute">See <see cref="TallyingOptions.MaxPassagesPerMinute"/>.</param>
internal sealed class ScanSpeedRule(int maxPerMinute)
{
    private const int BucketsPerMinute = 6;
    private const int MaxBuckets = 512;

    private readonly Dictionary<long, int> _countsByBucket = [];

    /// <summary>
    /// The earliest time, in ticks, at which the passages so far could have ended at the highest allowed rate.
    /// </summary>
    private long _busyUntil;

    private long _resentCount;

    /// <summary>Records that the reader had no backlog at a time. Earlier time is no longer credited.</summary>
    public void MarkCaughtUp(DateTimeOffset at) => _busyUntil = Math.Max(_busyUntil, at.UtcTicks);

    /// <summary>Counts a passage, and returns whether the reader is too fast. Do not count a repeated upload.</summary>
    /// <param name="scanTime">The time by the phone's clock. Passages may be added in any order.</param>
    public bool AddPassage(DateTimeOffset scanTime, DateTimeOffset now)
    {
        var exceedsScanTime = AddToScanTime(scanTime);
        var exceedsRealTime = AddToRealTime(now);
        return exceedsScanTime || exceedsRealTime;
    }

    /// <summary>
    /// Counts a passage that the database may have lost, and returns whether the reader is too fast. Such passages must
    /// fit into the real time of the loss, because the reader has had no backlog since.
    /// </summary>
    /// <param name="lostTime">See <see cref="PossibleLoss.Duration"/>.</param>
    public bool AddResentPassage(DateTimeOffset scanTime, TimeSpan lostTime)
    {
        _resentCount++;
        var exceedsScanTime = AddToScanTime(scanTime);

        // Allow a burst of one minute, as for other passages.
        return exceedsScanTime || _resentCount > (lostTime.TotalMinutes + 1) * maxPerMinute;
    }

    /// <summary>Forgets the passages so far, so that they do not cause another warning.</summary>
    public void Reset(DateTimeOffset now)
    {
        _countsByBucket.Clear();
        _resentCount = 0;
        _busyUntil = Math.Min(_busyUntil, now.UtcTicks);
    }

    private bool AddToScanTime(DateTimeOffset scanTime)
    {
        var bucket = scanTime.UtcTicks / (TimeSpan.TicksPerMinute / BucketsPerMinute);
        if (_countsByBucket.Count == MaxBuckets && !_countsByBucket.ContainsKey(bucket))
        {
            _countsByBucket.Clear();
        }

        _countsByBucket[bucket] = _countsByBucket.GetValueOrDefault(bucket) + 1;

        // Slide a one-minute window over every position in which it contains the bucket.
        var first = bucket - BucketsPerMinute + 1;
        var count = 0;
        for (var last = first; last < bucket + BucketsPerMinute; last++)
        {
            count += _countsByBucket.GetValueOrDefault(last);
            if (last > bucket)
            {
                count -= _countsByBucket.GetValueOrDefault(last - BucketsPerMinute);
            }

            if (count > maxPerMinute)
            {
                return true;
            }
        }

        return false;
    }

    private bool AddToRealTime(DateTimeOffset now)
    {
        // Allow a burst of one minute. Cap the excess, so that an attack does not cause warnings long after its end.
        var limit = now.UtcTicks + TimeSpan.TicksPerMinute;
        var needed = _busyUntil + TimeSpan.TicksPerMinute / maxPerMinute;
        _busyUntil = Math.Min(needed, limit);
        return needed > limit;
    }
}
