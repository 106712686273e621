namespace Actors.Tallying.Tests.Stores;

public abstract partial class OutboxConformance<THarness>
{
    private MailboxQuotaStore Quota => Storage.GetService<MailboxQuotaStore>();

    [Fact]
    public async Task AwaitedTicket_OvertakesAMailing_AndSurvivesItsCancellation()
    {
        await SaveCertificateAsync("Anne", "anne@example.org");
        await SaveCertificateAsync("Zoé", "zoe@example.org");
        await RequestMailsAsync();
        var own = await TicketStore.ListByRecipientAsync("expo", "zoe@example.org", Cancellation);

        await Store.RequestAwaitedAsync("expo", own, statesToResend: [], "fr", Cancellation);

        Assert.Equal("expo", Assert.Single(await Store.ListWithoutTemplateAsync(Cancellation)));
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        var first = Assert.Single(await RequestedMails.ListRequestedAsync(1, Cancellation));
        Assert.Equal(("Zoé", "fr"), (first.Tickets[0].Certificate.Name, first.Language));
        Assert.Equal(1, await Store.CancelPendingAsync("expo", Cancellation));
        Assert.Equal("fr", Assert.Single(await RequestedMails.ListRequestedAsync(10, Cancellation)).Language);
    }

    [Fact]
    public async Task Language_OfAnAttendee_FollowsOnlyTheirAddressToLaterTicketsAndMessages()
    {
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        var lost = await SaveCertificateAsync("Zoé", "zoe@example.org");
        await Store.RequestForNewTicketsAsync("expo", [lost], "de", Cancellation);
        await QueueAllAsync();
        await SaveCertificateAsync("Zoé", "zoe@example.org", lost, revoked: true);
        await SaveCertificateAsync("Zoé", "Zoe@example.org");
        await SaveCertificateAsync("Anne", "anne@example.org");

        await RequestMailsAsync();
        await AddMessageAsync();

        var mails = await RequestedMails.ListRequestedAsync(100, Cancellation);
        Assert.Equal(
            ["Anne Message ", "Anne Ticket ", "Zoé Message de", "Zoé Ticket de"],
            mails
                .Select(mail => $"{mail.Tickets[0].Certificate.Name} {mail.Kind} {mail.Language}")
                .Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("de")]
    [InlineData(null)]
    public async Task Language_OfARequestForLostTickets_AppliesOnlyToThatEmail(string? confirmed)
    {
        await Store.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        var ticket = await SaveCertificateAsync("Zoé", "Zoe@example.org");
        await Store.RequestForNewTicketsAsync("expo", [ticket], confirmed, Cancellation);
        await Queue.MarkSentAsync(GetQueueId(Assert.Single(await QueueAllAsync())), Cancellation);
        await Outbox.SyncWithQueueAsync(Cancellation);
        var own = await TicketStore.ListByRecipientAsync("expo", "zoe@example.org", Cancellation);

        await Store.RequestAwaitedAsync("expo", own, [MailState.Sent], "ru", Cancellation);
        await AddMessageAsync();

        var mails = await RequestedMails.ListRequestedAsync(10, Cancellation);
        Assert.Equal("ru", Assert.Single(mails, mail => mail.Message is null).Language);
        Assert.Equal(confirmed, Assert.Single(mails, mail => mail.Message is not null).Language);
        Assert.Equal(
            confirmed,
            await Storage.GetService<HolderLanguageStore>().FindAsync("expo", ticket, Cancellation)
        );
    }

    [Fact]
    public async Task ListByRecipient_ReturnsOnlyValidTicketsThatGoToTheAddress()
    {
        await SaveCertificateAsync("Own", "Zoe+x@example.org");
        await SaveCertificateAsync("Child", "", buyer: "zoe+x@EXAMPLE.org");
        await SaveCertificateAsync("Guest", "guest@example.org", buyer: "zoe+x@example.org");
        await SaveCertificateAsync("Longer", "azoe+x@example.org");
        await SaveCertificateAsync("Revoked", "zoe+x@example.org", revoked: true);

        var found = await TicketStore.ListByRecipientAsync("expo", " ZOE+x@example.org", Cancellation);

        Assert.Equal(["Child", "Own"], found.Select(holder => holder.Name).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Quota_AcrossSpellingsAndCampaigns_IsSharedAndLastsADay()
    {
        string[] spellings = ["ada@gmail.com", "A.da@gmail.com", "ada+1@googlemail.com"];
        var keys = new List<Guid?>();
        foreach (var number in Enumerable.Range(0, 12))
        {
            keys.Add(await Quota.TryCountAsync($"event{number}", spellings[number % 3], $"{number}", Cancellation));
        }

        Storage.Restart();
        Assert.Equal(MailboxQuotaStore.MaxInTotal, keys.Count(key => key is not null));
        Assert.Equal(keys[0], await Quota.TryCountAsync("event0", spellings[0], "0", Cancellation));
        Storage.Clock.Advance(TimeSpan.FromDays(1));
        Assert.NotNull(await Quota.TryCountAsync("expo", spellings[2], "new", Cancellation));
        Assert.Equal(MailboxQuotaStore.MaxInTotal, await Quota.DeleteExpiredAsync(Cancellation));
    }

    [Fact]
    public async Task Quota_UsedUpByAStranger_StillReachesTheOwnerWhoCanResetIt()
    {
        const string Owner = "ada@example.org";
        var flood = Enumerable
            .Range(0, 10)
            .Select(number => Quota.TryCountAsync("expo", $"ada+{number}@example.org", $"{number}", Cancellation));
        Assert.Equal(MailboxQuotaStore.MaxPerCampaign, (await Task.WhenAll(flood)).Count(sent => sent is not null));

        var key = Assert.NotNull(await Quota.TryCountAsync("expo", Owner, "first", Cancellation));
        Assert.Null(await Quota.TryCountAsync("expo", Owner, "second", Cancellation));
        Assert.True(await Quota.TryCountTicketsAsync("expo", Owner, Cancellation));
        Assert.False(await Quota.TryCountTicketsAsync("expo", Owner, Cancellation));

        Assert.False(await Quota.ResetAsync(Guid.NewGuid(), Cancellation));
        Assert.True(await Quota.ResetAsync(key, Cancellation));
        Assert.NotNull(await Quota.TryCountAsync("expo", Owner, "second", Cancellation));
    }

    [Fact]
    public async Task Quota_UsedUpAfterAFirstEmailWithoutAKey_StillSendsTheOwnerAKey()
    {
        const string Owner = "ada@example.org";
        foreach (var address in (string[])[Owner, "ada+1@example.org", "ada+2@example.org"])
        {
            await Quota.TryCountAsync("expo", address, mailId: address, Cancellation);
        }

        var key = Assert.NotNull(await Quota.TryCountAsync("expo", Owner, "own", Cancellation));

        Assert.Null(await Quota.FindKeyAsync(Owner, mailId: Owner, Cancellation));
        Assert.Equal(key, await Quota.FindKeyAsync(Owner, "own", Cancellation));
    }
}
