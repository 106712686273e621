namespace Actors.Notifications;

/// <summary>The part of a message's content that staff write.</summary>
/// <param name="Link">The URL that a click opens, or null.</param>
public sealed record MessageText(string Origin, string Summary, string Body, string? Link = null, bool IsUrgent = false)
{
    public static MessageText From(ListedMessage message) =>
        new(message.Origin, message.Summary, message.Body, message.Link, message.Urgent);

    public static MessageText From(NotificationContent content) =>
        new(content.Origin, content.Summary, content.Body, content.Url, content.Urgency is Urgency.High);
}
