namespace Actors.Notifications;

/// <summary>A user and the number of their devices.</summary>
public sealed record ListedUser(string Id, long Devices);
