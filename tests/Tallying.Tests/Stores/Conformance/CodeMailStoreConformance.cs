namespace Actors.Tallying.Tests.Stores;

public abstract class CodeMailStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private long _lastCertificateVersion;

    private CodeMailStore Store => Storage.GetService<CodeMailStore>();

    private HolderStore Holders => Storage.GetService<HolderStore>();

    [Fact]
    public async Task ListInState_SeparatesRequestedFromFailedEmails_AndTheTemplateKeepsItsLanguage()
    {
        await SaveCertificateAsync("Zoé", "zoe@example.org");
        await SaveCertificateAsync("Bad", "at home");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        await Store.SaveTemplateAsync(new("expo", "Code", "Hallo", "", "de"), Cancellation);
        await RequestMailsAsync();

        var queued = await Store.ListInStateAsync("expo", new(), MailState.Queued, Cancellation);
        var failed = await Store.ListInStateAsync("expo", new(), MailState.Failed, Cancellation);

        Assert.Equal("Zoé", Assert.Single(queued.Items).Name);
        Assert.Equal("Bad", Assert.Single(failed.Items).Name);
        Assert.Equal("de", Assert.Single(await Store.ListRequestedAsync(10, Cancellation)).Template.Language);
    }

    [Fact]
    public async Task SyncWithQueue_EmailThatExpiredUnsent_CountsAsUnsent()
    {
        var (queue, now) = (Storage.GetService<MailStore>(), Storage.Clock.GetUtcNow());
        await SaveCertificateAsync("Zoé", "zoe@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        await RequestMailsAsync();
        var mail = Assert.Single(await Store.ListRequestedAsync(maxUnattempted: 1, Cancellation));
        await queue.EnqueueAsync(mail.QueueId, [1], now, Cancellation);
        await Store.SyncWithQueueAsync([mail.Holder.Id], Cancellation);

        await queue.DeleteUnsentAsync(now.AddDays(1), 10, Cancellation);
        await Store.SyncWithQueueAsync([], Cancellation);

        Assert.Equal(new(0, Unsent: 1, 0, 0, 0), await Store.CountAsync("expo", Cancellation));
    }

    [Fact]
    public async Task RemoveWithdrawnFromQueue_OneOfTwoTicketsRevoked_RemovesOnlyItsEmail()
    {
        var queue = Storage.GetService<MailStore>();
        var zoe = await SaveCertificateAsync("Zoé", "zoe@example.org");
        await SaveCertificateAsync("Léo", "leo@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        await RequestMailsAsync();
        var requested = await Store.ListRequestedAsync(maxUnattempted: 2, Cancellation);
        foreach (var mail in requested)
        {
            await queue.EnqueueAsync(mail.QueueId, [1], Storage.Clock.GetUtcNow(), Cancellation);
            await Store.SyncWithQueueAsync([mail.Holder.Id], Cancellation);
        }

        await SaveCertificateAsync("Zoé", "zoe@example.org", zoe, revoked: true);
        await Store.RemoveWithdrawnFromQueueAsync(Cancellation);

        foreach (var mail in requested)
        {
            Assert.Equal(mail.Holder.Id != zoe, await queue.IsQueuedAsync(mail.QueueId, Cancellation));
        }
    }

    [Fact]
    public async Task Mailing_RequestedTwiceConcurrently_SendsOnceAndKeepsItsStateAfterTheQueueIsPurged()
    {
        var (queue, now) = (Storage.GetService<MailStore>(), Storage.Clock.GetUtcNow());
        var zoe = await SaveCertificateAsync("Zoé", "Zoe+1@example.org");
        await SaveCertificateAsync("Léo", "Zoe+1@example.org");
        await SaveCertificateAsync("Bad", "\"é\" at home");
        await SaveCertificateAsync("None", "");
        await SaveCertificateAsync("Gone", "gone@example.org", revoked: true);
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        Assert.Equal(new(1, Unsent: 3, 0, 0, 0), await Store.CountAsync("expo", Cancellation));

        Assert.Equal(3, (await Task.WhenAll(RequestMailsAsync(), RequestMailsAsync())).Sum());
        Assert.Equal(new(1, 0, Queued: 2, 0, Failed: 1), await Store.CountAsync("expo", Cancellation));
        foreach (var _ in Enumerable.Range(0, 2))
        {
            var mail = Assert.Single(await Store.ListRequestedAsync(maxUnattempted: 1, Cancellation));
            Assert.Equal(await Store.FindTemplateAsync("expo", Cancellation), mail.Template);
            await queue.EnqueueAsync(mail.QueueId, [1], now, Cancellation);
            await Store.SyncWithQueueAsync([mail.Holder.Id], Cancellation);
            Assert.Empty(await Store.ListRequestedAsync(maxUnattempted: 1, Cancellation));
            if (mail.Holder.Id == zoe)
            {
                await queue.MarkSentAsync(mail.QueueId, Cancellation);
            }
            else
            {
                await queue.MarkFailedAsync(mail.QueueId, "550", retryAt: null, Cancellation);
            }

            await Store.SyncWithQueueAsync([], Cancellation);
        }

        Assert.Equal(2, await queue.DeleteFinishedAsync(now.AddDays(1), 10, Cancellation));
        Assert.Equal(0, await RequestMailsAsync());
        Assert.Equal(new(1, 0, 0, Sent: 1, Failed: 2), await Store.CountAsync("expo", Cancellation));
        Assert.Equal(
            "550",
            Assert
                .Single((await Store.ListAsync("expo", new("leo", "state"), onlyWithErrors: true, Cancellation)).Items)
                .Error
        );
        Assert.Equal(2, await RequestMailsAsync(MailState.Failed));

        Storage.Clock.Advance(TimeSpan.FromHours(2));
        await SaveCertificateAsync("Zoé", "new@example.org", zoe);
        Assert.Equal(1, (await Store.CountAsync("expo", Cancellation)).Unsent);
        Assert.Equal(1, await Holders.CountAsync("expo", now.AddHours(1), Cancellation));
        Assert.Equal(1, await RequestMailsAsync());
        await SaveCertificateAsync("Zoé", "new@example.org", zoe, revoked: true);
        Assert.Equal(
            "Léo",
            Assert.Single(await Store.ListRequestedAsync(maxUnattempted: 10, Cancellation)).Holder.Name
        );
        Assert.Null(await Holders.FindAsync("gala", zoe, Cancellation));
    }

    [Fact]
    public async Task PendingMails_AreCancelledWhenTheMailingStopsOrTheAddressChanges()
    {
        var (queue, now) = (Storage.GetService<MailStore>(), Storage.Clock.GetUtcNow());
        await Task.WhenAll("abcde".Select(name => SaveCertificateAsync($"{name}", $"{name}@example.org")));
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        await RequestMailsAsync();
        var mails = await Store.ListRequestedAsync(maxUnattempted: 5, Cancellation);
        foreach (var (index, mail) in mails[..4].Index())
        {
            await queue.EnqueueAsync(mail.QueueId, [1], now.AddSeconds(index), Cancellation);
            await Store.SyncWithQueueAsync([mail.Holder.Id], Cancellation);
        }

        // The first mail is being sent, the second is deferred, and the third has not been attempted.
        await queue.ClaimDueAsync(now.AddMinutes(1), now.AddHours(1), 2, Cancellation);
        await queue.MarkFailedAsync(mails[1].QueueId, "451", now, Cancellation);
        await Task.WhenAll(mails[3..].Select(mail => SaveCertificateAsync("Moved", "new@example.org", mail.Holder.Id)));
        Assert.Empty(await Store.ListRequestedAsync(maxUnattempted: 5, Cancellation));
        Assert.Equal(2, await RequestMailsAsync());

        Assert.Equal(
            (0, 4),
            (await Store.CancelPendingAsync("gala", Cancellation), await Store.CancelPendingAsync("expo", Cancellation))
        );
        Assert.Empty(await Store.ListRequestedAsync(maxUnattempted: 5, Cancellation));
        Assert.Empty(await queue.ClaimDueAsync(now.AddMinutes(1), now.AddHours(1), 5, Cancellation));
        Assert.Equal(new(0, Unsent: 4, Queued: 1, 0, 0), await Store.CountAsync("expo", Cancellation));
        Assert.Equal(4, await RequestMailsAsync());
    }

    [Fact]
    public async Task MarkFailed_OnAStuckEmail_CountsItAsFailedAndClearsTheOverdueStatus()
    {
        var status = Storage.GetService<CodeMailStore>();
        await SaveCertificateAsync("Ada", "ada@example.org");
        await SaveCertificateAsync("Bob", "bob@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        await RequestMailsAsync();
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal(new(Waiting: 2, 0, Overdue: 2, null), await status.ReadQueueAsync(Cancellation));

        await Store.MarkFailedAsync(
            (await Store.ListRequestedAsync(maxUnattempted: 1, Cancellation))[0],
            "Unreadable",
            Cancellation
        );

        Assert.Equal(new(0, 0, Queued: 1, 0, Failed: 1), await Store.CountAsync("expo", Cancellation));
        Assert.Equal(new(Waiting: 1, 0, Overdue: 0, null), await status.ReadQueueAsync(Cancellation));
    }

    private async Task<int> RequestMailsAsync(params MailState[] again) =>
        await Store.RequestEmailsAsync(
            "expo",
            await Holders.ListAsync("expo", since: null, Cancellation),
            again,
            Cancellation
        );

    private async Task<Guid> SaveCertificateAsync(string name, string email, Guid? id = null, bool revoked = false)
    {
        var certificate = new CertificateInfo(
            id ?? Guid.NewGuid(),
            "expo",
            [new("name", name)],
            [new("email", email)],
            null,
            null,
            ++_lastCertificateVersion,
            revoked,
            "AC1:",
            Revision: _lastCertificateVersion
        );
        await Storage.GetService<CertificateStore>().SaveAsync(certificate, "ABCD1234");
        return certificate.Id;
    }
}
