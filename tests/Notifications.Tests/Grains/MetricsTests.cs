using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Actors.Notifications.Tests.Grains;

/// <summary>Tests the push metrics that a collector receives.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class MetricsTests(SharedCluster cluster)
{
    private static readonly TimeSpan s_oneSecond = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, double> _measurements = new(StringComparer.Ordinal);

    [Fact]
    public async Task Metrics_AreTaggedByServiceAndStatus()
    {
        await using var world = cluster.CreateWorld();
        using var listener = new MeterListener
        {
            InstrumentPublished = static (instrument, listener) =>
            {
                if (instrument.Meter.Name == PushInstruments.MeterName)
                {
                    listener.EnableMeasurementEvents(instrument);
                }
            },
        };
        listener.SetMeasurementEventCallback<long>(
            (instrument, value, tags, _) => RecordMeasurement(world.PushServiceUrl, instrument, value, tags)
        );
        listener.SetMeasurementEventCallback<double>(
            (instrument, value, tags, _) => RecordMeasurement(world.PushServiceUrl, instrument, value, tags)
        );
        listener.Start();
        world.Sender.Respond = _ => ScriptedPushSender.Success;
        await world.SubscribeNewDeviceAsync("ada");
        await world.SendAsync("ada", "one");
        await world.AdvanceUntilAcceptedAsync(s_oneSecond / 10, "one");
        world.Sender.Respond = _ => ScriptedPushSender.NoResponse;
        await world.SendAsync("ada", "two");

        await world.AdvanceUntilAsync(
            () =>
            {
                listener.RecordObservableInstruments();
                return Task.FromResult(
                    _measurements.GetValueOrDefault("actors.push.queue.length") == 1
                        && _measurements.ContainsKey("actors.push.sent 0")
                );
            },
            s_oneSecond / 10
        );

        Assert.Equal(1, _measurements["actors.push.sent 201"]);
        Assert.True(
            _measurements.ContainsKey("actors.push.duration") && _measurements.ContainsKey("actors.push.wait"),
            string.Join(", ", _measurements.Keys)
        );
        Assert.True(_measurements["actors.push.queue.age"] >= 0);
    }

    /// <summary>
    /// Records a measurement: counters are summed, and other instruments keep their latest value. Measurements for
    /// other push services come from other tests and are ignored.
    /// </summary>
    private void RecordMeasurement(
        string service,
        Instrument instrument,
        double value,
        ReadOnlySpan<KeyValuePair<string, object?>> tags
    )
    {
        var (isTestService, status) = (false, "");
        foreach (var (name, tag) in tags)
        {
            isTestService |= name == "service" && (string?)tag == service;
            status = name == "status" ? string.Create(CultureInfo.InvariantCulture, $" {tag}") : status;
        }

        if (isTestService)
        {
            _measurements.AddOrUpdate(instrument.Name + status, value, (_, before) =>
                instrument is Counter<long> ? before + value : value
            );
        }
    }
}
