namespace Actors.Tallying.Tests.Stores;

/// <summary>Tests <see cref="WalkInStore"/>, and the other queries that walk-ins need.</summary>
public abstract class WalkInStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Campaign = "expo";

    private readonly ReaderInfo _desk = CreateReader("Desk");
    private readonly TallyingOptions _limits = new() { MaxWalkInsPerReader = 5, MaxWalkInMailsPerReader = 2 };

    private WalkInStore Store => Storage.GetService<WalkInStore>();

    private Guid DeskId => ReaderRules.GetPublicId(_desk.Id);

    [Fact]
    public async Task Claim_Concurrently_KeepsEachReaderWithinItsLimits()
    {
        Assert.False((await ClaimAsync(Guid.NewGuid(), _desk))!.HasMail);

        var claims = await Task.WhenAll(
            Enumerable.Range(0, 10).Select(_ => ClaimAsync(Guid.NewGuid(), _desk, wantsMail: true))
        );

        Assert.Equal(4, claims.Count(claim => claim is not null));
        Assert.Equal(2, claims.Count(claim => claim is { HasMail: true }));
        Assert.True((await ClaimAsync(Guid.NewGuid(), CreateReader("Other"), wantsMail: true))!.HasMail);
    }

    [Fact]
    public async Task Claim_UuidInUse_ChangesNothing()
    {
        var claimed = Guid.NewGuid();
        var first = await ClaimAsync(claimed, _desk);
        var existing = await SaveCertificateAsync(Guid.NewGuid());

        Assert.Equal(first, await ClaimAsync(claimed, CreateReader("Other"), wantsMail: true));
        Assert.Null(await ClaimAsync(existing, _desk));
    }

    [Fact]
    public async Task Void_SinceATime_ListsTheReadersLaterWalkInsUntilTheyAreRevoked()
    {
        await ClaimAsync(Guid.NewGuid(), _desk);
        Storage.Clock.Advance(TimeSpan.FromMinutes(1));
        Guid[] later = [Guid.NewGuid(), Guid.NewGuid()];
        await Task.WhenAll(later.Select(certificate => ClaimAsync(certificate, _desk)));
        await ClaimAsync(Guid.NewGuid(), CreateReader("Other"));

        await Store.VoidAsync(DeskId, Storage.Clock.GetUtcNow(), Cancellation);

        // An attempt that was still issuing the certificate must not cancel the void.
        await Store.AdvanceAsync(later[0], WalkInState.Issued, Cancellation);
        var voided = await Store.ListVoidedAsync(DeskId, after: null, Cancellation);
        Assert.Equal(later.Order(), voided.Order());
        Assert.Equal(voided[1], Assert.Single(await Store.ListVoidedAsync(DeskId, voided[0], Cancellation)));

        await Store.AdvanceAsync(later[0], WalkInState.Revoked, Cancellation);
        await Store.VoidAsync(DeskId, since: null, Cancellation);
        var remaining = await Store.ListVoidedAsync(DeskId, after: null, Cancellation);
        Assert.Equal(2, remaining.Length);
        Assert.DoesNotContain(remaining, certificate => certificate == later[0]);
    }

    [Fact]
    public async Task FindWalkInReaderName_FollowsReplacements_WithinTheCampaign()
    {
        var attendance = Storage.GetService<AttendanceStore>();
        var walkIn = Guid.NewGuid();
        var foreign = Guid.NewGuid();
        await ClaimAsync(walkIn, _desk);
        await ClaimAsync(foreign, CreateReader("Other") with { Campaign = "gala" });
        await SaveCertificateAsync(walkIn);
        await SaveCertificateAsync(foreign);
        var replacement = await SaveCertificateAsync(Guid.NewGuid());
        await Storage.ContinueTicketAsync(walkIn, replacement);

        Assert.Equal("Desk", await attendance.FindWalkInReaderNameAsync(Campaign, walkIn, Cancellation));
        Assert.Equal("Desk", await attendance.FindWalkInReaderNameAsync(Campaign, replacement, Cancellation));
        Assert.Null(await attendance.FindWalkInReaderNameAsync(Campaign, foreign, Cancellation));
        Assert.Null(await attendance.FindWalkInReaderNameAsync("gala", walkIn, Cancellation));
    }

    [Fact]
    public async Task AddTemplate_CampaignHasOne_KeepsIt()
    {
        var mails = Storage.GetService<TicketMailStore>();
        var first = new AttendeeMailTemplate(Campaign, "Your ticket", "Hello", Site: "");

        await mails.AddTemplateAsync(first, Cancellation);
        await mails.AddTemplateAsync(first with { Subject = "Other" }, Cancellation);

        Assert.Equal(first, await mails.FindTemplateAsync(Campaign, Cancellation));
    }

    private static ReaderInfo CreateReader(string name) =>
        new(Campaign, name, [], Tally: true, OfflineRoster: false, null, null, Id: Guid.NewGuid());

    private Task<WalkIn?> ClaimAsync(Guid certificate, ReaderInfo reader, bool wantsMail = false) =>
        Store.ClaimAsync(certificate, reader, ReaderRules.GetPublicId(reader.Id), wantsMail, _limits, Cancellation);

    private async Task<Guid> SaveCertificateAsync(Guid id)
    {
        var certificate = new CertificateInfo(id, Campaign, [], [], null, null, 1, Revoked: false, "AC1:");
        await Storage.GetService<CertificateStore>().SaveAsync(certificate, "ABCD1234");
        return id;
    }
}
