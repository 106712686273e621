namespace Actors.Api.Notifications;

/// <summary>A notification in a user's list.</summary>
/// <param name="Origin">The sender's name, such as <c>library</c>.</param>
/// <param name="Url">The URL that a click opens, or null.</param>
/// <param name="Icon">The URL of an icon, or null.</param>
/// <param name="Image">The URL of a large image, or null.</param>
/// <param name="Locale">The language of the texts, or null.</param>
/// <param name="Actions">
/// The buttons. <c>ack</c> marks the notification as read, <c>forget</c> dismisses it, and any other action opens its
/// URL.
/// </param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> or <c>high</c>.</param>
/// <param name="ValidFrom">The time that the notification was scheduled for, or null.</param>
/// <param name="ValidTo">When the notification expires, or null.</param>
/// <param name="Acked">Whether the user has read or dismissed the notification.</param>
/// <param name="Forgotten">Whether the user has dismissed the notification.</param>
internal sealed record NotificationResponse(
    string Id,
    string Origin,
    string Summary,
    string Body,
    string? Url,
    string? Icon,
    string? Image,
    string? Locale,
    IReadOnlyList<NotificationAction> Actions,
    string Urgency,
    DateTimeOffset Created,
    DateTimeOffset? ValidFrom,
    DateTimeOffset? ValidTo,
    bool Acked,
    bool Forgotten
)
{
    public static NotificationResponse Create(NotificationInfo notification)
    {
        var content = notification.Content;
        return new(
            notification.Id,
            content.Origin,
            content.Summary,
            content.Body,
            content.Url,
            content.Icon,
            content.Image,
            content.Locale,
            content.Actions,
            content.Urgency.ToText(),
            notification.Created,
            content.ValidFrom,
            content.ValidTo,
            notification.Mark is not NotificationMark.None,
            notification.Mark is NotificationMark.Forgotten
        );
    }
}
