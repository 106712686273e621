using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>The topics that a citizen ticks.</summary>
internal enum Choice
{
    OnlyBins,
    OnlyRoads,
    BothTopics,
}

/// <summary>What the portal does with the group.</summary>
internal enum GroupChange
{
    Add,
    Remove,
    ReplaceWith,
    ReplaceWithBoth,
    Clear,
}

/// <summary>Staff create a topic, or rename it if it exists.</summary>
[Step("topics", "POST /api/push/topics", "PUT /api/push/topics/{topicId}")]
internal sealed record SaveTopic(Topic Topic) : Step<TownWorld>
{
    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var name = $"{Topic} {world.NextNumber()}";
        var reply = world.Ledger.Topics.TryGetValue(Topic, out var known)
            ? await world.Staff.PutAsync($"/api/push/topics/{known.Id}", new { name })
            : await world.Staff.PostAsync("/api/push/topics", new { name });
        world.Ledger.Topics[Topic] = new(reply.Required().Json.Text("id"), name);
        return Outcome.Done;
    }
}

/// <summary>Staff remove a topic.</summary>
[Step("topics", "DELETE /api/push/topics/{topicId}", Weight = 6)]
internal sealed record RemoveTopic(Topic Topic) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.Ledger.Topics.ContainsKey(Topic);

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var reply = await world.Staff.DeleteAsync($"/api/push/topics/{world.Ledger.Topics[Topic].Id}");
        world.Ledger.Topics.Remove(Topic);
        world.Ledger.EndSchedule(Topic is Topic.Bins ? Audience.ToBins : Audience.ToRoads);
        return reply.Required().Outcome;
    }
}

/// <summary>A citizen saves the subscription page.</summary>
[Step("topics", "PUT /push/topic-subscription", Weight = 25)]
internal sealed record ChooseTopics(Browser Browser, Choice Choice) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => !GetTopicIds(world).IsEmpty;

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var endpoint = world.PushService.GetEndpoint(Browser);
        var request = new TopicSubscriptionRequest(SimulatedPushService.GetSubscription(endpoint), GetTopicIds(world));
        world.Ledger.Subscribers[endpoint] = GetTopicIds(world);
        return (await world.NewVisitor().PutAsync("/push/topic-subscription", request)).Required().Outcome;
    }

    private ImmutableArray<string> GetTopicIds(TownWorld world) =>
        [
            .. from topic in world.Ledger.Topics
            where Choice != (topic.Key is Topic.Bins ? Choice.OnlyRoads : Choice.OnlyBins)
            select topic.Value.Id,
        ];
}

/// <summary>A citizen unsubscribes from all topics.</summary>
[Step("topics", "POST /push/topic-subscription/remove", "POST /push/topic-subscription/lookup")]
internal sealed record Unsubscribe(Browser Browser) : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) =>
        world.Ledger.Subscribers.ContainsKey(world.PushService.GetEndpoint(Browser));

    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var endpoint = world.PushService.GetEndpoint(Browser);
        var key = new TopicSubscriptionKey(endpoint, SimulatedPushService.GetAuth(endpoint));
        var page = world.NewVisitor();
        (await page.PostAsync("/push/topic-subscription/lookup", key)).Required();
        world.Ledger.Subscribers.Remove(endpoint);
        return (await page.PostAsync("/push/topic-subscription/remove", key)).Required().Outcome;
    }
}

/// <summary>The portal changes the members of the group.</summary>
[Step(
    "group",
    "POST /api/groups/{id}/members",
    "PUT /api/groups/{id}/members",
    "POST /api/groups/{id}/members/remove",
    "DELETE /api/groups/{id}/members",
    Weight = 30
)]
internal sealed record ChangeGroup(GroupChange Change, Person User) : Step<TownWorld>
{
    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        const string Members = $"/api/groups/{TownWorld.Group}/members";
        var before = world.Ledger.Members.ToDictionary();
        Person[] after = Change switch
        {
            GroupChange.Add => [.. before.Keys.Union([User])],
            GroupChange.Remove => [.. before.Keys.Except([User])],
            GroupChange.ReplaceWith => [User],
            GroupChange.ReplaceWithBoth => Enum.GetValues<Person>(),
            _ => [],
        };
        world.Ledger.Members.Clear();
        Array.ForEach(after, member => world.Ledger.Members[member] = before.GetValueOrDefault(member, world.Now));

        var one = new GroupMembersRequest([TownWorld.GetUserId(User)]);
        var reply = Change switch
        {
            GroupChange.Add => await world.Staff.PostAsync(Members, one),
            GroupChange.Remove => await world.Staff.PostAsync($"{Members}/remove", one),
            GroupChange.Clear => await world.Staff.DeleteAsync(Members),
            _ => await world.Staff.PutAsync(Members, new GroupMembersRequest([.. after.Select(TownWorld.GetUserId)])),
        };
        return reply.Required().Outcome;
    }
}

/// <summary>Staff delete the group, which also ends its scheduled messages.</summary>
[Step("group", "NotificationService.DeleteGroupAsync", Weight = 6)]
internal sealed record DeleteGroup : Step<TownWorld>
{
    protected override bool IsPossibleIn(TownWorld world) => world.Ledger.Members.Count > 0;

    protected override Task<Outcome> RunInAsync(TownWorld world)
    {
        world.Ledger.Members.Clear();
        world.Ledger.EndSchedule(Audience.ToGroup);
        return world.UseConsoleAsync<NotificationService>(service =>
            service.DeleteGroupAsync(world.Clerk, TownWorld.Group)
        );
    }
}

/// <summary>An administrator erases a user, whom the portal may bring back.</summary>
[Step("erasure")]
internal sealed record EraseUser(Person User) : Step<TownWorld>
{
    protected override async Task<Outcome> RunInAsync(TownWorld world)
    {
        var outcome = await world.EraseAsync(TownWorld.GetUserId(User));
        if (outcome is Outcome.Done)
        {
            world.NoteErasure(ledger => ledger.Erase(User));
        }
        else
        {
            var hasRecords =
                world.Ledger.Members.ContainsKey(User)
                || world.Ledger.Devices.Values.Any(device => device.User == User)
                || world.Ledger.Messages.Values.Any(message => message.Users.Contains(User))
                || world.Inboxes[User].Count > 0;
            Invariant.Holds("views: a search finds a user who has records", !hasRecords, $"{User}");
        }

        return outcome;
    }
}
