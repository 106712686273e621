namespace Actors.Notifications;

/// <summary>The content and delivery options of a message. The API validates the lengths of the texts.</summary>
/// <param name="Origin">The sender's name, such as <c>library</c>. Users can mute a sender by this name.</param>
/// <param name="Summary">The title.</param>
/// <param name="Url">The URL that a click opens, or null.</param>
/// <param name="Ttl">How long a push service may store the message, in seconds (0 to 2,419,200).</param>
/// <param name="Topic">
/// An optional key of at most 32 characters from A-Z, a-z, 0-9, - and _. If this message is still undelivered, a newer
/// message with the same topic replaces it.
/// </param>
/// <param name="ValidFrom">When to send the message, or null to send it immediately.</param>
/// <param name="ValidTo">When the message expires, or null. After that it is neither delivered nor listed.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.content")]
public sealed record NotificationContent(
    string Origin,
    string Summary,
    string Body,
    string? Url,
    string? Icon,
    string? Image,
    string? Locale,
    ImmutableArray<NotificationAction> Actions,
    int Ttl,
    Urgency Urgency,
    string? Topic,
    DateTimeOffset? ValidFrom,
    DateTimeOffset? ValidTo
);
