namespace Actors.Notifications;

/// <summary>A due delivery with its encoded message content and the number of previous attempts.</summary>
internal sealed record DueDelivery(NewDelivery Delivery, ReadOnlyMemory<byte> Content, int Attempts);
