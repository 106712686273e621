namespace Actors.Notifications;

/// <summary>A message with the number of its sent, pending and undelivered deliveries (one per device).</summary>
public sealed record MessageReport(ListedMessage Message, long Sent, long Waiting, long Undelivered);
