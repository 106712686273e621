namespace Actors.Tallying;

/// <summary>Notifies reader pages that the occupancy counters changed.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.counters-push")]
public sealed record CountersPush(CampaignCounters Counters) : Push;
