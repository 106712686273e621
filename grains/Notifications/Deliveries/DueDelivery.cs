namespace Actors.Notifications;

/// <summary>A delivery that is ready to send, with its serialized content and its number of attempts so far.</summary>
/// <param name="SentAt">When the message was due. A long fan-out queues its deliveries later.</param>
/// <param name="IsStopped">Whether its sender has stopped the message. The delivery has then expired.</param>
internal sealed record DueDelivery(
    QueuedDelivery Delivery,
    ReadOnlyMemory<byte> Content,
    int Attempts,
    DateTimeOffset SentAt,
    PublicTopic? Topic = null,
    bool IsStopped = false
);
