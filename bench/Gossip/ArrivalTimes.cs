using Actors.Bench.Tallying;

namespace Actors.Bench.Gossip;

/// <summary>Records when the API acknowledged each scan, and when the scan arrived on each reader page.</summary>
internal sealed class ArrivalTimes(int scans, int pages)
{
    private readonly long[] _acknowledgedAt = new long[scans];
    private readonly long[] _arrivedAt = new long[scans * pages];
    private readonly long _startedAt = Stopwatch.GetTimestamp();
    private int _arrivalCount;

    /// <summary>
    /// The number of arrivals that are still missing. One arrival is expected for each scan on each page.
    /// </summary>
    public int MissingArrivalCount => scans * pages - _arrivalCount;

    /// <summary>Scans acknowledged per second.</summary>
    public double ScansPerSecond =>
        _acknowledgedAt.Count(time => time > 0)
        / Stopwatch
            .GetElapsedTime(
                _acknowledgedAt.Where(time => time > 0).DefaultIfEmpty(_startedAt).Min(),
                _acknowledgedAt.Max()
            )
            .TotalSeconds;

    public void RecordAcknowledgement(int scan, long now) => _acknowledgedAt[scan] = now;

    public void RecordArrival(int scan, int page, long now)
    {
        if (Interlocked.CompareExchange(ref _arrivedAt[scan * pages + page], now, 0) == 0)
        {
            Interlocked.Increment(ref _arrivalCount);
        }
    }

    /// <summary>Records that a scan arrived on a page. Ignores scans that do not belong to this run.</summary>
    public void RecordArrivalByEventId(string uuid, ScanSchedule run, int page)
    {
        if (uuid.StartsWith(run.EventIdPrefix, StringComparison.Ordinal))
        {
            RecordArrival(
                int.Parse(uuid.AsSpan(run.EventIdPrefix.Length), CultureInfo.InvariantCulture),
                page,
                Stopwatch.GetTimestamp()
            );
        }
    }

    /// <summary>Waits until every scan has arrived on every page, or the timeout elapses.</summary>
    public async Task WaitForArrivalsAsync(TimeSpan timeout)
    {
        var started = Stopwatch.GetTimestamp();
        while (MissingArrivalCount > 0 && Stopwatch.GetElapsedTime(started) < timeout)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System);
        }
    }

    /// <summary>
    /// Formats the p50 and p99 of three latencies: until a scan is acknowledged, until it arrives on one other page,
    /// and until it has arrived on all pages.
    /// </summary>
    public string FormatLatencies(ScanSchedule run)
    {
        var (acknowledgements, given, all) = (new List<double>(), new List<double>(), new List<double>());
        for (var scan = 0; scan < scans; scan++)
        {
            if (_acknowledgedAt[scan] == 0)
            {
                continue;
            }

            acknowledgements.Add(run.GetMillisecondsSinceScheduled(scan, _acknowledgedAt[scan]));
            var arrivals = _arrivedAt.AsSpan(scan * pages, pages);
            var other = arrivals[(scan + pages / 2) % pages];
            if (other > 0)
            {
                given.Add(GetMillisecondsSinceAcknowledgement(scan, other));
            }

            if (!arrivals.Contains(0))
            {
                var last = 0L;
                foreach (var arrival in arrivals)
                {
                    last = Math.Max(last, arrival);
                }

                all.Add(GetMillisecondsSinceAcknowledgement(scan, last));
            }
        }

        return string.Join(
            " | ",
            new[] { acknowledgements, given, all }
                .Select(list => LatencySamples.From(list))
                .Select(samples =>
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{samples.Percentile(0.5):0} | {samples.Percentile(0.99):0}"
                    )
                )
        );
    }

    private double GetMillisecondsSinceAcknowledgement(int scan, long arrival) =>
        Math.Max(0, Stopwatch.GetElapsedTime(_acknowledgedAt[scan], arrival).TotalMilliseconds);
}
