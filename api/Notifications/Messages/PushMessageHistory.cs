namespace Actors.Api.Notifications;

/// <summary>One page of the messages of all senders.</summary>
/// <param name="Items">The messages on this page.</param>
/// <param name="Total">The number of matching messages that are still stored. `/api/reports` counts all.</param>
/// <param name="CompleteFrom">
/// The first day from which no sent message has been deleted or erased, or null if none has.
/// </param>
public sealed record PushMessageHistory(IReadOnlyList<ListedMessage> Items, int Total, DateOnly? CompleteFrom);
