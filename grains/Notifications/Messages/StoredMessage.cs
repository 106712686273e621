namespace Actors.Notifications;

/// <summary>A row of the <c>push_message</c> table.</summary>
/// <param name="Fingerprint">A hash of the content and recipients. Distinguishes a retry from a reused id.</param>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="SearchKey">Written for <see cref="PushHistory"/>. Not populated when the row is read.</param>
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
