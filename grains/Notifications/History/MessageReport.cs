namespace Actors.Notifications;

/// <summary>A message and how many of its deliveries were sent, are waiting or could not be delivered.</summary>
public sealed record MessageReport(ListedMessage Message, long Sent, long Waiting, long Undelivered);
