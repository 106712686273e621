namespace Actors.Tallying.Tests.Stores;

public abstract partial class OutboxConformance<THarness>
{
    private const string OverlookedAddressSql = """
        UPDATE tally_certificate
        SET metadata = '[{"key":"Email","value":"Ada@example.org"}]', holder_email = 'Ada@example.org'
        WHERE data LIKE '%Ada%';
        """;

    /// <summary>Puts the rows into the tables of version 2.0.0, so that the next start migrates them.</summary>
    private const string DowngradeSql = """
        CREATE TABLE tally_code_mail AS
        SELECT certificate, campaign, mail, name_key, address, '{"key":"email","value":"' || address || '"}' AS entry,
          state, error, recipient, times, sent_times, language, is_awaited, ticket_change, former_times
        FROM tally_outbox WHERE message IS NULL;
        CREATE TABLE tally_message_mail AS
        SELECT certificate, message, recipient, address, '{"key":"email","value":"' || address || '"}' AS entry,
          state, nullif(mail, '') AS mail, error
        FROM tally_outbox WHERE message IS NOT NULL;
        DROP TABLE tally_outbox;
        DELETE FROM schemaversions WHERE scriptname LIKE 'tables/tallying-%-outbox%'
        """;

    [Fact]
    public async Task Upgrade_TicketEmailsInEveryState_ContinueWhereTheyWere()
    {
        await SendOneTicketAsync();
        var ada = await SaveCertificateAsync("Ada", "ada@example.org");
        var queued = Assert.Single(await QueueAllAsync());
        await SaveCertificateAsync("Bad", "at home");
        await SaveCertificateAsync("Child", "", buyer: "buyer@example.org");
        await SaveCertificateAsync("Padded", " pad@example.org ");
        var moved = await SaveCertificateAsync("Moved", "old@example.org");
        await RequestMailsAsync();
        await SaveCertificateAsync("Moved", "new@example.org", moved);
        var own = await SaveCertificateAsync("Own", "own@example.org");
        await Store.RequestForNewTicketsAsync("expo", [own], "fr", Cancellation);

        await UpgradeAsync("UPDATE tally_outbox SET address = ' pad@example.org ' WHERE address = 'pad@example.org';");

        Assert.Equal(new(0, Unsent: 1, Queued: 4, Sent: 1, Failed: 1) { Outdated = 2 }, await CountAsync(_july));
        var next = await Outbox.ListRequestedAsync(10, Cancellation);
        Assert.Equal(["Own", "Child", "Padded"], next.Select(mail => mail.Tickets[0].Holder.Name));
        Assert.Equal((true, "fr"), (next[0].IsAwaited, next[0].Language));
        await Outbox.RecallWithdrawnAsync(Cancellation);
        Assert.True(await Queue.IsQueuedAsync(GetQueueId(queued), Cancellation));
        await SaveCertificateAsync("Ada Roy", "ada@example.org", ada);
        await Outbox.RecallWithdrawnAsync(Cancellation);
        Assert.False(await Queue.IsQueuedAsync(GetQueueId(queued), Cancellation));
    }

    [Fact]
    public async Task Upgrade_HalfSentMessageAndALaterAnswer_SendsTheAnswerAndThenTheRest()
    {
        await SaveCertificateAsync("Ada", "ada@example.org");
        await SaveCertificateAsync("Bob", "bob@example.org");
        await AddMessageAsync();
        var queued = Assert.Single(await Outbox.ListRequestedAsync(1, Cancellation));
        await EnqueueAsync(queued);
        await AddMessageAsync("ada", Guid.NewGuid());

        await UpgradeAsync();

        var next = await Outbox.ListRequestedAsync(10, Cancellation);
        Assert.Equal(
            [("ada@example.org", true), ("bob@example.org", false)],
            next.Select(mail => (mail.Recipient, mail.IsAwaited))
        );
        await Queue.MarkSentAsync(GetQueueId(queued), Cancellation);
        await Outbox.SyncWithQueueAsync(Cancellation);
        Assert.Equal(
            new(Waiting: 1, Sent: 1, 0, 0),
            (await Messages.FindAsync("expo", _message, Cancellation))!.Counts
        );
    }

    [Fact]
    public async Task Upgrade_EmailForTheBuyerOfAHolderWhoseAddressWasOverlooked_GoesToTheHolder()
    {
        await SaveCertificateAsync("Ada", "", buyer: "buyer@example.org");
        await SaveCertificateAsync("Child", "", buyer: "buyer@example.org");
        var queued = Assert.Single(await QueueAllAsync());

        await UpgradeAsync(OverlookedAddressSql);

        Assert.False(await Queue.IsQueuedAsync(GetQueueId(queued), Cancellation));
        Assert.Equal(["ada@example.org", "buyer@example.org"], await QueueMessageAsync());
    }

    [Fact]
    public async Task Upgrade_OverlookedAddressIsTheBuyersInAnotherCase_KeepsTheEmail()
    {
        await SaveCertificateAsync("Ada", "", buyer: "ada@example.org");
        var queued = Assert.Single(await QueueAllAsync());

        await UpgradeAsync(OverlookedAddressSql);
        await Outbox.RecallWithdrawnAsync(Cancellation);

        Assert.True(await Queue.IsQueuedAsync(GetQueueId(queued), Cancellation));
        Assert.Empty(await Outbox.ListRequestedAsync(10, Cancellation));
    }

    /// <param name="prepareSql">Statements that write what only version 2.0.0 could have stored.</param>
    private async Task UpgradeAsync(string prepareSql = "")
    {
        await Storage.GetService<Tables>().WriteAsync(prepareSql + DowngradeSql, parameters: null, Cancellation);
        Storage.Restart();
    }
}
