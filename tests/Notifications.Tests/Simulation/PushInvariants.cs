using System.Buffers.Text;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>Compares what the push service receives with what is owed to each device.</summary>
internal sealed class PushInvariants(TownWorld world)
{
    /// <summary>The product looks at the preferences again only when a push is a minute late.</summary>
    private static readonly TimeSpan s_onTime = TimeSpan.FromSeconds(75);

    private Ledger Ledger => world.Ledger;

    /// <summary>The times by which the waiting pushes must be made, and at which they expire.</summary>
    public IEnumerable<DateTimeOffset> Boundaries =>
        GetWaiting().SelectMany(push => new[] { GetDeadline(push.Key, push.Value), push.Value.ExpiresAt });

    /// <summary>Follows what has happened while the host settled.</summary>
    public void Check(DateTimeOffset since)
    {
        foreach (var message in Ledger.FindMessages(message => message.IsScheduled && message.Due <= world.Now))
        {
            Start(message, Later(message.Due, since));
        }

        FollowDecisions();
        var attempts = new List<Attempt>();
        while (world.PushService.Attempts.TryDequeue(out var attempt))
        {
            world.Trace?.Invoke($"    push {attempt}");
            CheckAttempt(attempt);
            attempts.Add(attempt);
        }

        attempts.FindAll(attempt => attempt.Response.Kind is PushAnswerKind.Gone).ForEach(RemoveSubscription);
        FollowDecisions();
        GetWaiting().ForEach(push => CheckDeadline(push.Key, push.Value));
    }

    private static DateTimeOffset Later(DateTimeOffset first, DateTimeOffset second) => first > second ? first : second;

    private static string GetReference(Attempt attempt) => TownWorld.GetReference(attempt.Payload.Text("id"));

    private List<KeyValuePair<PushKey, OwedPush>> GetWaiting() =>
        [.. Ledger.Pushes.Where(push => push.Value.EndedBy is null)];

    /// <summary>Notes who is owed a message that has become due.</summary>
    private void Start(Message message, DateTimeOffset now)
    {
        var topic = Ledger.Topics.Values.FirstOrDefault(topic => topic.Id == message.TopicId);
        Ledger.Save(message with { HasStarted = true, TopicName = topic?.Name });
        if (!message.IsValidAt(now))
        {
            return;
        }

        // A browser that is also a user's device gets a message to everyone once, on its user's terms (BroadcastStore).
        var subscribers = Ledger.Subscribers.Keys.Where(endpoint =>
            Ledger.IsSubscribed(endpoint, message)
            && (message.TopicId is not null || Ledger.FindDevice(endpoint) is null)
        );
        foreach (var endpoint in subscribers)
        {
            Ledger.Pushes[new(message.Reference, endpoint)] = new(User: null, now, message.ExpiresAt);
        }

        foreach (var user in Enum.GetValues<Person>())
        {
            StartForUser(message, user, now);
        }
    }

    private void StartForUser(Message message, Person user, DateTimeOffset now)
    {
        var devices = Ledger.Devices.Values.Where(device => device.User == user).ToList();
        var isReachedAsAnyone = message.To is Audience.ToEveryone;
        if (!isReachedAsAnyone && !message.Users.Contains(user) && !Ledger.IsInGroup(user, message))
        {
            return;
        }

        var isUncertain = isReachedAsAnyone && devices.Count == 0 && !Ledger.Members.ContainsKey(user);
        Ledger.Notifications[(message.Reference, user)] = new(IsUncertain: isUncertain);
        foreach (var device in devices.Where(device => device.IsOn && (message.TestedDevice ?? device.Id) == device.Id))
        {
            var key = new PushKey(message.Reference, device.Id);
            if (!IsMuted(key))
            {
                Ledger.Pushes[key] = new(user, now, message.ExpiresAt)
                {
                    BeganInQuietHours = GetQuietEnd(key, now) > now,
                };
            }
        }
    }

    private Preferences[] GetPreferences(PushKey key) =>
        !Ledger.Messages[key.Reference].IsUrgent && Ledger.Devices.TryGetValue(key.Target, out var device)
            ? [device.Preferences, Ledger.Preferences[device.User]]
            : [];

