using Actors.Privacy;

namespace Actors.Tallying.Tests.Stores;

public abstract class AttendeeErasureConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private CertificateStore Certificates => Storage.GetService<CertificateStore>();

    private AttendeeRecordStore Records => Storage.GetService<AttendeeRecordStore>();

    [Fact]
    public async Task Save_StaleWritesAfterAnErasure_NeitherRestoreTheDataNorLiftARevocation()
    {
        var certificate = await AddCertificateAsync("expo", "Zoé");
        var snapshots = Storage.GetService<SnapshotStore>();
        var cursors = await snapshots.GetCursorsAsync("expo", Cancellation);
        Assert.False(await snapshots.HasErasuresSinceAsync("expo", cursors, Cancellation));
        var erased = ToErased(certificate);

        Assert.True(await SaveAsync(erased));
        Assert.False(await SaveAsync(certificate with { Revision = 9, Version = 9 }));
        Assert.False(await SaveAsync(certificate with { Revision = 9, Revoked = true }));
        Assert.True(await SaveAsync(erased with { Revision = 3, Revoked = true }));
        Assert.False(await SaveAsync(erased with { Revision = 4 }));

        Assert.True((await Certificates.FindAsync(certificate.Id)).Content is { Erased: true, Revoked: true });
        Assert.True(await snapshots.HasErasuresSinceAsync("expo", cursors, Cancellation));
    }

    [Fact]
    public async Task Search_UnindexedAndReplacedTickets_AreFoundInAllCampaignsWithTheirChain()
    {
        var lost = await AddCertificateAsync("expo", "Zoé Müller");
        var replacement = await AddCertificateAsync("expo", "Léo");
        var other = await AddCertificateAsync("gala", "MULLER Zoe");
        await Storage.ContinueTicketAsync(lost.Id, replacement.Id);

        var found = await Records.SearchAsync(new PersonMatch("zoe muller"), Cancellation).ToListAsync(Cancellation);

        Assert.Equal([lost.Id, other.Id], found);
        foreach (var id in new[] { lost.Id, replacement.Id })
        {
            var chain = await Records.ReadChainAsync(id, Cancellation);
            Assert.Equal([lost.Id, replacement.Id], chain.Select(ticket => ticket.Certificate));
        }

        Assert.Empty(await Records.ReadChainAsync(Guid.NewGuid(), Cancellation));
    }

    [Fact]
    public async Task ReadChain_TicketTransferredTwice_KeepsEachHoldersCertificatesApart()
    {
        string[] holders = ["Ada", "Ada", "Bo", "Cy", "Cy"];
        var tickets = Storage.GetService<TicketStore>();
        var ids = new List<Guid>();
        foreach (var (index, holder) in holders.Index())
        {
            ids.Add((await AddCertificateAsync("expo", holder)).Id);
            if (index > 0)
            {
                await Storage.ContinueTicketAsync(ids[^2], ids[^1], isTransfer: holder != holders[index - 1]);
            }
        }

        foreach (var (id, holder) in ids.Zip(holders))
        {
            var chain = await Records.ReadChainAsync(id, Cancellation);
            Assert.Equal(ids.Where((_, index) => holders[index] == holder), chain.Select(ticket => ticket.Certificate));
            Assert.Equal(holder != "Cy", chain[0].IsTransferred);
            Assert.Equal(holder != "Cy", await tickets.IsTransferredAsync(id, Cancellation));
            Assert.Equal(id != ids[^1], await tickets.IsReplacedAsync(id, Cancellation));
            Assert.Equal(ids[^1], (await tickets.FindCurrentAsync("expo", id, Cancellation))!.Id);
        }

        Assert.Equal(ids, (await tickets.ListCertificatesAsync(ids[0], Cancellation)).Select(ticket => ticket.Id));
        Assert.Equal([ids[3]], await Storage.GetService<TicketTimesStore>().ListDocumentIdsAsync(ids[4], Cancellation));
        Assert.Equal(ids[3], (await tickets.FindPrintableAsync("expo", ids[4], Cancellation))!.DocumentId);
        Assert.Null(await tickets.FindCurrentAsync("gala", ids[0], Cancellation));
        var transferred = await Storage.GetService<AttendanceStore>().ListTransferredAsync(ids[^1], Cancellation);
        Assert.Equal([ids[1], ids[2]], transferred.OrderBy(ids.IndexOf));
    }

    [Fact]
    public async Task ReadChain_OnlyTheLostTicketIsErased_StillStartsWithIt()
    {
        var lost = await AddCertificateAsync("expo", "Zoé");
        var replacement = await AddCertificateAsync("expo", "Zoé");
        await Storage.ContinueTicketAsync(lost.Id, replacement.Id);
        await SaveAsync(ToErased(lost) with { Revoked = true });

        var chain = await Records.ReadChainAsync(replacement.Id, Cancellation);

        Assert.Equal([lost.Id, replacement.Id], chain.Select(ticket => ticket.Certificate));
    }

    [Fact]
    public async Task Erase_ListedAndMailedAttendee_LeavesNoCopyEvenIfAMailingIsRunning()
    {
        var mails = Storage.GetService<TicketMailStore>();
        var queue = Storage.GetService<OutboxStore>();
        var certificate = await AddCertificateAsync("expo", "Zoé");
        var holders = await Storage.GetService<TicketStore>().ListAsync("expo", since: null, Cancellation);
        await mails.SaveTemplateAsync(new("expo", "Code", "Hello", ""), Cancellation);
        await mails.RequestEmailsAsync("expo", holders, [], Cancellation);
        var requested = await Storage
            .GetService<RequestedMailReader>()
            .ListRequestedAsync(maxUnattempted: 1, Cancellation);
        Assert.True(await Storage.GetService<AttendanceIndex>().TryCatchUpAsync("expo", Cancellation));
        var ticket = Assert.Single(await Records.ReadChainAsync(certificate.Id, Cancellation));
        Assert.Equal(holders[0].Email, ticket.MailAddress);

        await SaveAsync(ToErased(certificate));
        await queue.EraseAsync("expo", certificate.Id, Cancellation);
        await Storage.GetService<CertificateCopyStore>().EraseAsync("expo", certificate.Id, Cancellation);
        await queue.EnqueueAsync(requested[0], new("code-1", [1]), EntryRules.CreateDefault("UTC"), Cancellation);

        Assert.Equal(new(0, 0), await mails.RequestEmailsAsync("expo", holders, [], Cancellation));
        const string CountCopies = """
            SELECT (SELECT count(*) FROM tally_outbox) + (SELECT count(*) FROM mail WHERE state = 1)
              + (SELECT count(*) FROM tally_attendee
                WHERE email IS NOT NULL OR search_key LIKE '%ZOE%' OR surname_key LIKE '%ZOE%') AS copies
            """;
        Assert.Equal(0, await Storage.GetService<Tables>().FindAsync<long>(CountCopies, null, Cancellation));
    }

    [Fact]
    public async Task Advance_Twice_RaisesOnlyThatCampaignsGeneration()
    {
        var generations = Storage.GetService<DataGenerationStore>();

        await generations.AdvanceAsync("expo", Cancellation);
        await generations.AdvanceAsync("expo", Cancellation);

        Assert.Equal(2, await generations.GetAsync("expo", Cancellation));
        Assert.Equal(0, await generations.GetAsync("gala", Cancellation));
    }

    [Fact]
    public async Task Buyer_OfACertificate_IsFoundAndCanBeErasedAfterItsRevocation()
    {
        var booking = new Booking(Guid.NewGuid(), "ORD7", "Jo Falk", "jo@example.org");
        var booked = await AddCertificateAsync("expo", "Zoé") with { Revision = 2, Booking = booking };
        await SaveAsync(booked);
        await Storage.GetService<AttendanceIndex>().TryCatchUpAsync("expo", Cancellation);
        var bookings = Storage.GetService<BookingStore>();
        var attendees = Storage.GetService<AttendanceStore>();
        var byName = new AttendeeFilter(EntryRules.CreateDefault("UTC"), DateTimeOffset.UnixEpoch)
        {
            SearchedFields = new(ShownDetails.None),
        };

        Assert.Equal(booking, Assert.Single(await bookings.ListTicketsAsync("expo", booking.Id, Cancellation)).Booking);
        Assert.Single(
            await attendees.FindByEmailOrReferenceAsync(
                "expo",
                "ord7",
                DateTimeOffset.UnixEpoch,
                limit: 5,
                Cancellation
            )
        );
        Assert.Single((await attendees.ListAsync("expo", new("falk"), byName, certificate: null, Cancellation)).Items);
        Assert.Empty(
            (await attendees.ListAsync("expo", new("example"), byName, certificate: null, Cancellation)).Items
        );

        var revoked = booked with { Revision = 3, Revoked = true };
        await SaveAsync(revoked);
        Assert.Single(
            await Storage.GetService<BuyerCopyStore>().ListBuyerCopiesAsync("expo", booking.Id, Cancellation)
        );
        Assert.True(await SaveAsync(revoked with { Revision = 4, Booking = new(booking.Id) }));
        Assert.False(await SaveAsync(revoked with { Revision = 5 }));
        var buyers = Storage.GetService<BuyerCopyStore>();
        Assert.Empty(await buyers.ReadBuyerCopiesAsync(TextFilter.None, after: null, Cancellation));
    }

    private static CertificateInfo ToErased(CertificateInfo certificate) =>
        certificate with
        {
            Data = [],
            Metadata = [],
            QrText = "",
            Revision = 2,
            Erased = true,
        };

    private Task<bool> SaveAsync(CertificateInfo certificate) => Certificates.SaveAsync(certificate, "ABCD1234");

    private async Task<CertificateInfo> AddCertificateAsync(string campaign, string name)
    {
        var certificate = new CertificateInfo(
            Guid.NewGuid(),
            campaign,
            [new("guest", name)],
            [new("email", "zoe@example.org")],
            ValidityStart: null,
            ValidityEnd: null,
            Version: 1,
            Revoked: false,
            "AC1:",
            Revision: 1
        );
        await SaveAsync(certificate);
        return certificate;
    }
}
