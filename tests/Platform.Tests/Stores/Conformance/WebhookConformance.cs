using Actors.Operations;
using Actors.Webhooks;

namespace Actors.Platform.Tests.Stores;

public abstract partial class WebhookConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private WebhookStore WebhookStore => Storage.GetService<WebhookStore>();

    private WebhookQueue Queue => Storage.GetService<WebhookQueue>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Event_IsQueuedOnlyForSubscribedWebhooks_AndNotForRejectedOrDuplicateWrites()
    {
        var ledger = Storage.GetService<PrintLedger>();
        await ledger.AddPrintedAsync(member: null, "hall", Now, sheets: 1);
        await AddWebhookAsync("prints", WebhookEventTypes.Printed);
        await AddWebhookAsync("alerts", $"{WebhookEventTypes.Printed}_twice {WebhookEventTypes.AlertOpened}");
        var print = await ledger.AddPrintedAsync(member: null, "hall", Now, sheets: 1);

        foreach (var code in (AlertCode[])[AlertCode.TooLong, AlertCode.EndMissing])
        {
            // Both iterations write the same dossier version and the same print. The second must queue no event.
            var dossier = PermitSample.CreateMinimalDossier("1-1", alerts: [PermitSample.CreateAlert("1-1", code)]);
            await Storage
                .GetService<DossierStore>()
                .WriteAsync(
                    dossier,
                    Cancellation,
                    AlertWebhookEvents.FromAlerts(before: null, dossier, Language.English)
                );
            await ledger.SaveAsync([(print with { Phase = PrintPhase.Open }, print)], Cancellation);
        }

        Assert.Equal(
            PrintWebhookEvents.FromPrint(print).Body,
            Assert.Single(await Queue.ReadWaitingAsync("prints", 9, Cancellation)).Body
        );
        Assert.Contains(
            "\"code\":103",
            Assert.Single(await Queue.ReadWaitingAsync("alerts", 9, Cancellation)).Body,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Scans_MadeAfterSubscribing_AreReadInLogOrderAcrossCampaigns()
    {
        var hook = await AddWebhookAsync("crm", WebhookEventTypes.Printed) with
        {
            Events = WebhookEventTypes.FirstEntry,
        };
        foreach (var campaign in "xbbbacab")
        {
            Storage.Clock.Advance(TimeSpan.FromSeconds(1));
            await EnterAsync($"{campaign}");
            Assert.True(await WebhookStore.UpdateAsync(hook, Cancellation));
        }

        Assert.Equal("bbbacab", await QueueScansAsync(limit: 2));
        Assert.Equal(7, await Queue.CountWaitingAsync("crm", Cancellation));
    }

    [Fact]
    public async Task Scans_MadeBeforeTheWebhookWasAdded_AreNotQueued()
    {
        await EnterAsync("a", "a", "b");
        var hook = await AddWebhookAsync("crm", WebhookEventTypes.FirstEntry);
        await EnterAsync("b");
        Assert.False(await WebhookStore.AddAsync(hook, Cancellation));

        Assert.Equal("b", await QueueScansAsync(limit: 9));
    }

    /// <remarks>The clock stands still, so campaigns with their own counters use the same positions.</remarks>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(9)]
    public async Task Scans_OfCampaignsThatAdvanceUnevenly_AreEachReadOnce(int limit)
    {
        await AddWebhookAsync("crm", WebhookEventTypes.FirstEntry);
        await EnterAsync("a", "a", "a", "a", "b", "c");
        Assert.Equal("aaaabc", string.Concat((await QueueScansAsync(limit)).Order()));

        await EnterAsync("b", "d", "a");

        Assert.Equal("abd", string.Concat((await QueueScansAsync(limit)).Order()));
    }

    [Fact]
    public async Task Scans_ForAWebhookLimitedToCampaigns_AreQueuedOnlyForThose()
    {
        await AddWebhookAsync("crm", Webhook.FormatEvents([WebhookEventTypes.FirstEntry], ["a", "c"]));
        await EnterAsync("a", "b", "c", "b");

        await QueueScansAsync(limit: 9);

        var queued = await Queue.ReadWaitingAsync("crm", 9, Cancellation);
        Assert.Equal("ac", string.Concat(queued.Select(entry => JsonNode.Parse(entry.Body)!["data"]!["campaign"])));
        Assert.Empty(await Storage.GetService<IWebhookFeed>().ListUnreadAsync("crm", Cancellation));
    }

    [Fact]
    public async Task FirstEntry_FollowedByAReturnAndAnotherZone_IsRaisedOnce()
    {
        var scans = new SampleScans(Storage);
        var certificate = Guid.NewGuid();

        await scans.EnterAsync(certificate, zone: "vip");
        await scans.ExitAsync(certificate, zone: "vip");
        await scans.EnterAsync(certificate, zone: "vip");
        await scans.EnterAsync(certificate);

        Assert.Equal(["tally.first_entry vip"], await ReadScanEventsAsync());
    }

    [Fact]
    public async Task Conflict_OpenedByAnEntryOrAnUndo_IsRaisedWithItsReason()
    {
        var scans = new SampleScans(Storage);
        scans.Rules = scans.Rules with { Zones = [new(Zone.MainId), new("vip", Types: ["vip"])] };
        var certificate = Guid.NewGuid();

        await scans.EnterAsync(certificate, zone: "vip");
        await scans.EnterAsync(certificate);
        var exit = await scans.ExitAsync(certificate);
        await scans.EnterAsync(certificate);
        await scans.UndoAsync(exit);

        Assert.Equal(
            ["tally.first_entry vip", "tally.conflict vip wrong-type", "tally.conflict main duplicate"],
            await ReadScanEventsAsync()
        );
    }

    [Theory]
    [InlineData(0, new[] { "tally.first_entry main" })]
    [InlineData(1, new[] { "tally.first_entry main" })]
    [InlineData(2, new[] { "tally.first_entry main", "tally.conflict main duplicate" })]
    public async Task ScanEvents_TicketIsReplaced_AreNotRaisedAgain(int entries, string[] expected)
    {
        var scans = new SampleScans(Storage);
        var lost = Guid.NewGuid();
        var replacement = Guid.NewGuid();
        for (var entry = 0; entry < entries; entry++)
        {
            await scans.EnterAsync(lost);
        }

        await scans.MoveAsync(lost, replacement);
        await scans.ExitAsync(replacement);
        await scans.EnterAsync(replacement);

        Assert.Equal(expected, await ReadScanEventsAsync());
    }

    [Fact]
    public async Task Deliveries_CanBeRecordedSkippedResentAndDeleted()
    {
        var failing = await AddWebhookAsync("crm", WebhookEventTypes.Printed) with { Failures = 1, RetryAt = Now };
        Assert.False(await WebhookStore.AddAsync(failing with { Id = "namesake" }, Cancellation));
        await Queue.AddAsync(
            "crm",
            [
                new("a", WebhookEvent.TestType, 1, "{}"),
                new("b", WebhookEvent.TestType, ColumnTypes.ToTicks(Now), "[42]"),
            ],
            Cancellation
        );
        await Queue.RecordAttemptsAsync("crm", [new("a", 5, "200"), new("b", 6, "tls")], Cancellation);
        await WebhookStore.SaveRetryStateAsync(failing, Cancellation);
        Assert.Equal(failing, Assert.Single(await WebhookStore.ListAsync(Cancellation)));
        Assert.Equal(["b Waiting tls", "a Delivered 200"], await ListDeliveriesAsync());

        Assert.True(await Queue.RequeueOrSkipAsync("crm", "a", requeue: true, Cancellation));
        Assert.True(await Queue.RequeueOrSkipAsync("crm", "b", requeue: false, Cancellation));
        Assert.False(await Queue.RequeueOrSkipAsync("crm", "c", requeue: true, Cancellation));
        await WebhookStore.SaveRetryStateAsync(failing with { Enabled = false, RetryAt = null }, Cancellation);

        Assert.True(await WebhookStore.FindAsync("crm", Cancellation) is { Enabled: true, Failures: 0, RetryAt: null });
        Assert.Equal(["b Skipped tls", "a Waiting 200"], await ListDeliveriesAsync());
        Assert.Equal(["b Skipped tls"], await ListDeliveriesAsync("42"));
        Assert.Equal(1, await Queue.DeleteExpiredAsync(Now, 9, Cancellation));
        Assert.True(
            await WebhookStore.SetEnabledAsync("crm", enabled: false, Cancellation)
                && await WebhookStore.SetSecretAsync("crm", "new", overlapUntil: null, Cancellation)
        );
        Assert.True(await WebhookStore.DeleteAsync("crm", Cancellation));
        Assert.Empty(await ListDeliveriesAsync());
    }

    [Fact]
    public async Task Webhook_DisabledByFailures_KeepsItsFailureCountUntilReenabled()
    {
        var hook = await AddWebhookAsync("crm", WebhookEventTypes.Printed);
        await Queue.AddAsync("crm", [new("a", WebhookEvent.TestType, 1, "{}")], Cancellation);
        await WebhookStore.SaveRetryStateAsync(hook with { Enabled = false, Failures = 12 }, Cancellation);

        await WebhookStore.UpdateAsync(hook with { Url = "https://example.org/repaired" }, Cancellation);
        await Queue.RequeueOrSkipAsync("crm", "a", requeue: true, Cancellation);
        Assert.True(await WebhookStore.FindAsync("crm", Cancellation) is { Enabled: false, Failures: 12 });
        Assert.Equal(new(1, 1, 1, null), await Storage.GetService<StatusStore>().ReadWebhookQueueAsync(Cancellation));

        await WebhookStore.SetEnabledAsync("crm", enabled: true, Cancellation);
        Assert.True(await WebhookStore.FindAsync("crm", Cancellation) is { Enabled: true, Failures: 0 });
        Assert.Equal(new(1, 0, 1, null), await Storage.GetService<StatusStore>().ReadWebhookQueueAsync(Cancellation));
        await WebhookStore.SetEnabledAsync("crm", enabled: false, Cancellation);
        Assert.Equal(new(0, 0, 0, null), await Storage.GetService<StatusStore>().ReadWebhookQueueAsync(Cancellation));
    }

    private async Task EnterAsync(params string[] campaigns)
    {
        foreach (var campaign in campaigns)
        {
            await new SampleScans(Storage) { Campaign = campaign }.EnterAsync(Guid.NewGuid());
        }
    }

    private async Task<string> QueueScansAsync(int limit) =>
        string.Concat(await WebhookScans.QueueAsync(Storage, "crm", limit, field: "campaign"));

    private async Task<IEnumerable<string>> ReadScanEventsAsync()
    {
        var batch = await Storage
            .GetService<IWebhookFeed>()
            .ReadAsync([new UnreadRange("expo", After: 0, long.MaxValue)], limit: 99, campaigns: [], Cancellation);
        return batch
            .Events.Where(raised => raised.Type is WebhookEventTypes.FirstEntry or WebhookEventTypes.Conflict)
            .Select(raised => JsonNode.Parse(raised.Body)!)
            .Select(body => $"{body["type"]} {body["data"]!["zone"]} {body["data"]!["reason"]}".Trim());
    }

    private async Task<IReadOnlyList<string>> ListDeliveriesAsync(string? search = null) =>
        (await Queue.ListAsync("crm", new(search), Cancellation))
            .Select(delivery => $"{delivery.Id} {delivery.State} {delivery.Answer}")
            .Items;

    private async Task<Webhook> AddWebhookAsync(string id, string events)
    {
        var hook = new Webhook(id, id, "https://example.org/in", events, "it@example.org", "secret", "");
        Assert.True(await WebhookStore.AddAsync(hook, Cancellation));
        return hook;
    }
}
