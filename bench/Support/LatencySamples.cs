namespace Actors.Bench.Support;

/// <summary>A thread-safe collection of latencies.</summary>
internal sealed class LatencySamples
{
    private readonly Lock _lock = new();
    private readonly List<double> _milliseconds = [];

    /// <summary>Creates a collection from latencies in milliseconds.</summary>
    public static LatencySamples From(IEnumerable<double> milliseconds)
    {
        var samples = new LatencySamples();
        samples._milliseconds.AddRange(milliseconds);
        return samples;
    }

    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _milliseconds.Count;
            }
        }
    }

    public void AddElapsedSince(long startTimestamp)
    {
        var elapsed = Stopwatch.GetElapsedTime(startTimestamp).TotalMilliseconds;
        lock (_lock)
        {
            _milliseconds.Add(elapsed);
        }
    }

    public void Clear()
    {
        lock (_lock)
        {
            _milliseconds.Clear();
        }
    }

    /// <summary>
    /// Returns the latency in milliseconds at a quantile between 0 and 1, or NaN if there are no samples.
    /// </summary>
    public double Percentile(double quantile)
    {
        lock (_lock)
        {
            if (_milliseconds.Count == 0)
            {
                return double.NaN;
            }

            _milliseconds.Sort();
            return _milliseconds[(int)Math.Min(_milliseconds.Count - 1, quantile * _milliseconds.Count)];
        }
    }

    public override string ToString() =>
        $"p50 {Percentile(0.5):0.000} ms, p95 {Percentile(0.95):0.000} ms, p99 {Percentile(0.99):0.000} ms";
}
