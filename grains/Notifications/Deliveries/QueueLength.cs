namespace Actors.Notifications;

/// <summary>The backlog of a push service: the number of pending deliveries and when the oldest was queued.</summary>
public sealed record QueueLength(string Origin, long Waiting, DateTimeOffset Oldest);
