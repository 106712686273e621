namespace Actors.Notifications;

/// <summary>A row of the <c>push_message</c> table.</summary>
/// <param name="Fingerprint">
/// A hash of the content and recipients. A later request with the same message ID and hash is a retry. One with the
/// same ID and another hash is rejected.
/// </param>
/// <param name="Due">When to start notifying the recipients.</param>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="SearchKey">
/// The normalized title and sender, for <see cref="PushHistory"/> searches. It is not read back, so it is empty in a
/// message that was loaded from the database.
/// </param>
/// <param name="Audience">The ID of a public topic, <see cref="SendMessage.Everyone"/>, or null.</param>
/// <param name="Author">Only <see cref="PushHistory"/> reads it back.</param>
/// <param name="ValidTo">The expiry in the content, for queries. It is not read back.</param>
/// <param name="Series">The series of a message that <see cref="MessageSchedule"/> added, or null.</param>
/// <param name="Topic">The topic in the content, for queries. It is not read back.</param>
public sealed record StoredMessage(
    string Id,
    ImmutableArray<byte> Fingerprint,
    ReadOnlyMemory<byte> Content,
    DateTimeOffset Created,
    DateTimeOffset Due,
    string? Group,
    string? User,
    int Total,
    MessageProgress Progress,
    string SearchKey = "",
    string? Audience = null,
    NotificationAuthor? Author = null,
    DateTimeOffset? ValidTo = null,
    string? Series = null,
    string? Topic = null
)
{
    public bool IsScheduled => Due > Created || Series is not null;

    /// <summary>Creates the row for a request, with no recipient notified yet.</summary>
    internal static StoredMessage Create(string id, SendMessage command, DateTimeOffset now) =>
        new(
            id,
            command.Fingerprint,
            NotificationContentCodec.Encode(command.Content),
            now,
            command.Content.ValidFrom is { } from && from > now ? from : now,
            command.Group,
            command.User,
            command.User is null ? command.Users.Length : 1,
            new(Notified: 0, Last: null, IsDone: false),
            PushHistory.GetSearchKey(command.Content),
            command.Audience,
            command.Author,
            command.Content.ValidTo,
            Topic: command.Content.Topic
        );
}
