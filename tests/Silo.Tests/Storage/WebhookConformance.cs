using Actors.Operations;
using Actors.Outbox;
using Actors.Silo.Tests.Storage.Permits;
using Actors.Silo.Tests.Tallying;
using Actors.Webhooks;

namespace Actors.Silo.Tests.Storage;

public abstract class WebhookConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private WebhookStore Hooks => Storage.Service<WebhookStore>();

    private WebhookQueue Queue => Storage.Service<WebhookQueue>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task Event_IsQueuedOnceForSubscribers_OnlyWhenItsChangeIsStored()
    {
        var print = new PrintLogEntry(Guid.NewGuid(), Guid.NewGuid(), Member: null, "hall", Now, 1);
        await Storage.Service<PrintLog>().AddAsync(print with { Id = Guid.NewGuid() }, Cancel);
        await AddAsync("prints", WebhookEventTypes.Printed);
        await AddAsync("alerts", WebhookEventTypes.AlertOpened);

        foreach (var code in (AlertCode[])[AlertCode.TooLong, AlertCode.EndMissing])
        {
            // Both iterations write the same dossier version and the same print. The second must queue no event.
            var dossier = Sample.CreateMinimalDossier("1-1", alerts: [Sample.CreateAlert("1-1", code)]);
            await Storage
                .Service<DossierStore>()
                .WriteAsync(dossier, Cancel, AlertWebhookEvents.FromAlerts(before: null, dossier, Language.English));
            await Storage.Service<PrintLog>().AddAsync(print, Cancel);
        }

        Assert.Equal(
            PrintWebhookEvents.FromPrint(print).Body,
            Assert.Single(await Queue.ReadWaitingAsync("prints", 9, Cancel)).Body
        );
        Assert.Contains(
            "\"code\":103",
            Assert.Single(await Queue.ReadWaitingAsync("alerts", 9, Cancel)).Body,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Scans_MadeAfterSubscribing_AreReadInLogOrderAcrossCampaigns()
    {
        var hook = await AddAsync("crm", WebhookEventTypes.Printed) with { Events = WebhookEventTypes.FirstEntry };
        var (end, read) = (0L, "");
        foreach (var campaign in "xbbbacab")
        {
            var row = Rows.Create(campaign: $"{campaign}");
            end = (
                await Storage
                    .Service<ITallyLog>()
                    .AppendAsync(row with { Decision = row.Decision with { Outcome = ScanOutcome.First } })
            )!.Value;
            Assert.True(await Hooks.UpdateAsync(hook, Cancel));
        }

        while (await Hooks.FindAsync("crm", Cancel) is { TallyCursor: var after } && after < end)
        {
            var (events, cursor) = await Storage
                .Service<TallyEvents>()
                .ReadAsync(after, end, limit: 2, TimeSpan.Zero, Cancel);
            await Queue.AddAsync("crm", events, cursor, Cancel);
            read += string.Concat(events.Select(entry => JsonNode.Parse(entry.Body)!["data"]!["campaign"]));
        }

        Assert.Equal(("bbbacab", 7), (read, await Queue.CountWaitingAsync("crm", Cancel)));
    }

    [Fact]
    public async Task Deliveries_CanBeRecordedSkippedResentAndDeleted()
    {
        var failing = await AddAsync("crm", WebhookEventTypes.Printed) with { Failures = 1, RetryAt = Now };
        Assert.False(await Hooks.AddAsync(failing with { Id = "namesake" }, Cancel));
        await Queue.AddAsync(
            "crm",
            [
                new("a", WebhookEvent.TestType, 1, "{}"),
                new("b", WebhookEvent.TestType, ColumnTypes.ToTicks(Now), "[42]"),
            ],
            0,
            Cancel
        );
        await Queue.RecordAttemptsAsync("crm", [new("a", 5, "200"), new("b", 6, "tls")], Cancel);
        await Hooks.SaveRetryStateAsync(failing, Cancel);
        Assert.Equal(failing, Assert.Single(await Hooks.ListAsync(Cancel)));
        Assert.Equal(["b Waiting tls", "a Delivered 200"], await ListAsync());

        Assert.True(await Queue.RequeueOrSkipAsync("crm", "a", isWaiting: true, Cancel));
        Assert.True(await Queue.RequeueOrSkipAsync("crm", "b", isWaiting: false, Cancel));
        Assert.False(await Queue.RequeueOrSkipAsync("crm", "c", isWaiting: true, Cancel));
        await Hooks.SaveRetryStateAsync(failing with { Enabled = false, RetryAt = null }, Cancel);

        Assert.True(await Hooks.FindAsync("crm", Cancel) is { Enabled: true, Failures: 0, RetryAt: null });
        Assert.Equal(["b Skipped tls", "a Waiting 200"], await ListAsync());
        Assert.Equal(["b Skipped tls"], await ListAsync("42"));
        Assert.Equal(1, await Queue.DeleteExpiredAsync(Now, 9, Cancel));
        Assert.True(
            await Hooks.SetEnabledAsync("crm", enabled: false, Cancel)
                && await Hooks.SetSecretAsync("crm", "new", Cancel)
        );
        Assert.True(await Hooks.DeleteAsync("crm", Cancel));
        Assert.Empty(await ListAsync());
    }

    [Fact]
    public async Task Hook_DisabledByFailures_KeepsTheCountUntilReenabled()
    {
        var hook = await AddAsync("crm", WebhookEventTypes.Printed);
        await Queue.AddAsync("crm", [new("a", WebhookEvent.TestType, 1, "{}")], 0, Cancel);
        await Hooks.SaveRetryStateAsync(hook with { Enabled = false, Failures = 12 }, Cancel);

        await Hooks.UpdateAsync(hook with { Url = "https://example.org/repaired" }, Cancel);
        await Queue.RequeueOrSkipAsync("crm", "a", isWaiting: true, Cancel);
        Assert.True(await Hooks.FindAsync("crm", Cancel) is { Enabled: false, Failures: 12 });
        Assert.Equal(new(1, 1, 1, null), await Storage.Service<StatusStore>().ReadWebhooksAsync(Cancel));

        await Hooks.SetEnabledAsync("crm", enabled: true, Cancel);
        Assert.True(await Hooks.FindAsync("crm", Cancel) is { Enabled: true, Failures: 0 });
        Assert.Equal(new(1, 0, 1, null), await Storage.Service<StatusStore>().ReadWebhooksAsync(Cancel));
        await Hooks.SetEnabledAsync("crm", enabled: false, Cancel);
        Assert.Equal(new(0, 0, 0, null), await Storage.Service<StatusStore>().ReadWebhooksAsync(Cancel));
    }

    [Fact]
    public async Task Conference_MovedBetweenServers_RaisesOneEndedEvent()
    {
        var content = new MeetingContent(
            "visio",
            "form-1",
            "RDV",
            [],
            [],
            [],
            UserFullName: null,
            AgentFullName: null,
            "{}",
            NotBefore: null,
            NotAfter: null
        );
        await AddAsync("crm", WebhookEventTypes.MeetingEnded);

        foreach (var (second, people) in new[] { 0, 1, 2, 0, 0 }.Index())
        {
            await Storage
                .Service<MeetingEvents>()
                .RecordStatusAsync(
                    Guid.Empty,
                    $"server-{second}",
                    content,
                    new(people > 0, people, 0, Now.AddSeconds(second))
                );
        }

        Assert.Equal(Now.AddSeconds(3), Assert.Single(await Queue.ReadWaitingAsync("crm", 9, Cancel)).Time);
        Assert.Empty(await Storage.Service<MeetingEvents>().ListAsync(Cancel));
    }

    private async Task<IReadOnlyList<string>> ListAsync(string? search = null) =>
        (await Queue.ListAsync("crm", new(search), Cancel))
            .Select(delivery => $"{delivery.Id} {delivery.State} {delivery.Answer}")
            .Items;

    private async Task<Webhook> AddAsync(string id, string events)
    {
        var hook = new Webhook(id, id, "https://example.org/in", events, "it@example.org", "secret", "");
        Assert.True(await Hooks.AddAsync(hook, Cancel));
        return hook;
    }
}
