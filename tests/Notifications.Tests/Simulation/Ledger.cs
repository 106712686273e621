using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>A browser that a user has subscribed.</summary>
internal sealed record Device(string Id, Person User, Browser Browser, string Endpoint, string Token)
{
    public bool IsOn { get; init; } = true;

    public Preferences Preferences { get; init; } = new();
}

/// <summary>A message in a user's list.</summary>
/// <param name="IsUncertain">Whether the product may not have known the user when it sent a message to everyone.</param>
internal sealed record Notification(
    NotificationMark Mark = NotificationMark.None,
    bool IsReplaced = false,
    bool IsUncertain = false
);

/// <summary>Identifies a push.</summary>
/// <param name="Target">The ID of a user's device, or the endpoint of a public subscriber.</param>
internal sealed record PushKey(string Reference, string Target);

/// <summary>A push that the product owes, has made, or may no longer make.</summary>
/// <param name="User">Null for a public subscriber.</param>
internal sealed record OwedPush(Person? User, DateTimeOffset OwedSince, DateTimeOffset ExpiresAt)
{
    /// <summary>When the quiet hours in which it last waited end, or were removed.</summary>
    public DateTimeOffset HeldUntil { get; init; } = OwedSince;

    public bool BeganInQuietHours { get; init; }

    /// <summary>The earliest time of the next attempt. Null until the push service has refused one.</summary>
    public DateTimeOffset? RetryFrom { get; init; }

    /// <summary>Whether the product may also drop it.</summary>
    public bool IsOptional { get; init; }

    public bool IsSent { get; init; }

    public bool IsShown { get; init; }

    /// <summary>Why there must be no further attempt.</summary>
    public string? EndedBy { get; init; }
}

/// <summary>What citizens, staff and the portal have done and were told. The views must show exactly this.</summary>
internal sealed class Ledger
{
    public TimeZoneInfo Zone { get; set; } = World.Zone;

    public Dictionary<string, Device> Devices { get; private init; } = [];

    public Dictionary<Person, Preferences> Preferences { get; private init; } =
        Enum.GetValues<Person>().ToDictionary(user => user, _ => new Preferences());

    /// <summary>The users who have been erased, and have neither subscribed nor chosen settings since.</summary>
    public HashSet<Person> UnknownUsers { get; private init; } = [];

    /// <summary>The IDs of the topics of each public subscriber, by endpoint. They include removed topics.</summary>
    public Dictionary<string, ImmutableArray<string>> Subscribers { get; private init; } = [];

    public Dictionary<Topic, PublicTopic> Topics { get; private init; } = [];

    /// <summary>When each member joined the group.</summary>
    public Dictionary<Person, DateTimeOffset> Members { get; private init; } = [];

    public Dictionary<string, Message> Messages { get; private init; } = [];

    public Dictionary<(string Reference, Person User), Notification> Notifications { get; private init; } = [];

    public Dictionary<PushKey, OwedPush> Pushes { get; private init; } = [];

    public Ledger Copy() =>
        new()
        {
            Zone = Zone,
            Devices = Devices.ToDictionary(),
            Preferences = Preferences.ToDictionary(),
            UnknownUsers = [.. UnknownUsers],
            Subscribers = Subscribers.ToDictionary(),
            Topics = Topics.ToDictionary(),
            Members = Members.ToDictionary(),
            Messages = Messages.ToDictionary(),
            Notifications = Notifications.ToDictionary(),
            Pushes = Pushes.ToDictionary(),
        };

    public void Save(Message message) => Messages[message.Reference] = message;

    public List<Message> FindMessages(Func<Message, bool> condition) =>
        [.. Messages.Values.Where(condition).OrderBy(message => message.Due).ThenBy(message => message.Number)];

    public Device? FindDevice(string endpoint) => Devices.Values.FirstOrDefault(device => device.Endpoint == endpoint);

    public bool IsSubscribed(string endpoint, Message message) =>
        Subscribers.TryGetValue(endpoint, out var topicIds)
        && (message.To is Audience.ToEveryone || (message.TopicId is { } id && topicIds.Contains(id) && HasTopic(id)));

    public bool HasTopic(string? id) => Topics.Values.Any(topic => topic.Id == id);

