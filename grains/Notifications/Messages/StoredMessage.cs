namespace Actors.Notifications;

/// <summary>A row of the <c>push_message</c> table.</summary>
/// <param name="Fingerprint">
/// A hash of the content and recipients. If the message ID already exists, the hash shows whether a request is a retry
/// or a different message.
/// </param>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="SearchKey">
/// The normalized title and sender, which <see cref="PushHistory"/> searches. Empty when this record is read back.
/// </param>
internal sealed record StoredMessage(
    string Id,
    ImmutableArray<byte> Fingerprint,
    ReadOnlyMemory<byte> Content,
    DateTimeOffset Created,
    DateTimeOffset Due,
    string? Group,
    string? User,
    int Total,
    MessageProgress Progress,
    string SearchKey = ""
);
