namespace Actors.Notifications;

/// <summary>
/// A message as shown to staff. Its ID is omitted, because the ID can be used to look up a personal link.
/// </summary>
/// <param name="Reference">
/// Identifies the message in staff URLs. It is the first 24 hexadecimal digits of the SHA-256 hash of the message ID.
/// </param>
/// <param name="Due">When the message is or was due to be sent.</param>
/// <param name="Total">The number of recipients, or 0 for a message to a group, a topic or everyone.</param>
/// <param name="Told">The number of portal users who have it in their list, with or without a device.</param>
/// <param name="Done">Whether all recipients have been processed. Deliveries can still be pending.</param>
/// <param name="TopicId">The public topic that the message addresses, or null.</param>
/// <param name="TopicName">That topic's name when the message was sent.</param>
/// <param name="Reached">The number of devices whose push service accepted the message.</param>
/// <param name="Author">Who wrote it in the console. Null for other messages, and after the account is erased.</param>
/// <param name="Link">
/// The URL of a message to a topic or everyone, or of one that staff wrote to a group. Others can be personal.
/// </param>
/// <param name="Undelivered">The number of devices that the message will not reach, unless it was read before.</param>
/// <param name="Withdrawn">Whether staff took it off the subscription page and users' lists, as stopping does.</param>
/// <param name="ValidTo">When the message expires, or null.</param>
/// <param name="Expired">Whether it expired before all recipients were processed, as after an outage.</param>
/// <param name="SeriesId">Shared by the dates of a repeated message. Their creation time is their due time.</param>
/// <param name="Skipped">Whether it is a date of a series that was stopped before it was due.</param>
/// <param name="Editable">Whether it was written in the console, and its time is still to come.</param>
/// <param name="RunsOut">Whether it is the last date of a series that staff should now extend or let end.</param>
public sealed record ListedMessage(
    string Reference,
    string Origin,
    string Summary,
    string Body,
    bool Urgent,
    DateTimeOffset Created,
    DateTimeOffset Due,
    string? User,
    string? Group,
    int Total,
    int Told,
    bool Done,
    string? TopicId,
    string? TopicName,
    bool Everyone,
    PushMessageStatus Status,
    long Reached,
    string? Author = null,
    string? Link = null,
    long Undelivered = 0,
    bool Withdrawn = false,
    DateTimeOffset? ValidTo = null,
    bool Expired = false,
    string? SeriesId = null,
    bool Skipped = false,
    bool Editable = false,
    bool RunsOut = false
);
