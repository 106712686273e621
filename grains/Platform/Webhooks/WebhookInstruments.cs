using System.Diagnostics.Metrics;

namespace Actors.Webhooks;

/// <summary>The metrics for webhooks.</summary>
public sealed class WebhookInstruments(IMeterFactory meters)
{
    public const string MeterName = "Actors.Webhooks";

    public Counter<long> DeliveryAttempts { get; } =
        meters
            .Create(MeterName)
            .CreateCounterAtZero("actors.webhooks.posts", "Attempts to deliver an event.", "Done", "Failed");
}
