using Actors.Privacy;

namespace Actors.Tallying.Tests.Stores;

public abstract partial class OutboxConformance<THarness>
{
    private readonly Guid _message = Guid.NewGuid();

    private AttendeeMessageStore Messages => Storage.GetService<AttendeeMessageStore>();

    [Fact]
    public async Task Message_Repeated_ReachesEachMatchingAddressOnce()
    {
        await SaveCertificateAsync("Zoé Roy", "roy@example.org");
        await SaveCertificateAsync("Léo Roy", "", buyer: "ROY@example.org");
        await SaveCertificateAsync("Max Roy", "max@example.org");
        await SaveCertificateAsync("Gone Roy", "gone@example.org", revoked: true);
        await SaveCertificateAsync("Ada", "ada@example.org");
        var leaving = await SaveCertificateAsync("Eve Roy", "eve@example.org");
        Assert.True(await AddMessageAsync("roy"));
        await SaveCertificateAsync("Eve Roy", "eve@example.org", leaving, revoked: true);

        Assert.Equal(["max@example.org", "roy@example.org"], await QueueMessageAsync());
        await Queue.MarkSentAsync("max@example.org", Cancellation);
        await Queue.MarkFailedAsync("roy@example.org", "550", retryAt: null, Cancellation);
        await Outbox.SyncWithQueueAsync(Cancellation);
        await SaveCertificateAsync("Late Roy", "late@example.org");

        Assert.True(await AddMessageAsync("roy"));
        Assert.False(await AddMessageAsync("ada"));
        Assert.False(await Outbox.HasUnfinishedAsync(Cancellation));
        var message = Assert.Single((await Messages.ListAsync("expo", new(), Cancellation)).Items);
        Assert.Equal(new(Waiting: 0, Sent: 1, Failed: 1, Skipped: 1), message.Counts);
        Assert.Equal("…", message.Audience.Search);
        var failures = await Messages.ListFailuresAsync(_message, new(), Cancellation);
        Assert.Equal(new("roy@example.org", "550"), Assert.Single(failures.Items));
        Assert.Null(await Messages.FindAsync("gala", _message, Cancellation));
    }

    [Fact]
    public async Task Message_ToThoseInside_ReachesARevokedTicket()
    {
        var ada = await SaveCertificateAsync("Ada", "ada@example.org", revoked: true);
        var template = new AttendeeMailTemplate("expo", "Storm", "Leave the tent.", "");
        await Messages.AddAsync(_message, template, new("inside"), [new(ada, "ada@example.org")], Cancellation);

        Assert.Equal(["ada@example.org"], await QueueMessageAsync());
        await ReviewQueueAsync();
        Assert.True(await Queue.IsQueuedAsync("ada@example.org", Cancellation));
    }

    [Fact]
    public async Task Message_StoppedAndResumed_SendsOnlyTheRest()
    {
        await SaveCertificateAsync("Ada", "ada@example.org");
        await SaveCertificateAsync("Bob", "bob@example.org");
        await AddMessageAsync();
        await QueueMessageAsync();
        await Queue.MarkSentAsync("ada@example.org", Cancellation);

        await Messages.StopAsync(_message, Cancellation);
        await AddMessageAsync();

        Assert.Empty(await QueueMessageAsync());
        Assert.False(await Queue.IsQueuedAsync("bob@example.org", Cancellation));
        await Messages.ResumeAsync(_message, Cancellation);
        Assert.Equal(["bob@example.org"], await QueueMessageAsync());
    }

    [Fact]
    public async Task Message_AttendeeAndThenCampaignErased_StillReachesTheOtherAndThenLeavesNothing()
    {
        var records = Storage.GetService<AttendeeRecordStore>();
        var zoe = await SaveCertificateAsync("Zoé", "roy@example.org");
        var leo = await SaveCertificateAsync("Léo", "roy@example.org");
        await AddMessageAsync();
        await QueueMessageAsync();

        await Outbox.EraseAsync("expo", zoe, Cancellation);

        Assert.False(await Queue.IsQueuedAsync("roy@example.org", Cancellation));
        Assert.Single(await records.ListMessagesAsync([zoe, leo], Cancellation));
        Assert.Equal(["roy@example.org"], await QueueMessageAsync());

        Assert.True(await Storage.GetService<CampaignErasureStore>().DeleteMailsAsync("expo", Cancellation));

        Assert.False(await Queue.IsQueuedAsync("roy@example.org", Cancellation));
        Assert.Null(await Messages.FindAsync("expo", _message, Cancellation));
    }

