namespace Actors.Notifications;

/// <summary>A message: durable with its first answer, said to its users after it, in bounded batches.</summary>
[Alias("actors.notifications.message-grain")]
public interface IMessageGrain : IGrainWithStringKey
{
    /// <summary>Stores the message; the same again is the same message.</summary>
    [Alias("send")]
    Task<SendStatus> SendAsync(SendMessage command);

    /// <summary>How it stands, or null when there is no such message.</summary>
    [Alias("get"), AlwaysInterleave]
    Task<MessageInfo?> GetAsync();

    [Alias("deliveries"), AlwaysInterleave]
    Task<ImmutableArray<DeliveryInfo>> GetDeliveriesAsync(string notification);

    /// <summary>Goes on telling its users, where it is due and not done.</summary>
    [Alias("wake"), AlwaysInterleave]
    Task WakeAsync();
}

/// <summary>A queue of deliveries to one push service; sends what is due, as fast as the service takes it.</summary>
[Alias("actors.notifications.push-queue")]
public interface IPushQueueGrain : IGrainWithStringKey
{
    [Alias("wake"), AlwaysInterleave]
    Task WakeAsync();

    [Alias("pause"), AlwaysInterleave]
    Task PauseAsync(DateTimeOffset until);

    /// <summary>The push service did not answer for a while, and does again.</summary>
    [Alias("recover"), AlwaysInterleave]
    Task RecoverAsync();
}

/// <summary>A group of users.</summary>
[Alias("actors.notifications.group")]
public interface IGroupGrain : IGrainWithStringKey
{
    /// <param name="users">Ids of users, each once, at most 100,000.</param>
    [Alias("replace")]
    Task ReplaceAsync(ImmutableArray<string> users);

    [Alias("add")]
    Task AddAsync(ImmutableArray<string> users);

    [Alias("remove"), AtMostOnce]
    Task<int> RemoveAsync(ImmutableArray<string> users);

    /// <summary>Members in the order of their ids.</summary>
    /// <param name="limit">1 to 1,000.</param>
    [Alias("list"), AlwaysInterleave]
    Task<GroupPage> ListAsync(string? after, int limit);
}

/// <summary>Some members of a group.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.group-page")]
public sealed record GroupPage(ImmutableArray<string> Users, int Count);

/// <summary>A message to send.</summary>
/// <param name="Fingerprint">A hash of all that was asked: a repeat has the same.</param>
/// <param name="Users">The users it is for, each once, at most 100,000; or empty.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.send")]
public sealed record SendMessage(
    ImmutableArray<byte> Fingerprint,
    NotificationContent Content,
    string? User,
    ImmutableArray<string> Users,
    string? Group
);

/// <summary>What came of sending a message.</summary>
[GenerateSerializer, Alias("actors.notifications.send-status")]
public enum SendStatus
{
    /// <summary>It is stored, now or before, and will be said.</summary>
    Accepted = 0,
    NotUnique = 1,
}

/// <summary>How a message stands.</summary>
/// <param name="Total">For how many users it is; 0 for a group.</param>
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

/// <summary>Something to tell a user.</summary>
/// <param name="Created">When the message was made, or, if that is later, was to be said.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.notify")]
public sealed record NotifyUser(
    string Id,
    string Message,
    NotificationContent Content,
    DateTimeOffset Created,
    bool IsBulk
);

/// <summary>A part of a user's list that is asked for.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.list")]
public sealed record ListNotifications(bool IsNew, NotificationCursor? Before, int Limit);

/// <summary>Whether something about a device or a notification was done.</summary>
[GenerateSerializer, Alias("actors.notifications.status")]
public enum NotificationStatus
{
    Done = 0,
    Unknown = 1,
    Off = 2,

    /// <summary>Too many tests within a minute.</summary>
    TooOften = 3,
}

/// <summary>A device, or why there is none.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.device-outcome")]
public sealed record DeviceOutcome(NotificationStatus Status, DeviceInfo? Device = null);

/// <summary>What came of a test.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.test-outcome")]
public sealed record TestOutcome(NotificationStatus Status, string? Notification = null);

/// <summary>What is said to one user or to many; the API bounds its texts.</summary>
/// <param name="Ttl">For how many seconds a push service may keep it, 0 to 2,419,200.</param>
/// <param name="Topic">A newer one of the same topic replaces it where it was not delivered yet; at most 32 of A-Z, a-z, 0-9, - and _; null for its own.</param>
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

/// <summary>A button of a notification.</summary>
/// <param name="Action"><c>ack</c>, <c>forget</c>, or the caller's own, which opens <paramref name="Url"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.action")]
public sealed record NotificationAction(string Action, string Title, string? Url);

/// <summary>How urgent it is (RFC 8030, section 5.3). Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.notifications.urgency")]
public enum Urgency
{
    VeryLow = 0,
    Low = 1,
    Normal = 2,

    /// <summary>At once; passes mutes and quiet hours.</summary>
    High = 3,
}

/// <summary>What a user did with a notification. Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.notifications.mark")]
public enum NotificationMark
{
    None = 0,
    Acknowledged = 1,
    Forgotten = 2,
}

/// <summary>A notification as its user sees it.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification")]
public sealed record NotificationInfo(
    string Id,
    NotificationContent Content,
    DateTimeOffset Created,
    NotificationMark Mark,
    DateTimeOffset? MarkedAt
);

/// <summary>Part of a user's list, the newest first.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.page")]
public sealed record NotificationPage(ImmutableArray<NotificationInfo> Items, int Unread, NotificationCursor? Next);

/// <summary>The last notification of a page.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.cursor")]
public sealed record NotificationCursor(DateTimeOffset Created, string Id);

/// <summary>How a delivery to a device stands. Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.notifications.delivery-state")]
public enum DeliveryState
{
    Pending = 0,

    /// <summary>Sent at least once, to be sent again.</summary>
    Retrying = 1,
    Sent = 2,

    /// <summary>The push service will never take it.</summary>
    Failed = 3,

    /// <summary>Its time was over, or the user knew already.</summary>
    Expired = 4,
    Gone = 5,
}

/// <summary>What became of a notification on one device.</summary>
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

/// <summary>How many deliveries stand how.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.delivery-count")]
public sealed record DeliveryCount(DeliveryState State, long Count);

/// <summary>What push services answered to all silos in the last day: for operators.</summary>
[Alias("actors.notifications.push-statistics")]
public interface IPushStatisticsGrain : IGrainWithStringKey
{
    [Alias("add")]
    Task AddAsync(ImmutableArray<PushAnswers> answers);

    /// <summary>The sums from an hour on, by service, then hour, then status.</summary>
    /// <param name="since">That hour begins at or after this.</param>
    [Alias("read")]
    Task<ImmutableArray<PushAnswers>> ReadAsync(DateTimeOffset since);
}

/// <summary>How often a push service gave an answer within an hour, and how fast.</summary>
/// <param name="Status">The HTTP status; 0 when there was no answer.</param>
/// <param name="Took">From asking to the answer, all of them together.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.push-answers")]
public sealed record PushAnswers(
    string Service,
    DateTimeOffset Hour,
    int Status,
    long Count,
    TimeSpan Took,
    TimeSpan Longest
);
