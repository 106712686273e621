namespace Actors.Notifications;

/// <summary>A row of the <c>push_message</c> table.</summary>
/// <param name="Fingerprint">
/// A hash of the content and recipients. A later request with the same message ID is a retry if its hash is equal, and
/// is rejected otherwise.
/// </param>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="SearchKey">
/// The normalized title and sender, for <see cref="PushHistory"/> searches. It is only written to the database, so it
/// is empty in a record that was loaded.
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
