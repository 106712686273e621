namespace Actors.Bench.Tallying;

/// <summary>
/// Schedules numbered scans at a steady rate. Each scan's UUID contains its number, so a receiver can work out when the
/// scan was due to be sent.
/// </summary>
internal sealed class ScanSchedule(int count, double perSecond)
{
    private readonly byte[] _prefix = Encoding.UTF8.GetBytes(NewPrefix());
    private long _startedAt;

    public int ScanCount => count;

    /// <summary>The part of the UUID before the scan number.</summary>
    public string EventIdPrefix => Encoding.UTF8.GetString(_prefix);

    public ReadOnlyMemory<byte> EventIdPrefixBytes => _prefix;

    /// <summary>
    /// Returns the milliseconds from the time at which a scan was due to be sent until <paramref name="timestamp"/>.
    /// </summary>
    public double GetMillisecondsSinceScheduled(int number, long timestamp) =>
        Stopwatch.GetElapsedTime(_startedAt, timestamp).TotalMilliseconds - number * 1000.0 / perSecond;

    /// <summary>Sends each scan at its scheduled time.</summary>
    public async Task SendAsync(Func<int, Task> sendAsync)
    {
        _startedAt = Stopwatch.GetTimestamp();
        for (var number = 0; number < count; )
        {
            var due = Math.Min(count, (int)(Stopwatch.GetElapsedTime(_startedAt).TotalSeconds * perSecond) + 1);
            for (; number < due; number++)
            {
                await sendAsync(number);
            }

            await Task.Delay(TimeSpan.FromMilliseconds(1), TimeProvider.System);
        }
    }

    private static string NewPrefix() => $"{Random.Shared.Next():x8}-0000-4000-8000-";
}
