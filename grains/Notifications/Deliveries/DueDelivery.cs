namespace Actors.Notifications;

/// <summary>A delivery that is ready to send, with its serialized content and its number of attempts so far.</summary>
internal sealed record DueDelivery(QueuedDelivery Delivery, ReadOnlyMemory<byte> Content, int Attempts);