    private bool IsMuted(PushKey key) =>
        GetPreferences(key).Any(chosen => chosen.Mutes(Ledger.Messages[key.Reference].Sender));

    private DateTimeOffset GetQuietEnd(PushKey key, DateTimeOffset time)
    {
        var end = time;
        while (GetPreferences(key).Any(chosen => chosen.IsQuietAt(end)))
        {
            end = end.AddTicks(TimeSpan.TicksPerHour - (end.UtcTicks % TimeSpan.TicksPerHour));
        }

        return end;
    }

    /// <summary>Applies what people have decided since to the pushes that still wait.</summary>
    private void FollowDecisions()
    {
        foreach (var (key, push) in GetWaiting())
        {
            var quietEnd = GetQuietEnd(key, world.Now);
            Ledger.Pushes[key] = push with
            {
                EndedBy = FindEnd(key, push),
                IsOptional =
                    push.IsOptional
                    || IsMuted(key)
                    || FindOthersOfTopic(key).Exists(other => other.Due >= Ledger.Messages[key.Reference].Due),
                HeldUntil = quietEnd > world.Now || push.HeldUntil > world.Now ? quietEnd : push.HeldUntil,
            };
        }
    }

    /// <summary>Returns the other messages that have a push's topic, and a push to the same device.</summary>
    private List<Message> FindOthersOfTopic(PushKey key) =>
        Ledger.FindMessages(other =>
            other.HasTopic
            && Ledger.Messages[key.Reference].HasTopic
            && other.Reference != key.Reference
            && Ledger.Pushes.ContainsKey(new(other.Reference, key.Target))
        );

    private string? FindEnd(PushKey key, OwedPush push)
    {
        var message = Ledger.Messages[key.Reference];
        if (message.IsStopped || message.IsWithdrawn)
        {
            return "the message was stopped or withdrawn";
        }

        if (push.User is not { } user)
        {
            // Removing a topic ends only its scheduled messages (docs/reference/notifications.md).
            var isTopicRemoved = message.TopicId is not null && !Ledger.HasTopic(message.TopicId);
            var isWanted = isTopicRemoved
                ? Ledger.Subscribers.ContainsKey(key.Target)
                : Ledger.IsSubscribed(key.Target, message);
            return isWanted ? null : "an unsubscription";
        }

        if (Ledger.Devices.GetValueOrDefault(key.Target) is not { IsOn: true })
        {
            return "the device was removed or switched off";
        }

        var isUnread =
            Ledger.Notifications.GetValueOrDefault((key.Reference, user)) is
            { Mark: NotificationMark.None, IsReplaced: false };
        return isUnread ? null : "the notification was read or replaced";
    }

    private bool IsToSubscriber(Attempt attempt) =>
        Ledger.Messages[GetReference(attempt)].IsPublic
        && !attempt.Payload.Text("id").Contains('.', StringComparison.Ordinal);

