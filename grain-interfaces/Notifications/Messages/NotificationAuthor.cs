namespace Actors.Notifications;

/// <summary>The staff member who wrote a message in the console. Recipients never see it.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.author")]
public sealed record NotificationAuthor(string Id, string Name);
