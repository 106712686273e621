namespace Actors.Notifications;

/// <summary>A message with counts of its deliveries to devices: sent, waiting and undelivered.</summary>
public sealed record MessageReport(ListedMessage Message, long Sent, long Waiting, long Undelivered);
