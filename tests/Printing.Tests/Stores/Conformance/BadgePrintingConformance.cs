namespace Actors.Printing.Tests.Stores;

/// <summary>Tests <see cref="BadgePairingStore"/> and <see cref="BadgeJobStore"/>.</summary>
public abstract class BadgePrintingConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "expo";
    private const string Terminal = "hall";

    private readonly Guid _reader = Guid.NewGuid();
    private int _scanCount;

    private BadgePairingStore Pairings => Storage.GetService<BadgePairingStore>();

    private BadgeJobStore Jobs => Storage.GetService<BadgeJobStore>();

    private ITallyLog Log => Storage.GetService<ITallyLog>();

    private DateTimeOffset Now => Storage.Clock.GetUtcNow();

    [Fact]
    public async Task AddForCheckIns_ReadTwice_AddsOneJobPerAttendee()
    {
        await PairAsync();
        var ada = await SaveTicketAsync();
        var bob = await SaveTicketAsync();
        await AppendAsync(ada, CreateEntry());
        await AppendAsync(ada, CreateEntry());
        await AppendAsync(bob, CreateEntry());

        Assert.True(await ReadWholeLogAsync());
        Assert.False(await ReadWholeLogAsync());

        var pending = await Jobs.ListPendingAsync(Terminal, Cancellation);
        Assert.Equal([ada, bob], pending.Select(job => job.Certificate));
        Assert.Equal(pending[0], await Jobs.FindAsync(BadgeJob.GetId(ada, request: null), Cancellation));
        Assert.Equal(Terminal, Assert.Single(await Jobs.ListTerminalsWithPendingAsync(Cancellation)));

        await Jobs.MarkHandledAsync(pending[0].Id, Cancellation);
        await Jobs.AddAsync(pending, Cancellation);
        Assert.Equal(bob, Assert.Single(await Jobs.ListPendingAsync(Terminal, Cancellation)).Certificate);
    }

    [Fact]
    public async Task AddForCheckIns_ScanThatArrivedLateOrPrecedesThePairing_AddsNothing()
    {
        var beforePairing = Now - TimeSpan.FromSeconds(1);
        await PairAsync();
        await AppendAsync(await SaveTicketAsync(), CreateEntry() with { Time = beforePairing });
        var scannedAt = Now;
        Storage.Clock.Advance(BadgeJobStore.MaxScanDelay);
        var justInTime = await SaveTicketAsync();
        await AppendAsync(justInTime, CreateEntry() with { Time = scannedAt });
        Storage.Clock.Advance(TimeSpan.FromSeconds(1));
        await AppendAsync(await SaveTicketAsync(), CreateEntry() with { Time = scannedAt });

        // The time for which the dispatcher was down does not count as a delay.
        Storage.Clock.Advance(TimeSpan.FromMinutes(10));
        await ReadWholeLogAsync();

        Assert.Equal(justInTime, Assert.Single(await Jobs.ListPendingAsync(Terminal, Cancellation)).Certificate);
    }

    [Fact]
    public async Task AddForCheckIns_RevokedTicketOrCopiedPassage_AddsNothing()
    {
        await PairAsync();
        await AppendAsync(await SaveTicketAsync(isRevoked: true), CreateEntry());
        await AppendAsync(await SaveTicketAsync(), CreateEntry() with { RelatedEventId = Guid.NewGuid() });

        Assert.False(await ReadWholeLogAsync());
    }

    [Fact]
    public async Task AddForCheckIns_TicketReplacedTwiceAfterItsBadge_AddsNothing()
    {
        await PairAsync();
        var first = await SaveTicketAsync();
        var second = await SaveTicketAsync();
        var third = await SaveTicketAsync();
        await AppendAsync(first, CreateEntry());
        await ReadWholeLogAsync();
        await Storage.ContinueTicketAsync(first, second);
        await Storage.ContinueTicketAsync(second, third);

        await AppendAsync(third, CreateEntry());

        Assert.False(await ReadWholeLogAsync());
    }

    [Fact]
    public async Task IsCheckedIn_OnlyForAValidTicketOfTheCampaignWithAnEntry()
    {
        var inside = await SaveTicketAsync();
        var revoked = await SaveTicketAsync(isRevoked: true);
        await AppendAsync(inside, CreateEntry());
        await AppendAsync(revoked, CreateEntry());

        Assert.True(await Jobs.IsCheckedInAsync(Campaign, inside, Cancellation));
        Assert.False(await Jobs.IsCheckedInAsync("gala", inside, Cancellation));
        Assert.False(await Jobs.IsCheckedInAsync(Campaign, revoked, Cancellation));
        Assert.False(await Jobs.IsCheckedInAsync(Campaign, await SaveTicketAsync(), Cancellation));
    }

    [Fact]
    public async Task DeleteOfErasedTickets_KeepsOnlyTheJobsOfExistingTickets()
    {
        Guid[] tickets = [await SaveTicketAsync(), await SaveTicketAsync(isErased: true), Guid.NewGuid()];
        await Jobs.AddAsync(
            tickets.Select(ticket => new BadgeJob(Guid.NewGuid(), Campaign, ticket, Terminal, "roll", Now)),
            Cancellation
        );

        await Jobs.DeleteOfErasedTicketsAsync(Cancellation);

        Assert.Equal(tickets[0], Assert.Single(await Jobs.ListPendingAsync(Terminal, Cancellation)).Certificate);
    }

    [Fact]
    public async Task Move_Repeated_LeavesThePairingWithTheReplacement()
    {
        var pairing = await PairAsync() with { Format = "other" };
        await Pairings.SaveAsync(pairing, Cancellation);
        var replacement = Guid.NewGuid();

        await Pairings.MoveAsync(_reader, replacement, Cancellation);
        await Pairings.MoveAsync(_reader, replacement, Cancellation);

        var moved = Assert.Single(await Pairings.ListAsync(Campaign, Cancellation));
        Assert.Equal(pairing with { Reader = replacement }, moved);
        await Pairings.DeleteAsync(replacement, Cancellation);
        Assert.False(await Pairings.HasAnyAsync(Cancellation));
    }

    [Theory]
    [InlineData("UPDATE api_token SET revoked_at = 1")]
    [InlineData("UPDATE api_token SET expires_at = 1")]
    [InlineData("INSERT INTO tally_campaign_lifecycle (campaign, stage, is_archived) VALUES ('expo', 4, FALSE)")]
    public async Task Pairing_WhoseTerminalOrCampaignIsGone_EndsAndIsDeleted(string removal)
    {
        var tables = Storage.GetService<Tables>();
        var pairing = await PairAsync();
        await Pairings.DeleteEndedAsync(Cancellation);
        Assert.Equal(pairing, await Pairings.FindAsync(_reader, Cancellation));
        Assert.True(await Pairings.HasAnyAsync(Cancellation));

        await tables.WriteAsync(removal, parameters: null, Cancellation);

        await AppendAsync(await SaveTicketAsync(), CreateEntry());
        Assert.False(await ReadWholeLogAsync());
        Assert.Null(await Pairings.FindAsync(_reader, Cancellation));
        await Pairings.DeleteEndedAsync(Cancellation);
        Assert.Empty(await tables.ListAsync<Guid>("SELECT reader FROM print_badge_pairing", null, Cancellation));
    }

    private async Task<BadgePairing> PairAsync()
    {
        var token = new ApiToken(Terminal, "Hall", ["print.qr_task.get"], [1, 2, 3], Now, RevokedAt: null);
        await Storage.GetService<TokenStore>().InsertAsync(token, Cancellation);
        var pairing = new BadgePairing(_reader, Campaign, Terminal, "roll");
        await Pairings.SaveAsync(pairing, Cancellation);
        return pairing;
    }

    private async Task<Guid> SaveTicketAsync(bool isRevoked = false, bool isErased = false)
    {
        var ticket = new CertificateInfo(Guid.NewGuid(), Campaign, [], [], null, null, 1, isRevoked, "AC1:");
        await Storage.GetService<CertificateStore>().SaveAsync(ticket with { Erased = isErased }, "ABCD1234");
        return ticket.Id;
    }

    private Scan CreateEntry() =>
        new(
            Guid.NewGuid(),
            _reader,
            "Door",
            Campaign,
            Now,
            ReaderTime: Now,
            ReceivedAt: Now,
            Answer: ScanAnswer.Admitted
        );

    private async Task AppendAsync(Guid ticket, Scan entry)
    {
        _scanCount++;
        var decision = new ScanDecision(ScanEffect.CheckedIn);
        var row = new TallyRow(ticket, _scanCount, entry, decision, AdmissionState.Empty)
        {
            Counts = new CountChange(Zone.MainId, Entries: 1, Exits: 0, []),
        };
        Assert.NotNull(await Log.AppendAsync(row));
    }

    private async Task<bool> ReadWholeLogAsync()
    {
        var hasAdded = false;
        foreach (var (campaign, end) in await Jobs.ListLogEndsAsync(Cancellation))
        {
            hasAdded |= await Jobs.AddForCheckInsAsync(campaign, after: 0, end, Cancellation);
        }

        return hasAdded;
    }
}
