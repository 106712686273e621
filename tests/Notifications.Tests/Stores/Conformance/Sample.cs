namespace Actors.Notifications.Tests.Stores;

/// <summary>Creates sample messages, notifications and deliveries.</summary>
internal static class Sample
{
    public static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    public static readonly PushQueueKey DefaultQueueKey = new("https://push.example.org", 3);

    public static StoredMessage CreateMessage(
        string id,
        int minutes = 0,
        string? user = null,
        string? group = null,
        int total = 0,
        bool done = false
    ) =>
        new(
            id,
            [.. Encoding.UTF8.GetBytes(id)],
            Encoding.UTF8.GetBytes("content of " + id),
            Noon.AddMinutes(minutes),
            Noon.AddMinutes(minutes),
            group,
            user,
            total,
            new MessageProgress(0, null, done)
        );

    public static StoredNotification CreateNotification(string user, string id, int minutes = 0, int? until = null) =>
        new(user, id, id, Noon.AddMinutes(minutes), until is { } end ? Noon.AddMinutes(end) : null);

    public static QueuedDelivery CreateDelivery(
        string notification,
        string device,
        string user = "ada",
        DeliveryPriority priority = DeliveryPriority.Direct,
        int minutes = 0,
        PushQueueKey? queue = null
    ) =>
        new(
            notification,
            user,
            device,
            NotificationIds.GetMessageId(notification),
            priority,
            CreateTarget(device, queue ?? DefaultQueueKey),
            Noon,
            Noon.AddMinutes(minutes),
            Noon.AddDays(1)
        );

    public static PushTarget CreateTarget(string device, PushQueueKey queue) =>
        new(
            queue,
            $"{queue.Origin}/{device}",
            Enumerable.Range(0, 65).Select(i => (byte)i).ToArray(),
            Enumerable.Range(0, 16).Select(i => (byte)i).ToArray()
        );

    public static DeliveryResult CreateResult(
        QueuedDelivery delivery,
        DeliveryState state,
        int status,
        int minutes,
        bool isAttempt = true
    ) =>
        new(
            delivery.Notification,
            delivery.User,
            delivery.Device,
            state,
            isAttempt,
            status,
            Noon.AddMinutes(minutes),
            Noon.AddMinutes(minutes + 10)
        );

    public static ImmutableArray<string> CreateUserIds(int count) =>
        [.. Enumerable.Range(0, count).Select(i => $"user-{i}")];
}
