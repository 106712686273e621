using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace Actors.Grains.Tests.Notifications;

/// <summary>Tests the push metrics that a collector receives.</summary>
public sealed class MetricsTests
{
    private const string Service = "https://measured.example.org";
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, double> _measured = new(StringComparer.Ordinal);

    [Fact]
    public async Task Metrics_AreTaggedByServiceAndStatus()
    {
        await using var world = await NotificationWorld.StartAsync();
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
        listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) => Record(instrument, value, tags));
        listener.SetMeasurementEventCallback<double>((instrument, value, tags, _) => Record(instrument, value, tags));
        listener.Start();
        world.Sender.Respond = _ => ScriptedSender.Success;
        await world.SubscribeAsync("ada", Service);
        await world.SendAsync("ada", "one");
        await world.AdvanceUntilAcceptedAsync(s_second / 10, "one");
        world.Sender.Respond = _ => ScriptedSender.NoResponse;
        await world.SendAsync("ada", "two");

        await world.AdvanceUntilAsync(
            () =>
            {
                listener.RecordObservableInstruments();
                return Task.FromResult(
                    _measured.GetValueOrDefault("actors.push.queue.length") == 1
                        && _measured.ContainsKey("actors.push.sent 0")
                );
            },
            s_second / 10
        );

        Assert.Equal(1, _measured["actors.push.sent 201"]);
        Assert.True(
            _measured.ContainsKey("actors.push.duration") && _measured.ContainsKey("actors.push.wait"),
            string.Join(", ", _measured.Keys)
        );
        Assert.True(_measured["actors.push.queue.age"] >= 0);
    }

    /// <summary>
    /// Records a measurement: counters are summed, and other instruments keep their latest value. Measurements for
    /// other push services come from other tests and are ignored.
    /// </summary>
    private void Record(Instrument instrument, double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        var (isTestService, status) = (false, "");
        foreach (var (name, tag) in tags)
        {
            isTestService |= name == "service" && (string?)tag == Service;
            status = name == "status" ? string.Create(CultureInfo.InvariantCulture, $" {tag}") : status;
        }

        if (isTestService)
        {
            _measured.AddOrUpdate(instrument.Name + status, value, (_, before) =>
                instrument is Counter<long> ? before + value : value
            );
        }
    }
}
