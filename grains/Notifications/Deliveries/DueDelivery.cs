namespace Actors.Notifications;

/// <summary>A delivery that is ready to send, with its serialized content and its number of attempts so far.</summary>
/// <param name="SentAt">When the message was due. A long fan-out queues its deliveries later.</param>
/// <param name="IsStopped">Whether the message was stopped. The delivery then expires without an attempt.</param>
/// <param name="IsReplaced">Whether a newer message has the same topic, which has the same effect.</param>
internal sealed record DueDelivery(
    QueuedDelivery Delivery,
    ReadOnlyMemory<byte> Content,
    int Attempts,
    DateTimeOffset SentAt,
    PublicTopic? Topic = null,
    bool IsStopped = false,
    bool IsReplaced = false
);
