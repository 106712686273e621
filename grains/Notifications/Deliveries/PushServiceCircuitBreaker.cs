namespace Actors.Notifications;

/// <summary>
/// A circuit breaker for one push service. While the service is down, the queue sends one delivery at a time, with
/// exponential backoff. Otherwise every waiting delivery would accumulate failed attempts.
/// </summary>
/// <remarks>
/// A response can concern only its device (RFC 8030, section 8.4), and anyone can subscribe one. It therefore takes
/// several devices, without a success between them, to pause the service or to mark it as down.
/// </remarks>
internal sealed class PushServiceCircuitBreaker
{
    private const int FailureThreshold = 5;
    private const int ThrottledDevicesBeforePause = 2;
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_maxPause = TimeSpan.FromSeconds(15);

    /// <summary>The longest pause for the whole service. A throttled device waits as long as was requested.</summary>
    private static readonly TimeSpan s_maxThrottledPause = TimeSpan.FromHours(1);

    private readonly HashSet<string> _failingDevices = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DateTimeOffset> _throttledDevices = new(StringComparer.Ordinal);
    private int _consecutiveFailures;
    private DateTimeOffset _throttledUntil;
    private DateTimeOffset _downUntil;

    public DateTimeOffset PausedUntil => _throttledUntil > _downUntil ? _throttledUntil : _downUntil;

    public bool IsDown => _consecutiveFailures >= FailureThreshold;

    /// <summary>Returns until when the push service wants no requests for a device, or a time in the past.</summary>
    public DateTimeOffset GetDevicePausedUntil(string device) => _throttledDevices.GetValueOrDefault(device);

    /// <summary>Pauses sending as requested by the push service. Never shortens an existing pause.</summary>
    public void Pause(DateTimeOffset until) => _throttledUntil = until > _throttledUntil ? until : _throttledUntil;

    /// <summary>Marks the service as available. A pause requested with Retry-After remains in effect.</summary>
    public void MarkAvailable()
    {
        _consecutiveFailures = 0;
        _failingDevices.Clear();
        _downUntil = default;
    }

    /// <summary>Records a response. Returns true if this response caused the service to be marked as down.</summary>
    public bool RecordResponse(string device, PushResponse response, DateTimeOffset now)
    {
        if (response.Kind is not PushAnswerKind.Retry)
        {
            MarkAvailable();
            return false;
        }

        if (response.RetryAfter is not null || response.IsThrottled)
        {
            Throttle(device, response.RetryAfter ?? s_firstPause, now);
            return false;
        }

        if (now < PausedUntil)
        {
            // Sending is already paused, so this request must have started earlier. Do not count it as a new failure.
            return false;
        }

        if (!IsDown && !_failingDevices.Add(device))
        {
            return false;
        }

        _consecutiveFailures++;
        if (IsDown)
        {
            var pause = s_firstPause * Math.Pow(2, Math.Min(_consecutiveFailures - FailureThreshold, 10));
            _downUntil = now + (pause < s_maxPause ? pause : s_maxPause);
        }

        return _consecutiveFailures == FailureThreshold;
    }

    private void Throttle(string device, TimeSpan pause, DateTimeOffset now)
    {
        foreach (var (resumed, _) in _throttledDevices.Where(other => other.Value <= now).ToList())
        {
            _throttledDevices.Remove(resumed);
        }

        _throttledDevices[device] = now + pause;
        _failingDevices.Add(device);
        if (_failingDevices.Count >= ThrottledDevicesBeforePause)
        {
            Pause(now + (pause < s_maxThrottledPause ? pause : s_maxThrottledPause));
        }
    }
}
