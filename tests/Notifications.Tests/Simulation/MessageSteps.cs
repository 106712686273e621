using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>When a message is to be sent. The values are minutes.</summary>
internal enum Timing
{
    Now = 0,
    InAnHour = 60,
    Tomorrow = 24 * 60,
}

/// <summary>For how long a message matters.</summary>
internal enum Lifetime
{
    Lasting,
    RelevantForTwoHours,
    RelevantForTwoDays,
}

/// <summary>Chooses among the messages that a step can concern, in the order of their times.</summary>
[Subject]
internal enum Which
{
    First,
    Second,
    Last,
}

/// <summary>What a user does with a notification.</summary>
internal enum Reading
{
    ReadOnPage,
    DismissOnPage,
    ReadOnDevice,
    DismissOnDevice,
}

/// <summary>What the steps about messages share.</summary>
internal static class MessageSteps
{
    public static T? Pick<T>(this List<T> items, Which which)
        where T : class => which is Which.Last ? items.LastOrDefault() : items.ElementAtOrDefault((int)which);

    public static Message Draft(TownWorld world, Audience to, Senders sender, Timing timing, Lifetime lifetime)
    {
        var minute = world.Now.AddTicks(-(world.Now.UtcTicks % TimeSpan.TicksPerMinute)).AddMinutes((int)timing);
        return world.Draft(to, sender, timing is Timing.Now ? world.Now : minute) with
        {
            ValidTo = lifetime switch
            {
                Lifetime.RelevantForTwoHours => minute.AddHours(2),
                Lifetime.RelevantForTwoDays => minute.AddDays(2),
                _ => null,
            },
        };
    }

    public static NewNotification ToRequest(this Message message) =>
        new($"{message.Sender}", message.Title, message.Body, message.Id)
        {
            User = message.Users is [var only] ? TownWorld.GetUserId(only) : null,
            Users = message.To is Audience.ToBoth ? [.. message.Users.Select(TownWorld.GetUserId)] : null,
            Group = message.To is Audience.ToGroup ? TownWorld.Group : null,
            TopicId = message.TopicId,
            Everyone = message.To is Audience.ToEveryone,
            Url = message.Link,
            Urgency = message.IsUrgent ? "high" : null,
            Topic = message.HasTopic ? "news" : null,
            ValidFrom = message.Due > message.WrittenAt ? message.Due : null,
            ValidTo = message.ValidTo,
        };

    /// <summary>Notes an accepted message. The product's clock dates one that is sent at once.</summary>
    public static async Task NoteAsync(this TownWorld world, Message message, string reference)
    {
        var listed = await world.ReadMessageAsync(reference);
        var isImmediate = message.Due <= message.WrittenAt && listed.Due >= message.Due && listed.Due <= world.Now;
        world.Ledger.Save(message with { Reference = reference, Due = isImmediate ? listed.Due : message.Due });
    }
}

/// <summary>The portal sends a message.</summary>
[Step(StepAttribute.Basics, "POST /api/notifications", Weight = 35)]
internal sealed record Send(
    Audience To,
    Timing Timing,
    Lifetime Lifetime,
    bool IsUrgent,
    bool HasShortTtl,
    bool HasTopic
) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.CanAddress(To) && !(IsUrgent && HasShortTtl);

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var draft = MessageSteps.Draft(world, To, Senders.Library, Timing, Lifetime);
        var message = draft with
        {
            Id = draft.Title,
            IsUrgent = IsUrgent,
            HasTopic = HasTopic,
            TimeToLive = HasShortTtl ? TimeSpan.FromHours(4) : draft.TimeToLive,
        };
        var request = message.ToRequest() with { Ttl = HasShortTtl ? (int)message.TimeToLive.TotalSeconds : null };
        (await world.Staff.PostAsync("/api/notifications", request)).Required();
        await world.NoteAsync(message, TownWorld.GetReference(message.Id));
        return Outcome.Done;
    }
}

