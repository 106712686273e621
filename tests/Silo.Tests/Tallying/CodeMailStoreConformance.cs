using Actors.Silo.Tests.Storage;

namespace Actors.Silo.Tests.Tallying;

public abstract class CodeMailStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private long _version;

    private CodeMailStore Store => Storage.Service<CodeMailStore>();

    private HolderStore Holders => Storage.Service<HolderStore>();

    [Fact]
    public async Task Mailing_RequestedTwiceConcurrently_SendsOnceAndKeepsItsStateAfterTheQueueIsPurged()
    {
        var (queue, now) = (Storage.Service<MailStore>(), Storage.Clock.GetUtcNow());
        var zoe = await SaveAsync("Zoé", "Zoe+1@example.org");
        await SaveAsync("Léo", "Zoe+1@example.org");
        await SaveAsync("Bad", "\"é\" at home");
        await SaveAsync("None", "");
        await SaveAsync("Gone", "gone@example.org", revoked: true);
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancel);
        Assert.Equal(new(1, Unsent: 3, 0, 0, 0), await Store.CountAsync("expo", Cancel));

        Assert.Equal(3, (await Task.WhenAll(RequestMailsAsync(), RequestMailsAsync())).Sum());
        Assert.Equal(new(1, 0, Queued: 2, 0, Failed: 1), await Store.CountAsync("expo", Cancel));
        foreach (var _ in Enumerable.Range(0, 2))
        {
            var mail = Assert.Single(await Store.ListRequestedAsync(maxUnattempted: 1, Cancel));
            Assert.Equal(await Store.FindTemplateAsync("expo", Cancel), mail.Letter);
            await queue.EnqueueAsync(mail.QueueId, [1], now, Cancel);
            await Store.SyncWithQueueAsync([mail.Holder.Id], Cancel);
            Assert.Empty(await Store.ListRequestedAsync(maxUnattempted: 1, Cancel));
            if (mail.Holder.Id == zoe)
            {
                await queue.MarkSentAsync(mail.QueueId, Cancel);
            }
            else
            {
                await queue.MarkFailedAsync(mail.QueueId, "550", retryAt: null, Cancel);
            }

            await Store.SyncWithQueueAsync([], Cancel);
        }

        Assert.Equal(2, await queue.DeleteFinishedAsync(now.AddDays(1), 10, Cancel));
        Assert.Equal(0, await RequestMailsAsync());
        Assert.Equal(new(1, 0, 0, Sent: 1, Failed: 2), await Store.CountAsync("expo", Cancel));
        Assert.Equal(
            "550",
            Assert.Single((await Store.ListAsync("expo", new("leo", "state"), failed: true, Cancel)).Items).Error
        );
        Assert.Equal(2, await RequestMailsAsync(MailState.Failed));

        Storage.Clock.Advance(TimeSpan.FromHours(2));
        await SaveAsync("Zoé", "new@example.org", zoe);
        Assert.Equal(1, (await Store.CountAsync("expo", Cancel)).Unsent);
        Assert.Equal(1, await Holders.CountAsync("expo", now.AddHours(1), Cancel));
        Assert.Equal(1, await RequestMailsAsync());
        await SaveAsync("Zoé", "new@example.org", zoe, revoked: true);
        Assert.Equal("Léo", Assert.Single(await Store.ListRequestedAsync(maxUnattempted: 10, Cancel)).Holder.Name);
        Assert.Null(await Holders.FindAsync("gala", zoe, Cancel));
    }

    [Fact]
    public async Task Mailing_StoppedOrReaddressed_CancelsPendingMails()
    {
        var (queue, now) = (Storage.Service<MailStore>(), Storage.Clock.GetUtcNow());
        await Task.WhenAll("abcde".Select(name => SaveAsync($"{name}", $"{name}@example.org")));
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancel);
        await RequestMailsAsync();
        var mails = await Store.ListRequestedAsync(maxUnattempted: 5, Cancel);
        foreach (var (index, mail) in mails[..4].Index())
        {
            await queue.EnqueueAsync(mail.QueueId, [1], now.AddSeconds(index), Cancel);
            await Store.SyncWithQueueAsync([mail.Holder.Id], Cancel);
        }

        // The first mail is being sent, the second is deferred, and the third has not been attempted.
        await queue.ClaimDueAsync(now.AddMinutes(1), now.AddHours(1), 2, Cancel);
        await queue.MarkFailedAsync(mails[1].QueueId, "451", now, Cancel);
        await Task.WhenAll(mails[3..].Select(mail => SaveAsync("Moved", "new@example.org", mail.Holder.Id)));
        Assert.Empty(await Store.ListRequestedAsync(maxUnattempted: 5, Cancel));
        Assert.Equal(2, await RequestMailsAsync());

        Assert.Equal((0, 4), (await Store.StopAsync("gala", Cancel), await Store.StopAsync("expo", Cancel)));
        Assert.Empty(await Store.ListRequestedAsync(maxUnattempted: 5, Cancel));
        Assert.Empty(await queue.ClaimDueAsync(now.AddMinutes(1), now.AddHours(1), 5, Cancel));
        Assert.Equal(new(0, Unsent: 4, Queued: 1, 0, 0), await Store.CountAsync("expo", Cancel));
        Assert.Equal(4, await RequestMailsAsync());
    }

    [Fact]
    public async Task MarkFailed_OnAStuckEmail_CountsItAsFailedAndClearsTheOverdueStatus()
    {
        var status = Storage.Service<Actors.Operations.StatusStore>();
        await SaveAsync("Ada", "ada@example.org");
        await SaveAsync("Bob", "bob@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancel);
        await RequestMailsAsync();
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal(new(Waiting: 2, 0, Overdue: 2, null), await status.ReadTicketMailAsync(Cancel));

        await Store.FailAsync((await Store.ListRequestedAsync(maxUnattempted: 1, Cancel))[0], "Unreadable", Cancel);

        Assert.Equal(new(0, 0, Queued: 1, 0, Failed: 1), await Store.CountAsync("expo", Cancel));
        Assert.Equal(new(Waiting: 1, 0, Overdue: 0, null), await status.ReadTicketMailAsync(Cancel));
    }

    private async Task<int> RequestMailsAsync(params MailState[] again) =>
        await Store.RequestAsync("expo", await Holders.ListAsync("expo", since: null, Cancel), again, Cancel);

    private async Task<Guid> SaveAsync(string name, string email, Guid? id = null, bool revoked = false)
    {
        var certificate = new CertificateInfo(
            id ?? Guid.NewGuid(),
            "expo",
            [new("name", name)],
            [new("email", email)],
            null,
            null,
            ++_version,
            revoked,
            "AC1:"
        );
        await Storage.Service<CertificateStore>().SaveAsync(certificate, "ABCD1234");
        return certificate.Id;
    }
}
