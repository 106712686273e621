namespace Actors.Api.Notifications;

/// <summary>The delivery progress of a message or of one of its notifications.</summary>
/// <param name="Id">The message ID or notification ID that was given in the request URL.</param>
/// <param name="Origin">The sender's name, such as <c>library</c>.</param>
/// <param name="Url">The URL that a click opens, or null.</param>
/// <param name="User">The id of the single recipient, or null.</param>
/// <param name="Group">The id of the recipient group, or null.</param>
/// <param name="Total">The number of recipients, or 0 for a message to a group, a topic or everyone.</param>
/// <param name="Told">The number of portal users who have it in their list, with or without a device.</param>
/// <param name="Done">Whether all recipients have been processed. Deliveries can still be pending.</param>
/// <param name="Counts">The number of the message's deliveries in each state.</param>
/// <param name="Deliveries">
/// The deliveries to one recipient's devices. For a message to a list or group, this is empty unless you request a
/// recipient's notification ID instead of the message ID. For a topic or everyone, it has up to 200 public devices.
/// </param>
/// <param name="Reference">Identifies the message in <c>/api/push/messages</c>, where it can be stopped.</param>
/// <param name="Status">The outcome of the whole message. It is <c>sent</c> only if a device was reached.</param>
internal sealed record MessageProgressResponse(
    string Id,
    string Origin,
    string Summary,
    string Body,
    string? Url,
    DateTimeOffset Created,
    string? User,
    string? Group,
    int Total,
    int Told,
    bool Done,
    PushDeliveryCounts Counts,
    IReadOnlyList<PushDeliveryResponse> Deliveries,
    string Reference,
    PushMessageStatus Status
)
{
    public static MessageProgressResponse Create(
        string id,
        MessageInfo message,
        ListedMessage listed,
        IEnumerable<DeliveryInfo> deliveries
    ) =>
        new(
            id,
            message.Content.Origin,
            message.Content.Summary,
            message.Content.Body,
            message.Content.Url,
            message.Created,
            message.User,
            message.Group,
            message.Total,
            message.Notified,
            message.IsDone,
            PushDeliveryCounts.Create(message.Counts),
            [.. deliveries.Select(PushDeliveryResponse.Create)],
            listed.Reference,
            listed.Status
        );
}

/// <summary>The number of a message's deliveries in each state.</summary>
internal sealed record PushDeliveryCounts(
    long Pending,
    long Retrying,
    long Sent,
    long Failed,
    long Expired,
    long Gone,
    long Read
)
{
    public static PushDeliveryCounts Create(ImmutableArray<DeliveryCount> counts)
    {
        return new(
            Count(DeliveryState.Pending),
            Count(DeliveryState.Retrying),
            Count(DeliveryState.Sent),
            Count(DeliveryState.Failed),
            Count(DeliveryState.Expired),
            Count(DeliveryState.Gone),
            Count(DeliveryState.Read)
        );

        long Count(DeliveryState state) => counts.Where(entry => entry.State == state).Sum(entry => entry.Count);
    }
}
