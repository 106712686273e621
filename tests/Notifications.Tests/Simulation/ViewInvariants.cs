using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>Reads each view once, and compares it with the <see cref="Ledger"/>.</summary>
internal sealed class ViewInvariants(TownWorld world)
{
    private const int MaxNews = 20;
    private const int MaxScheduledOfUser = 20;

    private static readonly ListQuery s_all = new(Limit: 1_000);

    private readonly Dictionary<string, string> _facts = [];

    private Ledger Ledger => world.Ledger;

    private PushHistoryService History => world.Get<PushHistoryService>();

    public async Task<Dictionary<string, string>> CheckAsync(Step? step)
    {
        // This comes first, because a user who opens the list gets the messages to everyone again.
        if (step is EraseUser erasure && !Ledger.Notifications.Keys.Any(key => key.User == erasure.User))
        {
            var found = await world.Staff.PostAsync(
                "/api/privacy/search",
                new { term = TownWorld.GetUserId(erasure.User) }
            );
            var records = found.Required().Json.Items("groups").SelectMany(group => group.Items("records"));
            Invariant.Holds("withdrawals: nothing is found of an erased user", !records.Any(), found.Text);
        }

        await CheckAudiencesAsync();
        await CheckMessagesAsync();
        await CheckPortalAsync();
        foreach (var user in Enum.GetValues<Person>())
        {
            await CheckUserAsync(user);
            await CheckInboxAsync(user);
            await CheckReceiptsAsync(user);
        }

        foreach (var browser in Enum.GetValues<Browser>())
        {
            await CheckSubscriberAsync(browser);
        }

        return _facts;
    }

    private static string Join(IEnumerable<string> items) => string.Join("; ", items.Order(StringComparer.Ordinal));

    private static void Compare(
        string invariant,
        string subject,
        IEnumerable<string> expected,
        IEnumerable<string> shown
    ) => Invariant.Agree(invariant, subject, ("the ledger", Join(expected)), ("the product", Join(shown)));

    private string Name(string reference) =>
        Ledger.Messages.TryGetValue(reference, out var message) ? $"message {message.Number}" : "an unknown message";

    private List<OwedPush> GetPushes(string reference) =>
        [.. Ledger.Pushes.Where(push => push.Key.Reference == reference).Select(push => push.Value)];

    private async Task CheckAudiencesAsync()
    {
        var topics = world.Get<TopicService>();
        var listed = (await topics.ListTopicsAsync(world.Clerk, s_all, World.Cancellation)).Items;
        Compare(
            "views: the topics have their subscribers",
            "topics",
            Ledger.Topics.Values.Select(topic =>
                $"{topic.Name} {Ledger.Subscribers.Values.Count(ids => ids.Contains(topic.Id))}"
            ),
            listed.Select(topic => $"{topic.Name} {topic.Devices}")
        );
        Compare(
            "views: citizens are offered the topics",
            "topics",
            listed.Select(topic => topic.Name),
            (await world.Public.ListAsync("/push/topics")).Select(topic => topic.Text("name"))
        );
        Invariant.Agree(
            "views: everyone counts each browser once",
            "devices",
            (
                "the ledger",
                Ledger
                    .Devices.Values.Select(device => device.Endpoint)
                    .Union(Ledger.Subscribers.Keys, StringComparer.Ordinal)
                    .Count()
            ),
            ("the product", (await topics.CountEveryoneAsync(world.Clerk, World.Cancellation)).Devices)
        );

        var members = await world.Staff.ListAsync($"/api/groups/{TownWorld.Group}/members");
        Compare(
            "views: the group has its members",
            "members",
            Ledger.Members.Keys.Select(TownWorld.GetUserId),
            members.Select(member => member.Text("user"))
        );
        _facts["topics"] = Join(listed.Select(topic => topic.Name));
        _facts["members"] = Join(members.Select(member => $"{member["user"]} since {member["added"]}"));
    }

