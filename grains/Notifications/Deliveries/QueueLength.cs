namespace Actors.Notifications;

/// <summary>The backlog of a push service.</summary>
/// <param name="Origin">The origin (scheme and host) of the push service.</param>
/// <param name="Waiting">The number of deliveries that are waiting to be sent.</param>
/// <param name="Oldest">When the oldest of these deliveries started to wait.</param>
public sealed record QueueLength(string Origin, long Waiting, DateTimeOffset Oldest);
