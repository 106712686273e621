namespace Actors.Notifications;

/// <summary>A message as public subscribers read it.</summary>
/// <param name="TopicName">The name that its topic had then, or null for a message to everyone.</param>
/// <param name="Origin">The sender's name.</param>
/// <param name="Urgent">Whether it was sent as urgent.</param>
public sealed record NewsMessage(
    DateTimeOffset SentAt,
    string? TopicId,
    string? TopicName,
    string Origin,
    string Summary,
    string Body,
    string? Url,
    bool Urgent
);