    [Fact]
    public async Task DataRequest_OfABuyer_FindsNoGuestButCoversEmailsToAnEarlierAddress()
    {
        var guest = await SaveCertificateAsync("Léo", "", buyer: "old@example.org");
        await SaveCertificateAsync("Ada", "ada@example.org", buyer: "old@example.org");
        await QueueAllAsync();
        await AddMessageAsync();
        var records = Storage.GetService<AttendeeRecordStore>();
        var buyer = new PersonMatch("old@example.org");
        Assert.Empty(await records.SearchAsync(buyer, Cancellation).ToListAsync(Cancellation));

        await SaveCertificateAsync("Léo", "", guest, buyer: "new@example.org");

        var copies = await Storage
            .GetService<BuyerCopyStore>()
            .ReadBuyerCopiesAsync(TextFilter.None, after: null, Cancellation);
        Assert.Equal(guest, Assert.Single(copies, copy => copy.WasSentToBuyer).Certificate);
        Assert.Equal(guest, Assert.Single(copies, copy => copy.HasMessages).Certificate);
        Assert.Empty(await records.SearchAsync(buyer, Cancellation).ToListAsync(Cancellation));
        var history = new FormerAddresses(Storage.GetService<Tables>(), Outbox, Storage.GetService<AttendanceIndex>());
        var former = await history.ReadAsync(TextFilter.None, Cancellation).ToListAsync(Cancellation);
        Assert.Equal("old@example.org", Assert.Single(former).Address);
        await AddMessageAsync(id: Guid.NewGuid());
        await history.EraseAsync(former.Select(mail => mail.Address).ToHashSet(), Cancellation);
        Assert.Empty(await history.ReadAsync(TextFilter.None, Cancellation).ToListAsync(Cancellation));
        Assert.Equal("new@example.org", Assert.Single(await records.ListMessagesAsync([guest], Cancellation)).Address);
    }

    [Fact]
    public async Task Message_BesideTheTicketEmail_IsNeitherCountedNorCancelledWithIt()
    {
        var ada = await SaveCertificateAsync("Ada", "ada@example.org");
        await AddMessageAsync();
        Assert.Empty(await Store.ListWithoutTemplateAsync(Cancellation));
        await QueueMessageAsync();
        Assert.Equal(new(0, Unsent: 1, 0, 0, 0), await CountAsync());
        var ticket = Assert.Single(await QueueAllAsync());
        Assert.Single((await Store.ListAsync("expo", new(), onlyWithErrors: false, Cancellation)).Items);

        Assert.Equal(1, await Store.CancelPendingAsync("expo", Cancellation));
        Assert.False(await Queue.IsQueuedAsync(GetQueueId(ticket), Cancellation));
        await Outbox.EraseAsync("expo", ada, Cancellation, AttendeeMailKind.Ticket);

        Assert.True(await Queue.IsQueuedAsync("ada@example.org", Cancellation));
    }

    [Fact]
    public async Task QueuedMessage_ItsTicketChanges_IsNotSentButWrittenAgain()
    {
        var ada = await SaveCertificateAsync("Ada", "ada@example.org");
        await AddMessageAsync();
        await QueueMessageAsync();

        await SaveCertificateAsync("Ada Roy", "ada@example.org", ada);
        await ReviewQueueAsync();

        Assert.False(await Queue.IsQueuedAsync("ada@example.org", Cancellation));
        Assert.Equal(["ada@example.org"], await QueueMessageAsync());
    }

    [Fact]
    public async Task Enqueue_MessageStoppedSinceItWasListed_KeepsItsEmailWaiting()
    {
        await SaveCertificateAsync("Ada", "ada@example.org");
        await AddMessageAsync();
        var mail = Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation));
        await Messages.StopAsync(_message, Cancellation);

        await EnqueueAsync(mail);

        Assert.False(await Queue.IsQueuedAsync(GetQueueId(mail), Cancellation));
        Assert.Equal(1, (await Messages.FindAsync("expo", _message, Cancellation))!.Counts.Waiting);
    }

    private async Task<bool> AddMessageAsync(string? search = null, Guid? id = null)
    {
        Assert.True(await Storage.GetService<AttendanceIndex>().TryCatchUpAsync("expo", Cancellation));
        var all = new AttendeeFilter(_june, Storage.Clock.GetUtcNow());
        var addressees = await Storage
            .GetService<AudienceStore>()
            .ListAddresseesAsync("expo", all, search, certificate: null, Cancellation);
        var template = new AttendeeMailTemplate("expo", "Rain", "Bring a coat.", "");
        return await Messages.AddAsync(id ?? _message, template, new(Search: search), addressees, Cancellation);
    }

    /// <summary>Runs one round of sending, and returns the recipients, which are also the emails' IDs.</summary>
    private async Task<List<string>> QueueMessageAsync()
    {
        await ReviewQueueAsync();
        List<string> recipients = [];
        foreach (var mail in await RequestedMails.ListRequestedAsync(10, Cancellation))
        {
            if (mail.IsEmpty)
            {
                await Outbox.SkipAsync(mail, Cancellation);
                continue;
            }

            await Outbox.EnqueueAsync(mail, new(mail.Recipient, [1]), _june, Cancellation);
            recipients.Add(mail.Recipient);
        }

        return recipients;
    }
}