/// <summary>Staff write a message in the console.</summary>
[Step(StepAttribute.Basics, Weight = 25)]
internal sealed record Write(Audience To, Timing Timing, Lifetime Lifetime) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.CanAddress(To) && To is not Audience.ToBoth;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var message = MessageSteps.Draft(world, To, Senders.TownHall, Timing, Lifetime);
        var request = message.ToRequest();
        var id = "";
        var outcome = await world.UseConsoleAsync<NotificationService>(async service =>
            id = await service.SendAsync(world.Clerk, request, request.ToCommand(), key: message.Title)
        );
        Invariant.Holds("a valid request succeeds", outcome is Outcome.Done, $"{message}");
        await world.NoteAsync(message, TownWorld.GetReference(id));
        return outcome;
    }
}

/// <summary>The portal uses the ID of an earlier message for another text.</summary>
[Step("recall", "POST /api/notifications", Weight = 3)]
internal sealed record ReuseId(Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => Find(world) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var reply = await world.Staff.PostAsync(
            "/api/notifications",
            new NewNotification("Library", "Other", Id: Find(world)!.Id, Everyone: true)
        );
        Invariant.Holds("notifications: one ID is one message", reply.Status is HttpStatusCode.Conflict, $"{reply}");
        return Outcome.NoEffect;
    }

    private Message? Find(TownWorld world) => world.Ledger.FindMessages(message => message.Id is not null).Pick(Which);
}

/// <summary>A form in Publik changes its status, which replaces the earlier notification about it.</summary>
[Step("inbox", "POST /api/notification/add", Weight = 12)]
internal sealed record SendFromPublik(Person User) : Step<TownWorld>
{
    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var message = world.Draft(User is Person.Ada ? Audience.ToAda : Audience.ToBob, Senders.Library, world.Now) with
        {
            IsFromPublik = true,
        };
        var request = new
        {
            id = "form-1",
            summary = message.Title,
            message.Body,
            url = message.Link,
            origin = $"{message.Sender}",
            name_ids = new[] { TownWorld.GetUserId(User) },
        };
        (await world.Staff.PostAsync("/api/notification/add/", request)).Required();

        var notifications = world.Ledger.Notifications;
        foreach (
            var key in notifications
                .Keys.Where(key => key.User == User && world.Ledger.Messages[key.Reference].IsFromPublik)
                .ToList()
        )
        {
            notifications[key] = notifications[key] with { IsReplaced = true };
        }

        var found = await world.Staff.ListAsync($"/api/push/messages?search={message.Title}");
        Invariant.Holds("views: a search finds a message by its title", found.Count == 1, $"{message}");
        await world.NoteAsync(message, found[0].Text("reference"));
        return Outcome.Done;
    }
}

/// <summary>Staff stop a message that is scheduled or still being sent.</summary>
[Step("recall", "POST /api/push/messages/{reference}/stop", Weight = 15)]
internal sealed record Stop(Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => Find(world) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var message = Find(world)!;
        var status = (await world.ReadMessageAsync(message.Reference)).Status;
        var reply = await world.Staff.PostAsync($"/api/push/messages/{message.Reference}/stop");
        var isStoppable = status is PushMessageStatus.Scheduled or PushMessageStatus.Sending;
        Invariant.Holds(
            "notifications: exactly the unfinished messages can be stopped",
            reply.IsSuccess == isStoppable,
            $"{status}: {reply}"
        );
        world.Ledger.Save(message with { IsStopped = reply.IsSuccess });
        return reply.Outcome;
    }

    private Message? Find(TownWorld world) =>
        world
            .Ledger.FindMessages(message =>
                message.IsScheduled
                || world.Ledger.Pushes.Any(push =>
                    push.Key.Reference == message.Reference && push.Value.EndedBy is null
                )
            )
            .Pick(Which);
}

/// <summary>Staff take a message off the subscription page and out of users' lists.</summary>
[Step("recall", "POST /api/push/messages/{reference}/withdraw")]
internal sealed record Withdraw(Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => Find(world) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var message = Find(world)!;
        world.Ledger.Save(message with { IsWithdrawn = true, IsStopped = message.IsStopped || !message.HasStarted });
        return (await world.Staff.PostAsync($"/api/push/messages/{message.Reference}/withdraw")).Required().Outcome;
    }

    private Message? Find(TownWorld world) =>
        world.Ledger.FindMessages(message => message is { IsPublic: true, IsWithdrawn: false }).Pick(Which);
}

