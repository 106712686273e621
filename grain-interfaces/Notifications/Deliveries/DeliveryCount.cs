namespace Actors.Notifications;

/// <summary>The number of deliveries in one state.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.delivery-count")]
public sealed record DeliveryCount(DeliveryState State, long Count);