    public bool IsInGroup(Person user, Message message) => message.To is Audience.ToGroup && Members.ContainsKey(user);

    /// <summary>A user who opens the list finds each valid message to everyone, whenever it was sent.</summary>
    public void OpenList(Person user, DateTimeOffset now)
    {
        var sent = FindMessages(message =>
            message is { To: Audience.ToEveryone, HasStarted: true, IsStopped: false, IsWithdrawn: false }
        );
        foreach (var message in sent.Where(message => message.IsValidAt(now)))
        {
            Notifications.TryAdd((message.Reference, user), new());
        }
    }

    public void DeleteMessages(Func<Message, bool> condition)
    {
        FindMessages(condition).ForEach(message => Messages.Remove(message.Reference));
        Remove(Notifications, (key, _) => !Messages.ContainsKey(key.Reference));
        Remove(Pushes, (key, _) => !Messages.ContainsKey(key.Reference));
    }

    /// <summary>Ends the scheduled messages of a topic or a group that is removed.</summary>
    public void EndSchedule(Audience audience)
    {
        DeleteMessages(message => message.To == audience && message is { Series: not null, HasStarted: false });
        FindMessages(message => message.To == audience && message.IsScheduled)
            .ForEach(message => Save(message with { IsStopped = true }));
    }

    public void Erase(Person user)
    {
        DeleteMessages(message => message.Users is [var only] && only == user);
        FindMessages(message => message.Users.Contains(user))
            .ForEach(message => Save(message with { Users = message.Users.Remove(user) }));
        Remove(Devices, (_, device) => device.User == user);
        Remove(Notifications, (key, _) => key.User == user);
        Remove(Pushes, (_, push) => push.User == user);
        Members.Remove(user);
        Preferences[user] = new();
        UnknownUsers.Add(user);
    }

    /// <summary>Applies what docs/operate/backup.md says that a restore keeps of the replaced data.</summary>
    public void KeepWithdrawalsOf(Ledger later)
    {
        Remove(Devices, (id, _) => !later.Devices.ContainsKey(id));
        Remove(Subscribers, (endpoint, _) => !later.Subscribers.ContainsKey(endpoint));
        Remove(Topics, (_, topic) => !later.HasTopic(topic.Id));
        Remove(Members, (user, _) => !later.Members.ContainsKey(user));
        DeleteMessages(message => !later.Messages.ContainsKey(message.Reference));

        // A user whom the backup does not know is lost altogether, and has no device that a message could reach.
        Update(Preferences, (user, own) => UnknownUsers.Contains(user) ? own : own.AddMutesOf(later.Preferences[user]));
        Update(Subscribers, (endpoint, own) => [.. own.Intersect(later.Subscribers[endpoint], StringComparer.Ordinal)]);
        Update(Devices, (id, own) =>
            own with
            {
                IsOn = own.IsOn && later.Devices[id].IsOn,
                Preferences = own.Preferences.AddMutesOf(later.Devices[id].Preferences),
            }
        );
        Update(Messages, (reference, own) => KeepWithdrawalsOf(later.Messages[reference], own));

        // A push that waited in the backup may be made a second time, as after a crash (see PushQueueGrain).
        Update(Pushes, (key, own) =>
            own with
            {
                IsOptional =
                    own.IsOptional || later.Pushes.GetValueOrDefault(key) is not { EndedBy: null, IsOptional: false },
            }
        );
    }

    private static Message KeepWithdrawalsOf(Message later, Message own) =>
        own with
        {
            IsStopped = own.IsStopped || later.IsStopped,
            IsWithdrawn = own.IsWithdrawn || later.IsWithdrawn,
            HasStarted = own.HasStarted || later.HasStarted,
            IsOutcomeLost = !own.HasStarted && later.HasStarted,
        };

    private static void Remove<TKey, TValue>(Dictionary<TKey, TValue> items, Func<TKey, TValue, bool> condition)
        where TKey : notnull =>
        items.Where(item => condition(item.Key, item.Value)).ToList().ForEach(item => items.Remove(item.Key));

    private static void Update<TKey, TValue>(Dictionary<TKey, TValue> items, Func<TKey, TValue, TValue> change)
        where TKey : notnull => items.ToList().ForEach(item => items[item.Key] = change(item.Key, item.Value));
}