/// <summary>An administrator erases a message to several recipients, with all dates that have its text.</summary>
[Step("erasure")]
internal sealed record EraseMessage(Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => Find(world) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var title = Find(world)!.Title;
        var outcome = await world.EraseAsync(title, "notification-message");
        Invariant.Holds("views: a search finds a message by its title", outcome is Outcome.Done, title);

        // An extension then goes on from the last date that remains, and must not bring the erased text back.
        var erased = world.Ledger.FindMessages(message => message.Title == title);
        world
            .Series.FindAll(series => erased.Exists(date => date.Series == series.Id))
            .ForEach(series => series.Rule = null);
        world.NoteErasure(ledger => ledger.DeleteMessages(message => message.Title == title));
        return outcome;
    }

    private Message? Find(TownWorld world) =>
        world
            .Ledger.FindMessages(message =>
                message.To is not (Audience.ToAda or Audience.ToBob) && !message.IsOutcomeLost
            )
            .Pick(Which);
}

/// <summary>A user reads or dismisses a notification.</summary>
[Step("inbox", "POST /push/notifications/{id}/ack", "POST /push/notifications/{id}/forget", Weight = 35)]
internal sealed record Read(Person User, Which Which, Reading How) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => FindId(world) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var id = FindId(world)!;
        var mark = How is Reading.ReadOnPage or Reading.ReadOnDevice
            ? NotificationMark.Acknowledged
            : NotificationMark.Forgotten;
        var devices = world
            .Ledger.Devices.Values.Where(device => device.User == User)
            .OrderBy(device => device.Endpoint, StringComparer.Ordinal)
            .ToList();
        var acting = How is Reading.ReadOnDevice or Reading.DismissOnDevice ? devices.LastOrDefault() : null;
        var client = acting is null ? await world.SignInAsync(User) : world.Public.WithToken(acting.Token);
        (
            await client.PostAsync(
                $"/push/notifications/{id}/{(mark is NotificationMark.Forgotten ? "forget" : "ack")}"
            )
        ).Required();

        var reference = TownWorld.GetReference(id);
        var notification = world.Ledger.Notifications[(reference, User)];
        if (notification.Mark == mark)
        {
            return Outcome.NoEffect;
        }

        world.Ledger.Notifications[(reference, User)] = notification with { Mark = mark };
        return Outcome.Done;
    }

    private string? FindId(TownWorld world) => world.Inboxes[User].Pick(Which);
}

/// <summary>A user tries to dismiss the other user's notification.</summary>
[Step("inbox", "POST /push/notifications/{id}/forget", Weight = 4)]
internal sealed record DismissForOther(Person Owner, Which Which) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.Inboxes[Owner].Pick(Which) is not null;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var stranger = await world.SignInAsync(Owner is Person.Ada ? Person.Bob : Person.Ada);
        var reply = await stranger.PostAsync($"/push/notifications/{world.Inboxes[Owner].Pick(Which)}/forget");
        Invariant.Holds(
            "bystanders: a notification is only its user's",
            reply.Status is HttpStatusCode.NotFound,
            $"{reply}"
        );
        return Outcome.NoEffect;
    }
}

/// <summary>A service worker reports that it has shown the newest notification that it was sent.</summary>
[Step("inbox", "POST /push/notifications/{id}/shown")]
internal sealed record ReportShown(Browser Browser) : DeviceStep(Browser)
{
    protected override bool IsPossibleIn(TownWorld world) =>
        world.FindDevice(Browser) is { } device && FindId(world, device) is not null;

    protected override async Task<Outcome> RunOnAsync(TownWorld world, Device device)
    {
        var id = FindId(world, device)!;
        var key = new PushKey(TownWorld.GetReference(id), device.Id);
        world.Ledger.Pushes[key] = world.Ledger.Pushes[key] with { IsShown = true };
        return (await world.Public.WithToken(device.Token).PostAsync($"/push/notifications/{id}/shown"))
            .Required()
            .Outcome;
    }

    private static string? FindId(TownWorld world, Device device) =>
        world
            .Inboxes[device.User]
            .Find(id =>
                world.Ledger.Pushes.GetValueOrDefault(new(TownWorld.GetReference(id), device.Id)) is { IsSent: true }
            );
}
