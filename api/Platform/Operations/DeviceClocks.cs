using System.Collections.Concurrent;

namespace Actors.Api.Operations;

/// <summary>Remembers the time that the browsers of staff and the phones of scanners have recently reported.</summary>
/// <remarks>
/// A single process has no other clock to compare with. Devices can raise a finding, but change nothing.
/// </remarks>
public sealed class DeviceClocks(TimeProvider time)
{
    private const int MaxDevices = 100;

    private static readonly TimeSpan s_tolerance = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_refreshInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_maxAge = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<Guid, Reading> _readings = new();

    /// <param name="device">An ID that the device cannot choose, so that it counts only once.</param>
    public void Report(Guid device, DateTimeOffset deviceTime)
    {
        var isDue = _readings.TryGetValue(device, out var last)
            ? time.GetElapsedTime(last.Timestamp) >= s_refreshInterval
            : _readings.Count < MaxDevices;
        if (isDue)
        {
            _readings[device] = new Reading(deviceTime, time.GetTimestamp());
        }
    }

    /// <summary>Returns the time on which most devices agree, if it is not that of this process.</summary>
    internal DeviceTime? FindDisagreement()
    {
        foreach (var entry in _readings.Where(entry => time.GetElapsedTime(entry.Value.Timestamp) > s_maxAge))
        {
            _readings.TryRemove(entry);
        }

        // A reading ages by the monotonic clock, so correcting the system's clock ends the finding at once.
        var now = time.GetUtcNow();
        var offsets = _readings
            .Values.Select(reading => reading.DeviceTime - now + time.GetElapsedTime(reading.Timestamp))
            .Order()
            .ToList();
        if (offsets.Count == 0)
        {
            return null;
        }

        var median = offsets[offsets.Count / 2];
        var agreeing = offsets.Count(offset => (offset - median).Duration() <= s_tolerance);
        var isRepresentable = median < DateTimeOffset.MaxValue - now;
        return median.Duration() > s_tolerance && 2 * agreeing > offsets.Count && isRepresentable
            ? new DeviceTime(now + median, agreeing)
            : null;
    }

    private sealed record Reading(DateTimeOffset DeviceTime, long Timestamp);
}

/// <summary>The current time according to a number of devices.</summary>
internal sealed record DeviceTime(DateTimeOffset Time, int DeviceCount);