    private async Task CheckMessagesAsync()
    {
        var past = (await History.ListMessagesAsync(world.Clerk, s_all, World.Cancellation)).Items;
        var upcoming = (
            await History.ListUpcomingMessagesAsync(world.Clerk, seriesId: null, s_all, World.Cancellation)
        ).Items;

        // A restore can bring back a date that was skipped and then deleted. It stays skipped.
        bool IsTracked(ListedMessage listed) =>
            Ledger.Messages.TryGetValue(listed.Reference, out var message)
                ? !message.IsOutcomeLost
                : !(listed.Skipped && world.Installation.WasRestored);

        Compare(
            "views: the history has exactly the messages that were written",
            "messages",
            Ledger
                .FindMessages(message => !message.IsOutcomeLost && (message.Series is null || message.Due <= world.Now))
                .Select(message => Name(message.Reference)),
            past.Where(IsTracked).Select(listed => Name(listed.Reference))
        );
        Compare(
            "views: upcoming has exactly the scheduled messages and skipped dates",
            "messages",
            Ledger
                .FindMessages(message =>
                    !message.HasStarted && message.Due > world.Now && (message.Series is not null || !message.IsStopped)
                )
                .Select(message => Name(message.Reference)),
            upcoming.Where(IsTracked).Select(listed => Name(listed.Reference))
        );
        foreach (var listed in past.Concat(upcoming).Where(IsTracked))
        {
            CheckMessage(Ledger.Messages[listed.Reference], listed);
            CheckStatus(Ledger.Messages[listed.Reference], listed);
        }
    }

    private void CheckMessage(Message message, ListedMessage listed)
    {
        Invariant.Agree(
            "views: a message is listed as it was written",
            $"{message}",
            (
                "the author",
                (
                    message.Title,
                    message.Body,
                    message.IsUrgent,
                    message.Due,
                    message.ValidTo,
                    message.TopicId,
                    message.Series
                )
            ),
            (
                "the list",
                (
                    listed.Summary,
                    listed.Body,
                    listed.Urgent,
                    listed.Due,
                    listed.ValidTo,
                    listed.TopicId,
                    listed.SeriesId
                )
            )
        );
        Invariant.Holds(
            "views: staff see no link that can be personal",
            listed.Link is null || message.Users.IsEmpty,
            $"{listed}"
        );
        Invariant.Holds(
            "views: a message is marked as withdrawn",
            listed.Withdrawn == message.IsWithdrawn || (listed.Withdrawn && message.IsStopped),
            $"{listed}"
        );
        if (message is { IsScheduled: true, TopicId: not null })
        {
            var topic = Ledger.Topics.Values.FirstOrDefault(topic => topic.Id == message.TopicId);
            Invariant.Holds(
                "views: a scheduled message has its topic's name",
                listed.TopicName == topic?.Name,
                $"{listed}"
            );
        }

        _facts[Name(message.Reference)] = $"{listed.Summary} at {listed.Due:u} until {listed.ValidTo:u}";
    }

    private void CheckStatus(Message message, ListedMessage listed)
    {
        var pushes = GetPushes(message.Reference);
        var reached = pushes.Count(push => push.IsSent);
        var finished = reached > 0 ? PushMessageStatus.Sent : PushMessageStatus.NotDelivered;

        // The product notices an expiry only when a push's turn comes, which a paused queue can delay.
        var mayBeWaiting = pushes.Exists(push => push.EndedBy is null && world.Now < push.ExpiresAt.AddHours(2));

        // It gives up early if the next attempt would be too late.
        var isWaiting = pushes.Exists(push =>
            push is { EndedBy: null, IsOptional: false }
            && new[] { world.Now, push.HeldUntil }.Max().AddHours(2) < push.ExpiresAt
        );
        PushMessageStatus[] possible = message switch
        {
            { IsStopped: true } => [PushMessageStatus.Stopped],
            { IsWithdrawn: true } => [PushMessageStatus.Stopped, finished],
            { HasStarted: false } => [PushMessageStatus.Scheduled],
            _ when isWaiting => [PushMessageStatus.Sending],
            _ when mayBeWaiting || HasEndedSubscriber(message) => [PushMessageStatus.Sending, finished],
            _ => [finished],
        };
        var mayBeRead = possible.Contains(PushMessageStatus.NotDelivered) && IsReadByAnyone(message);
        Invariant.Holds(
            "views: a message's status says what happened",
            possible.Contains(listed.Status) || (mayBeRead && listed.Status is PushMessageStatus.Read),
            $"{message} is {listed.Status}: {string.Join(", ", pushes)}"
        );
        Invariant.Agree(
            "views: a message counts the devices that it reached",
            $"{message}",
            ("the push service", reached),
            ("the list", listed.Reached)
        );
    }

    private bool IsReadByAnyone(Message message) =>
        Ledger.Notifications.Any(own =>
            own.Key.Reference == message.Reference && own.Value.Mark is not NotificationMark.None
        );

    /// <summary>When a public subscription ends at the push service, each waiting push needs its own 410.</summary>
    private bool HasEndedSubscriber(Message message) =>
        Ledger.Pushes.Any(push =>
            push.Key.Reference == message.Reference
            && push.Value is { User: null, IsSent: false }
            && world.PushService.HasEnded(push.Key.Target)
        );

