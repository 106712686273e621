using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Actors.Notifications;

/// <summary>
/// The metrics for deliveries, tagged by push service.
/// </summary>
/// <remarks>
/// Only the first <see cref="MaxServiceTags"/> push services get their own tag, and the rest share the tag <c>others</c>.
/// Otherwise clients could create any number of tags by subscribing with made-up hosts.
/// </remarks>
internal sealed class PushInstruments : IDisposable
{
    public const string MeterName = "Actors.Notifications";

    private const int MaxServiceTags = 50;
    private static readonly InstrumentAdvice<double> s_secondsBuckets = new()
    {
        HistogramBucketBoundaries = [0.05, 0.1, 0.25, 0.5, 1, 2.5, 10, 60, 600, 3_600],
    };

    private readonly Meter _meter;
    private readonly Counter<long> _requestCount;
    private readonly Histogram<double> _responseTime;
    private readonly Histogram<double> _queueTime;
    private readonly TimeProvider _time;
    private readonly ConcurrentDictionary<string, bool> _taggedServices = new(StringComparer.Ordinal);
    private ImmutableArray<QueueLength> _queueLengths = [];

    public PushInstruments(IMeterFactory meters, TimeProvider time)
    {
        _time = time;
        StatisticsBuffer = new PushStatisticsBuffer(time);
        _meter = meters.Create(MeterName);
        _requestCount = _meter.CreateCounter<long>(
            "actors.push.sent",
            "{message}",
            "Requests to push services, by service and HTTP status. Status 0 means no response."
        );
        _responseTime = _meter.CreateHistogram<double>(
            "actors.push.duration",
            "s",
            "Response time of push services.",
            advice: s_secondsBuckets
        );
        _queueTime = _meter.CreateHistogram<double>(
            "actors.push.wait",
            "s",
            "Time from queueing a message until the push service accepts it.",
            advice: s_secondsBuckets
        );
        _meter.CreateObservableGauge(
            "actors.push.queue.length",
            () => MeasureQueues(queue => queue.Waiting),
            "{message}",
            "Pending deliveries, by service."
        );
        _meter.CreateObservableGauge(
            "actors.push.queue.age",
            () => MeasureQueues(queue => (_time.GetUtcNow() - queue.Oldest).TotalSeconds),
            "s",
            "Age of the oldest pending delivery, by service."
        );
    }

    internal PushStatisticsBuffer StatisticsBuffer { get; }

    internal void RecordResponse(string origin, int status, TimeSpan duration)
    {
        if (origin == SamplePushService.Origin)
        {
            return;
        }

        var name = GetServiceTag(origin);
        var service = new KeyValuePair<string, object?>("service", name);
        StatisticsBuffer.Add(name, status, duration);
        _requestCount.Add(1, service, new KeyValuePair<string, object?>("status", status));
        _responseTime.Record(duration.TotalSeconds, service);
    }

    internal void RecordQueueTime(string origin, TimeSpan wait) =>
        _queueTime.Record(wait.TotalSeconds, new KeyValuePair<string, object?>("service", GetServiceTag(origin)));

    internal void SetQueueLengths(ImmutableArray<QueueLength> queues) => _queueLengths = queues;

    public void Dispose() => _meter.Dispose();

    private IEnumerable<Measurement<T>> MeasureQueues<T>(Func<QueueLength, T> value)
        where T : struct =>
        [
            .. _queueLengths
                .Take(MaxServiceTags)
                .Select(queue => new Measurement<T>(
                    value(queue),
                    new KeyValuePair<string, object?>("service", queue.Origin)
                )),
        ];

    private string GetServiceTag(string origin)
    {
        if (_taggedServices.Count < MaxServiceTags)
        {
            // Several queue partitions can add the same origin concurrently.
            _taggedServices.TryAdd(origin, value: true);
        }

        return _taggedServices.ContainsKey(origin) ? origin : "others";
    }
}
