using Actors.Webhooks;

namespace Actors.Tallying.Tests.Stores;

public abstract partial class CertificateStoreConformance<THarness>
{
    [Fact]
    public async Task Save_InABatchWithAStaleWrite_QueuesOnlyTheEventsOfTheStoredRows()
    {
        var stale = CreateCertificate(_certificateId, 10);
        var fresh = CreateCertificate(Guid.NewGuid(), 10);
        await Store.SaveAsync(stale with { Revision = 11 }, "ABCD1234");
        await Store.SaveAsync(fresh, "ABCD1235");
        await AddWebhookAsync(TicketWebhookEvents.Blocked);

        var stored = await Task.WhenAll(BlockAsync(stale), BlockAsync(fresh));

        Assert.Equal([false, true], stored);
        Assert.Equal([fresh.Id], await ListReportedAsync());

        Task<bool> BlockAsync(CertificateInfo previous)
        {
            var next = previous with { Blocked = true, Revision = 11 };
            var events = new TicketWebhookEvents(Actor.Product, Storage.Clock.GetUtcNow()).FromChange(previous, next);
            return Store.SaveAsync(next, "ABCD1234", events: events);
        }
    }

    [Fact]
    public async Task Add_RepeatedOrForSampleData_QueuesNoEvent()
    {
        await AddWebhookAsync(TicketWebhookEvents.Issued);
        var ticket = new NewCertificate(CreateCertificate(_certificateId, 1), "ABCD1234", ImportBaseline: null);
        var sample = CreateCertificate(Guid.NewGuid(), 1, SampleIds.Create(Guid.NewGuid()));

        await Store.AddAsync([ticket]);
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        await Store.AddAsync([ticket]);
        await Store.AddAsync([ticket with { Certificate = sample }]);

        Assert.Equal([_certificateId], await ListReportedAsync());
    }

    [Fact]
    public async Task ScanFeed_EntryMovedTwiceAndUndone_ReportsItOnceUnderItsOwnId()
    {
        var scans = new SampleScans(Storage);
        var second = Guid.NewGuid();
        var third = Guid.NewGuid();
        var entry = await scans.EnterAsync(_certificateId);
        await scans.MoveAsync(_certificateId, second);
        await scans.MoveAsync(second, third);
        var copies = await Storage.GetService<PassageStore>().ReadHistoryAsync(third, Cancellation);
        await scans.UndoAsync(copies.Single(row => row.Scan.IsPassage));

        var batch = await Storage
            .GetService<IWebhookFeed>()
            .ReadAsync([new UnreadRange("expo", After: 0, long.MaxValue)], limit: 99, campaigns: [], Cancellation);

        Assert.Equal(
            ["tally.entry", "tally.first_entry", "tally.entry_undone"],
            batch.Events.Select(raised => raised.Type)
        );
        Assert.Equal(
            $$"""[{"certificate":"{{third}}","campaign":"expo","ticket":"{{_certificateId}}","scan":"{{entry.Scan.EventId}}","zone":"main"}]""",
            JsonNode.Parse(batch.Events[^1].Body)!["data"]!["items"]!.ToJsonString()
        );
    }

    [Fact]
    public async Task EntriesUsed_BeforeAndAfterThePassagesHaveMoved_IsTheSame()
    {
        var scans = new SampleScans(Storage);
        var replacement = Guid.NewGuid();
        await scans.MoveAsync(_certificateId, replacement);
        var late = await scans.EnterAsync(_certificateId);
        Assert.Equal(1, await CountAsync());

        await scans.AppendAsync(
            replacement,
            late.Scan with
            {
                EventId = Guid.NewGuid(),
                RelatedEventId = late.Scan.EventId,
            }
        );

        Assert.Equal(1, await CountAsync());

        async Task<int> CountAsync() =>
            Assert
                .Single(await Storage.GetService<AttendanceStore>().FindAsync("expo", [replacement], Cancellation))
                .EntriesUsed;
    }

    private async Task AddWebhookAsync(WebhookEventType type)
    {
        var hook = new Webhook("crm", "CRM", "https://example.org/in", type.Name, "it@example.org", "secret", "");
        Assert.True(await Storage.GetService<WebhookStore>().AddAsync(hook, Cancellation));
    }

    private async Task<List<Guid>> ListReportedAsync()
    {
        var waiting = await Storage.GetService<WebhookQueue>().ReadWaitingAsync("crm", limit: 9, Cancellation);
        return
        [
            .. waiting
                .SelectMany(delivery => JsonNode.Parse(delivery.Body)!["data"]!["items"]!.AsArray())
                .Select(item => (Guid)item!["certificate"]!),
        ];
    }
}