    /// <summary>The portal asks about its latest message.</summary>
    private async Task CheckPortalAsync()
    {
        if (
            Ledger
                .FindMessages(message => message is { Id: not null, IsOutcomeLost: false })
                .MaxBy(message => message.Number)
            is not { } latest
        )
        {
            return;
        }

        var progress = await world.Staff.GetJsonAsync($"/api/notifications/{latest.Id}");
        Invariant.Agree(
            "views: the portal sees the progress of its message",
            $"{latest}",
            ("the ledger", (latest.Title, !latest.IsScheduled, GetPushes(latest.Reference).Count(push => push.IsSent))),
            ("the portal", (progress.Text("summary"), progress.Flag("done"), progress["counts"]!.Number("sent")))
        );
    }

    private async Task CheckUserAsync(Person user)
    {
        var report = await History.GetUserAsync(world.Clerk, TownWorld.GetUserId(user), World.Cancellation);
        Compare(
            "views: a user has exactly the devices and settings that were chosen",
            $"{user}",
            Ledger
                .Devices.Values.Where(device => device.User == user)
                .Select(device =>
                    $"{device.Id} {TextHash.ToHex(device.Endpoint, bytes: 8)} {device.IsOn} {device.Preferences}"
                )
                .Append($"{Ledger.Preferences[user]}"),
            report
                .Devices.Select(device =>
                    $"{device.Id} {device.EndpointHash} {device.On} "
                    + $"{Preferences.Describe(device.MutedOrigins, device.Quiet)}"
                )
                .Append(Preferences.Describe(report.Preferences.MutedOrigins, report.Preferences.Quiet))
        );

        var scheduled = Ledger.FindMessages(message =>
            message.IsScheduled
            && ((message.To is not Audience.ToBoth && message.Users.Contains(user)) || Ledger.IsInGroup(user, message))
        );
        if (scheduled.Count <= MaxScheduledOfUser)
        {
            Compare(
                "views: staff see what is scheduled for a user",
                $"{user}",
                scheduled.Select(message => Name(message.Reference)),
                report.Scheduled.Select(listed => Name(listed.Reference))
            );
        }
    }

    private async Task CheckReceiptsAsync(Person user)
    {
        var receipts = (
            await History.ListReceivedAsync(world.Clerk, TownWorld.GetUserId(user), s_all, World.Cancellation)
        ).Items;
        foreach (var (key, notification) in Ledger.Notifications.Where(own => own.Key.User == user).ToList())
        {
            if (notification.IsUncertain && receipts.All(receipt => receipt.Message.Reference != key.Reference))
            {
                Ledger.Notifications.Remove(key);
            }
        }

        var expected =
            from own in Ledger.Notifications
            where own.Key.User == user
            let pushes = GetPushes(own.Key.Reference).FindAll(push => push.User == user)
            select Describe(
                own.Key.Reference,
                own.Value.Mark is not NotificationMark.None,
                pushes.Count(push => push.IsSent),
                pushes.Count(push => push.IsShown)
            );
        var shown =
            from receipt in receipts
            let sent = receipt.Devices.Count(device => device.Fate is PushFate.Sent or PushFate.Shown)
            select Describe(
                receipt.Message.Reference,
                receipt.Read is not null,
                sent,
                receipt.Devices.Count(device => device.Fate is PushFate.Shown)
            );
        Compare("views: staff see what a user was sent and has read", $"{user}", expected, shown);
        foreach (var receipt in receipts)
        {
            CheckExpiry(user, receipt);
        }

        string Describe(string reference, bool isRead, int sentCount, int shownCount) =>
            $"{Name(reference)} read {isRead} sent {sentCount} shown {shownCount}";
    }

    private void CheckExpiry(Person user, RecipientOutcome receipt)
    {
        var fates = receipt.Devices.Select(device => device.Fate).ToList();
        var pushes = GetPushes(receipt.Message.Reference).FindAll(push => push.User == user);
        var evidence = $"{Name(receipt.Message.Reference)} is {string.Join(", ", fates)}: {string.Join(", ", pushes)}";
        Invariant.Holds(
            "views: quiet hours are blamed only if they outlast the message",
            fates.Count(fate => fate is PushFate.ExpiredInQuietHours)
                <= pushes.Count(push => push.HeldUntil >= push.ExpiresAt),
            evidence
        );
        Invariant.Holds(
            "views: a delivery is not both waiting and expired",
            receipt.Message is not { User: not null, Done: true, Status: PushMessageStatus.Sending }
                || fates.Exists(fate => fate is not (PushFate.Expired or PushFate.ExpiredInQuietHours)),
            evidence
        );
    }

