namespace Actors.Notifications;

/// <summary>A request to send a message to one user, a list of users, a group, a public topic or everyone.</summary>
/// <param name="Fingerprint">
/// A hash of the content and recipients. If a message with the same ID and hash exists, this request is a retry. If the
/// ID exists with another hash, the request is rejected.
/// </param>
/// <param name="User">The id of the single recipient, or null.</param>
/// <param name="Users">At most 100,000 distinct user ids. Empty if a single user or a group is given.</param>
/// <param name="Group">The id of the recipient group, or null.</param>
/// <param name="Audience">The ID of a public topic, <see cref="Everyone"/>, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.send")]
public sealed record SendMessage(
    ImmutableArray<byte> Fingerprint,
    NotificationContent Content,
    string? User,
    ImmutableArray<string> Users,
    string? Group,
    string? Audience = null,
    NotificationAuthor? Author = null
)
{
    /// <summary>The audience of all public devices and all portal users. It is stored.</summary>
    public const string Everyone = "*";
}
