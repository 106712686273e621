namespace Actors.Notifications;

/// <summary>A public topic and the number of devices that are subscribed to it.</summary>
public sealed record ListedTopic(string Id, string Name, int Devices);
