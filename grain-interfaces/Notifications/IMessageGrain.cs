namespace Actors.Notifications;

/// <summary>
/// A message to one or more users, keyed by the message id. The grain stores the message before it responds, and then
/// creates one notification per recipient in bounded batches.
/// </summary>
[Alias("actors.notifications.message-grain")]
public interface IMessageGrain : IGrainWithStringKey
{
    /// <summary>Stores the message and starts the fan-out if it is due. Repeating the command has no effect.</summary>
    [Alias("send"), Idempotent]
    Task<SendStatus> SendAsync(SendMessage command);

    /// <summary>Returns the message and its progress, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<MessageInfo?> GetAsync();

    /// <summary>Returns up to 200 deliveries of one notification, ordered by device id.</summary>
    [Alias("deliveries"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<DeliveryInfo>> GetDeliveriesAsync(string notification);

    /// <summary>Starts or resumes the fan-out if the message is due and unfinished.</summary>
    [Alias("wake"), Idempotent, AlwaysInterleave]
    Task WakeAsync();
}

/// <summary>
/// One partition of the delivery queue of a push service. Sends due deliveries as fast as the service accepts them.
/// </summary>
[Alias("actors.notifications.push-queue")]
public interface IPushQueueGrain : IGrainWithStringKey
{
    /// <summary>Makes the queue check the database for due deliveries.</summary>
    [Alias("wake"), Idempotent, AlwaysInterleave]
    Task WakeAsync();

    /// <summary>Pauses sending until the given time, because another partition received a Retry-After header.</summary>
    [Alias("pause"), Idempotent, AlwaysInterleave]
    Task PauseAsync(DateTimeOffset until);

    /// <summary>Ends the outage backoff, because another partition has reached the push service again.</summary>
    [Alias("recover"), Idempotent, AlwaysInterleave]
    Task RecoverAsync();
}

/// <summary>A named group of users that can be the recipient of a message.</summary>
[Alias("actors.notifications.group")]
public interface IGroupGrain : IGrainWithStringKey
{
    /// <summary>Replaces all members atomically.</summary>
    /// <param name="users">At most 100,000 distinct user ids.</param>
    [Alias("replace"), Idempotent]
    Task ReplaceAsync(ImmutableArray<string> users);

    /// <summary>Adds the users who are not members yet.</summary>
    [Alias("add"), Idempotent]
    Task AddAsync(ImmutableArray<string> users);

    /// <summary>Removes members and returns how many were removed.</summary>
    [Alias("remove"), AtMostOnce]
    Task<int> RemoveAsync(ImmutableArray<string> users);

    /// <summary>Returns a page of members, ordered by user id.</summary>
    /// <param name="after">The last user id of the previous page, or null for the first page.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    [Alias("list"), Idempotent, AlwaysInterleave]
    Task<GroupPage> ListAsync(string? after, int limit);
}

/// <summary>A page of the members of a group.</summary>
/// <param name="Count">The total number of members in the group.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.group-page")]
public sealed record GroupPage(ImmutableArray<string> Users, int Count);

/// <summary>A request to send a message to one user, a list of users or a group.</summary>
/// <param name="Fingerprint">A hash of the content and recipients. Distinguishes a retry from a reused id.</param>
/// <param name="User">The id of the single recipient, or null.</param>
/// <param name="Users">At most 100,000 distinct user ids. Empty if a single user or a group is given.</param>
/// <param name="Group">The id of the recipient group, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.send")]
public sealed record SendMessage(
    ImmutableArray<byte> Fingerprint,
    NotificationContent Content,
    string? User,
    ImmutableArray<string> Users,
    string? Group
);

/// <summary>The outcome of <see cref="IMessageGrain.SendAsync"/>.</summary>
[GenerateSerializer, Alias("actors.notifications.send-status")]
public enum SendStatus
{
    /// <summary>The message was stored, by this call or by an earlier identical one.</summary>
    Accepted = 0,

    /// <summary>A message with different content or recipients already has this id.</summary>
    NotUnique = 1,
}

/// <summary>A message and its delivery progress.</summary>
/// <param name="Total">The number of recipients, or 0 for a message to a group.</param>
/// <param name="Notified">The number of recipients that the fan-out has processed.</param>
/// <param name="IsDone">Whether the fan-out has finished. Deliveries can still be pending.</param>
/// <param name="Counts">The number of deliveries in each state.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.message")]
public sealed record MessageInfo(
    string Id,
    NotificationContent Content,
    DateTimeOffset Created,
    string? User,
    string? Group,
    int Total,
    int Notified,
    bool IsDone,
    ImmutableArray<DeliveryCount> Counts
);

/// <summary>A request to add a notification to a user's list and push it to the user's devices.</summary>
/// <param name="Id">The notification id.</param>
/// <param name="Message">The id of the message that the notification belongs to.</param>
/// <param name="Created">When the message was created or, for a scheduled message, when it became due.</param>
/// <param name="IsBulk">Whether the message targets a list or a group, which lowers its delivery priority.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.notify")]
public sealed record NotifyUser(
    string Id,
    string Message,
    NotificationContent Content,
    DateTimeOffset Created,
    bool IsBulk
);

/// <summary>A query for a page of a user's notifications.</summary>
/// <param name="IsNew">Whether to return only unread notifications.</param>
/// <param name="Before">The cursor from the previous page, or null for the first page.</param>
/// <param name="Limit">The page size.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.list")]
public sealed record ListNotifications(bool IsNew, NotificationCursor? Before, int Limit);

/// <summary>The outcome of an operation on a device or a notification.</summary>
[GenerateSerializer, Alias("actors.notifications.status")]
public enum NotificationStatus
{
    /// <summary>The operation succeeded.</summary>
    Done = 0,

    /// <summary>The device or notification does not exist.</summary>
    Unknown = 1,

    /// <summary>The device is switched off.</summary>
    Off = 2,

    /// <summary>The rate limit for test notifications was exceeded.</summary>
    TooOften = 3,
}

/// <summary>The outcome of updating a device.</summary>
/// <param name="Device">The updated device, or null if the update failed.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.device-outcome")]
public sealed record DeviceOutcome(NotificationStatus Status, DeviceInfo? Device = null);

/// <summary>The outcome of requesting a test notification.</summary>
/// <param name="Notification">The id of the queued notification, or null if the request was rejected.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.test-outcome")]
public sealed record TestOutcome(NotificationStatus Status, string? Notification = null);

/// <summary>The content and delivery options of a message. The API validates the lengths of the texts.</summary>
/// <param name="Origin">The name of the portal service that sends the message. Users can mute an origin.</param>
/// <param name="Summary">The title.</param>
/// <param name="Url">The URL that a click opens, or null.</param>
/// <param name="Ttl">How long a push service may store the message, in seconds (0 to 2,419,200).</param>
/// <param name="Topic">
/// A newer message with the same topic replaces this one if it is still undelivered. At most 32 characters from A-Z,
/// a-z, 0-9, - and _. If null, the message has a unique topic.
/// </param>
/// <param name="ValidFrom">When to send the message, or null to send it immediately.</param>
/// <param name="ValidTo">When the message stops being delivered and listed, or null for no end.</param>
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

/// <summary>A button on a notification.</summary>
/// <param name="Action"><c>ack</c>, <c>forget</c>, or a custom name. A custom action opens the URL.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.action")]
public sealed record NotificationAction(string Action, string Title, string? Url);

/// <summary>The urgency of a message (RFC 8030, section 5.3). The values are persisted: do not renumber.</summary>
[GenerateSerializer, Alias("actors.notifications.urgency")]
public enum Urgency
{
    /// <summary>For devices that are on power and Wi-Fi.</summary>
    VeryLow = 0,

    /// <summary>For devices that are on power or Wi-Fi.</summary>
    Low = 1,

    /// <summary>The default urgency.</summary>
    Normal = 2,

    /// <summary>Delivered immediately, regardless of muted origins and quiet hours.</summary>
    High = 3,
}

/// <summary>The read state of a notification. It only increases. The values are persisted: do not renumber.</summary>
[GenerateSerializer, Alias("actors.notifications.mark")]
public enum NotificationMark
{
    /// <summary>The notification is unread.</summary>
    None = 0,

    /// <summary>The user has read the notification. It stays in the list.</summary>
    Acknowledged = 1,

    /// <summary>The user has dismissed the notification. It is no longer listed.</summary>
    Forgotten = 2,
}

/// <summary>A notification in a user's list.</summary>
/// <param name="MarkedAt">When the user first acknowledged or dismissed it, or null if it is unread.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification")]
public sealed record NotificationInfo(
    string Id,
    NotificationContent Content,
    DateTimeOffset Created,
    NotificationMark Mark,
    DateTimeOffset? MarkedAt
);

/// <summary>A page of a user's notifications, newest first.</summary>
/// <param name="Unread">The user's total number of unread notifications, capped at 1,000.</param>
/// <param name="Next">The cursor for the next page, or null on the last page.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.page")]
public sealed record NotificationPage(ImmutableArray<NotificationInfo> Items, int Unread, NotificationCursor? Next);

/// <summary>A paging cursor that identifies the last notification of a page.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.cursor")]
public sealed record NotificationCursor(DateTimeOffset Created, string Id);

/// <summary>The state of a delivery to one device. The values are persisted: do not renumber.</summary>
[GenerateSerializer, Alias("actors.notifications.delivery-state")]
public enum DeliveryState
{
    /// <summary>The delivery is queued and has not been attempted.</summary>
    Pending = 0,

    /// <summary>At least one attempt has failed and a retry is scheduled.</summary>
    Retrying = 1,

    /// <summary>The push service accepted the message.</summary>
    Sent = 2,

    /// <summary>The delivery failed permanently and is not retried.</summary>
    Failed = 3,

    /// <summary>The deadline passed, or the user read the notification before it was sent.</summary>
    Expired = 4,

    /// <summary>The subscription ended, or the device was removed or switched off.</summary>
    Gone = 5,
}

/// <summary>The delivery of a notification to one device.</summary>
/// <param name="LastStatus">The last attempt's HTTP status: 0 without a response, null before any attempt.</param>
/// <param name="Shown">When the device confirmed that it displayed the notification, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.delivery")]
public sealed record DeliveryInfo(
    string Notification,
    string User,
    string Device,
    DeliveryState State,
    int Attempts,
    int? LastStatus,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? Shown
);

/// <summary>The number of deliveries in one state.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.delivery-count")]
public sealed record DeliveryCount(DeliveryState State, long Count);

/// <summary>Aggregates the push service responses that all silos received in the last day, for operators.</summary>
[Alias("actors.notifications.push-statistics")]
public interface IPushStatisticsGrain : IGrainWithStringKey
{
    /// <summary>Adds a silo's counts to the totals.</summary>
    /// <remarks>A retry can count responses twice, which is acceptable for these statistics.</remarks>
    [Alias("add"), Idempotent]
    Task AddAsync(ImmutableArray<PushResponseStats> statistics);

    /// <summary>Returns the totals, ordered by service, hour and status.</summary>
    /// <param name="since">Only hours that start at or after this time are included.</param>
    [Alias("read"), Idempotent]
    Task<ImmutableArray<PushResponseStats>> ReadAsync(DateTimeOffset since);
}

/// <summary>The count and latency of a push service's responses with one HTTP status during one hour.</summary>
/// <param name="Service">The origin of the push service.</param>
/// <param name="Hour">The start of the hour.</param>
/// <param name="Status">The HTTP status, or 0 for requests without a response.</param>
/// <param name="Took">The sum of the response times.</param>
/// <param name="Longest">The longest response time.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.push-answers")]
public sealed record PushResponseStats(
    string Service,
    DateTimeOffset Hour,
    int Status,
    long Count,
    TimeSpan Took,
    TimeSpan Longest
);
