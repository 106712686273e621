using Actors.Privacy;
using Actors.Webhooks;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Stores;

/// <summary>Tests the erasure and retention of emails, webhook deliveries and tokens.</summary>
public abstract class SharedDataConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private MailStore Mails => Storage.GetService<MailStore>();

    private MailErasureStore MailErasures => Storage.GetService<MailErasureStore>();

    private WebhookQueue Queue => Storage.GetService<WebhookQueue>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task EraseMail_ByIdAndPrefix_DeletesEveryRowAndRefusesItAfterwards()
    {
        string[] erased = ["a>ada@x.org", "a>copy@x.org", "b>ada@x.org", "meeting-1-7>ada@x.org"];
        string[] kept = ["ab>lin@x.org", "b>lin@x.org", "meeting-10>lin@x.org"];
        foreach (var id in erased.Concat(kept))
        {
            await Mails.EnqueueAsync(id, [1], Now, Cancellation);
        }

        await Mails.MarkFailedAsync("b>ada@x.org", "550 ada@x.org", retryAt: null, Cancellation);
        RecordTraces[] traces = [new() { MailIds = ["a", "b>ada@x.org", "late"], MailIdPrefixes = ["meeting-1-", ""] }];

        await new MailCopyEraser(MailErasures, [], Storage.Clock).EraseAsync(traces, Cancellation);
        await new MailCopyEraser(MailErasures, [], Storage.Clock).EraseAsync(traces, Cancellation);

        foreach (var id in erased.Append("late>ada@x.org"))
        {
            Assert.False(await Mails.EnqueueAsync(id, [1], Now, Cancellation));
            Assert.False(await Mails.IsQueuedAsync(id, Cancellation));
            Assert.Null(await Mails.ReadAsync(id, Cancellation));
        }

        Assert.Equal(kept, (await Mails.ClaimDueAsync(Now, Now, 99, Cancellation)).Select(mail => mail.Id));
    }

    [Fact]
    public async Task FindMail_ByNameOrAddress_GivesOneRecordWhoseErasureIncludesQueuedEmails()
    {
        var queue = new MailQueue(Mails, Storage.GetService<Tables>().Signals, Storage.Clock);
        await queue.EnqueueAsync(new("queued", [new("Ada@x.org", "Ada Veld")], "Offer", "secret"), Cancellation);
        await Mails.EnqueueAsync("damaged>ada@x.org", [1], Now, Cancellation);
        await Mails.EnqueueAsync("other>nada@x.org", [1], Now, Cancellation);
        var handler = new MailDataHandler(MailErasures, []);

        var record = Assert.Single(await handler.FindAsync(new("veld"), Cancellation));

        Assert.Equal(record.Id, Assert.Single(await handler.FindAsync(new("ADA@x.org"), Cancellation)).Id);
        Assert.Equal(2, Assert.Single((await handler.ExportAsync(record.Id, Cancellation))!).Items.Count);
        var traces = await handler.FindTracesAsync(record.Id, Cancellation);
        await new MailCopyEraser(MailErasures, [], Storage.Clock).EraseAsync([traces], Cancellation);
        Assert.Equal(["nada@x.org"], await handler.ListIdsAsync(Cancellation).ToListAsync(Cancellation));
    }

    [Fact]
    public async Task EraseMail_ByRecipient_KeepsOnlyEmailsThatAreQueuedForAnotherRecord()
    {
        string[] erased = ["sent>ada@x.org", "ticket-test-1>ada@x.org", "print-unknown-1>ada@x.org"];
        string[] kept = ["queued>ada@x.org", "sent>nada@x.org", "ticket-test-2>lin@x.org"];
        foreach (var id in erased.Concat(kept))
        {
            await Mails.EnqueueAsync(id, [1], Now, Cancellation);
        }

        await Mails.MarkSentAsync("sent>ada@x.org", Cancellation);
        await Mails.MarkSentAsync("sent>nada@x.org", Cancellation);
        RecordTraces[] traces = [new() { MailRecipients = ["Ada@X.org", "no address"] }];

        await new MailCopyEraser(MailErasures, [], Storage.Clock).EraseAsync(traces, Cancellation);

        const string ListRows = "SELECT id FROM mail WHERE state <> 4 ORDER BY id";
        Assert.Equal(kept, await Storage.GetService<Tables>().ListAsync<string>(ListRows, null, Cancellation));
        Assert.False(await Mails.EnqueueAsync("sent>ada@x.org", [1], Now, Cancellation));
    }

    [Fact]
    public async Task EraseWebhooks_FailingDelivery_IsDeletedAndNoLongerBlocksTheWebhook()
    {
        var hooks = Storage.GetService<WebhookStore>();
        var hook = await AddWebhookAsync();
        WebhookEvent[] events =
        [
            WebhookEvent.Create("print.printed", "1", Now, new { member = new { id = 7 } }),
            WebhookEvent.Create("print.printed", "2", Now, new { member = new { id = 70 }, sheets = 7 }),
            WebhookEvent.Create("permit.alert", "3", Now, new { id = 7 }),
            new("damaged", "print.printed", ColumnTypes.ToTicks(Now), "{"),
        ];
        await Queue.AddAsync(hook.Id, events, Cancellation);
        await Queue.RecordAttemptsAsync(hook.Id, [new(events[0].Id, At: 0, "500")], Cancellation);
        await hooks.SaveRetryStateAsync(hook with { Failures = 9, RetryAt = Now.AddHours(6) }, Cancellation);

        await new WebhookCopyEraser(Queue, []).EraseAsync(
            [new() { Webhooks = [new("print.", "id", "7")] }],
            Cancellation
        );

        Assert.False(await Queue.IsReadyAsync(hook.Id, events[0].Id, Cancellation));
        Assert.True(await Queue.IsReadyAsync(hook.Id, events[1].Id, Cancellation));
        Assert.Equal(3, await Queue.CountWaitingAsync(hook.Id, Cancellation));
        Assert.True(await hooks.FindAsync(hook.Id, Cancellation) is { Failures: 0, RetryAt: null });
    }

    [Fact]
    public async Task EraseWebhooks_OfEventsThatListPeople_KeepsTheOthers()
    {
        var hook = await AddWebhookAsync();
        await Queue.AddAsync(hook.Id, [CreateEvent("ada"), CreateEvent("ada", "lin")], Cancellation);

        await new WebhookCopyEraser(Queue, []).EraseAsync(
            [new() { Webhooks = [new("print.", "user", "ada")] }],
            Cancellation
        );

        var kept = Assert.Single(await Queue.ReadWaitingAsync(hook.Id, 9, Cancellation));
        Assert.Contains("""{"items":[{"user":"lin"}]}""", kept.Body, StringComparison.Ordinal);

        WebhookEvent CreateEvent(params string[] users) =>
            WebhookEvent.Create("print.printed", users[^1], Now, new { items = users.Select(user => new { user }) });
    }

    [Fact]
    public async Task EraseWebhooks_WhileScanEventsAreBeingBuilt_RefusesThemUntilTheyAreBuiltAgain()
    {
        var hooks = Storage.GetService<WebhookStore>();
        await hooks.UpdateAsync(await AddWebhookAsync() with { Events = "tally.conflict" }, Cancellation);
        var before = (await hooks.FindAsync("crm", Cancellation))!;
        var scan = await new SampleScans(Storage).EnterAsync(Guid.NewGuid());
        WebhookEvent[] events = [WebhookEvent.Create("tally.conflict", "1", Now, new { certificate = "7" })];
        var batch = new WebhookFeedBatch(events, [new WebhookCursor(scan.Scan.Campaign, scan.Position)], Remaining: []);

        await new WebhookCopyEraser(Queue, []).EraseAsync(
            [new() { Webhooks = [new("tally.", "certificate", "7")] }],
            Cancellation
        );

        Assert.False(await Queue.AddFromFeedAsync("crm", before.Version, batch, Cancellation));
        Assert.Equal(0, await Queue.CountWaitingAsync("crm", Cancellation));
        var after = (await hooks.FindAsync("crm", Cancellation))!;
        Assert.Single(await Storage.GetService<IWebhookFeed>().ListUnreadAsync("crm", Cancellation));
        Assert.True(await Queue.AddFromFeedAsync("crm", after.Version, batch, Cancellation));
        Assert.Equal(1, await Queue.CountWaitingAsync("crm", Cancellation));
    }

    [Fact]
    public async Task DeleteExpiredDeliveries_BehindANewerOneOfADisabledWebhook_DeletesThem()
    {
        var hook = await AddWebhookAsync();
        await Storage.GetService<WebhookStore>().SetEnabledAsync(hook.Id, enabled: false, Cancellation);
        await Queue.AddAsync(hook.Id, [WebhookEvent.Create("print.printed", "new", Now, 1)], Cancellation);
        await Queue.AddAsync(hook.Id, [WebhookEvent.Create("print.printed", "old", Now.AddDays(-2), 1)], Cancellation);

        Assert.Equal(1, await Queue.DeleteExpiredAsync(Now.AddDays(-1), limit: 1, Cancellation));
        Assert.Equal(0, await Queue.DeleteExpiredAsync(Now.AddDays(-1), limit: 1, Cancellation));
    }

    [Fact]
    public async Task CleanUp_ThreeYearsLater_LeavesNoMailAndNoNameOfAnInactiveToken()
    {
        var tokens = Storage.GetService<TokenStore>();
        await tokens.InsertAsync(new("active", "Gate", ["admin"], [1], Now, RevokedAt: null), Cancellation);
        await tokens.InsertAsync(new("expired", "Ada", ["admin"], [2], Now, null, Now, "Lin"), Cancellation);
        await tokens.InsertAsync(new("revoked", "Ada", ["admin"], [3], Now, Now, null, "Lin"), Cancellation);
        await Mails.EnqueueAsync("sent", [1], Now, Cancellation);
        await Mails.EnqueueAsync("unsent", [1], Now, Cancellation);
        await Mails.MarkSentAsync("sent", Cancellation);
        using var job = new SharedDataCleanUp(
            Mails,
            tokens,
            Storage.GetService<RetentionPeriods>(),
            scheduler: null!,
            Storage.Clock,
            NullLogger<SharedDataCleanUp>.Instance
        );
        await job.ApplyRulesAsync(Cancellation);
        Assert.Empty((await Mails.ReadAsync("sent", Cancellation))!.Payload);
        Assert.True(await Mails.IsQueuedAsync("unsent", Cancellation));

        Storage.Clock.Advance(TimeSpan.FromDays(3 * 365));
        await job.ApplyRulesAsync(Cancellation);

        Assert.Null(await Mails.ReadAsync("sent", Cancellation));
        Assert.Null(await Mails.ReadAsync("unsent", Cancellation));
        Assert.Equal(
            ["Gate", "expired", "revoked"],
            (await tokens.ListAsync(Cancellation)).Select(token => token.Name + token.CreatedBy)
        );
    }

    [Fact]
    public async Task ErasureFileWriter_PendingErasureWithAPersonalId_AddsOnlyItsFingerprint()
    {
        using var folder = new TemporaryFolder();
        var file = new ErasureFile(Path.Combine(folder.Path, ErasureFile.DefaultName));
        var older = new KnownErasure("dossier", ErasureFingerprint.Compute("dossier", "1"), Now.AddDays(-1), "1");
        file.Write([older]);
        await Storage.GetService<ErasureStore>().RequestAsync("user", "ada", Cancellation);
        var writer = new ErasureFileWriter(Storage.GetService<Tables>(), handlers: [], file);

        await writer.UpdateAsync(Cancellation);

        KnownErasure[] expected = [older, new("user", ErasureFingerprint.Compute("user", "ada"), Now)];
        Assert.Equal(expected, file.Read());
    }

    private async Task<Webhook> AddWebhookAsync()
    {
        var hook = new Webhook("crm", "CRM", "https://example.org", "print.printed permit.alert", "it@x.org", "s", "");
        await Storage.GetService<WebhookStore>().AddAsync(hook, Cancellation);
        return hook;
    }
}