    private async Task CheckInboxAsync(Person user)
    {
        Ledger.OpenList(user, world.Now);
        var page = await world.SignInAsync(user);
        var inbox = await page.GetJsonAsync("/push/notifications?limit=100");
        var items = inbox.Items("items");
        world.Inboxes[user] = items.ConvertAll(item => item.Text("id"));

        var expected =
            from own in Ledger.Notifications
            let message = Ledger.Messages[own.Key.Reference]
            where own.Key.User == user && message.IsValidAt(world.Now)
            where message is not ({ IsWithdrawn: true } or { IsPublic: true, IsStopped: true })
            where own.Value is { IsReplaced: false, Mark: not NotificationMark.Forgotten }
            let isRead = own.Value.Mark is NotificationMark.Acknowledged
            select $"{Name(message.Reference)} {message.Title} {message.Link} read {isRead}";
        var shown = items.ConvertAll(item =>
            $"{Name(TownWorld.GetReference(item.Text("id")))} {item["summary"]} {item["url"]} read {item.Flag("acked")}"
        );
        Compare("views: a user's list has exactly the valid messages", $"{user}", expected, shown);
        Invariant.Agree(
            "views: the unread notifications are counted",
            $"{user}",
            ("the list", items.Count(item => !item.Flag("acked"))),
            ("the count", inbox.Number("unread")),
            ("the devices", (await page.GetJsonAsync("/push/notifications/unread"))["items"]!.AsArray().Count),
            ("the filter", (await page.ListAsync("/push/notifications?limit=100&new=true")).Count)
        );

        var times = items.ConvertAll(item => item.Time("created"));
        Invariant.Holds(
            "views: a user's list has the newest first",
            times.SequenceEqual(times.OrderDescending()),
            inbox.ToJsonString()
        );
        _facts[$"list of {user}"] = Join(shown);
        await CheckPagingAsync(page, world.Inboxes[user]);
        await CheckDeliveriesAsync(page, user);
    }

    private static async Task CheckPagingAsync(Client page, List<string> ids)
    {
        if (ids.Count < 2)
        {
            return;
        }

        var first = await page.GetJsonAsync("/push/notifications?limit=1");
        var rest = await page.ListAsync($"/push/notifications?limit=100&cursor={first["cursor"]}");
        var paged = first.Items("items").Concat(rest).Select(item => item.Text("id"));
        Invariant.Holds(
            "views: the pages of a user's list add up to it",
            paged.SequenceEqual(ids, StringComparer.Ordinal),
            first.ToJsonString()
        );
    }

    /// <summary>A user asks which devices the newest notification has reached.</summary>
    private async Task CheckDeliveriesAsync(Client page, Person user)
    {
        if (world.Inboxes[user] is not [var id, ..])
        {
            return;
        }

        var expected =
            from push in Ledger.Pushes
            where push.Key.Reference == TownWorld.GetReference(id)
            where push.Value.User == user && push.Value.IsSent
            select push.Key.Target;
        var sent = (await page.ListAsync($"/push/notifications/{id}/deliveries")).Where(delivery =>
            delivery.Text("state") is "sent"
        );
        Compare(
            "views: a user sees which devices were reached",
            $"{user}",
            expected,
            sent.Select(delivery => delivery.Text("deviceId"))
        );
    }

    private async Task CheckSubscriberAsync(Browser browser)
    {
        var endpoint = world.PushService.GetEndpoint(browser);
        if (!Ledger.Subscribers.TryGetValue(endpoint, out var topicIds))
        {
            return;
        }

        var page = await world
            .Get<TopicSubscriptionService>()
            .GetAsync(new(endpoint, SimulatedPushService.GetAuth(endpoint)), World.Cancellation);
        Compare(
            "views: a subscriber has the chosen topics",
            $"{browser}",
            topicIds.Where(Ledger.HasTopic),
            page.TopicIds
        );

        var news = Ledger.FindMessages(message =>
            message is { IsStopped: false, IsWithdrawn: false }
            && message.Due <= world.Now
            && message.IsValidAt(world.Now)
            && Ledger.IsSubscribed(endpoint, message)
        );
        if (news.Count <= MaxNews)
        {
            Compare(
                "views: a subscriber reads exactly the valid messages",
                $"{browser}",
                news.Select(message => $"{message.Title} {message.Due.UtcDateTime:u}"),
                page.Messages.Select(message => $"{message.Summary} {message.SentAt.UtcDateTime:u}")
            );
        }
    }
}