    private void CheckAttempt(Attempt attempt)
    {
        var message = Ledger.Messages.GetValueOrDefault(GetReference(attempt));
        Invariant.Holds("withdrawals: no push of a deleted or erased message", message is not null, $"{attempt}");
        var target = IsToSubscriber(attempt) ? attempt.Endpoint : Ledger.FindDevice(attempt.Endpoint)?.Id;
        var key = new PushKey(message.Reference, target ?? "");
        var push = Ledger.Pushes.GetValueOrDefault(key);
        if (push is not { EndedBy: null } && world.PushService.HasEnded(attempt.Endpoint))
        {
            // No browser can receive it, and the product may learn that only now.
            return;
        }

        var evidence = $"{message}: {attempt}";
        Invariant.Holds("notifications: a push is due, and its device subscribed", push is not null, evidence);
        Invariant.Holds($"notifications: no push after {push.EndedBy}", push.EndedBy is null, evidence);
        Invariant.Holds("notifications: no push before its time", attempt.At >= message.Due, evidence);
        Invariant.Holds(
            "notifications: no push after a newer message with its topic",
            !FindOthersOfTopic(key)
                .Exists(other =>
                    other is { IsStopped: false, IsWithdrawn: false }
                    && other.Due > message.Due
                    && attempt.At - Ledger.Pushes[new(other.Reference, key.Target)].OwedSince > s_onTime
                ),
            evidence
        );
        Invariant.Holds(
            "messages: only a push with a topic has the header",
            message.IsFromPublik || message.HasTopic == (attempt.Request.Topic is not null),
            evidence
        );
        Invariant.Holds("notifications: no push after its expiry", attempt.At < push.ExpiresAt, evidence);
        Invariant.Holds(
            "notifications: a retry waits as long as the push service asked",
            attempt.At >= (push.RetryFrom ?? attempt.At),
            evidence
        );
        if (push.BeganInQuietHours || attempt.At - push.OwedSince > s_onTime)
        {
            Invariant.Holds("notifications: no push from a muted sender", !IsMuted(key), evidence);
            Invariant.Holds(
                "notifications: no push in quiet hours",
                GetQuietEnd(key, attempt.At) == attempt.At,
                evidence
            );
        }

        Invariant.Holds(
            "messages: a push is encrypted for its browser",
            Base64Url.EncodeToString(attempt.Request.Auth) == SimulatedPushService.GetAuth(attempt.Endpoint),
            evidence
        );
        CheckContent(attempt, message, evidence);

        Ledger.Pushes[key] = attempt.Response.Kind switch
        {
            PushAnswerKind.Accepted => push with { IsSent = true, EndedBy = "it was sent" },
            PushAnswerKind.Wrong or PushAnswerKind.Gone => push with
            {
                EndedBy = "the push service refused it for good",
            },
            _ => push with { RetryFrom = attempt.At + (attempt.Response.RetryAfter ?? TimeSpan.Zero) },
        };
    }

    private static void CheckContent(Attempt attempt, Message message, string evidence)
    {
        var payload = attempt.Payload;
        Invariant.Agree(
            "messages: a push says what was written",
            evidence,
            (
                "the author",
                (
                    message.Title,
                    message.Link ?? "",
                    message.TopicId ?? "",
                    message.IsUrgent,
                    message.Due.ToUnixTimeMilliseconds()
                )
            ),
            (
                "the push",
                (
                    payload.Text("summary"),
                    payload.Text("url"),
                    payload.Text("topicId"),
                    attempt.Request.Urgency is "high",
                    (long)payload["timestamp"]!
                )
            )
        );
        Invariant.Holds(
            "messages: a push says what was written",
            payload.Text("body") == $"{message.TopicName}\n{message.Body}".Trim(),
            evidence
        );

        var keptUntil = attempt.At.AddSeconds(attempt.Request.TtlSeconds);
        var lifetime = $"{evidence} is kept until {keptUntil:u}";
        Invariant.Holds(
            "notifications: the push service keeps no push beyond its expiry",
            keptUntil <= (message.ValidTo ?? keptUntil),
            lifetime
        );
        Invariant.Holds(
            "notifications: the push service keeps a push for a device that is offline",
            keptUntil + World.Margin >= message.ExpiresAt,
            lifetime
        );
    }

    private void RemoveSubscription(Attempt attempt)
    {
        if (IsToSubscriber(attempt))
        {
            Ledger.Subscribers.Remove(attempt.Endpoint);
        }
        else if (Ledger.FindDevice(attempt.Endpoint) is { } device)
        {
            Ledger.Devices.Remove(device.Id);
        }
    }

    /// <remarks>After an outage, a refused push waits up to an hour, and any other for the queue's pause.</remarks>
    private DateTimeOffset GetDeadline(PushKey key, OwedPush push)
    {
        var delay = push.RetryFrom is null ? SimulatedPushService.RetryAfter : TimeSpan.FromHours(1);
        return GetQuietEnd(key, Later(push.HeldUntil, world.PushService.RecoveredAt + delay + World.Margin));
    }

    private void CheckDeadline(PushKey key, OwedPush push)
    {
        var deadline = GetDeadline(key, push);
        var isExcused = push.IsOptional || world.IsPartnerFailing || deadline + World.Margin > push.ExpiresAt;
        Invariant.Holds(
            "notifications: each due message reaches each subscribed device",
            isExcused || world.Now < deadline,
            $"{Ledger.Messages[key.Reference]} was due by {deadline:u}: {key} {push}"
        );
    }
}
