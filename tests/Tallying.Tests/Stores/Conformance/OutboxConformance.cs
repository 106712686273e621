namespace Actors.Tallying.Tests.Stores;

public abstract partial class OutboxConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private readonly EntryRules _june = CreateRules(new DateOnly(2027, 6, 1));
    private readonly EntryRules _july = CreateRules(new DateOnly(2027, 7, 1));
    private long _lastCertificateVersion;

    private TicketMailStore Store => Storage.GetService<TicketMailStore>();

    private OutboxStore Outbox => Storage.GetService<OutboxStore>();

    private RequestedMailReader RequestedMails => Storage.GetService<RequestedMailReader>();

    private TicketMailCounter Counter => Storage.GetService<TicketMailCounter>();

    private MailStore Queue => Storage.GetService<MailStore>();

    private TicketStore TicketStore => Storage.GetService<TicketStore>();

    [Fact]
    public async Task CountAndPlan_AfterAnUnsentTicketExpires_LeaveItOut()
    {
        await SaveCertificateAsync("Anne", "anne@example.org", end: Storage.Clock.GetUtcNow().AddSeconds(1));
        await SaveCertificateAsync("Marc", "marc@example.org");
        Assert.Equal(2, (await Counter.CountAsync("expo", _june, Cancellation)).Unsent);
        Assert.Equal(new(2, 2), (await Counter.PlanAsync("expo", _june, Cancellation)).Unsent);

        Storage.Clock.Advance(TimeSpan.FromSeconds(1));

        var counts = await Counter.CountAsync("expo", _june, Cancellation);
        Assert.Equal((1, 1, 2), (counts.Unsent, counts.Expired, counts.People));
        Assert.Equal(new(1, 1), (await Counter.PlanAsync("expo", _june, Cancellation)).Unsent);
    }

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
        Assert.Equal("de", Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation)).Template.Language);
    }

    [Fact]
    public async Task SyncWithQueue_EmailThatExpiredUnsent_CountsAsUnsent()
    {
        var (queue, now) = (Storage.GetService<MailStore>(), Storage.Clock.GetUtcNow());
        await SaveCertificateAsync("Zoé", "zoe@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        await RequestMailsAsync();
        var mail = Assert.Single(await RequestedMails.ListRequestedAsync(maxUnattempted: 1, Cancellation));
        await EnqueueAsync(mail);

        await queue.DeleteUnsentAsync(now.AddDays(1), 10, Cancellation);
        await Outbox.SyncWithQueueAsync(Cancellation);

        Assert.Equal(new(0, Unsent: 1, 0, 0, 0), await CountAsync());
    }

    [Fact]
    public async Task Review_OneOfTwoTicketsRevoked_RemovesOnlyItsEmail()
    {
        var queue = Storage.GetService<MailStore>();
        var zoe = await SaveCertificateAsync("Zoé", "zoe@example.org");
        await SaveCertificateAsync("Léo", "leo@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        await RequestMailsAsync();
        var requested = await RequestedMails.ListRequestedAsync(maxUnattempted: 2, Cancellation);
        foreach (var mail in requested)
        {
            await EnqueueAsync(mail);
        }

        await SaveCertificateAsync("Zoé", "zoe@example.org", zoe, revoked: true);
        await ReviewQueueAsync();

        foreach (var mail in requested)
        {
            Assert.Equal(
                mail.Tickets[0].Certificate.Id != zoe,
                await queue.IsQueuedAsync(GetQueueId(mail), Cancellation)
            );
        }
    }

    [Fact]
    public async Task Mailing_RequestedTwiceConcurrently_SendsOnceAndKeepsItsStateAfterTheQueueIsPurged()
    {
        var (queue, now) = (Storage.GetService<MailStore>(), Storage.Clock.GetUtcNow());
        var zoe = await SaveCertificateAsync("Zoé", "Zoe+1@example.org");
        await SaveCertificateAsync("Léo", "Zoe+2@example.org");
        await SaveCertificateAsync("Bad", "\"é\" at home");
        await SaveCertificateAsync("None", "");
        await SaveCertificateAsync("Gone", "gone@example.org", revoked: true);
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        Assert.Equal(new(1, Unsent: 3, 0, 0, 0), await CountAsync());

        Assert.Equal(3, (await Task.WhenAll(RequestMailsAsync(), RequestMailsAsync())).Sum());
        Assert.Equal(new(1, 0, Queued: 2, 0, Failed: 1), await CountAsync());
        foreach (var _ in Enumerable.Range(0, 2))
        {
            var mail = Assert.Single(await RequestedMails.ListRequestedAsync(maxUnattempted: 1, Cancellation));
            Assert.Equal(await Store.FindTemplateAsync("expo", Cancellation), mail.Template);
            await EnqueueAsync(mail);
            Assert.Empty(await RequestedMails.ListRequestedAsync(maxUnattempted: 1, Cancellation));
            if (mail.Tickets[0].Certificate.Id == zoe)
            {
                await queue.MarkSentAsync(GetQueueId(mail), Cancellation);
            }
            else
            {
                await queue.MarkFailedAsync(GetQueueId(mail), "550", retryAt: null, Cancellation);
            }

            await Outbox.SyncWithQueueAsync(Cancellation);
        }

        Assert.Equal(2, await queue.DeleteFinishedAsync(now.AddDays(1), 10, Cancellation));
        Assert.Equal(0, await RequestMailsAsync());
        Assert.Equal(new(1, 0, 0, Sent: 1, Failed: 2), await CountAsync());
        Assert.Equal(
            "550",
            Assert
                .Single((await Store.ListAsync("expo", new("leo", "state"), onlyWithErrors: true, Cancellation)).Items)
                .Error
        );
        Assert.Equal(2, await RequestMailsAsync(MailState.Failed));

        Storage.Clock.Advance(TimeSpan.FromHours(2));
        await SaveCertificateAsync("Zoé", "new@example.org", zoe);
        Assert.Equal(1, (await CountAsync()).Unsent);
        Assert.Equal(1, await TicketStore.CountAsync("expo", now.AddHours(1), Cancellation));
        Assert.Equal(1, await RequestMailsAsync());
        await SaveCertificateAsync("Zoé", "new@example.org", zoe, revoked: true);
        Assert.Equal(
            "Léo",
            Assert
                .Single(await RequestedMails.ListRequestedAsync(maxUnattempted: 10, Cancellation))
                .Tickets[0]
                .Certificate.Name
        );
        Assert.Null(await TicketStore.FindAsync("gala", zoe, Cancellation));
    }

    [Fact]
    public async Task PendingMails_AreCancelledWhenTheMailingStopsOrTheAddressChanges()
    {
        var (queue, now) = (Storage.GetService<MailStore>(), Storage.Clock.GetUtcNow());
        await Task.WhenAll("abcde".Select(name => SaveCertificateAsync($"{name}", $"{name}@example.org")));
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        await RequestMailsAsync();
        var mails = await RequestedMails.ListRequestedAsync(maxUnattempted: 5, Cancellation);
        foreach (var mail in mails[..4])
        {
            await EnqueueAsync(mail);
        }

        // The first mail is being sent, the second is deferred, and the third has not been attempted.
        await queue.ClaimDueAsync(now.AddMinutes(1), now.AddHours(1), 2, Cancellation);
        await queue.MarkFailedAsync(GetQueueId(mails[1]), "451", now, Cancellation);
        await Task.WhenAll(
            mails[3..].Select(mail => SaveCertificateAsync("Moved", "new@example.org", mail.Tickets[0].Certificate.Id))
        );
        Assert.Empty(await RequestedMails.ListRequestedAsync(maxUnattempted: 5, Cancellation));
        Assert.Equal(2, await RequestMailsAsync());

        Assert.Equal(
            (0, 4),
            (await Store.CancelPendingAsync("gala", Cancellation), await Store.CancelPendingAsync("expo", Cancellation))
        );
        Assert.Empty(await RequestedMails.ListRequestedAsync(maxUnattempted: 5, Cancellation));
        Assert.Empty(await queue.ClaimDueAsync(now.AddMinutes(1), now.AddHours(1), 5, Cancellation));
        Assert.Equal(new(0, Unsent: 4, Queued: 1, 0, 0), await CountAsync());
        Assert.Equal(4, await RequestMailsAsync());
    }

    [Fact]
    public async Task MarkFailed_OnAStuckEmail_CountsItAsFailedAndClearsTheOverdueStatus()
    {
        var status = Storage.GetService<TicketMailStore>();
        await SaveCertificateAsync("Ada", "ada@example.org");
        await SaveCertificateAsync("Bob", "bob@example.org");
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", "https://example.org"), Cancellation);
        await RequestMailsAsync();
        Storage.Clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal(new(Waiting: 2, 0, Overdue: 2, null), await status.ReadQueueAsync(Cancellation));

        await Outbox.MarkFailedAsync(
            (await RequestedMails.ListRequestedAsync(maxUnattempted: 1, Cancellation))[0],
            "Unreadable",
            Cancellation
        );

        Assert.Equal(new(0, 0, Queued: 1, 0, Failed: 1), await CountAsync());
        Assert.Equal(new(Waiting: 1, 0, Overdue: 0, null), await status.ReadQueueAsync(Cancellation));
    }

    [Fact]
    public async Task Request_SpellingsOfOneAddressAndItsBuyer_ShareOneEmailThatIsQueuedOnce()
    {
        await SaveCertificateAsync("Zoé", "roy@example.org");
        await SaveCertificateAsync("Léo", " ROY@Example.org\u00a0");
        var child = await SaveCertificateAsync("Max", "", buyer: "Roy@example.org");
        await SaveCertificateAsync("Ada", "ada@example.org", buyer: "roy@example.org");
        Assert.Equal(new(Tickets: 4, Emails: 2), (await Counter.PlanAsync("expo", _june, Cancellation)).Unsent);

        var mails = await QueueAllAsync();
        await Outbox.EnqueueAsync(mails[1], new("again", [1]), _june, Cancellation);

        Assert.Equal([1, 3], mails.Select(mail => mail.Tickets.Length));
        Assert.False(await Queue.IsQueuedAsync("again", Cancellation));
        Assert.Equal(new(0, 0, Queued: 4, 0, 0), await CountAsync());
        await SaveCertificateAsync("Max", "max@example.org", child, buyer: "Roy@example.org");
        Assert.Equal(new(0, Unsent: 1, Queued: 3, 0, 0), await CountAsync());
    }

    [Theory]
    [InlineData("revoked")]
    [InlineData("readdressed")]
    [InlineData("erased")]
    public async Task QueuedEmail_OneOfItsTicketsIsWithdrawn_IsWrittenAgainForTheOther(string change)
    {
        var zoe = await SaveCertificateAsync("Zoé", "roy@example.org");
        var leo = await SaveCertificateAsync("Léo", "roy@example.org");
        var queued = Assert.Single(await QueueAllAsync());

        await (
            change switch
            {
                "revoked" => SaveCertificateAsync("Zoé", "roy@example.org", zoe, revoked: true),
                "readdressed" => SaveCertificateAsync("Zoé", "zoe@example.org", zoe),
                _ => Outbox.EraseAsync("expo", zoe, Cancellation),
            }
        );
        await ReviewQueueAsync();

        Assert.False(await Queue.IsQueuedAsync(GetQueueId(queued), Cancellation));
        var next = Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation));
        Assert.Equal(leo, Assert.Single(next.Tickets).Certificate.Id);
    }

    [Fact]
    public async Task RequestOutdated_RepeatedAndThenStopped_RequestsOnceAndStaysOutdated()
    {
        await SendOneTicketAsync();
        Assert.Empty(await Counter.ListOutdatedAsync("expo", _june, Cancellation));
        var outdated = await Counter.ListOutdatedAsync("expo", _july, Cancellation);

        Assert.Equal(new(1, 1), await Store.RequestOutdatedAsync("expo", outdated, Cancellation));
        Assert.Equal(new(0, 0), await Store.RequestOutdatedAsync("expo", outdated, Cancellation));

        var mail = Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation));
        Assert.True(mail.ChangesTimes(_july));
        await Outbox.EnqueueAsync(mail, new("july", [1]), _july, Cancellation);
        Assert.Equal(0, (await CountAsync(_july)).Outdated);
        await Store.CancelPendingAsync("expo", Cancellation);
        Assert.Equal(new(0, 0, 0, Sent: 1, 0) { Outdated = 1 }, await CountAsync(_july));
    }

    [Theory]
    [InlineData("corrected", 1)]
    [InlineData("replaced", 1)]
    [InlineData("transferred", 0)]
    public async Task RequestOutdated_TicketChangedSinceItsEmail_TellsTheSameAttendee(string change, int count)
    {
        await SendOneTicketAsync();
        var id = Assert.Single(await TicketStore.ListAsync("expo", since: null, Cancellation)).Id;
        var current = change == "corrected" ? id : Guid.NewGuid();
        await SaveCertificateAsync("Zoé", "roy@example.org", current);
        if (current != id)
        {
            await SaveCertificateAsync("Zoé", "zoe@example.org", id, revoked: true);
            await Storage.ContinueTicketAsync(id, current, isTransfer: change == "transferred");
        }

        Assert.Equal(0, (await CountAsync(_june)).Outdated);
        Assert.Equal(count, (await CountAsync(_july)).Outdated);

        var outdated = await Counter.ListOutdatedAsync("expo", _july, Cancellation);
        Assert.Equal(new(count, count), await Store.RequestOutdatedAsync("expo", outdated, Cancellation));
        Assert.Equal(new(0, 0), await Store.RequestOutdatedAsync("expo", outdated, Cancellation));
        Assert.Equal(
            count,
            (await RequestedMails.ListRequestedAsync(10, Cancellation)).Count(mail => mail.ChangesTimes(_july))
        );
    }

    [Fact]
    public async Task Usage_SentTicketWhoseSecondEmailFailed_StillCountsAsMailed()
    {
        await SendOneTicketAsync();
        await RequestMailsAsync(MailState.Sent);
        var again = Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation));
        await Outbox.MarkFailedAsync(again, "Mailbox full", Cancellation);

        var id = again.Tickets[0].Certificate.Id;
        var usages = await Storage.GetService<TicketUsageStore>().ReadAsync("expo", [id], Cancellation);

        Assert.NotNull(usages[id].MailId);
        Assert.True(usages[id].WasSent);
    }

    [Fact]
    public async Task QueuedEmail_ItsTicketChanges_IsNotSentButWrittenAgain()
    {
        var id = await SaveCertificateAsync("Zoé", "zoe@example.org");
        await QueueAllAsync();
        var usages = await Storage.GetService<TicketUsageStore>().ReadAsync("expo", [id], Cancellation);

        await SaveCertificateAsync("Zoé Roy", "zoe@example.org", id);
        await ReviewQueueAsync();

        Assert.False(usages[id].WasSent);
        var next = Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation));
        Assert.Equal("Zoé Roy", next.Tickets[0].Certificate.Name);
    }

    [Fact]
    public async Task QueuedEmail_ItsEventMoves_IsNotSentButWrittenAgain()
    {
        await SaveCertificateAsync("Zoé", "zoe@example.org");
        var queued = Assert.Single(await QueueAllAsync());
        await ReviewQueueAsync(_june);
        Assert.True(await Queue.IsQueuedAsync(GetQueueId(queued), Cancellation));

        await ReviewQueueAsync(_july);

        Assert.False(await Queue.IsQueuedAsync(GetQueueId(queued), Cancellation));
        Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation));
    }

    private static EntryRules CreateRules(DateOnly day) =>
        EntryRules.CreateDefault("UTC") with
        {
            Event = new("UTC", day, day),
        };

    private static string GetQueueId(RequestedMail mail) => $"code>{mail.Tickets[0].Certificate.Recipient}";

    /// <summary>Does what <see cref="OutboxReviewer"/> does when the turn of each queued email comes.</summary>
    private async Task ReviewQueueAsync(EntryRules? rules = null)
    {
        const string SelectQueued = "SELECT id FROM mail WHERE state = 1";
        foreach (var id in await Storage.GetService<Tables>().ListAsync<string>(SelectQueued, null, Cancellation))
        {
            await Outbox.RecallIfUntrueAsync(id, _ => Task.FromResult(rules ?? _june), Cancellation);
        }
    }

    private Task EnqueueAsync(RequestedMail mail) =>
        Outbox.EnqueueAsync(mail, new(GetQueueId(mail), [1]), _june, Cancellation);

    private Task<TicketMailCounts> CountAsync(EntryRules? rules = null) =>
        Counter.CountAsync("expo", rules ?? _june, Cancellation);

    private async Task SendOneTicketAsync()
    {
        await SaveCertificateAsync("Zoé", "zoe@example.org");
        await Queue.MarkSentAsync(GetQueueId(Assert.Single(await QueueAllAsync())), Cancellation);
        await Outbox.SyncWithQueueAsync(Cancellation);
    }

    private async Task<ImmutableArray<RequestedMail>> QueueAllAsync()
    {
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        await RequestMailsAsync();
        var mails = await RequestedMails.ListRequestedAsync(10, Cancellation);
        await Task.WhenAll(mails.Select(EnqueueAsync));
        return mails;
    }

    private async Task<int> RequestMailsAsync(params MailState[] again)
    {
        var holders = await TicketStore.ListAsync("expo", since: null, Cancellation);
        return (await Store.RequestEmailsAsync("expo", holders, again, Cancellation)).Tickets;
    }

    private async Task<Guid> SaveCertificateAsync(
        string name,
        string email,
        Guid? id = null,
        bool revoked = false,
        string? buyer = null,
        DateTimeOffset? end = null,
        string campaign = "expo",
        EventSession? session = null
    )
    {
        var certificate = new CertificateInfo(
            id ?? Guid.NewGuid(),
            campaign,
            [new("name", name)],
            [new("email", email)],
            session?.GetValidity().From,
            session?.GetValidity().Until ?? end,
            ++_lastCertificateVersion,
            revoked,
            "AC1:",
            Revision: _lastCertificateVersion,
            Booking: buyer is null ? null : new Booking(Guid.NewGuid(), BuyerEmail: buyer),
            SessionId: session?.Id
        );
        await Storage.GetService<CertificateStore>().SaveAsync(certificate, "ABCD1234");
        return certificate.Id;
    }
}
