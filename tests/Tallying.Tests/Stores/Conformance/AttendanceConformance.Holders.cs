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

    private Task<List<string>> ListHolderEmailsAsync() =>
        QueryRowsAsync<string>("SELECT holder_email FROM tally_certificate WHERE holder_email IS NOT NULL");

    private async Task<List<T>> QueryRowsAsync<T>(string sql) =>
        [.. await Storage.GetService<Tables>().ListAsync<T>(sql, parameters: null, Cancellation)];
}
