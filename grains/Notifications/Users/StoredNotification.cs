namespace Actors.Notifications;

/// <summary>A notification in a user's list.</summary>
/// <param name="Id">The message id, followed for a bulk message by a dot and a hash of the user id.</param>
/// <param name="Devices">Written for <see cref="PushHistory"/>. Not populated when the row is read.</param>
internal sealed record StoredNotification(
    string User,
    string Id,
    string Message,
    DateTimeOffset Created,
    DateTimeOffset? ValidTo,
    IReadOnlyList<NotifiedDevice>? Devices = null
);
