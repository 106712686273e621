namespace Actors.Notifications;

/// <summary>A message and its delivery progress.</summary>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="Notified">The number of recipients notified so far.</param>
/// <param name="IsDone">
/// Whether all recipients have been processed. Deliveries to their devices can still be pending.
/// </param>
/// <param name="Counts">The number of deliveries in each state.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.message")]
public sealed record MessageInfo(
    string Id,
    NotificationContent Content,
    DateTimeOffset Created,
    string? User,
    string? Group,
    int Total,
    int Notified,
    bool IsDone,
    ImmutableArray<DeliveryCount> Counts
);
