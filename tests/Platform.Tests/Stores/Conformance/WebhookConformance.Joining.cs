using Actors.Webhooks;

namespace Actors.Platform.Tests.Stores;

public abstract partial class WebhookConformance<THarness>
{
    private static readonly Actor s_importer = new Actor(ActorKind.Staff).Through(ParentOperation.Import);

    private int _writes;

    [Fact]
    public async Task BulkChange_WrittenInPieces_IsSentInEventsOfAThousandInOrder()
    {
        await AddWebhookAsync("crm", "thing.issued thing.changed");
        foreach (var ids in Enumerable.Range(1, 2_100).Chunk(50))
        {
            await QueueChangeAsync("issued", s_importer, ids);
        }

        await QueueChangeAsync("changed", new(ActorKind.ApiKey), 7);

        var sent = await SendAllAsync();
        Assert.Equal([1_000, 1_000, 100, 1], sent.Select(item => item.Ids.Count));
        Assert.Equal(Enumerable.Range(1, 2_100).Append(7), sent.SelectMany(item => item.Ids));
    }

    [Fact]
    public async Task BulkChange_OfSeveralKinds_KeepsTheOrderOfEachRecordAndOfOperations()
    {
        await AddWebhookAsync("crm", "thing.issued thing.changed");
        await QueueChangeAsync("changed", s_importer, 1);
        await QueueChangeAsync("issued", s_importer, 2);
        await QueueChangeAsync("changed", s_importer, 3);
        await QueueChangeAsync("changed", s_importer, 2);
        await QueueChangeAsync("changed", s_importer.Through(ParentOperation.Undo), 1);

        Assert.Equal(
            ["thing.changed 1,3", "thing.issued 2", "thing.changed 2", "thing.changed 1"],
            (await SendAllAsync()).Select(item => $"{item.Type} {string.Join(',', item.Ids)}")
        );
    }

    [Fact]
    public async Task BulkChange_WhileItGrows_Waits_AndAClosedEventTakesNoMore()
    {
        await AddWebhookAsync("crm", "thing.issued");
        var joiner = new WebhookJoiner(Storage.GetService<Tables>());
        await QueueChangeAsync("issued", s_importer, 1);
        Assert.False(await joiner.TryCloseHeadAsync("crm", Cancellation));
        await QueueChangeAsync("issued", s_importer, 2);
        Assert.False(await joiner.TryCloseHeadAsync("crm", Cancellation));

        Assert.True(await joiner.TryCloseHeadAsync("crm", Cancellation));
        await QueueChangeAsync("issued", s_importer, 3);

        Assert.Equal(["1,2", "3"], (await SendAllAsync()).Select(item => string.Join(',', item.Ids)));
    }

    [Fact]
    public async Task Change_OfACampaign_ReachesOnlyTheWebhooksThatMayHearOfIt()
    {
        await AddWebhookAsync("all", "thing.issued");
        await AddWebhookAsync("own", Webhook.FormatEvents(["thing.issued"], ["gala", "a_b"]));
        await AddWebhookAsync("other", Webhook.FormatEvents(["thing.issued"], ["a-b", "a_bc", "thing.issued"]));
        var events = CreateChangeType("issued").Create("1", Now, new(ActorKind.Staff), [new(1)], campaign: "a_b");

        await Storage
            .GetService<Tables>()
            .WriteAsync([WebhookOutbox.Queue(Storage.GetService<Tables>(), events)], Cancellation);

        Assert.Equal(1, await Queue.CountWaitingAsync("all", Cancellation));
        Assert.Equal(1, await Queue.CountWaitingAsync("own", Cancellation));
        Assert.Equal(0, await Queue.CountWaitingAsync("other", Cancellation));
    }

    private static ChangeEventType<ChangedThing> CreateChangeType(string kind) =>
        new($"thing.{kind}", Translatable("Events"));

    private Task QueueChangeAsync(string kind, Actor actor, params int[] ids) =>
        Queue.AddAsync(
            "crm",
            CreateChangeType(kind).Create($"{++_writes}", Now, actor, ids.Select(id => new ChangedThing(id))),
            Cancellation
        );

    private async Task<List<(string Type, List<int> Ids)>> SendAllAsync()
    {
        var joiner = new WebhookJoiner(Storage.GetService<Tables>());
        List<(string, List<int>)> sent = [];
        while (await Queue.CountWaitingAsync("crm", Cancellation) > 0)
        {
            if (await joiner.TryCloseHeadAsync("crm", Cancellation))
            {
                var next = Assert.Single(await Queue.ReadWaitingAsync("crm", limit: 1, Cancellation));
                Assert.True(await Queue.IsReadyAsync("crm", next.Id, Cancellation));
                var items = JsonNode.Parse(next.Body)!["data"]!["items"]!.AsArray();
                sent.Add((next.Type, [.. items.Select(item => (int)item!["id"]!)]));
                await Queue.RequeueOrSkipAsync("crm", next.Id, requeue: false, Cancellation);
            }
        }

        return sent;
    }

    private sealed record ChangedThing(int Id);
}
