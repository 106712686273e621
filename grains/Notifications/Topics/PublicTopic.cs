namespace Actors.Notifications;

/// <summary>A topic to which citizens can subscribe without an account.</summary>
public sealed record PublicTopic(string Id, string Name);
