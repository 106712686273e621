namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    [Fact]
    public async Task HolderEmail_SavedAndThenErased_FollowsTheTicket()
    {
        var id = await SaveCertificateAsync(Guid.NewGuid(), new("name", "Ann"), new("E-Mail", " Ann@example.org"));
        var certificates = Storage.GetService<CertificateStore>();
        var found = await Storage
            .GetService<TicketStore>()
            .ListByRecipientAsync("expo", "ann@example.org", Cancellation);
        Assert.Equal([Assert.Single(found).Recipient], await ListHolderEmailsAsync());

        var erased = (await certificates.FindAsync(id)).Content!.WithoutPersonalData();
        await certificates.SaveAsync(erased with { Version = 2, Revision = 2 }, "ABCD1234");

        Assert.Empty(await ListHolderEmailsAsync());
    }

    [Fact]
    public async Task Conflicts_OfATransferredTicket_NameThePersonWhoseCodeWasScanned()
    {
        var lost = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Eliane"));
        await Scans.EnterAsync(lost, AtParis(Friday, 9));
        await Scans.EnterAsync(lost, AtParis(Friday, 10));
        var replacement = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Eliane Roy"));
        await Scans.MoveAsync(lost, replacement);
        var transferred = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Therese"));
        await Scans.MoveAsync(replacement, transferred, isTransfer: true);

        await Scans.EnterAsync(transferred, AtParis(Friday, 11));

        var conflicts = await ListOpenConflictsAsync();
        Assert.Equal(["Therese", "Eliane Roy"], conflicts.Select(conflict => conflict.Name));
        Assert.All(conflicts, conflict => Assert.Equal(transferred, conflict.CertificateId));
    }

    private Task<List<string>> ListHolderEmailsAsync() =>
        QueryRowsAsync<string>("SELECT holder_email FROM tally_certificate WHERE holder_email IS NOT NULL");

    private async Task<List<T>> QueryRowsAsync<T>(string sql) =>
        [.. await Storage.GetService<Tables>().ListAsync<T>(sql, parameters: null, Cancellation)];
}
