namespace Actors.Tallying.Tests.Grains;

public sealed class TicketsTests(SharedCluster shared) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    private readonly Guid _id = Guid.NewGuid();
    private TallyWorld _world = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Slug => _world.Slug;

    private Tickets Tickets => _world.Cluster.Services.GetRequiredService<Tickets>();

    private TicketStore Store => _world.Cluster.Services.GetRequiredService<TicketStore>();

    public async ValueTask InitializeAsync()
    {
        _world = await shared.CreateWorldAsync();
        await Tickets.IssueAsync(Slug, new(_id, new(Type: "vip", Name: "Ada Veld", Email: "ada@example.org")));
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task Session_AfterAnEditAReplacementAndATransfer_StillSetsTheValidity()
    {
        var session = await AddSessionAsync(isCalledOff: false);
        await Tickets.ChangeAsync(Slug, _id, new(SessionId: session.Id));

        await Tickets.ChangeAsync(Slug, _id, new(Validity: new(Start: null, End: null)));
        var replacement = await Tickets.ReplaceAsync(Slug, _id);
        await Tickets.TransferAsync(Slug, replacement!.Value, new(Name: "Bo Kern"));

        var ticket = await GetCurrentAsync(_id);
        Assert.Equal("Bo Kern", ticket.Name);
        Assert.Equal(session.Id, ticket.SessionId);
        Assert.Equal(session.Start.AddMinutes(-30), ticket.ValidityStart);
        Assert.Equal(session.End.AddMinutes(15), ticket.ValidityEnd);
    }

    [Fact]
    public async Task IssueMany_ForSessions_RejectsUnknownAndCalledOffOnes()
    {
        var open = await AddSessionAsync(isCalledOff: false);
        var calledOff = await AddSessionAsync(isCalledOff: true);
        Guid[] sessions = [open.Id, calledOff.Id, Guid.NewGuid()];
        var tickets = Array.ConvertAll(sessions, id => new NewTicket(Guid.NewGuid(), new(SessionId: id)));

        var outcomes = await Tickets.IssueAsync(Slug, tickets, Cancellation);

        Assert.Equal(open.GetValidity().Until, outcomes[0].Certificate!.ValidityEnd);
        Assert.Equal(SaveCertificateStatus.SessionCalledOff, outcomes[1].Status);
        Assert.Equal(SaveCertificateStatus.UnknownSession, outcomes[2].Status);
    }

    [Fact]
    public async Task Change_ConcurrentEditsOfDifferentProperties_KeepsThemAll()
    {
        var end = DateTimeOffset.UnixEpoch.AddYears(80);
        TicketEdit[] edits =
        [
            new(Name: "Ada King"),
            new(Email: "king@example.org"),
            new(Validity: new(Start: null, end)),
        ];

        await Task.WhenAll(edits.Select(edit => Tickets.ChangeAsync(Slug, _id, edit)));

        var ticket = await GetCurrentAsync(_id);
        Assert.Equal(("Ada King", "king@example.org", "vip"), (ticket.Name, ticket.Email, ticket.Type));
        Assert.Equal(end, ticket.ValidityEnd);
    }

    [Fact]
    public async Task Change_WithExpectedValidity_IsRejectedOnlyAfterAnotherValidityWasSet()
    {
        var end = DateTimeOffset.UnixEpoch.AddYears(80);
        var move = new TicketEdit(Validity: new(Start: null, end), ExpectedValidity: new(Start: null, End: null));
        await Tickets.ChangeAsync(Slug, _id, new(Name: "Ada King"));

        var moved = await Tickets.ChangeAsync(Slug, _id, move);
        var retried = await Tickets.ChangeAsync(Slug, _id, move);
        var outdated = await Tickets.ChangeAsync(Slug, _id, move with { Validity = new(Start: null, end.AddDays(1)) });

        Assert.Equal(moved.Certificate!.Revision, retried.Certificate!.Revision);
        Assert.Equal(SaveCertificateStatus.Changed, outdated.Status);
    }

    [Fact]
    public async Task FindCurrent_AfterAReplacementAndATransfer_ReturnsTheNewHolderWithoutTheFormerAddress()
    {
        var replacement = await Tickets.ReplaceAsync(Slug, _id);
        Assert.False((await Tickets.FindCurrentAsync(Slug, _id, Cancellation))!.WasTransferred);
        await Tickets.TransferAsync(Slug, replacement!.Value, new(Name: "Bo Kern"));

        var (current, wasTransferred) = (await Tickets.FindCurrentAsync(Slug, _id, Cancellation))!;

        Assert.True(wasTransferred);
        Assert.Equal(("Bo Kern", "", "vip"), (current.Name, current.Email, current.Type));
        Assert.Null(await Tickets.FindCurrentAsync("other", _id, Cancellation));
    }

    [Fact]
    public async Task Lineage_ThroughReplacementsAndATransfer_KeepsTheTicketAndChangesTheHolderOnce()
    {
        var second = await Tickets.ReplaceAsync(Slug, _id);
        var third = (await Tickets.TransferAsync(Slug, second!.Value, new(Name: "Bo Kern"))).Certificate!.Id;
        await Tickets.ReplaceAsync(Slug, third);

        var certificates = await Store.ListCertificatesAsync(_id, Cancellation);

        Assert.Equal(
            [(_id, _id, 0), (_id, _id, 1), (_id, third, 2), (_id, third, 3)],
            certificates.Select(certificate => (certificate.TicketId, certificate.HolderId, certificate.Ordinal))
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Issue_RepeatedWithTheIdOfAReplacedTicket_LeavesTheSuccessorAlone(bool isBatch)
    {
        await Tickets.ReplaceAsync(Slug, _id);
        var before = await GetCurrentAsync(_id);
        var repeated = new NewTicket(_id, new(Name: "Mallory"));

        var outcome = isBatch
            ? Assert.Single(await Tickets.IssueAsync(Slug, [repeated], Cancellation))
            : await Tickets.IssueAsync(Slug, repeated);

        var after = await GetCurrentAsync(_id);
        Assert.Equal(SaveCertificateStatus.Revoked, outcome.Status);
        Assert.Equal((before.Id, before.Revision, "Ada Veld"), (after.Id, after.Revision, after.Name));
    }

    [Fact]
    public async Task Revoke_OfALostTicketWhileItsReplacementIsTransferred_SparesTheNewHolder()
    {
        var second = (await Tickets.ReplaceAsync(Slug, _id))!.Value;
        shared.Outage.Start(Slug, afterSaves: 1);
        await Assert.ThrowsAsync<TimeoutException>(() => Tickets.TransferAsync(Slug, second, new(Name: "Bo Kern")));
        shared.Outage.End(Slug);

        Assert.Equal(RevokeStatus.Transferred, await Tickets.RevokeAsync(Slug, _id, RevokeUnless.Transferred));

        var current = await GetCurrentAsync(_id);
        Assert.Equal(("Bo Kern", false), (current.Name, current.Revoked));
    }

    [Fact]
    public async Task Replace_AfterARestoreLostTheTransfer_DoesNotReviveTheOtherPersonsCode()
    {
        await Tickets.RevokeAsync(Slug, _id);
        await _world
            .Cluster.Services.GetRequiredService<Tables>()
            .WriteAsync(
                "UPDATE tally_certificate SET is_transfer_lost = TRUE WHERE certificate = @id",
                new { id = _id },
                Cancellation
            );

        Assert.Null(await Tickets.ReplaceAsync(Slug, _id));

        Assert.Single(await Store.ListCertificatesAsync(_id, Cancellation));
    }

    [Theory]
    [InlineData(RevokeUnless.None, RevokeStatus.Revoked)]
    [InlineData(RevokeUnless.Transferred, RevokeStatus.Transferred)]
    [InlineData(RevokeUnless.Replaced, RevokeStatus.Replaced)]
    public async Task Revoke_DuringAnInterruptedTransfer_TreatsItAsCompleted(RevokeUnless unless, RevokeStatus expected)
    {
        shared.Outage.Start(Slug, afterSaves: 1);
        await Assert.ThrowsAsync<TimeoutException>(() => Tickets.TransferAsync(Slug, _id, new(Name: "Bo Kern")));
        shared.Outage.End(Slug);

        Assert.Equal(expected, await Tickets.RevokeAsync(Slug, _id, unless));

        var current = await GetCurrentAsync(_id);
        Assert.Equal(("Bo Kern", expected is RevokeStatus.Revoked), (current.Name, current.Revoked));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task IssueWalkIn_CancelledAfterAReplacement_RevokesItUnlessItWasPurchased(bool isPurchased)
    {
        var reader = await _world.CreateReaderAsync();
        await _world.GetReaderGrain(reader).UpdateAsync(new ReaderChange("Desk", WalkIns: true));
        var id = Guid.NewGuid();
        var walkIn = new IssueWalkIn(Slug, reader, "Cy Dane");
        await Tickets.IssueWalkInAsync(id, walkIn);
        var replacement = await Tickets.ReplaceAsync(Slug, id);
        BarcodeHash[] barcodes = isPurchased ? [new("sold", IsGuessable: false)] : [];
        await Tickets.ChangeAsync(Slug, replacement!.Value, new(Barcodes: barcodes));

        await Tickets.IssueWalkInAsync(id, walkIn with { IsCancelled = true });

        Assert.Equal(!isPurchased, (await GetCurrentAsync(id)).Revoked);
    }

    private async Task<EventSession> AddSessionAsync(bool isCalledOff)
    {
        var start = DateTimeOffset.UnixEpoch.AddYears(80);
        var session = new EventSession(Guid.NewGuid(), start, start.AddHours(1), IsCalledOff: isCalledOff);
        await _world.Cluster.Services.GetRequiredService<EventSessionStore>().AddAsync(Slug, [session], Cancellation);
        return session;
    }

    private async Task<CertificateInfo> GetCurrentAsync(Guid id) =>
        (await Tickets.FindCurrentAsync(Slug, id, Cancellation))!.Current;
}
